// The records, metrics and bill of a saved run are read through the models, such as a system's plan. So a run opens under the
// revision of the models that it was made with.
#pragma once

#include <cstdint>

namespace loom {

// Saved runs hold these numbers.
enum class ModelRevision : std::uint8_t {
    dataSheetMemory = 1,  // up to 1.7.0: GPUs have decimal gigabytes, and gradients take 4 bytes
    reportedMemory = 2,   // training steps lack the costs of experts, FSDP and the loss, and attention runs at half the peak
    version18 = 3,        // stated times ignore the reference speed, subtasks share no slots, and edge devices count as servers
    wholeCores = 4,  // fractions of cores are rounded up, serving steps lack the engine's costs, and request logs their caches
    version19 = 5,   // the layers of a served model have one shape, and those that are not understood count as plain ones
    version110 = 6,  // measured jobs keep their partitions, and jobs spread only where no node is wide enough
    current = 7,
};

}  // namespace loom
