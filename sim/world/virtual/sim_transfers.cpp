#include "sim/world/virtual/sim_transfers.h"

#include <algorithm>
#include <cassert>
#include <limits>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

bool usesLink(const Demand& demand, LinkId link) {
    return ranges::any_of(demand.uses, [&](const Use& use) { return use.resource.value == link.value; });
}

}  // namespace

SimTransfers::SimTransfers(SimEvents& events, SimNodes& status, AttemptCourses* attempts, const Platform& platform,
                           NetworkModel network, Disks disks, const FailurePlan& failures, bool linksChange)
    : events_(events),
      status_(status),
      attempts_(attempts),
      platform_(&platform),
      network_(std::move(network.network)),
      flows_(std::move(network.flows)),
      disks_(std::move(disks)),
      links_(platform),
      partitions_(failures.partitions, platform),
      firstGate_(platform.linkCount() + disks_.resourceCount()),
      direct_(!flows_->contended() && !disks_.takePart() && !linksChange && !status_.mayPause()),
      stallTimeout_(Time::fromSeconds(failures.stallTimeout)) {}

void SimTransfers::begin(LogicId from, const Transfer& transfer) {
    SimActivity& started = events_.slot(transfer.id);
    started.kind = SimActivity::Kind::transferStartup;
    started.owner = from;
    started.since = events_.now();
    started.node = transfer.from;
    started.to = transfer.to;
    started.bytes = transfer.bytes;
    started.delay = transfer.delay;
    started.disk = transfer.disk;
    started.data = transfer.data;
    started.checked = transfer.checked;
    started.maxRate = transfer.maxRate;
    started.streams = transfer.streams;
    events_.addActive();
    const Demand& demand = network_.demand(transfer.from, transfer.to, started.since);
    const bool bothUp = status_.isUp(transfer.from) && status_.isUp(transfer.to);
    if (!demand.reachable || !bothUp) return fail(transfer.id, demand.reachable ? Reason::nodeIsDown : Reason::cannotRun);
    started.stage = SimActivity::Stage::network;
    if (!direct_ && disks_.takePart() && firstStage(started) != SimActivity::Stage::network)
        return beginDiskStage(transfer.id, firstStage(started));
    startUp(transfer.id, demand);
}

void SimTransfers::advance(ActivityId id) {
    const SimActivity::Kind kind = events_[id].kind;
    if (kind == SimActivity::Kind::transferStartup) return beginFlow(id);
    if (kind == SimActivity::Kind::transferHeld || kind == SimActivity::Kind::transferFlow) return timeOut(id);
    finish(id);
}

void SimTransfers::stop(ActivityId id) {
    SimActivity& a = events_[id];
    assert(!a.computes());
    if (a.kind == SimActivity::Kind::transferFlow) {
        flows_->remove(FlowId(id.value), events_.now());
        if (disks_.takePart()) useDisks(a, false);
    }
    events_.retire(a);
}

void SimTransfers::fail(ActivityId id, Reason reason, NodeId cutOff) {
    stop(id);
    events_.deliver(events_[id].owner, Lost{id, reason, cutOff});
}

void SimTransfers::completeFlows() {
    finished_.clear();
    flows_->complete(events_.now(), finished_);
    for (const FlowId flow : finished_) {
        SimActivity& a = events_[ActivityId(flow.value)];
        a.kind = SimActivity::Kind::transferStartup;  // the flow model has let go of it
        if (!disks_.takePart()) {
            finish(ActivityId(flow.value));
            continue;
        }
        useDisks(a, false);
        nextStage(ActivityId(flow.value));
    }
}

void SimTransfers::changeLink(const Fault& fault) {
    LinkStates::State& state = links_.at(fault.link);
    const double nominal = platform_->link(fault.link).bandwidth;
    if (fault.kind == Fault::Kind::linkRate) {
        state.bandwidth = fault.factor;
        network_.setLink(fault.link, state.bandwidth, state.latency);
        if (state.gate.up()) flows_->setCapacity(ResourceId(fault.link.value), state.bandwidth, events_.now());
        return events_.announce(LinkChanged{fault.link, LinkChanged::What::rate, Reason::none, state.bandwidth / nominal});
    }
    if (fault.kind == Fault::Kind::linkLatency) {
        state.latency = fault.factor;
        network_.setLink(fault.link, state.bandwidth, state.latency);
        return events_.announce(LinkChanged{fault.link, LinkChanged::What::latency, Reason::none, state.latency});
    }
    const bool wasUp = state.gate.up();
    if (fault.holds()) {
        state.gate.holds.take(fault);
    } else {
        Gate::Side& side = state.gate.side(fault.ofProfile());
        side.down = fault.kind == Fault::Kind::linkDown;
        if (fault.isRepair()) --side.repairsDue;
    }
    if (wasUp == state.gate.up()) return;
    if (wasUp) return cut(fault.link, fault.scope == FaultScope::node ? Reason::linkFailed : fault.reason);
    heal(fault.link);
}

void SimTransfers::changePartition(const Fault& fault) {
    const bool begins = fault.kind == Fault::Kind::partition;
    partitions_.set(fault.partition, begins);
    flows_->setCapacity(ResourceId(firstGate_ + fault.partition), begins ? 0 : Partitions::kOpen, events_.now());
    events_.announce(PartitionChanged{fault.partition, begins});
    if (!begins) return resumeHealed();
    for (std::size_t i = 0; i < events_.activitySlots(); ++i) {
        SimActivity& a = events_[ActivityId(i)];
        if (a.kind != SimActivity::Kind::transferFlow || a.stage != SimActivity::Stage::network || a.stalled ||
            !partitions_.part(a.node, a.to))
            continue;
        a.stalled = true;
        startTimeout(ActivityId(i));
    }
}

void SimTransfers::loseDisk(NodeId node) {
    for (std::size_t i = 0; i < events_.activitySlots(); ++i) {
        const SimActivity& a = events_[ActivityId(i)];
        if (a.kind == SimActivity::Kind::idle || a.computes()) continue;
        const bool reads = a.disk == DiskAccess::byModel ? a.data.valid() : a.disk == DiskAccess::read || a.streamsFromDisk();
        const bool writes = a.disk != DiskAccess::byModel && (a.disk == DiskAccess::write || a.streamsToDisk());
        if ((reads && a.node == node) || (writes && a.to == node)) fail(ActivityId(i), Reason::diskFailed);
    }
}

PathCost SimTransfers::currentPath(NodeId from, NodeId to) {
    PathCost path = platform_->pathCostAt(from, to, events_.now());
    if (!links_.anyChanged() || !path.reachable) return path;
    route_.clear();
    platform_->routeAt(from, to, events_.now(), route_);
    path.latency = platform_->extraLatency(from, to);
    path.bandwidth = std::numeric_limits<double>::infinity();
    for (const LinkId link : route_) {
        path.bandwidth = std::min(path.bandwidth, links_.bandwidth(link));
        path.latency += links_.latency(link);
        path.reachable = path.reachable && !links_.down(link);
    }
    return path;
}

void SimTransfers::startUp(ActivityId id, const Demand& demand) {
    SimActivity& a = events_[id];
    const Time startup = Time::fromSeconds(demand.startupOf(a.bytes)) + a.delay;
    if (direct_) {
        a.kind = SimActivity::Kind::transferDirect;
        ++a.generation;
        const Time flowing = Time::fromSeconds(std::max(demand.flowingAlone(a.bytes), a.maxRate > 0 ? a.bytes / a.maxRate : 0));
        return events_.schedule(events_.now() + startup + flowing, Phase::completion, SimEntry{id.value, a.generation});
    }
    if (startup == Time::zero()) return beginFlow(id);
    ++a.generation;
    events_.schedule(events_.now() + startup, Phase::completion, SimEntry{id.value, a.generation});
}

void SimTransfers::beginFlow(ActivityId id) {
    SimActivity& a = events_[id];
    const Demand& demand = network_.demand(a.node, a.to, a.since);
    if (isRouteCut(a)) return hold(id);
    if (streams(a)) return beginStream(id, demand);
    if (!demand.flows(a.bytes) && (a.maxRate == 0 || a.bytes <= 0)) return writesAtLast(a) ? nextStage(id) : finish(id);
    a.kind = SimActivity::Kind::transferFlow;
    a.stalled = false;
    ++a.generation;
    FlowSpec flow = flowOf(id, demand);
    if (!partitions_.none() || status_.mayPause()) {
        streamUses_.assign(flow.uses.begin(), flow.uses.end());
        passGates(a, flow);
    }
    flows_->add(flow, events_.now());
}

FlowSpec SimTransfers::flowOf(ActivityId id, const Demand& demand) const {
    const SimActivity& a = events_[id];
    FlowSpec flow = demand.flow(FlowId(id.value), a.bytes);
    flow.penalty /= a.streams;
    flow.bound *= a.streams;
    if (a.maxRate > 0) flow.bound = std::min(flow.bound, a.maxRate * demand.wire);
    return flow;
}

// Adds the partitions between the ends, and their pauses, to what stands in the scratch, and has the flow use that.
void SimTransfers::passGates(const SimActivity& a, FlowSpec& flow) {
    partitions_.addGates(a.node, a.to, firstGate_, streamUses_);
    if (status_.mayPause()) streamUses_.push_back({pauseGate(a.node), 1});
    if (status_.mayPause() && a.to != a.node) streamUses_.push_back({pauseGate(a.to), 1});
    flow.uses = streamUses_;
}

void SimTransfers::finish(ActivityId id) {
    SimActivity& a = events_[id];
    if (status_.isPaused(a.node) || status_.isPaused(a.to)) {  // it had no flow that a gate could have stopped
        a.kind = SimActivity::Kind::transferDirect;
        return status_.defer(status_.isPaused(a.node) ? a.node : a.to, Phase::completion, SimEntry{id.value, ++a.generation});
    }
    events_.retire(a);
    events_.deliver(a.owner, attempts_ ? attempts_->arrive(id, a.data, a.to, a.checked, events_.now()) : Event{Arrived{id}});
}

SimActivity::Stage SimTransfers::firstStage(const SimActivity& a) const {
    if (a.disk >= DiskAccess::streamRead) return SimActivity::Stage::network;
    if (a.node == a.to && a.bytes == 0 && a.delay > Time::zero())
        return SimActivity::Stage::network;  // a copy in memory takes its delay
    if (a.disk == DiskAccess::write) return a.node == a.to ? SimActivity::Stage::write : SimActivity::Stage::network;
    return a.disk == DiskAccess::read || disks_.staged() || a.node == a.to ? SimActivity::Stage::read
                                                                           : SimActivity::Stage::network;
}

void SimTransfers::useDisk(ResourceId disk, bool opens) {
    if (!disk.valid()) return;
    if (opens ? disks_.open(disk) : disks_.close(disk)) flows_->setCapacity(disk, disks_.capacity(disk), events_.now());
}

// The flow of the activity's stage begins or is over.
void SimTransfers::useDisks(const SimActivity& a, bool opens) {
    const bool flowing = a.stage == SimActivity::Stage::network && streams(a);
    if ((flowing && a.streamsFromDisk()) || a.stage == SimActivity::Stage::read) useDisk(disks_.reader(a.node), opens);
    if ((flowing && a.streamsToDisk()) || a.stage == SimActivity::Stage::write) useDisk(disks_.writer(a.to), opens);
}

void SimTransfers::addFlow(ActivityId id, const FlowSpec& flow) {
    SimActivity& a = events_[id];
    a.kind = SimActivity::Kind::transferFlow;
    a.stalled = false;
    ++a.generation;
    useDisks(a, true);
    flows_->add(flow, events_.now());
}

void SimTransfers::beginDiskStage(ActivityId id, SimActivity::Stage stage) {
    SimActivity& a = events_[id];
    a.stage = stage;
    const Use use{stage == SimActivity::Stage::read ? disks_.reader(a.node) : disks_.writer(a.to), 1};
    if (!use.resource.valid() || a.bytes <= 0) return nextStage(id);
    streamUses_.assign(1, use);
    if (status_.mayPause()) streamUses_.push_back({pauseGate(stage == SimActivity::Stage::read ? a.node : a.to), 1});
    addFlow(id, FlowSpec{FlowId(id.value), streamUses_, a.bytes, 1 / a.streams, a.maxRate > 0 ? a.maxRate : kUnbounded});
}

// Disks count what a task gets, links what the codec and TCP make of it.
void SimTransfers::beginStream(ActivityId id, const Demand& demand) {
    const SimActivity& a = events_[id];
    streamUses_.assign(demand.uses.begin(), demand.uses.end());
    for (const ResourceId disk : {a.streamsFromDisk() ? disks_.reader(a.node) : ResourceId::none(),
                                  a.streamsToDisk() ? disks_.writer(a.to) : ResourceId::none()})
        if (disk.valid()) streamUses_.push_back({disk, 1 / demand.wire});
    FlowSpec flow = flowOf(id, demand);
    passGates(a, flow);
    if (a.bytes <= 0 || (flow.uses.empty() && !demand.flows(a.bytes) && a.maxRate == 0)) return finish(id);
    addFlow(id, flow);
}

void SimTransfers::nextStage(ActivityId id) {
    SimActivity& a = events_[id];
    a.kind = SimActivity::Kind::transferStartup;
    const SimActivity::Stage done = a.stage;
    if (a.node == a.to || done == SimActivity::Stage::write || (done == SimActivity::Stage::network && !writesAtLast(a)))
        return finish(id);
    if (done == SimActivity::Stage::network) return beginDiskStage(id, SimActivity::Stage::write);
    a.stage = SimActivity::Stage::network;
    startUp(id, network_.demand(a.node, a.to, a.since));
}

void SimTransfers::cut(LinkId link, Reason reason) {
    links_.countCut();
    flows_->setCapacity(ResourceId(link.value), 0, events_.now());
    for (std::size_t i = 0; i < events_.activitySlots(); ++i) {
        SimActivity& a = events_[ActivityId(i)];
        if (a.kind != SimActivity::Kind::transferFlow || a.stage != SimActivity::Stage::network || a.stalled) continue;
        if (!usesLink(network_.demand(a.node, a.to, a.since), link)) continue;
        a.stalled = true;
        startTimeout(ActivityId(i));
    }
    events_.announce(LinkChanged{link, LinkChanged::What::down, reason});
}

void SimTransfers::heal(LinkId link) {
    links_.countHealed();
    flows_->setCapacity(ResourceId(link.value), links_.at(link).bandwidth, events_.now());
    events_.announce(LinkChanged{link, LinkChanged::What::up});
    resumeHealed();
}

void SimTransfers::resumeHealed() {
    for (std::size_t i = 0; i < events_.activitySlots(); ++i) {
        SimActivity& a = events_[ActivityId(i)];
        if (a.kind != SimActivity::Kind::transferHeld && !(a.kind == SimActivity::Kind::transferFlow && a.stalled)) continue;
        if (isRouteCut(a)) continue;
        ++a.generation;  // voids the timeout
        a.stalled = false;
        if (a.kind == SimActivity::Kind::transferHeld) beginFlow(ActivityId(i));
    }
}

bool SimTransfers::isRouteCut(const SimActivity& a) {
    return links_.cut(network_.demand(a.node, a.to, a.since).uses) || partitions_.part(a.node, a.to);
}

// The transfer has started up, but its way is cut: it waits with all it has to send.
void SimTransfers::hold(ActivityId id) {
    events_[id].kind = SimActivity::Kind::transferHeld;
    startTimeout(id);
}

void SimTransfers::startTimeout(ActivityId id) {
    SimActivity& a = events_[id];
    ++a.generation;
    events_.schedule(events_.now() + stallTimeout_, Phase::completion, SimEntry{id.value, a.generation});
}

// Asking again for what can never come would keep a run going for ever.
void SimTransfers::timeOut(ActivityId id) {
    const SimActivity& a = events_[id];
    const bool forGood = links_.cutForGood(network_.demand(a.node, a.to, a.since).uses) || partitions_.partForGood(a.node, a.to);
    fail(id, forGood ? Reason::cannotRun : Reason::linkIsDown, forGood && a.data.valid() ? cutOffEnd(a) : NodeId::none());
}

bool SimTransfers::isCutForGood(NodeId from, NodeId to) {
    route_.clear();
    return partitions_.partForGood(from, to) ||
           (platform_->route(from, to, route_) && ranges::any_of(route_, [&](LinkId link) { return links_.downForGood(link); }));
}

// The end that has lost more of the nodes that are up, if that is more than half of them. Of only two nodes, neither is at fault.
NodeId SimTransfers::cutOffEnd(const SimActivity& a) {
    std::size_t others = 0, ofSender = 0, ofReceiver = 0;
    for (std::size_t n = 0; n < status_.count(); ++n) {
        const NodeId other(n);
        if (!status_.isUp(other)) continue;
        const auto lacks = [&](NodeId end) { return end != other && (isCutForGood(end, other) || isCutForGood(other, end)); };
        others += other != a.node ? 1 : 0;
        ofSender += lacks(a.node) ? 1 : 0;
        ofReceiver += lacks(a.to) ? 1 : 0;
    }
    if (others < 2 || 2 * std::max(ofSender, ofReceiver) <= others) return NodeId::none();
    return ofSender > ofReceiver ? a.node : a.to;
}

}  // namespace loom
