// What the picture of a cluster needs beyond the Replay: when things will end, and what has just happened.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "app/common/picture/process_layer.h"
#include "app/common/picture/request_layer.h"
#include "app/common/picture/short_names.h"
#include "core/results/trace/replay.h"
#include "core/results/trace/run.h"
#include "core/scenario/failures/active_partitions.h"

namespace loom::picture {

// Neighbouring cores of one node that a task computes on, or holds while its inputs arrive.
struct CoreUse {
    NodeId node;
    std::uint32_t lane = 0, lanes = 1;
    TaskId task;
    Time since;
    bool computes = true;
};

// It indexes the trace a fixed number of records beyond the cursor, and never looks further. So its answers do not depend on
// where the cursor has been before. Not thread-safe.
class ClusterHistory {
public:
    // The run must outlive it.
    explicit ClusterHistory(const Run& run);

    [[nodiscard]] const ShortNames& names() const { return names_; }

    // All other functions answer for this state of the run.
    void seek(const Replay& replay);

    [[nodiscard]] std::span<const CoreUse> coresOf(NodeId node) const;
    // The first of the tasks that are ready and have no core, those that have waited longest first, and the number of all.
    [[nodiscard]] const std::vector<TaskId>& queue() const { return queue_; }
    [[nodiscard]] std::size_t queueLength() const { return queueLength_; }
    // The latest records from `time` on by which tasks took their cores.
    [[nodiscard]] std::vector<Record> placementsSince(Time time, std::size_t most) const;

    // The records that will end them, as far as those are known.
    [[nodiscard]] std::optional<Record> endOf(const CoreUse& use) const;
    [[nodiscard]] std::optional<Record> endOf(const ActiveTransfer& transfer) const;
    [[nodiscard]] std::optional<AttemptPhase> phaseOf(const CoreUse& use) const;
    [[nodiscard]] std::optional<Record> lastCrashOf(NodeId node) const;
    // The time for which the last finished task of the same kind held a core of this node, scaled to the work of this one.
    [[nodiscard]] std::optional<double> secondsOfSimilar(const CoreUse& use) const;
    // The seconds at full speed that the node has had in this time.
    [[nodiscard]] double secondsWorked(NodeId node, Time begin, Time end) const;
    // Whether it has lost an attempt or a result. Further attempts for votes and speculation do not count.
    [[nodiscard]] bool isRepeated(TaskId task) const { return firstRetry_[task.index()] < position_; }
    // Of a system; zero until it is set.
    [[nodiscard]] double gaugeOf(NodeId node, std::size_t gauge) const;
    // The size of the task graph's data on the node; zero under a system or a store, which keep their own accounts.
    [[nodiscard]] double bytesOn(NodeId node) const;
    [[nodiscard]] bool hasPartition() const { return partitions_.any(); }
    [[nodiscard]] bool isBlocked(NodeId from, NodeId to) const { return partitions_.part(from, to); }
    [[nodiscard]] bool areParted(NodeId a, NodeId b) const { return isBlocked(a, b) || isBlocked(b, a); }

    // Null for a run without programs.
    [[nodiscard]] const ProcessLayer* processes() const { return processes_.get(); }
    // Null for a run without a service.
    [[nodiscard]] const RequestLayer* requests() const { return requests_.get(); }
    // Of a core of the slowest node that computes; 0 if all are equally fast.
    [[nodiscard]] double slowestSpeed() const { return slowestSpeed_; }

private:
    using Records = std::vector<std::uint32_t>;  // ascending indices into the trace
    struct OfNode {
        Records ends, arrivals, phases, crashes, speeds, stores;
        std::vector<Records> gauges;
        std::vector<double> bytes;  // after each of `stores`
    };

    void read(std::uint32_t index, const Record& record);
    void store(std::uint32_t index, NodeId node, double bytes);
    void readTasks(const Replay& replay);
    // The nearest of `records` that matches, after the cursor for the direction 1 and before it for -1.
    [[nodiscard]] std::optional<Record> nearest(const Records& records, int direction,
                                                const Function<bool(const Record&)>& matches) const;

    const Run& run_;
    ShortNames names_{*run_.scenario->graph};
    std::size_t read_ = 0, position_ = SIZE_MAX;
    std::vector<OfNode> nodes_;
    Records placements_, partitionChanges_;
    std::vector<bool> holdsCore_;  // by task, after the records that have been read
    Records firstRetry_;           // by task
    std::unique_ptr<ProcessLayer> processes_;
    std::unique_ptr<RequestLayer> requests_;
    double slowestSpeed_;  // flop/s
    bool countsBytes_;

    // They are sorted by node when first asked for, which a heat map never does.
    mutable std::vector<CoreUse> cores_;
    mutable bool areCoresSorted_ = false;
    std::vector<TaskId> queue_;
    std::size_t queueLength_ = 0;
    ActivePartitions partitions_;
};

}  // namespace loom::picture
