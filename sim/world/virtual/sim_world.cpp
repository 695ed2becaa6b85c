#include "sim/world/virtual/sim_world.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "core/base/ranges.h"

namespace loom {

namespace {

bool bringsBack(const Fault& fault) { return fault.isRepair() || fault.kind == Fault::Kind::resume; }

}  // namespace

SimWorld::SimWorld(const Platform& platform, NetworkModel network, const FailurePlan& failures, std::uint64_t seed, Disks disks,
                   std::unique_ptr<SharedCores> shared, const TaskGraph* graph)
    : timetable_(failures, platform, seed),
      nodes_(platform.nodeCount()),
      attempts_(graph != nullptr && AttemptFaults::areIn(failures)
                    ? std::make_unique<AttemptCourses>(failures, *graph, platform, seed)
                    : nullptr),
      status_(platform.nodeCount(), !failures.pauses.empty()),
      computes_(
          events_, status_, attempts_.get(), std::move(shared),
          status_.mayPause() || ranges::any_of(failures.slowdowns, [](const Slowdown& each) { return each.every > 0; })),
      transfers_(events_, status_, attempts_.get(), platform, std::move(network), std::move(disks), failures,
                 timetable_.changesLinks()) {
    for (const Fault& fault : timetable_.initial()) scheduleFault(fault);
}

std::vector<Capacity> SimWorld::capacitiesBeyondLinks(const Platform& platform, const DiskModel& disks,
                                                      const FailurePlan& failures) {
    std::vector<Capacity> capacities = Disks::capacities(platform, disks);
    const std::size_t gates = failures.partitions.size() + (failures.pauses.empty() ? 0 : platform.nodeCount());
    capacities.resize(capacities.size() + gates, Capacity{Partitions::kOpen, Sharing::fatpipe});
    return capacities;
}

void SimWorld::apply(LogicId from, const Effect& effect) {
    if (const auto* compute = std::get_if<Compute>(&effect)) return computes_.begin(from, *compute);
    if (const auto* transfer = std::get_if<Transfer>(&effect)) return transfers_.begin(from, *transfer);
    if (const auto* timer = std::get_if<Timer>(&effect)) return messages_.setTimer(from, *timer);
    if (const auto* message = std::get_if<SendMessage>(&effect)) return messages_.send(from, *message);
    if (const auto* stop = std::get_if<Cancel>(&effect)) return cancel(stop->id);
    if (const auto* order = std::get_if<SwitchNode>(&effect)) switchNode(from, *order);
}

// One instant at a time: completions first, then faults, messages and timers, each in the order they were scheduled.
// What an effect causes at the same instant is delivered by the following call.
std::span<const Delivery> SimWorld::next() {
    while (!events_.hasDeliveries()) {
        const Time flowTime = transfers_.nextCompletion();
        const Time calendarTime = events_.nextEntry();
        if (events_.isStalled()) return {};
        const Time sharedTime = computes_.nextSharedCompletion();
        const Time instant = std::min({flowTime, calendarTime, sharedTime});
        if (instant.isNever()) return {};  // beyond the end of time
        events_.advanceTo(instant);
        instant_.clear();
        if (calendarTime == instant) events_.takeEntries(instant_);
        std::size_t i = 0;
        for (; i < instant_.size() && instant_[i].phase() == Phase::completion; ++i) ripen(instant_[i].payload);
        if (flowTime == instant) transfers_.completeFlows();
        if (sharedTime == instant) computes_.completeShared();
        for (; i < instant_.size(); ++i) handle(instant_[i].phase(), instant_[i].payload);
    }
    return events_.takeDeliveries();
}

void SimWorld::control(ControlKind kind, NodeId node) {
    setNodeUp(node, kind == ControlKind::repairNode, Reason::nodeKilled, false);
}

void SimWorld::cancel(ActivityId id) {
    if (events_[id].kind == SimActivity::Kind::idle) return events_.withdrawEnd(id);
    if (events_[id].computes()) return computes_.stop(id);
    transfers_.stop(id);
}

void SimWorld::handle(Phase phase, const SimEntry& entry) {
    switch (phase) {
        case Phase::completion:
            return ripen(entry);
        case Phase::fault:
            return applyFault(faults_.remove(entry.index));
        case Phase::timer:
            return messages_.fireTimer(entry);
        case Phase::message:
            return messages_.arrive(entry);
    }
}

void SimWorld::ripen(const SimEntry& entry) {
    const SimActivity& a = events_[ActivityId(entry.index)];
    if (a.generation != entry.generation) return;
    if (a.kind != SimActivity::Kind::compute) return transfers_.advance(ActivityId(entry.index));
    computes_.finish(ActivityId(entry.index));
}

void SimWorld::switchNode(LogicId from, const SwitchNode& order) {
    NodeState& state = nodes_[order.node.index()];
    if (order.to == SwitchNode::To::lost) {
        const bool worked = works(order.node);
        state.isCutOff = true;
        noticeLife(order.node, worked, order.reason);
    } else if (order.to == SwitchNode::To::off || order.to == SwitchNode::To::on) {
        state.switchedOffBy = order.to == SwitchNode::To::off ? from : LogicId::none();
        updateNode(order.node, order.reason);
    } else if (status_.isUp(order.node)) {
        events_.announce(NodeChanged{order.node, order.to == SwitchNode::To::open, order.reason, NodeChanged::What::cordon});
    }
}

void SimWorld::scheduleFault(const Fault& fault) {
    if (bringsBack(fault)) events_.expectRepair();
    if (fault.isRepair() && !fault.holds()) {
        Gate& gate = fault.link.valid() ? transfers_.gateOf(fault.link) : nodes_[fault.node.index()].gate;
        ++gate.side(fault.ofProfile()).repairsDue;
    }
    events_.schedule(fault.at, Phase::fault, SimEntry{faults_.add(fault), 0});
}

void SimWorld::applyFault(const Fault& fault) {
    // What follows comes first, so that a repair that is due is known when something is found to be down.
    for (const Fault& follower : timetable_.followers(fault)) scheduleFault(follower);
    if (bringsBack(fault)) events_.noteRepair();
    if (fault.kind == Fault::Kind::partition || fault.kind == Fault::Kind::heal) return transfers_.changePartition(fault);
    timetable_.forEachPart(fault, [&](const Fault& part) {
        if (part.link.valid()) return transfers_.changeLink(part);
        if (part.holds()) return holdNode(part);
        changeNode(part);
    });
}

void SimWorld::changeNode(const Fault& fault) {
    NodeState& state = nodes_[fault.node.index()];
    if (fault.kind == Fault::Kind::speed) {
        (fault.ofProfile() ? state.profileSpeed : state.planSpeed) = fault.factor;
        return updateSpeed(fault.node);
    }
    if (fault.isRepair()) --state.gate.side(fault.ofProfile()).repairsDue;
    setNodeUp(fault.node, fault.kind == Fault::Kind::up, fault.ofProfile() ? Reason::switchedOff : fault.reason,
              fault.ofProfile());
}

void SimWorld::holdNode(const Fault& fault) {
    const bool worked = works(fault.node);
    const bool changes = holds_.take(fault);
    if (fault.kind == Fault::Kind::down || fault.kind == Fault::Kind::up) return noticeLife(fault.node, worked, fault.reason);
    if (!changes) return;
    if (fault.kind == Fault::Kind::pause || fault.kind == Fault::Kind::resume) return changePause(fault.node);
    if (fault.kind == Fault::Kind::slow || fault.kind == Fault::Kind::slowOver) return updateSpeed(fault.node);
    changeDisk(fault);
}

void SimWorld::setNodeUp(NodeId node, bool isUp, Reason reason, bool byProfile) {
    const bool worked = works(node);
    nodes_[node.index()].gate.side(byProfile).down = !isUp;
    noticeLife(node, worked, reason);
}

void SimWorld::noticeLife(NodeId node, bool worked, Reason reason) {
    const NodeState& state = nodes_[node.index()];
    if (state.switchedOffBy.valid() && works(node) != worked)
        events_.deliver(state.switchedOffBy, NodeChanged{node, !worked, reason, NodeChanged::What::spare});
    updateNode(node, reason);
}

void SimWorld::updateNode(NodeId node, Reason reason) {
    NodeState& state = nodes_[node.index()];
    const bool up = works(node) && !state.switchedOffBy.valid();
    const bool wasGone = state.gone;
    // A person may repair what a person has broken.
    state.gone = !up && (wasGone || state.isCutOff ||
                         (reason != Reason::nodeKilled && (state.gate.downForGood() || holds_.isDownForGood(node))));
    if (status_.isUp(node) == up) {
        if (state.gone && !wasGone) events_.announce(NodeChanged{node, false, reason, NodeChanged::What::gone, true});
        return;
    }
    status_.setUp(node, up);
    if (!up && events_.mayBeInUse(node, nodes_.size())) {
        for (std::size_t i = 0; i < events_.activitySlots(); ++i) {
            const SimActivity& a = events_[ActivityId(i)];
            if (a.kind == SimActivity::Kind::idle) continue;
            if (!a.computes() && (a.node == node || a.to == node))
                transfers_.fail(ActivityId(i), reason);
            else if (a.computes() && a.isOn(node))
                computes_.fail(ActivityId(i), reason);
        }
    }
    events_.announce(NodeChanged{node, up, up ? Reason::none : reason, NodeChanged::What::life, state.gone});
    if (!up) release(node);  // what waited there is lost with it
}

void SimWorld::updateSpeed(NodeId node) {
    const NodeState& state = nodes_[node.index()];
    computes_.setSpeed(node, state.planSpeed * state.profileSpeed * holds_.speed(node));
}

void SimWorld::changePause(NodeId node) {
    const bool paused = holds_.isPaused(node);
    status_.setPaused(node, paused);
    transfers_.setPaused(node, paused);
    events_.announce(NodeChanged{node, !paused, Reason::none, NodeChanged::What::pause});
    updateSpeed(node);
    if (!paused) release(node);
}

void SimWorld::release(NodeId node) {
    for (const auto& [phase, entry] : status_.takeDeferred(node)) events_.schedule(events_.now(), phase, entry);
    messages_.sendDeferred(node);
}

void SimWorld::changeDisk(const Fault& fault) {
    if (fault.kind == Fault::Kind::diskDown && fault.disk == 0) transfers_.loseDisk(fault.node);
    const NodeChanged::What what = fault.kind == Fault::Kind::rot ? NodeChanged::What::rot : NodeChanged::What::disk;
    const bool forGood = fault.kind == Fault::Kind::diskDown && fault.length.isNever();
    events_.announce(
        NodeChanged{fault.node, fault.kind != Fault::Kind::diskDown, fault.reason, what, forGood, fault.disk, fault.draw});
}

}  // namespace loom
