// The rules that features add to one check of a trace.
#pragma once

#include <memory>
#include <vector>

#include "core/results/trace/checker/checker_part.h"
#include "core/results/trace/data_copies.h"

namespace loom {

using RuleFolds = std::vector<std::unique_ptr<RuleFold>>;

// The violations of one record are reported in the order of the lists. Rules get only records whose ids are in range.
struct AddedRules {
    CheckerState& state;  // this and `copies` outlive the rules
    DataCopies& copies;
    RuleFolds first = {};          // get every record before all other rules
    RuleFolds afterRecovery = {};  // get every record before the rules of systems, attempts and transfers
    RuleFolds ofNodes = {};        // get the records by which nodes join and leave, before `state` follows them
    RuleFolds ofProcesses = {};    // get the records of processes, messages, alerts and nodes, and the end of the run
    bool detectsEarly = false;     // a standby may hear of a failure before its own time of detection is over
};

}  // namespace loom
