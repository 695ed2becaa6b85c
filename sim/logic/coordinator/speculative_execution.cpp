#include "sim/logic/coordinator/speculative_execution.h"

#include <algorithm>
#include <cassert>
#include <utility>
#include <vector>

#include "core/schedule/online/idle_nodes.h"

namespace loom {

namespace {

Time longestEstimate(const Estimator& estimate, TaskId task, Slots taskSlots) {
    Time longest = Time::zero();
    for (const LaneRun& run : taskSlots) longest = std::max(longest, estimate.computeTime(task, run.node));
    return longest;
}

}  // namespace

// --- attempts begin ---

void SpeculativeExecution::watch(TaskId task, Context& context) {
    if (setup_.gangs.has(task)) return;  // a member of a gang cannot begin again by itself
    rounds_.setSlow(task, false);
    review(task);
    if (!stragglers_.isOn()) return;
    const Time work = longestEstimate(setup_.estimate, task, allocator_.held(task));
    stragglers_.watch(task, launcher_.expectedDuration(task, work), context);
}

void SpeculativeExecution::findStragglers(Context& context) {
    for (const TaskId task : stragglers_.fire(context)) {
        if (!tasks_.is(task, TaskStage::running)) continue;
        rounds_.setSlow(task, true);
        review(task);
    }
}

// Decides whether the task wants another attempt.
void SpeculativeExecution::review(TaskId task) {
    assert(tasks_.is(task, TaskStage::running) && !setup_.gangs.has(task));
    if (rounds_.wantsMore(task, 1 + attempts_.count(task)))
        wanting_.insert(task);
    else
        wanting_.erase(task);
}

void SpeculativeExecution::dispatch(Context& context) {
    const auto hasRoom = [this] {
        return channel_.isSchedulerUp() && !tasks_.hasFailed() && allocator_.mayTakeMore() &&
               allocator_.bookings().freeLanes() > 0;
    };
    for (auto next = wanting_.begin(); next != wanting_.end() && hasRoom();) {
        const TaskId task = *next++;
        assert(tasks_.is(task, TaskStage::running));
        while (wanting_.contains(task) && hasRoom() && placeAttempt(task, context)) review(task);
    }
    attempts_.launchDue(context.now(), [&](TaskId task, Slots taskSlots) { return launcher_.launch(task, taskSlots, context); });
}

// Returns false where no node has room, or the scheduler names none.
bool SpeculativeExecution::placeAttempt(TaskId task, Context& context) {
    const CoordinatorOptions& options = setup_.options;
    const Slots primary = allocator_.held(task);
    std::vector<LaneRun> running(primary.begin(), primary.end());
    attempts_.appendLanes(task, running);
    const std::vector<NodeView> nodes = allocator_.nodesNow();
    const NodeSet open = openNodes(nodes);
    View view{setup_.estimate, context.now(), {}, nodes, &data_, options.seed, &open, options.progress};
    view.knownTasks = static_cast<std::uint32_t>(tasks_.known());
    std::vector<Candidate> choices;
    for (NodeId node = open.first(); node.valid(); node = open.next(NodeId(node.value + 1))) {
        if (isOn(running, node) || !setup_.estimate.canRun(task, node) || rounds_.wasSpentOn(task, node)) continue;
        const Slots taskSlots = allocator_.finder().free(task, node, running);
        if (taskSlots.empty() || !allocator_.mayTake(taskSlots)) continue;
        const Time start = inputsThere(view, task, node);
        const Time finish = start + longestEstimate(setup_.estimate, task, taskSlots);
        if (!finish.isNever()) choices.push_back({node, start, start, finish, finish.seconds()});
    }
    if (choices.empty()) return false;
    std::stable_sort(choices.begin(), choices.end(), [](const Candidate& a, const Candidate& b) { return a.finish < b.finish; });
    const NodeId node = scheduler_.placeSecondAttempt(view, task, tasks_[task].node, choices);
    if (const Error* error = scheduler_.failure()) tasks_.fail(error->message());
    if (tasks_.hasFailed() || !node.valid()) return false;
    const Slots taskSlots = allocator_.finder().free(task, node, running);
    if (options.log != nullptr && options.log->wants(task)) {
        const Message rule =
            node == choices.front().node
                ? Message("of the other nodes with enough free resources, the one where a speculative attempt would finish first")
                : Message("of the other nodes with enough free resources, the one that the scheduler named");
        options.log->moment(context.now());
        options.log->secondAttempt({task, taskSlots[0].node, 0, 0, rule, kEftScore, std::move(choices)});
    }
    placer_.placeSpeculative(task, taskSlots, context);
    return true;
}

// --- attempts end ---

NodeId SpeculativeExecution::nodeOf(TaskId task, ActivityId attempt) const {
    const NodeId node = attempts_.nodeOf(task, attempt);
    return node.valid() ? node : tasks_[task].node;
}

Reason SpeculativeExecution::verify(const ActivityRow& attempt, const ComputeDone& done, Context& context) {
    assert(setup_.verified);
    const TaskId task = attempt.task;
    const std::uint32_t quorum = setup_.options.copies.agree;
    Reason verdict = done.corrupt && checks_.catches() ? Reason::corrupted : Reason::none;
    if (verdict == Reason::none && quorum > 1) {
        const NodeId node = nodeOf(task, done.id);
        const std::uint32_t votes = rounds_.vote(task, done.corrupt || checks_.readsWrongCopy(task, node));
        context.note(RecordKind::resultChecked, task.value, node.value, votes, attempt.attempt);
        if (votes < quorum) verdict = Reason::tooFewVotes;
    }
    context.request(Verdict{done.id, verdict});
    return verdict;
}

void SpeculativeExecution::keepWinner(TaskId task, ActivityId winner, Context& context) {
    if (!setup_.contested) return;
    if (std::optional<SpeculativeAttempt> backup = take(task, winner)) {
        launcher_.stop(launcher_.primary(task), Reason::anotherWon, context);
        promote(task, std::move(*backup));
    }
    assert(launcher_.primary(task) == winner);
    cancel(task, Reason::anotherWon, context);
}

bool SpeculativeExecution::survives(TaskId task, ActivityId failed, Context& context) {
    if (const std::optional<SpeculativeAttempt> gone = take(task, failed)) {
        release(task, *gone);
        review(task);
        return true;
    }
    if (std::optional<SpeculativeAttempt> successor = takeRunning(task)) {
        promote(task, std::move(*successor));
        if (rounds_.isSlow(task)) watch(task, context);
        review(task);
        return true;
    }
    cancel(task, Reason::none, context);
    rounds_.setSlow(task, false);
    return false;
}

void SpeculativeExecution::cancel(TaskId task, Reason reason, Context& context) {
    while (const std::optional<SpeculativeAttempt> gone = attempts_.take(task, [](const SpeculativeAttempt&) { return true; })) {
        assert(reason != Reason::none || !gone->hasBegun());
        if (gone->hasBegun()) launcher_.stop(gone->activity, reason, context);
        release(task, *gone);
    }
    wanting_.erase(task);
}

void SpeculativeExecution::cancelWaiting(const Disturbance& disturbance) {
    // The retries of other tasks alone take nothing from an attempt that waits.
    const bool retriesAlone =
        disturbance.nodes().empty() && disturbance.lostTransfers().empty() && disturbance.lostCopies().empty();
    if (retriesAlone && (setup_.limited || setup_.options.copies.count > 1)) return;
    attempts_.takeWaiting([this](TaskId task, const SpeculativeAttempt& attempt) {
        release(task, attempt);
        review(task);
    });
}

std::optional<SpeculativeAttempt> SpeculativeExecution::take(TaskId task, ActivityId activity) {
    return attempts_.take(task, [activity](const SpeculativeAttempt& attempt) { return attempt.activity == activity; });
}

std::optional<SpeculativeAttempt> SpeculativeExecution::takeRunning(TaskId task) {
    return attempts_.take(task, [](const SpeculativeAttempt& attempt) { return attempt.hasBegun(); });
}

void SpeculativeExecution::release(TaskId task, const SpeculativeAttempt& attempt) {
    allocator_.giveExtra(task, attempt.taskSlots, attempt.hasBegun());
    channel_.markChanged();
}

// The attempt replaces the task's primary one, which has ended or was stopped.
void SpeculativeExecution::promote(TaskId task, SpeculativeAttempt attempt) {
    assert(attempt.hasBegun());
    const NodeId node = attempt.node();
    allocator_.promoteExtra(task, std::move(attempt.taskSlots));
    tasks_.moveRunning(task, node);
    launcher_.setPrimary(task, attempt.activity);
    channel_.setBegin(task, attempt.begun);
}

}  // namespace loom
