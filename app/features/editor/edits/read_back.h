// Whether an edited scenario could be opened again after saving.
#pragma once

#include <cstddef>

#include "core/scenario/scenario.h"

namespace loom {

// Returns how many bytes later edits may add before the whole text must be checked again. `allowance` is that number for
// `before`, or 0 if unknown. Within the allowance only changed tasks, edges and files are checked.
Result<std::size_t> checkReadsBack(const ScenarioFile& edited, const ScenarioFile& before, std::size_t allowance);

}  // namespace loom
