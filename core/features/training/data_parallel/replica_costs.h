// What one worker's copy of the model costs, and the samples of a step.
#pragma once

#include <cstdint>

#include "core/features/training/data_parallel/data_parallel_settings.h"
#include "core/features/training/model/training_job.h"
#include "core/systems/system.h"

namespace loom {

// Times are s on a node of `speed`.
struct ReplicaCosts {
    double bytes = 0;  // size of all weights or gradients, as they are sent
    std::uint32_t layers = 1;
    double forward = 0, backward = 0;  // time of one sample
    double update = 0;                 // time for one node to update all weights
    double speed = 0;                  // flop/s
    double peakSeconds = 0;            // for a transformer: the time of a sample at the GPU's peak
    double savedBytes = 0;
    std::uint32_t passes = 1;   // per worker and step
    std::uint32_t zero = 0;     // ZeRO's stage
    std::uint64_t batch = 0;    // samples per step; 0 if the batch grows with the workers
    std::uint64_t samples = 0;  // per worker, if `batch` is 0

    [[nodiscard]] std::uint64_t batchFor(std::uint32_t workers) const { return batch > 0 ? batch : samples * workers; }
};

// The costs if `workers` share a step. Refuses a transformer that fits no GPU.
Result<ReplicaCosts> replicaCostsOf(const TrainingJob& job, const DataParallelSettings& settings, const SystemInput& input,
                                    std::uint32_t workers, SystemPlan& plan);

}  // namespace loom
