// The terms in which a feature says what its work needs of a cluster.
#pragma once

#include "core/base/message.h"

namespace loom {

class RunMeasures;

// A limit on a time that follows from its value on today's cluster.
struct RelativeGoal {
    const char* metric = "makespan";
    const char* wording = "end within ";  // the goal's text up to its limit
    double today = 0;                     // s
    double factor = 1.05;                 // the limit over `today`
    double least = 0;                     // s, the lowest limit
};

struct ShortcomingRule {
    const char* metric = "";  // a goal on this metric says how much of the fault the user accepts; may be empty
    Message (*find)(const RunMeasures&) = nullptr;  // a clause; empty if the run does not have the fault
};

}  // namespace loom
