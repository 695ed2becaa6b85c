// A rule that a record of a trace breaks.
#pragma once

#include <cstddef>
#include <string>

namespace loom {

struct Violation {
    std::size_t record = 0;  // index in the trace
    std::string rule;        // short name: "inputs", "slots", "memory", "dead node", "attempt", "bound", "order", ...
    std::string text;        // one sentence with names and times
};

}  // namespace loom
