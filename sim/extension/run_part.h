// A logic that a feature adds to a run, beside the coordinators or in their place.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/base/function.h"
#include "core/extension/typed_values.h"
#include "sim/loop/control.h"
#include "sim/loop/logic.h"

namespace loom {

class Bookings;
class NodeVerdicts;
struct Run;
class StorePort;

// What a part is in charge of. Parts settle and read records in this order, and those of one role in the order of their features.
// A logic's position keys its random stream, so another order gives other fingerprints.
enum class PartRole : std::uint8_t {
    tasks,  // replaces the coordinators; a run has at most one
    processes,
    data,
    power,
    nodes,
    observer,
};

// A run while its parts are made. What it refers to outlives the parts, but it does not.
struct RunAssembly {
    Run& run;
    Bookings& bookings;
    NodeVerdicts& verdicts;
    std::vector<StorePort*> stores = {};  // by workload; filled by a part for data, and empty without one
    TypedValues made = {};                // pointers that parts leave for those that are made later
};

struct RunPart {
    std::unique_ptr<Logic> logic = {};         // null if the run does not need the part
    RecordReader* reader = nullptr;            // owned by the logic
    bool onlyReads = false;                    // the loop does not get the logic, so it cannot change the run
    bool readsForMetrics = false;              // the reader is left out if no metric is wanted
    bool lasting = false, hearsFirst = false;  // as in LoopOptions
    // Adds the part's results to the run, whose outcome and totals are set. It may be empty.
    Function<void(const RunControl&)> finish = {};
};

struct PartMaker {
    PartRole role;
    Function<RunPart(RunAssembly&)> make;
};

}  // namespace loom
