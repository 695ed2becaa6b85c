#include "sim/features/crowd/driver/leases.h"

#include <utility>

namespace loom {

CrowdLeases::CrowdLeases(SystemRuntime& runtime, CrowdBoard& board, ItemTracker& tracker, GoldItems& known, Roster& roster)
    : runtime_(runtime),
      board_(board),
      plan_(board.plan),
      tracker_(tracker),
      known_(known),
      roster_(roster),
      rows_(board.people.size()) {}

void CrowdLeases::begin(std::uint32_t person, std::vector<std::uint32_t> tasks) {
    Row& row = rows_[person];
    runtime_.because(CrowdRule::leased, TaskId(tasks.front()), nodeOf(person), {}, static_cast<std::uint32_t>(tasks.size()));
    row.tasks = std::move(tasks);
    row.next = 0;
    ++active_;
    ++begun_;
    roster_.setBusy(person, true);
    // Recorded answers were given, however long they took.
    if (person != plan_.you && !plan_.people[person].replays)
        row.lease = runtime_.after(Time::fromSeconds(plan_.settings.lease), [this, person] { runOut(person); });
    between_.push_back(person);
}

bool CrowdLeases::showNext() {
    if (between_.empty()) return false;
    for (std::size_t i = 0; i < between_.size(); ++i)
        if (const Row& row = rows_[between_[i]]; !row.tasks.empty() && !row.attempt.valid()) show(between_[i]);
    between_.clear();
    return true;
}

void CrowdLeases::show(std::uint32_t person) {
    Row& row = rows_[person];
    while (row.next < row.tasks.size() && !plan_.isKnown(row.tasks[row.next]) && tracker_.isDecided(row.tasks[row.next]))
        takeBack(person, row.tasks[row.next++], false);
    if (row.next == row.tasks.size() || !roster_.mayWork(person)) return end(person);
    const std::uint32_t task = row.tasks[row.next];
    if (person == plan_.you && plan_.keptAnswer(task, person) == nullptr) {
        runtime_.because(CrowdRule::awaitsYou, TaskId(task), nodeOf(person));
        roster_.retire(person);
        return end(person);
    }
    ++row.next;
    row.attempt = tracker_.show(task, nodeOf(person), [this, person] { work(person); });
    if (plan_.settings.timeLimit > 0 && person != plan_.you)
        row.timeLimit = runtime_.after(Time::fromSeconds(plan_.settings.timeLimit),
                                       [this, person] { skip(person, CrowdRule::timeUp, Reason::timedOut); });
}

PersonReply CrowdLeases::replyTo(std::uint32_t task, std::uint32_t person) const {
    const KeptAnswer* kept = plan_.keptAnswer(plan_.itemOf(task), person);
    if (kept != nullptr && (kept->seconds > 0 || person == plan_.you)) return {kept->label, kept->seconds};
    const LabelItem& item = plan_.job->items[plan_.itemOf(task)];
    const AskedItem asked{task, plan_.job->classes.size(), kept != nullptr ? kept->label : item.truth, item.difficulty,
                          item.length};
    const PersonReply drawn =
        replyOf(plan_.people[person].traits, asked, runtime_.scenario().file.seed, rows_[person].practice, runtime_.now());
    return kept != nullptr ? PersonReply{kept->label, drawn.seconds} : drawn;
}

// Nobody is told that a person has walked away: the item stays until the time limit or the lease runs out.
void CrowdLeases::work(std::uint32_t person) {
    Row& row = rows_[person];
    const PersonReply reply = replyTo(shownTo(person).value, person);
    row.label = reply.label;
    runtime_.enter(row.attempt, AttemptPhase::computing);
    const Time time = Time::fromSeconds(reply.seconds);
    if (reply.abandoned)
        runtime_.spend(row.attempt, time, [this, person] { runtime_.enter(rows_[person].attempt, AttemptPhase::waiting); });
    else
        runtime_.compute(row.attempt, time, [this, person] { answer(person); });
}

void CrowdLeases::answer(std::uint32_t person) {
    Row& row = rows_[person];
    if (row.label == kNoLabel) return skip(person, CrowdRule::handedBack, Reason::notNeeded);
    const AttemptId attempt = std::exchange(row.attempt, {});
    const AttemptFacts facts = runtime_.facts(attempt);
    const Person& traits = plan_.people[person].traits;
    runtime_.cancel(std::exchange(row.timeLimit, {}));
    row.practice.note(traits, facts.begun, runtime_.now());
    ++board_.people[person].answers;
    board_.spent += board_.withFee(traits.pay);
    board_.now = runtime_.now();
    runtime_.because(CrowdRule::answered, facts.task, facts.node, {traits.pay}, row.label);
    tracker_.answered(attempt, person, row.label);
    between_.push_back(person);
    if (!plan_.isKnown(facts.task.value)) return;
    board_.pledged -= board_.withFee(plan_.settings.bonus);  // gold items earn no bonus
    if (known_.answered(person, facts.task.value, row.label)) return;
    roster_.retire(person);
    end(person);
    tracker_.strike(person);
}

void CrowdLeases::withdraw(AttemptId attempt, Reason reason) {
    skip(plan_.personOn(runtime_.facts(attempt).node), CrowdRule::withdrawn, reason);
}

void CrowdLeases::attemptFailed(AttemptId attempt, Reason reason) {
    const std::uint32_t person = plan_.personOn(runtime_.facts(attempt).node);
    takeBackShown(person, reason);
    end(person);
}

void CrowdLeases::endAll() {
    for (std::uint32_t person = 0; person < rows_.size(); ++person) {
        if (rows_[person].attempt.valid()) skip(person, CrowdRule::withdrawn, Reason::notNeeded);
        if (!rows_[person].tasks.empty()) end(person);
    }
}

void CrowdLeases::skip(std::uint32_t person, CrowdRule rule, Reason reason) {
    runtime_.because(rule, shownTo(person), nodeOf(person));
    takeBackShown(person, reason);
    between_.push_back(person);
}

void CrowdLeases::takeBackShown(std::uint32_t person, Reason reason) {
    const std::uint32_t task = shownTo(person).value;
    runtime_.cancel(std::exchange(rows_[person].timeLimit, {}));
    tracker_.unanswered(std::exchange(rows_[person].attempt, {}), reason);
    takeBack(person, task, true);
}

void CrowdLeases::takeBack(std::uint32_t person, std::uint32_t task, bool wasShown) {
    board_.pledged -= board_.priceOf(person);
    board_.now = runtime_.now();
    if (plan_.isKnown(task))
        known_.takeBack(person);
    else
        tracker_.takeBack(task, person, wasShown);
}

// Between two items there is nothing to cut off.
void CrowdLeases::runOut(std::uint32_t person) {
    const Row& row = rows_[person];
    if (!row.attempt.valid()) return end(person);
    runtime_.because(CrowdRule::leaseRanOut, shownTo(person), nodeOf(person), {},
                     static_cast<std::uint32_t>(row.tasks.size() - row.next + 1));
    takeBackShown(person, Reason::timedOut);
    close(person);
}

void CrowdLeases::end(std::uint32_t person) {
    const Row& row = rows_[person];
    runtime_.because(CrowdRule::leaseEnded, {}, nodeOf(person), {}, static_cast<std::uint32_t>(row.tasks.size() - row.next));
    close(person);
}

void CrowdLeases::close(std::uint32_t person) {
    Row& row = rows_[person];
    runtime_.cancel(std::exchange(row.lease, {}));
    const std::vector<std::uint32_t> tasks = std::exchange(row.tasks, {});
    for (std::size_t i = row.next; i < tasks.size(); ++i) takeBack(person, tasks[i], false);
    --active_;
    runtime_.gauge(CrowdGauge::spent, board_.spent);
    roster_.setBusy(person, false);
}

}  // namespace loom
