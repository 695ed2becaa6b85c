#include "sim/features/crowd/driver/item_tracker.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

std::uint32_t votesFor(const BoardItem& item, Label label) {
    return static_cast<std::uint32_t>(ranges::count(item.votes, label, &BoardVote::label));
}

}  // namespace

ItemTracker::ItemTracker(SystemRuntime& runtime, CrowdBoard& board, ItemQueue& queue, AskingPolicy& policy, Withdraw withdraw)
    : runtime_(runtime),
      board_(board),
      settings_(board.plan.settings),
      queue_(queue),
      policy_(policy),
      withdraw_(std::move(withdraw)),
      rows_(board.plan.items()),
      shown_(board.plan.tasks()),
      voted_(settings_.gold > 0 && settings_.discards ? board.people.size() : 0),
      usesReputations_(settings_.redundancy == CrowdRedundancy::posterior || settings_.order != AskingOrder::fifo ||
                       !settings_.script.empty()),
      undecided_(board.plan.items()) {}

void ItemTracker::guessed(AttemptId attempt) {
    const AttemptFacts facts = runtime_.facts(attempt);
    const std::uint32_t item = facts.task.value;
    const ModelGuess guess = board_.plan.guessOf(item);
    const bool accepted = guess.label != kNoLabel && guess.confidence >= settings_.threshold;
    board_.items[item].guessed = true;
    runtime_.because(accepted ? CrowdRule::byModel : CrowdRule::guessed, facts.task, facts.node,
                     {guess.confidence, settings_.threshold}, guess.label);
    if (accepted) return conclude(item, guess.label, attempt);
    vote(attempt, 1);
    open(item);
}

void ItemTracker::lend(std::uint32_t item, std::uint32_t person) {
    queue_.take(item, person);
    ++board_.items[item].out;
    requeue(item);
}

void ItemTracker::takeBack(std::uint32_t item, std::uint32_t person, bool wasShown) {
    if (!wasShown) queue_.untake(item, person);
    const bool isLast = --board_.items[item].out == 0;
    if (isDecided(item)) return;
    if (isLast && queue_.isExhausted(item, rows_[item].lane == ItemQueue::kTieLane)) return review(item, {});
    requeue(item);
}

AttemptId ItemTracker::show(std::uint32_t task, NodeId node, SystemRuntime::Then shown) {
    ++shown_[task];
    return runtime_.begin(TaskId(task), node, std::move(shown));
}

void ItemTracker::answered(AttemptId attempt, std::uint32_t person, Label label) {
    const std::uint32_t task = runtime_.facts(attempt).task.value;
    --shown_[task];
    if (board_.plan.isKnown(task)) return vote(attempt, 1);
    board_.items[task].votes.push_back({person, label});
    --board_.items[task].out;
    if (usesReputations_) board_.compareVotes(task);
    rows_[task].wanted -= std::min(rows_[task].wanted, 1U);
    if (!voted_.empty()) voted_[person].push_back(task);
    review(task, attempt);
}

void ItemTracker::unanswered(AttemptId attempt, Reason reason) {
    const TaskId task = runtime_.facts(attempt).task;
    runtime_.stop(attempt, reason);
    if (--shown_[task.index()] == 0 && (board_.plan.isKnown(task.value) || !isDecided(task.value))) runtime_.ready(task);
}

// The attempt has done its work, and its task goes on.
void ItemTracker::vote(AttemptId attempt, std::uint32_t agreeing) {
    const AttemptFacts facts = runtime_.facts(attempt);
    runtime_.note({Time::zero(), RecordKind::resultChecked, 0, facts.number, facts.task.value, facts.node.value, agreeing});
    runtime_.stop(attempt, Reason::tooFewVotes);
    if (shown_[facts.task.index()] == 0) runtime_.ready(facts.task);
}

ItemTracker::Need ItemTracker::needOf(std::uint32_t item) {
    const BoardItem& state = board_.items[item];
    const auto answers = static_cast<std::uint32_t>(state.votes.size());
    const auto isExhausted = [&](bool ofExperts) { return state.out == 0 && queue_.isExhausted(item, ofExperts); };
    ItemRuling ruling = ruleOnItem(board_, item, runtime_.scenario().file.seed);
    if (ruling.rule == CrowdRule::byExpert) return {ruling};
    const auto stopBy = [&ruling](CrowdRule rule) {
        if (std::exchange(ruling.more, 0) > 0) ruling.rule = rule;
    };
    if (answers > 0) {
        const Result<std::optional<bool>> enough = policy_.enough(item);
        if (!enough) runtime_.fail(enough.error().message());
        if (enough && *enough == true) stopBy(CrowdRule::byScript);
        if (enough && *enough == false) ruling.more = std::max(ruling.more, 1U);
    }
    if (answers >= settings_.most)
        stopBy(CrowdRule::byCap);
    else
        ruling.more = std::min(ruling.more, settings_.most - answers);
    if (isExhausted(false)) stopBy(CrowdRule::byLack);
    const bool ofExperts = settings_.ties == TieRule::expert;
    if (ruling.more > 0 || !ruling.tied || answers == 0 || settings_.ties == TieRule::first || isExhausted(ofExperts))
        return {ruling};
    ruling.more = 1;
    return {ruling, ofExperts ? CrowdRule::referred : CrowdRule::tied};
}

std::uint8_t ItemTracker::laneOf(std::uint32_t item, CrowdRule asks) {
    if (asks == CrowdRule::referred) return ItemQueue::kTieLane;
    const auto lane = [](double urgency) {
        return static_cast<std::uint8_t>(std::clamp((1 - urgency) * ItemQueue::kLanes, 0.0, ItemQueue::kLanes - 1.0));
    };
    const Result<std::optional<double>> urgency = policy_.urgency(item);
    if (!urgency) runtime_.fail(urgency.error().message());
    if (urgency && *urgency) return lane(**urgency);
    if (settings_.order == AskingOrder::fifo) return board_.items[item].votes.empty() ? 1 : 0;
    const double chance = 1.0 / static_cast<double>(std::max<std::size_t>(2, board_.plan.job->classes.size()));
    return lane((1 - board_.belief(item, true).posterior) / (1 - chance));
}

// `attempt` has given the last vote, or is none.
void ItemTracker::review(std::uint32_t item, AttemptId attempt) {
    const auto [ruling, asks] = needOf(item);
    if (ruling.more == 0) return decide(item, ruling, attempt);
    const BoardItem& state = board_.items[item];
    Row& row = rows_[item];
    if (!state.votes.empty() && ruling.more > row.wanted)
        runtime_.because(asks, TaskId(item), {}, {static_cast<double>(state.votes.size())}, ruling.more);
    if (attempt.valid()) vote(attempt, votesFor(state, state.votes.back().label));
    row.wanted = ruling.more;
    row.lane = laneOf(item, asks);
    requeue(item);
}

void ItemTracker::requeue(std::uint32_t item) {
    if (rows_[item].wanted > board_.items[item].out)
        queue_.post(item, rows_[item].lane);
    else
        queue_.remove(item);
}

void ItemTracker::decide(std::uint32_t item, ItemRuling ruling, AttemptId attempt) {
    const bool forLackOfMoney = ruling.rule == CrowdRule::byBudget;
    if (!board_.items[item].votes.empty()) {
        noteDecision(item, ruling, attempt.valid() ? runtime_.facts(attempt).node : NodeId::none());
        settleVotes(item, ruling.label);
        return conclude(item, ruling.label, attempt);
    }
    const ModelGuess guess = board_.items[item].guessed ? board_.plan.guessOf(item) : ModelGuess{};
    if (guess.label != kNoLabel) {
        runtime_.because(CrowdRule::byFallback, TaskId(item), {}, {guess.confidence}, guess.label);
        return conclude(item, guess.label, {});
    }
    runtime_.because(CrowdRule::unlabelled, TaskId(item), {}, {forLackOfMoney ? 1.0 : 0.0}, kNoLabel);
    conclude(item, kNoLabel, {}, forLackOfMoney ? Reason::overBudget : Reason::noMajority);
}

void ItemTracker::noteDecision(std::uint32_t item, const ItemRuling& ruling, NodeId node) {
    const double support = votesFor(board_.items[item], ruling.label);
    const auto answers = static_cast<double>(board_.items[item].votes.size());
    if (ruling.rule >= CrowdRule::byLead && ruling.rule <= CrowdRule::byTrust)
        runtime_.because(ruling.rule, TaskId(item), node, {support, answers, ruling.measure}, ruling.label);
    else
        runtime_.because(ruling.rule, TaskId(item), node, {support, answers}, ruling.label);
}

// A task without an attempt to commit is dropped: at once if that is final, else by closeAll(), as a ban may open it again.
void ItemTracker::conclude(std::uint32_t item, Label label, AttemptId attempt, Reason dropped) {
    rows_[item].label = label;
    rows_[item].wanted = 0;
    queue_.remove(item);
    runtime_.gauge(CrowdGauge::undecided, --undecided_);
    if (shown_[item] > 0)
        for (const AttemptId other : runtime_.runningOf(TaskId(item)))
            if (other != attempt) withdraw_(other, attempt.valid() ? Reason::anotherWon : Reason::notNeeded);
    if (attempt.valid()) return runtime_.commit(attempt);
    if (!voted_.empty() && !board_.items[item].votes.empty()) return;
    rows_[item].dropped = true;
    runtime_.drop(TaskId(item), dropped);
}

// As in BOINC's validator (is_valid()), an answer that stands alone does not add to the streak.
void ItemTracker::settleVotes(std::uint32_t item, Label label) {
    const bool isConfirmed = votesFor(board_.items[item], label) > 1;
    std::vector<BoardVote>& votes = board_.items[item].votes;
    for (BoardVote& vote : votes) {
        if (std::exchange(vote.settled, true)) continue;
        const bool agrees = vote.label == label;
        std::uint32_t& streak = board_.people[vote.person].streak;
        if (votes.size() > 1) streak = agrees && isConfirmed ? streak + 1 : 0;
        if (settings_.bonus == 0) continue;
        if (!agrees) {
            board_.pledged -= board_.withFee(settings_.bonus);
            continue;
        }
        board_.spent += board_.withFee(settings_.bonus);
        runtime_.because(CrowdRule::bonusPaid, TaskId(item), board_.plan.people[vote.person].node, {settings_.bonus});
    }
}

void ItemTracker::strike(std::uint32_t person) {
    if (voted_.empty()) return;
    for (const std::uint32_t item : std::exchange(voted_[person], {})) {
        std::vector<BoardVote>& votes = board_.items[item].votes;
        const auto vote = ranges::find(votes, person, &BoardVote::person);
        if (!vote->settled) board_.pledged -= board_.withFee(settings_.bonus);
        board_.credit(person, 0, vote->agreement);
        votes.erase(vote);
        if (usesReputations_) board_.compareVotes(item);
        if (isDecided(item)) {
            if (const ItemRuling ruling = needOf(item).ruling;
                ruling.more == 0 && !votes.empty() && ruling.label == rows_[item].label)
                continue;
            rows_[item].label.reset();
            runtime_.because(CrowdRule::reopened, TaskId(item), board_.plan.people[person].node);
            runtime_.gauge(CrowdGauge::undecided, ++undecided_);
            if (runtime_.isCommitted(TaskId(item))) runtime_.again(TaskId(item), Reason::corrupted, 0);
            runtime_.ready(TaskId(item));
        }
        review(item, {});
    }
}

void ItemTracker::closeAll(bool forLackOfMoney) {
    for (std::uint32_t item = 0; item < rows_.size(); ++item) {
        if (isDecided(item)) continue;
        ItemRuling ruling = ruleOnItem(board_, item, runtime_.scenario().file.seed);
        ruling.rule = forLackOfMoney ? CrowdRule::byBudget : CrowdRule::byLack;
        decide(item, ruling, {});
    }
    for (std::uint32_t task = 0; task < board_.plan.tasks(); ++task)
        if (!runtime_.isCommitted(TaskId(task)) && (board_.plan.isKnown(task) || !rows_[task].dropped))
            runtime_.drop(TaskId(task), Reason::notNeeded);
}

}  // namespace loom
