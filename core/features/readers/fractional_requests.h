// Requests for fractions of a core or GPU, as pods make them, and the graph that keeps them.
#pragma once

#include <cstdint>
#include <map>

#include "core/import/importer.h"

namespace loom {

// Of a whole task; 0: as the rounded graph has it.
struct ExactRequest {
    double cores = 0, gpus = 0;
};

// Sets `inSlots` and `slotWarnings`, and adds to the report. `requests` is by task.
Status keepFractions(const std::map<std::uint32_t, ExactRequest>& requests, ImportedWorkload& workload);

}  // namespace loom
