// What several metrics and series follow along a trace: busy cores and ready tasks.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "core/results/trace/computing_cores.h"
#include "core/results/trace/held_parts.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/record_fits.h"

namespace loom {

// Cores computing, kept record by record. An attempt ends with its own end record or with one of its nodes, what a process
// computes with its node. The worker of a replica holds its cores throughout, but counts only while it computes, or as
// far as the ComputingCores of its system say.
class BusyCores {
public:
    using Change = CoreChange;
    // An attempt takes lanes of a node, or gives them back.
    struct Hold {
        TaskId task;
        NodeId node;
        std::int64_t lanes = 0;
        bool withNode = false;  // it lost them earlier, when the node went down
    };
    enum class Holds : std::uint8_t { untold, told };
    explicit BusyCores(const Run& run, Holds holds = Holds::untold);
    // On which nodes other cores are busy after this record, and by how many more. Valid until the next call.
    std::span<const Change> fold(const Record& record);
    // Of the last record, if they are told.
    [[nodiscard]] std::span<const Hold> holds() const { return holds_; }

private:
    void begin(const Record& record);
    void end(const Record& record);
    void work(const Record& record);
    void nodeDown(const Record& record);
    void setIdle(NodeId node, std::int64_t cores);
    void add(NodeId node, std::int64_t cores) { change(demand_, node, cores); }
    void change(std::vector<std::int64_t>& counts, NodeId node, std::int64_t cores);
    void add(TaskId task, std::span<const HeldLanes> lanes, int sign);
    [[nodiscard]] std::int64_t demand(TaskId task, NodeId node) const;
    [[nodiscard]] std::int64_t busyOf(NodeId node) const;

    const TaskGraph* graph_;
    const Platform* platform_;
    std::vector<std::int64_t> demand_;          // by node: cores that are asked for there
    std::vector<std::int64_t> idle_;            // by node: cores of a worker that waits; empty without replicas
    std::vector<NodeId> runsOn_;                // by task; none when it does not run
    std::vector<std::uint32_t> life_;           // by task: lives_ of its node when it began
    std::vector<std::uint32_t> lives_;          // by node: times it went down
    std::shared_ptr<ComputingCores> ofSystem_;  // copies share it, so only one of them may fold further records
    std::vector<std::int64_t> computing_;       // by node: what ofSystem_ says
    HeldParts held_;
    RunningWork work_;
    std::vector<Change> changes_;
    std::vector<Hold> holds_;
    bool tellsHolds_;
    RecordBounds bounds_;
};

// Builds a step function: equal times merge, equal values are left out.
class StepBuilder {
public:
    void set(Time time, double value);
    void change(Time time, double by) { set(time, value_ + by); }
    // Closes the function at `end` with its last value.
    [[nodiscard]] Series finish(Time end);

private:
    Series series_;
    double value_ = 0;
};

// The integral of a step function over [from, to], in value-seconds.
double integrate(const Series& series, double from, double to);

}  // namespace loom
