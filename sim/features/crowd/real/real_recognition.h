// What is real in a crowd's job: its model recognises the pictures on threads of this computer. People are only simulated.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/base/progress.h"
#include "core/features/crowd/model/label_job.h"
#include "core/scenario/scenario.h"

namespace loom {

// Counts of all items, as a model saw them.
struct RecognitionCounts {
    std::uint32_t right = 0;
    std::uint32_t modelLabelled = 0, rightOfThose = 0;  // items with at least the threshold's confidence
    double seconds = 0;
};

struct RealRecognition {
    std::string model;
    std::uint32_t threads = 0;
    std::vector<ModelGuess> guesses;  // by item
    RecognitionCounts simulated;      // its time is the model's work at the speed of the scenario's machines
    RecognitionCounts real;
    std::uint32_t differing = 0;  // items whose label or confidence is not the simulation's
    Messages notes;               // whole sentences
};

// Says why nothing of a crowd's scenario can be real, or that it is not of a crowd.
Status checkRecognisesForReal(const Scenario& scenario);
// Runs on `real.workers` threads, else one per core. Blocks; `progress` counts pictures, and a cancel is an Error.
Result<RealRecognition> recogniseForReal(const Scenario& scenario, Progress& progress);

}  // namespace loom
