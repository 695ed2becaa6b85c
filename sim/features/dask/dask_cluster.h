// What all parts of the Dask driver share: the workers as the scheduler sees them, their results, and the ways of messages.
#pragma once

#include <array>
#include <cstdint>
#include <set>
#include <vector>

#include "core/features/dask/dask_messages.h"
#include "core/features/dask/dask_plan.h"
#include "core/features/schedulers/frameworks/dask_workers.h"
#include "sim/features/dataflow/object_table.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

enum class DaskStatus : std::uint8_t { absent, running, paused, retiring };

// The scheduler knows at once where copies are and who is paused; of tasks it hears by messages.
class DaskCluster final : public DataLocations {
public:
    explicit DaskCluster(SystemRuntime& host);
    DaskCluster(const DaskCluster&) = delete;
    DaskCluster& operator=(const DaskCluster&) = delete;

    [[nodiscard]] bool has(DataId data, NodeId node) const override { return objects.has(data, node); }
    [[nodiscard]] NodeId source(DataId data, NodeId) const override;

    [[nodiscard]] DaskStatus status(NodeId node) const { return rows_[node.index()].status; }
    // Becoming absent ends the worker's process.
    void setStatus(NodeId node, DaskStatus status);
    // How often a status has changed.
    [[nodiscard]] std::uint64_t changes() const { return changes_; }
    // Whether the worker's process exists, whatever the scheduler believes.
    [[nodiscard]] bool lives(NodeId node) const {
        return status(node) != DaskStatus::absent && !runtime.nodes().hasCrashed(node);
    }
    [[nodiscard]] bool canRun(TaskId task, NodeId node) const { return estimator_.canRun(task, node); }
    [[nodiscard]] DaskWorkers& workers();
    [[nodiscard]] DaskLedger& ledger() { return workers_.ledger(); }

    // `then` is not called if the worker's process has ended before.
    void whileAlive(NodeId node, Time delay, SystemRuntime::Then then, bool background = false);
    // The time from now until a message of the scheduler arrives, which first spends `own` on it after all earlier ones.
    [[nodiscard]] Time orderDelay(Time own);

    // The worker may have something to do.
    void stir(NodeId node) { stirred_.insert(node); }
    // Takes the lowest worker that stir() has marked; none() if there is none.
    NodeId nextStirred();
    // Records a gauge if it has changed.
    void show(DaskGauge gauge, double value, NodeId node = {});
    void addTo(DaskGauge gauge, double amount, NodeId node);

    SystemRuntime& runtime;
    const DaskPlan& plan;
    const DaskSettings& settings;
    const TaskGraph& graph;
    ObjectTable objects;

private:
    using Gauges = std::array<double, kDaskGauges>;
    struct Row {
        DaskStatus status = DaskStatus::absent;
        std::uint32_t life = 0;
        Gauges shown = {};
    };

    Estimator estimator_;
    std::vector<NodeView> views_;
    View view_;
    DaskWorkers workers_;
    std::vector<Row> rows_;
    std::set<NodeId> paused_, stirred_;
    std::uint64_t changes_ = 0, looked_ = 0;
    Time busyUntil_;  // until when the scheduler is busy
    Gauges shown_ = {};
};

}  // namespace loom
