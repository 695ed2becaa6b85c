// A run as bytes, for another process: its saved form, and the totals that a saved run does not hold.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/results/trace/run.h"

namespace loom {

// Where a run comes from, as far as its scenario does not say.
struct RunOrigin {
    std::string file = {};       // path that the run or its scenario was read from; may be empty
    std::string savedForm = {};  // of an unpacked run: the bytes of its .loom, which alone still hold its input files
    std::string scheduler = {};  // of an unpacked run: its text before a script got its name among those files
};

Result<std::string> packRun(const Run& run, RunOrigin origin);
Result<RunPtr> unpackRun(std::string_view bytes, RunOrigin& origin);

}  // namespace loom
