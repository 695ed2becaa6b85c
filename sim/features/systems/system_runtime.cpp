#include "sim/features/systems/system_runtime.h"

#include <algorithm>
#include <cassert>
#include <utility>
#include <variant>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/model/record/recovery_records.h"
#include "core/scenario/failures/failures_file.h"
#include "sim/logic/hosting/store_port.h"

namespace loom {

namespace {

// A driver whose timers keep it busy for so many instants without an attempt or a flow will not end.
constexpr std::uint64_t kMaxIdleSettles = 20'000'000;

}  // namespace

SystemRuntime::SystemRuntime(const Scenario& scenario, Bookings& bookings, StorePort* store, const DriverMaker& maker)
    : scenario_(scenario),
      bookings_(bookings),
      holdings_(*scenario.graph, *scenario.platform, bookings),
      racks_(*scenario.platform),
      store_(store),
      tally_(*scenario.system),
      tasks_(scenario.graph->taskCount()),
      nodes_(scenario.platform->nodeCount()),
      status_(nodes_.size(), bookings),
      links_(*scenario.platform, scenario.file.failures.partitions),
      waits_(!scenario.system->graphShowsJob),
      driver_(maker(*this)) {
    if (!scenario.file.failures.stragglers.empty())
        faults_.emplace(settledFailures(scenario), graph(), platform(), scenario.file.seed);
}

void SystemRuntime::start(Context& context) {
    context_ = &context;
    now_ = context.now();
    for (std::size_t n = 0; n < nodes_.size(); ++n) touch(NodeId(n));
    driver_->start();
}

void SystemRuntime::handle(const Event& event, Context& context) {
    context_ = &context;
    now_ = context.now();
    if (const auto* computed = std::get_if<ComputeDone>(&event)) return ended(computed->id.value, Reason::none);
    if (const auto* arrived = std::get_if<Arrived>(&event)) return ended(arrived->id.value, Reason::none);
    if (const auto* timer = std::get_if<TimerFired>(&event)) return ended(timer->id, Reason::none);
    if (const auto* lost = std::get_if<Lost>(&event)) return ended(lost->id.value, lost->reason);
    if (const auto* failed = std::get_if<ComputeFailed>(&event)) return hearFailure(failed->id.value, failed->reason);
    if (const auto* change = std::get_if<NodeChanged>(&event)) return hear(*change);
    if (const auto* speed = std::get_if<NodeSpeedChanged>(&event)) return hear(*speed);
    if (const auto* link = std::get_if<LinkChanged>(&event)) return links_.hear(*link);
    if (const auto* partition = std::get_if<PartitionChanged>(&event)) links_.hear(*partition);
}

void SystemRuntime::settle(Context& context) {
    context_ = &context;
    now_ = context.now();
    for (const NodeId node : std::exchange(stirred_, {}))
        if (!over_) reviewNode(node);
    for (const NodeId node : std::exchange(emptied_, {}))
        if (!over_ && !status_.isLost(node)) driver_->diskLost(node);
    for (const AttemptId attempt : std::exchange(failed_, {}))
        if (!over_ && !status_.hasUnreportedCrash(facts(attempt).node)) report(attempt);
    // An attempt goes on only when its node does.
    for (const Ticket ticket : std::exchange(due_, {})) {
        const AttemptId attempt = waits_.names(ticket) ? waits_[ticket.slot].attempt : AttemptId::none();
        if (attempt.valid() && isAlive(attempt) && status_.isSilent(facts(attempt).node))
            due_.push_back(ticket);
        else if (!over_)
            callBack(ticket);
    }
    for (std::size_t i = 0; i < watchers_.size() && !over_; ++i) watchers_[i]();
    if (!over_) driver_->schedule();
    if (!over_ && ++idleSettles_ > kMaxIdleSettles) fail(Message("the run makes no progress: %1", {driver_->waitsFor()}));
    if (store_ != nullptr) store_->takeNews();  // the store wakes its readers for as long as any is left
    waits_.recycle();
}

void SystemRuntime::callBack(Ticket ticket) {
    if (!waits_.names(ticket)) return;
    if (waits_[ticket.slot].kind == SystemWait::Kind::attempt) {
        if (const Then then = std::exchange(waits_[ticket.slot].then, {})) then();
        return;
    }
    const SystemWait wait = waits_.take(ticket.slot);
    if (wait.attempt.valid() && (!isAlive(wait.attempt) || wait.serial <= attempts_[wait.attempt.index()].interruptedAt)) return;
    if (wait.then) wait.then();
    if (wait.flowThen) wait.flowThen(wait.reason);
}

void SystemRuntime::noteRule(std::uint16_t rule, TaskId task, NodeId node, std::initializer_list<double> amounts,
                             std::uint32_t other) {
    std::uint32_t which = 0;
    for (const double amount : amounts) note(amountRecord(RecordKind::amountNoted, which++, amount));
    context_->note(RecordKind::ruleApplied, task.value, node.value, other, rule);
}

void SystemRuntime::stage(KindId kind, StageChange change, std::uint32_t attempt, std::uint32_t tasks) {
    context_->note(RecordKind::stageChanged, kind.value, attempt, tasks, static_cast<std::uint16_t>(change));
}

void SystemRuntime::job(std::uint32_t job, StageChange change) {
    context_->note(RecordKind::jobChanged, job, Record::kNone, Record::kNone, static_cast<std::uint16_t>(change));
}

void SystemRuntime::finish() {
    if (over_) return;
    for (const NodeRow& node : nodes_)
        while (!node.attempts.empty()) stop(node.attempts.back(), Reason::notNeeded);
    for (std::size_t t = 0; t < tasks_.size(); ++t)
        if (tasks_[t].state == TaskFate::undone) drop(TaskId(t), Reason::notNeeded);
    for (std::uint32_t slot = 0; slot < waits_.size(); ++slot) cancel({slot, waits_[slot].serial});
    over_ = true;
}

void SystemRuntime::fail(Message why) {
    if (std::exchange(over_, true)) return;
    failure_ = std::move(why);
}

bool SystemRuntime::fits(TaskId task, NodeId node) const {
    if (status_.freeCores(node) < holdings_.lanesOfPart(task, node)) return false;
    if (holdings_.limited(node) && holdings_.room(task, node) == 0) return false;
    for (AttemptId each = tasks_[task.index()].latest; each.valid(); each = attempts_[each.index()].previous)
        if (facts(each).node == node && isRunning(each)) return false;
    return !trueComputeTime(graph(), platform(), task, node).isNever();
}

std::vector<NodeId> SystemRuntime::takeChangedNodes() {
    for (const NodeId node : changed_) nodes_[node.index()].changed = false;
    std::sort(changed_.begin(), changed_.end());
    return std::exchange(changed_, {});
}

void SystemRuntime::touch(NodeId node) {
    if (!std::exchange(nodes_[node.index()].changed, true)) changed_.push_back(node);
}

void SystemRuntime::hear(const NodeChanged& change) {
    using What = NodeChanged::What;
    status_.hear(change);
    if (change.what == What::disk && !change.up && change.disk == 0) emptied_.push_back(change.node);
    if (change.what == What::life && !change.up)
        for (const AttemptId attempt : runningOn(change.node)) halt(attempt, change.reason);
    if (change.what == What::life || change.what == What::pause) stirred_.push_back(change.node);
    touch(change.node);
}

void SystemRuntime::hear(const NodeSpeedChanged& change) {
    for (const AttemptId attempt : runningOn(change.node)) {
        const AttemptRow& row = attempts_[attempt.index()];
        if (row.state != AttemptState::running) continue;
        Running& running = running_[row.slot];
        running.worked = progress(attempt) * running.nominal;
        running.since = now_;
    }
    status_.hear(change);
}

void SystemRuntime::reviewNode(NodeId node) {
    NodeRow& row = nodes_[node.index()];
    const bool silent = status_.isSilent(node);
    // Nobody waits for a node that never took part.
    const Reason reason = status_.crashReason(node);
    if (status_.hasUnreportedCrash(node) &&
        (!status_.isDown(node) || status_.isLost(node) || isAnnounced(reason) || now_ == Time::zero()))
        loseNode(node, reason);
    if (silent) return awaitExpiry(node);
    cancel(std::exchange(row.expiry, {}));
    if (!status_.markJoined(node) || over_) return;
    touch(node);
    driver_->nodeJoined(node);
}

void SystemRuntime::awaitExpiry(NodeId node) {
    NodeRow& row = nodes_[node.index()];
    if (status_.isLost(node) || row.expiry.serial != 0) return;
    row.expiry = after(status_.isDown(node) ? driver_->expiry() : driver_->pauseExpiry(), [this, node] {
        loseNode(node, status_.hasUnreportedCrash(node) ? status_.crashReason(node) : Reason::suspected);
    });
}

void SystemRuntime::loseNode(NodeId node, Reason reason) {
    NodeRow& row = nodes_[node.index()];
    cancel(std::exchange(row.expiry, {}));
    if (!status_.markLost(node)) return;
    const std::vector<AttemptId> attempts = row.attempts;
    for (const AttemptId attempt : attempts) halt(attempt, reason);
    for (const AttemptId attempt : attempts)
        if (!over_) report(attempt);
    if (!over_) driver_->nodeLost(node, reason);
}

Ticket SystemRuntime::move(const FlowOrder& order, FlowThen then) {
    if (order.attempt.valid() && !isAlive(order.attempt)) return {};
    if (!order.attempt.valid()) return waits_.beginFlow(order, TaskId::none(), std::move(then), *context_);
    const AttemptRow& row = attempts_[order.attempt.index()];
    std::vector<Ticket>& owned = running_[row.slot].owned;
    if (owned.size() == owned.capacity()) ranges::erase_if(owned, [this](Ticket each) { return !waits_.names(each); });
    return owned.emplace_back(waits_.beginFlow(order, row.task, std::move(then), *context_));
}

Ticket SystemRuntime::after(Time delay, Then then, bool background) {
    return waits_.setTimer({0, delay, background}, {}, std::move(then), *context_);
}

Ticket SystemRuntime::pause(AttemptId attempt, Time delay, Then then) {
    return waits_.setTimer({0, delay, false, facts(attempt).node}, attempt, std::move(then), *context_);
}

void SystemRuntime::cancel(Ticket ticket) {
    if (!over_) waits_.cancel(ticket, *context_);
}

void SystemRuntime::ended(std::uint32_t slot, Reason reason) {
    if (!waits_[slot].underWay) return;
    due_.push_back({slot, waits_[slot].serial});
    waits_.end(slot, reason, *context_);
    if (waits_[slot].kind == SystemWait::Kind::flow && reason == Reason::none) idleSettles_ = 0;
}

void SystemRuntime::ready(TaskId task) { context_->note(RecordKind::taskReady, task.value); }

void SystemRuntime::again(TaskId task, Reason reason, std::uint16_t failures) {
    if (TaskFate& state = tasks_[task.index()].state; state == TaskFate::committed) {
        state = TaskFate::undone;
        --committed_;
    }
    context_->note(RecordKind::taskRetry, task.value, static_cast<std::uint32_t>(reason), Record::kNone, failures);
}

void SystemRuntime::drop(TaskId task, Reason reason) {
    for (const AttemptId attempt : runningOf(task)) stop(attempt, reason);
    tasks_[task.index()].state = TaskFate::dropped;
    context_->note(RecordKind::taskDropped, task.value, static_cast<std::uint32_t>(reason));
}

AttemptId SystemRuntime::begin(TaskId task, NodeId node, Then begun) {
    const AttemptId attempt(attempts_.size());
    const AttemptId previous = std::exchange(tasks_[task.index()].latest, attempt);
    const auto number = static_cast<std::uint16_t>(previous.valid() ? facts(previous).number + 1 : 0);
    const std::uint32_t slot =
        waits_.open({.kind = SystemWait::Kind::attempt, .attempt = attempt, .then = std::move(begun)}).slot;
    attempts_.push_back({{task, node, number, now_}, AttemptState::running, Reason::none, slot, previous});
    if (faults_) attempts_.back().slowFactor = faults_->slowFactor({task, number, node}, now_);
    nodes_[node.index()].attempts.push_back(attempt);
    idleSettles_ = 0;

    if (slot >= running_.size()) running_.resize(waits_.size());
    std::vector<LaneRun>& taskSlots = running_[slot].taskSlots;
    bookings_.findLowest(node, holdings_.lanesOfPart(task, node), taskSlots);
    holdings_.takeLanes(task, taskSlots);
    holdings_.reserve(task, taskSlots);
    if (taskSlots.size() > 1) noteLanes(RecordKind::partHeld, task.value, taskSlots, *context_);
    Compute opening{
        ActivityId(slot), task, node, taskSlots.front().lane, number, laneCount(taskSlots), holdings_.setUp(task, taskSlots)};
    opening.pauses = true;
    context_->request(opening);
    return attempt;
}

void SystemRuntime::enter(AttemptId attempt, AttemptPhase phase) {
    AttemptRow& row = attempts_[attempt.index()];
    if (row.state != AttemptState::running) return;
    row.phase = phase;
    context_->note(RecordKind::phaseEntered, row.task.value, row.node.value, static_cast<std::uint32_t>(phase), row.number);
}

void SystemRuntime::work(AttemptId attempt, Time nominal, bool mayFail, Then then) {
    const AttemptRow& row = attempts_[attempt.index()];
    if (row.state != AttemptState::running) return;
    SystemWait& wait = waits_[row.slot];
    wait.underWay = true;
    wait.then = std::move(then);
    Running& running = running_[row.slot];
    running.nominal = nominal.seconds();
    running.worked = 0;
    running.since = now_;
    idleSettles_ = plan().holdsIdleCores ? 0 : idleSettles_;  // such an attempt lasts for the whole job
    Compute stretch{ActivityId(row.slot),         row.task, row.node, running.taskSlots.front().lane, row.number,
                    laneCount(running.taskSlots), nominal};
    stretch.goesOn = true;
    stretch.pauses = !mayFail;
    stretch.awaitsVerdict = true;
    context_->request(stretch);
}

double SystemRuntime::progress(AttemptId attempt) const {
    const AttemptRow& row = attempts_[attempt.index()];
    if (row.state != AttemptState::running) return 0;
    const Running& running = running_[row.slot];
    if (!waits_[row.slot].underWay || running.nominal <= 0) return 1;
    return std::min(1.0, (running.worked + (now_ - running.since).seconds() * pace(attempt)) / running.nominal);
}

void SystemRuntime::interrupt(AttemptId attempt) {
    AttemptRow& row = attempts_[attempt.index()];
    if (row.state != AttemptState::running) return;
    row.interruptedAt = waits_.lastSerial();
    for (const Ticket flow : std::exchange(running_[row.slot].owned, {})) cancel(flow);
    waits_[row.slot].then = {};
    if (waits_[row.slot].underWay) spend(attempt, Time::zero(), {});  // it takes the place of the work under way
}

void SystemRuntime::commit(AttemptId attempt) {
    const AttemptRow& row = attempts_[attempt.index()];
    if (row.state != AttemptState::running) return;
    context_->request(Verdict{ActivityId(row.slot)});
    if (waits_[row.slot].underWay) context_->request(Cancel{ActivityId(row.slot)});
    vacate(attempt, Reason::none, true);
    forget(attempt);
    tasks_[row.task.index()].state = TaskFate::committed;
    ++committed_;
    for (const AttemptId other : runningOf(row.task)) stop(other, Reason::anotherWon);
}

void SystemRuntime::stop(AttemptId attempt, Reason reason) {
    halt(attempt, reason);
    forget(attempt);
}

std::vector<AttemptId> SystemRuntime::runningOf(TaskId task) const {
    std::vector<AttemptId> running;
    for (AttemptId each = tasks_[task.index()].latest; each.valid(); each = attempts_[each.index()].previous)
        if (isRunning(each)) running.insert(running.begin(), each);
    return running;
}

// The world has already recorded the end of the attempt.
void SystemRuntime::hearFailure(std::uint32_t slot, Reason reason) {
    if (waits_[slot].kind != SystemWait::Kind::attempt) return;
    failed_.push_back(waits_[slot].attempt);
    vacate(waits_[slot].attempt, reason);
}

void SystemRuntime::halt(AttemptId attempt, Reason reason) {
    if (attempts_[attempt.index()].state != AttemptState::running) return;
    context_->request(Cancel{ActivityId(attempts_[attempt.index()].slot), reason});
    vacate(attempt, reason);
}

void SystemRuntime::vacate(AttemptId attempt, Reason reason, bool commits) {
    AttemptRow& row = attempts_[attempt.index()];
    row.state = AttemptState::unnoticed;
    row.reason = reason;
    const SystemWait wait = waits_.take(row.slot);  // keeps what its continuation owns alive for the callbacks below
    assert(wait.attempt == attempt);
    const Running running = std::exchange(running_[row.slot], {});
    for (const Ticket flow : running.owned) cancel(flow);
    holdings_.release(row.task, running.taskSlots, true);
    holdings_.giveLanes(running.taskSlots);
    touch(row.node);
    for (const auto& then : running.atEnd) then(commits);
}

void SystemRuntime::atEnd(AttemptId attempt, Function<void(bool)> then) {
    if (isAlive(attempt)) running_[attempts_[attempt.index()].slot].atEnd.push_back(std::move(then));
}

void SystemRuntime::forget(AttemptId attempt) {
    AttemptRow& row = attempts_[attempt.index()];
    if (std::exchange(row.state, AttemptState::over) != AttemptState::over)
        std::erase(nodes_[row.node.index()].attempts, attempt);
}

void SystemRuntime::report(AttemptId attempt) {
    if (attempts_[attempt.index()].state != AttemptState::unnoticed) return;
    forget(attempt);
    driver_->attemptFailed(attempt, attempts_[attempt.index()].reason);
}

}  // namespace loom
