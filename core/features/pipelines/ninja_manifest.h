// The graph of a build.ninja, by the grammar in Ninja's manual and its src/manifest_parser.cc.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/pipelines/step_graph.h"

namespace loom {

struct NinjaManifest {
    struct Build {
        StepGraph::Steps outputs;  // the first stands for the build, and is the parent of the others
        StepGraph::Steps validations = {};
        std::string rule = {}, pool = {};
    };
    StepGraph files;  // a step for each path
    std::vector<Build> builds;
    StepGraph::Steps defaults;
    std::map<std::string, std::uint64_t> poolDepths{{"console", 1}};
    bool isPartial = false;  // an included file is missing

    // By file, whether `ninja` without a target needs it.
    [[nodiscard]] std::vector<bool> neededByDefault() const;
};

// Reads that one of the draft's FilesBeside, and those that it includes. Errors name the file and the place.
Result<NinjaManifest> readNinjaManifest(const std::string& name, WorkloadDraft& draft);

// The variable `builddir` of a build file, where Ninja keeps its log. Empty if the file does not set it.
std::string ninjaBuildFolder(std::string_view content);

// One spelling for the paths of the manifest and of the log, which differ on Windows.
std::string canonicalNinjaPath(std::string_view path);

}  // namespace loom
