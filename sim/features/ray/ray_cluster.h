// What the parts of the Ray driver share: the runtime, each other, messages between processes, and the gauges.
#pragma once

#include <cstdint>
#include <deque>
#include <initializer_list>
#include <memory>
#include <vector>

#include "core/features/ray/system/ray_messages.h"
#include "core/features/ray/system/ray_plan.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// Ids are never reused within a run.
using RayWorkerId = Id<struct RayWorkerTag>;
using RayLeaseId = Id<struct RayLeaseTag>;
inline constexpr RayWorkerId kRayDriver{0U};

// The error that an object holds in place of its value: what went wrong first, and with which call or object.
struct RayFault {
    Reason reason = Reason::none;
    CallId call = {};
    DataId data = {};
};

class RayActors;
class RayCalls;
class RayExecutor;
class RayGroups;
class RayMemoryMonitor;
class RayPlacement;
class RayPulls;
class RayRaylets;
class RayReferences;
class RayStore;
class RaySubmitter;
class RayWorkers;

class RayCluster {
public:
    using Then = SystemRuntime::Then;

    explicit RayCluster(SystemRuntime& of);
    RayCluster(const RayCluster&) = delete;
    RayCluster& operator=(const RayCluster&) = delete;
    ~RayCluster();

    // Calls `then` later in this instant: chains of consequences, which may be as long as the job, do not nest.
    void soon(Then then) { soon_.push_back(std::move(then)); }
    // Runs what soon() has queued. Returns false if there was nothing.
    bool catchUp();
    // Half of a request's round trip without what its worker spends, and the latency of the way.
    [[nodiscard]] Time oneWay(NodeId from, NodeId to) const;
    // Sends a message with inline objects. It always arrives; the receiver must check whether both ends still live.
    void send(NodeId from, NodeId to, double bytes, FlowPurpose purpose, Then then);

    void because(RayRule rule, CallId call, NodeId node, std::initializer_list<double> amounts = {},
                 std::uint32_t other = Record::kNone) {
        runtime.because(rule, call.valid() && call != kDriverCall ? job.call(call).firstPart : TaskId::none(), node, amounts,
                        other);
    }
    // Sets a gauge. It is recorded once per instant, if it has changed.
    void show(RayGauge gauge, double value, NodeId node = {});
    void recordGauges();
    // Counts the leased workers, bundles and primary copies of a node, which keep an autoscaler from taking it for idle.
    void countHeld(NodeId node, int by);
    // Whether the node takes work, as far as anybody knows.
    [[nodiscard]] bool isUsable(NodeId node) const { return !runtime.nodes().isLost(node) && !runtime.nodes().isCordoned(node); }
    // Describes the fault as Ray's exception, with its cause.
    [[nodiscard]] Message describe(const RayFault& fault) const;

    SystemRuntime& runtime;
    const RayPlan& plan;
    const RemoteJob& job;
    const TaskGraph& graph;
    const RaySettings& settings;
    const std::size_t nodes;

    const std::unique_ptr<RayReferences> references;
    const std::unique_ptr<RayCalls> calls;
    const std::unique_ptr<RaySubmitter> submitter;
    const std::unique_ptr<RayPlacement> placement;
    const std::unique_ptr<RayRaylets> raylets;
    const std::unique_ptr<RayWorkers> workers;
    const std::unique_ptr<RayExecutor> executor;
    const std::unique_ptr<RayActors> actors;
    const std::unique_ptr<RayGroups> groups;
    const std::unique_ptr<RayStore> store;
    const std::unique_ptr<RayPulls> pulls;
    const std::unique_ptr<RayMemoryMonitor> monitor;

private:
    struct Gauge {
        double value = 0, recorded = 0;
        bool listed = false;
    };

    Gauge& touchGauge(RayGauge gauge, NodeId node);

    std::deque<Then> soon_;
    std::vector<Gauge> gauges_;  // by node, none first, and gauge
    std::vector<std::size_t> changed_;
};

}  // namespace loom
