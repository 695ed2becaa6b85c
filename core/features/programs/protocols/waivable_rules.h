// Rules that a program's settings can knowingly give up, as Raft with local reads gives up linearizability.
#pragma once

#include "core/model/process/program.h"

namespace loom {

class WaivableRules : public RuleFold {
public:
    // If set, a breach does not make the trace unsound, but the program's checks and a search still report it.
    bool isWaived = false;
};

}  // namespace loom
