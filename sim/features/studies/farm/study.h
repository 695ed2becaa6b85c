// Identifies the sweep or plan to which kept results belong.
#pragma once

#include <string>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

struct FarmStudy {
    std::string key;      // a hash of all that a result depends on, beside the name of its run
    std::string version;  // the version of the program
    std::string folder;   // the working directory of the command
    std::vector<std::string> command;
    double begun = 0;  // s since 1970
};

// A hash of the scenario, the content of the files that it or `otherFiles` name, and `terms`, such as the version and the
// measures.
std::string studyKeyOf(const ScenarioFile& file, const std::vector<std::string>& otherFiles,
                       const std::vector<std::string>& terms);

}  // namespace loom
