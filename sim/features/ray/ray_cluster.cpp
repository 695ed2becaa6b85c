#include "sim/features/ray/ray_cluster.h"

#include <utility>

#include "sim/features/ray/ray_actors.h"
#include "sim/features/ray/ray_calls.h"
#include "sim/features/ray/ray_executor.h"
#include "sim/features/ray/ray_groups.h"
#include "sim/features/ray/ray_memory_monitor.h"
#include "sim/features/ray/ray_placement.h"
#include "sim/features/ray/ray_pulls.h"
#include "sim/features/ray/ray_raylets.h"
#include "sim/features/ray/ray_references.h"
#include "sim/features/ray/ray_store.h"
#include "sim/features/ray/ray_submitter.h"
#include "sim/features/ray/ray_workers.h"

namespace loom {

namespace {

// A smaller message does not compete for links.
constexpr double kRayLeastFlow = 16 * 1024;

}  // namespace

RayCluster::RayCluster(SystemRuntime& of)
    : runtime(of),
      plan(static_cast<const RayPlan&>(of.plan())),
      job(*plan.job),
      graph(*plan.graph),
      settings(plan.settings),
      nodes(of.platform().nodeCount()),
      references(std::make_unique<RayReferences>(*this)),
      calls(std::make_unique<RayCalls>(*this)),
      submitter(std::make_unique<RaySubmitter>(*this)),
      placement(std::make_unique<RayPlacement>(*this)),
      raylets(std::make_unique<RayRaylets>(*this)),
      workers(std::make_unique<RayWorkers>(*this)),
      executor(std::make_unique<RayExecutor>(*this)),
      actors(std::make_unique<RayActors>(*this)),
      groups(std::make_unique<RayGroups>(*this)),
      store(std::make_unique<RayStore>(*this)),
      pulls(std::make_unique<RayPulls>(*this)),
      monitor(std::make_unique<RayMemoryMonitor>(*this)),
      gauges_((nodes + 1) * kRayGauges) {}

RayCluster::~RayCluster() = default;

bool RayCluster::catchUp() {
    const bool any = !soon_.empty();
    while (!soon_.empty() && !runtime.finished()) {
        const Then then = std::move(soon_.front());
        soon_.pop_front();
        then();
    }
    return any;
}

Time RayCluster::oneWay(NodeId from, NodeId to) const {
    const Time local = Time::fromNanoseconds((settings.rpcTime - settings.executeCost).nanoseconds() / 2);
    if (from == to) return local;
    const PathCost path = runtime.platform().pathCost(from, to);
    return path.reachable ? local + Time::fromSeconds(path.latency) : local;
}

void RayCluster::send(NodeId from, NodeId to, double bytes, FlowPurpose purpose, Then then) {
    if (from != to && bytes >= kRayLeastFlow && !runtime.nodes().isDown(from) && !runtime.nodes().isDown(to)) {
        runtime.move({.purpose = purpose, .from = from, .to = to, .bytes = bytes, .delay = oneWay(to, to)},
                     [arrived = std::move(then)](Reason) { arrived(); });
        return;
    }
    runtime.after(oneWay(from, to), std::move(then));
}

RayCluster::Gauge& RayCluster::touchGauge(RayGauge gauge, NodeId node) {
    const std::size_t index = (node.valid() ? node.index() + 1 : 0) * kRayGauges + static_cast<std::size_t>(gauge);
    if (!std::exchange(gauges_[index].listed, true)) changed_.push_back(index);
    return gauges_[index];
}

void RayCluster::show(RayGauge gauge, double value, NodeId node) { touchGauge(gauge, node).value = value; }

void RayCluster::countHeld(NodeId node, int by) {
    if (by != 0 && runtime.scenario().file.autoscaling.rule) touchGauge(RayGauge::held, node).value += by;
}

void RayCluster::recordGauges() {
    for (const std::size_t index : changed_) {
        Gauge& gauge = gauges_[index];
        gauge.listed = false;
        if (std::exchange(gauge.recorded, gauge.value) != gauge.value)
            runtime.gauge(index % kRayGauges, gauge.value, index < kRayGauges ? NodeId::none() : NodeId(index / kRayGauges - 1));
    }
    changed_.clear();
}

Message RayCluster::describe(const RayFault& fault) const {
    const Message name =
        fault.data.valid() ? plan.nameOf(fault.data) : Message::verbatim(graph.name(job.call(fault.call).firstPart));
    switch (fault.reason) {
        case Reason::ownerDied:
            return Message("OwnerDiedError: the worker that owned %1 is gone", {name});
        case Reason::actorDied:
            return Message("ActorDiedError: the actor of %1 has died", {name});
        case Reason::outputLost:
            return Message("ObjectLostError: %1 is lost and cannot be reconstructed", {name});
        case Reason::outOfMemory:
            return Message("OutOfMemoryError: the memory monitor killed %1", {name});
        case Reason::permanentError:
            return Message("RayTaskError: %1 raised an exception", {name});
        case Reason::preempted:
            return Message("TaskPlacementGroupRemoved: the placement group of %1 was removed", {name});
        default:
            return Message("WorkerCrashedError: the worker of %1 died, and no retry is left", {name});
    }
}

}  // namespace loom
