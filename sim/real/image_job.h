// The job of classifying a folder of images with a model, and the scenario that follows from its measured times.
#pragma once

#include <string>

#include "core/scenario/scenario.h"
#include "sim/real/kernels/kernel_results.h"

namespace loom {

// Each image of `real.images` once, on one node with a core for each worker. Its tasks state no measured work yet.
Result<ScenarioFile> imageJob(RealSpec real);

// This computer's processor, the threads and today's date, for the key "measured".
std::string measuringComputer(std::uint32_t threads);

// Whether the kernel classifies the images of a workload whose work and size can be set.
bool isImageJob(const ScenarioFile& file);
// The file of such a scenario with the work that took these times on so many threads of this computer.
ScenarioFile withMeasuredTimes(const Scenario& scenario, const ImageTimes& times, std::uint32_t threads);
// Likewise, with the times of a sample that one thread classifies now, in about half a second.
Result<ScenarioFile> withSampledTimes(const Scenario& scenario);

// "An image takes ..."
Message imageTimesSentence(const ImageTimes& times);

}  // namespace loom
