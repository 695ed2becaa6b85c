// The terms in which a feature says what its work needs of a cluster.
#pragma once

#include "core/base/message.h"

namespace loom {

class RunMeasures;

struct ShortcomingRule {
    const char* metric = "";  // a goal on this metric says how much of the fault the user accepts; may be empty
    Message (*find)(const RunMeasures&) = nullptr;  // a clause; empty if the run does not have the fault
};

}  // namespace loom
