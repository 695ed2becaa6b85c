// A scheduler's conditions as sentences: seed, estimates, host, delays, speculative execution and shares of workloads.
#pragma once

#include <optional>
#include <vector>

#include "app/features/editor/build/editable_sentence.h"

namespace loom {

// Describes one workload, or the whole scenario if none is given.
std::vector<EditableSentence> schedulerSentences(const ScenarioFile& file, std::optional<std::size_t> workload);

}  // namespace loom
