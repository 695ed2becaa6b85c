// What Pregel can go back to: its input and its last checkpoint, and when the next one is due.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/features/dataflow/job_files.h"
#include "sim/features/pregel/pregel_workers.h"

namespace loom {

struct PregelFileUse {
    std::uint32_t worker = 0;
    JobFileId file;
    double bytes = 0;
};

// What comes before a superstep can be computed: first the reads, then the traffic.
struct PregelLoading {
    std::vector<PregelFileUse> reads = {};
    std::vector<NodeTraffic> traffic = {};
    FlowPurpose purpose = FlowPurpose::restore;  // the purpose of the traffic
    double bytes = 0;                            // the size of the partitions

    [[nodiscard]] bool empty() const { return reads.empty() && traffic.empty(); }
};

// Its arguments must outlive it.
class PregelStates {
public:
    PregelStates(SystemRuntime& runtime, const PregelPlan& plan, const PregelWorkers& pool);

    [[nodiscard]] JobFiles& files() { return files_; }
    [[nodiscard]] const JobFiles& files() const { return files_; }
    // The superstep that begins from what is kept; 0: the input.
    [[nodiscard]] std::uint32_t superstep() const { return kept_.superstep; }
    // Whether every file that these partitions need has a replica on a node that is up. The input always counts as that.
    [[nodiscard]] bool canRestore(const PartitionChoice& partitions) const;
    // The input is all that is left.
    void forgetCheckpoint();
    [[nodiscard]] PregelLoading restoring(const PartitionChoice& partitions) const;
    [[nodiscard]] PregelLoading moving(const std::vector<PartitionMove>& moves, std::uint32_t superstep) const;

    // The work that a failure would cost begins now.
    void restartClock() { since_ = runtime_.now(); }
    // The files of the checkpoint before this superstep, if one is due now; else none.
    std::vector<PregelFileUse> beginSaving(std::uint32_t superstep);
    // The checkpoint is complete, and took `seconds`. Older ones are dropped.
    void keepSaved(double seconds);

private:
    struct Checkpoint {
        std::uint32_t superstep = 0;
        std::vector<JobFileId> fileOf = {};  // by partition
    };

    bool isDue(std::uint32_t superstep);
    [[nodiscard]] std::vector<PregelFileUse> inputReads() const;

    SystemRuntime& runtime_;
    const PregelPlan& plan_;
    const PregelWorkers& pool_;
    JobFiles files_;
    std::vector<JobFileId> splits_;
    Checkpoint kept_, written_;
    Time since_;
    std::optional<double> mtbf_, cost_;  // s; unset until known
};

}  // namespace loom
