#include "sim/features/alerts/live_monitor.h"

#include <algorithm>
#include <set>
#include <variant>

#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/alerts/scenario/alert_plan.h"

namespace loom {

namespace {

// How long after the last news of a task an action may still come, or end.
Time patienceForActions(const AlertPlan& plan) {
    const auto orZero = [](Time time) { return time.isNever() ? Time::zero() : time; };
    Time longest, derived;
    for (const PlannedSeries& series : plan.series) derived = std::max(derived, reachOf(series.expression));
    for (const PlannedRule& rule : plan.rules)
        for (const PlannedAction& action : rule.actions)
            if (action.kind != AlertAction::notify)
                longest =
                    std::max(longest, rule.reach + rule.pending + rule.keepFiring + orZero(action.every) + orZero(action.lasts));
    return longest + derived + plan.scrape + plan.scrape + plan.evaluate + plan.evaluate;
}

}  // namespace

LiveMonitor::LiveMonitor(const Run& run, Fleet* fleet, Function<void(NodeId)> declareDead)
    : scenario_(*run.scenario),
      trace_(*run.trace),
      fleet_(fleet),
      declareDead_(std::move(declareDead)),
      acts_(scenario_.part<AlertPlan>()->changesRun() && run.world == WorldKind::simulated),
      monitor_(run, *scenario_.part<AlertPlan>(), *this),
      patience_(patienceForActions(*scenario_.part<AlertPlan>())) {}

void LiveMonitor::read(const Record& record) {
    monitor_.read(record);
    if (record.kind == RecordKind::placementRefused) return;  // as for the fleet, it is no news
    calm_ = false;
    if (rowOf(record.kind).subject == Noun::task) lastTaskNews_ = record.time;
    if (record.kind == RecordKind::schedulerUp) schedulerHosts_[record.subject] = record.node();
}

std::pair<AlertAbout, std::uint32_t> LiveMonitor::subjectOf(const promql::Labels& labels) {
    const Platform& platform = *scenario_.platform;
    if (const NodeId node = platform.find(promql::labelValue(labels, "node"));
        node.valid() && promql::labelValue(labels, "process").empty())
        return {AlertAbout::node, node.value};
    constexpr std::pair<const char*, AlertAbout> kOthers[] = {{"process", AlertAbout::process},
                                                              {"link", AlertAbout::link},
                                                              {"program", AlertAbout::program},
                                                              {"workload", AlertAbout::workload},
                                                              {"rack", AlertAbout::rack}};
    for (const auto& [label, about] : kOthers) {
        const std::string value(promql::labelValue(labels, label));
        if (value.empty()) continue;
        if (entities_.try_emplace({label, ""}).second)
            for (std::uint32_t entity = 0; entity < alertEntityCount(scenario_, about); ++entity)
                entities_.try_emplace({label, alertEntityName(scenario_, about, entity)}, entity);
        if (const auto found = entities_.find({label, value}); found != entities_.end()) return {about, found->second};
    }
    return {AlertAbout::nothing, Record::kNone};
}

AlertMark LiveMonitor::placed(AlertMark mark, const promql::Labels& labels) {
    const auto [subject, added] = subjects_.try_emplace(mark.alert);
    if (added) subject->second = subjectOf(labels);
    mark.about = subject->second.first;
    mark.entity = subject->second.second;
    return mark;
}

void LiveMonitor::changed(const AlertMark& mark, const promql::Labels& labels) {
    trace_.append(recordOf(placed(mark, labels)));
    const auto drain = drains_.find(mark.alert);
    if (mark.state == AlertState::resolved && drain != drains_.end() && drain->second.until.isNever())
        drain->second.until = mark.time;
}

void LiveMonitor::notified(const AlertMark& mark, const promql::Labels& labels, std::span<const std::uint32_t>) {
    trace_.append(recordOf(placed(mark, labels)));
}

void LiveMonitor::asks(const AlertMark& mark, const promql::Labels& labels, const PlannedAction& action) {
    if (acts_)
        pending_.push_back({placed(mark, labels), &action,
                            scenario_.platform->find(action.node.empty() ? promql::labelValue(labels, "node") : action.node)});
}

// The world tells who switched a node off what becomes of it meanwhile.
void LiveMonitor::handle(const Event& event, Context& context) {
    const auto* change = std::get_if<NodeChanged>(&event);
    if (change != nullptr && change->what == NodeChanged::What::spare && fleet_ != nullptr) fleet_->handle(event, context);
}

// The monitor evaluates after everything else in the instant, as it does without a timer.
void LiveMonitor::settle(Context& context) {
    if (nextDue() <= context.now()) {
        if (!std::exchange(calm_, true)) return context.request(Timer{0, Time::zero()});
        calm_ = false;
        monitor_.advanceThrough(context.now());
        endDrains(context);
        if (!pending_.empty() || !context.requested().empty())
            context.request(Timer{0, Time::zero()});  // lets the other logics settle
        for (const PendingAction& pending : std::exchange(pending_, {}))
            if (pending.mark.time == context.now() && stopped_.empty()) perform(pending, context);
    }
    arm(context);
}

void LiveMonitor::recordAt(NodeId node, AlertMark mark) {
    mark.about = AlertAbout::node;
    mark.entity = node.value;
    trace_.append(recordOf(mark));
}

// Effects are written after this call, and so behind the record of their action.
void LiveMonitor::perform(PendingAction pending, Context& context) {
    const PlannedAction& action = *pending.action;
    if (action.kind == AlertAction::failOver) return failOver(pending, context);
    if (action.kind == AlertAction::drain) {
        if (!pending.node.valid() || !fleet_->provider().withhold(pending.node, context)) return;
        drains_[pending.mark.alert] = {pending.node, context.now() + action.lasts};
        return recordAt(pending.node, pending.mark);
    }
    if (action.kind == AlertAction::scale) {
        const std::optional<std::uint32_t> asked = fleet_->resize(action.by, action.to, context);
        if (!asked) return;
        pending.mark.count = *asked;
    } else {
        stopped_ = Message("the alert %1 stopped the run at %2",
                           {alertName(scenario_, pending.mark), formatQuantity(context.now().seconds(), Dimension::time)});
    }
    trace_.append(recordOf(pending.mark));
}

// An alert about no node means the node of its workload's scheduler, or those of all schedulers.
void LiveMonitor::failOver(PendingAction pending, Context& context) {
    std::set<NodeId> nodes;
    if (pending.node.valid()) nodes.insert(pending.node);
    for (const auto& [workload, host] : schedulerHosts_)
        if (!pending.node.valid() && (pending.mark.about != AlertAbout::workload || pending.mark.entity == workload))
            nodes.insert(host);
    for (const NodeId node : nodes) {
        Provider& provider = fleet_->provider();
        if (provider.isBroken(node))
            declareDead_(node);
        else if (!provider.fence(node, pending.action->lasts, context))
            continue;
        recordAt(node, pending.mark);
    }
}

void LiveMonitor::endDrains(Context& context) {
    std::set<NodeId> freed;
    for (const auto& [alert, drain] : drains_)
        if (drain.until <= context.now()) freed.insert(drain.node);
    ranges::erase_if(drains_, [&](const auto& drain) { return drain.second.until <= context.now(); });
    for (const auto& [alert, drain] : drains_) freed.erase(drain.node);
    for (const NodeId node : freed) fleet_->provider().release(node, context);
}

Time LiveMonitor::nextDue() const {
    Time next = monitor_.next();
    for (const auto& [alert, drain] : drains_) next = std::min(next, drain.until);
    return next;
}

// Its timers keep a run from being stuck only while an action may yet help, or programs run to a stated end.
void LiveMonitor::arm(Context& context) {
    const Time now = context.now(), next = nextDue();
    const ScenarioFile& file = scenario_.file;
    const bool helps = now <= lastTaskNews_ + patience_ || (!file.programs.empty() && !file.until.isNever());
    if (next.isNever() || (armedFor_ > now && armedFor_ <= next && (armedInForeground_ || !helps))) return;
    armedFor_ = next;
    armedInForeground_ = helps;
    context.request(Timer{0, next - now, !helps});
}

}  // namespace loom
