// Many runs on all cores. Link clusterloom::sim.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "table.h"

namespace clusterloom {

// What came of a study. It does not depend on the number of threads.
struct Study {
    Table rows = {};                           // the keys of nested objects are joined by dots
    std::string json = {};                     // what the command of the same name prints with --json
    std::vector<std::string> warnings = {};    // what was assumed, left out or has failed, a sentence each
    std::map<std::string, Table> tables = {};  // further ones, by name
};

}  // namespace clusterloom
