// Files that a command keeps of its run.
#pragma once

#include <string>
#include <vector>

#include "core/results/trace/run.h"

namespace loom::cli {

// What is kept of one run besides what is printed.
struct KeptFiles {
    std::vector<std::string> paths;  // by keptFormats(), or none at all; an empty one is not written
    std::string language = "en";     // of pages: en or zh
    std::string command;             // as typed
    [[nodiscard]] bool any() const;
};

// An option that names a file to keep.
struct KeptFormat {
    const char* option;
    const char* help;
    Status (*write)(const Run&, const std::string& path, const KeptFiles&);
    bool hasLanguage = false;
    bool needsRegularFile = false;  // it cannot be written to a pipe or a device
};
// In the order in which they are written.
const std::vector<KeptFormat>& keptFormats();

// Refuses, before anything is simulated, files that cannot be written, and what could not be told apart from the JSON on standard
// output.
Status checkKept(const KeptFiles& files, bool json);
// Refuses files that would take the place of one that `input` and its scenario are read from.
Status checkKept(const KeptFiles& files, const std::string& input, const Scenario& scenario);
// Each whole or not at all; the first error ends it.
Status keep(const Run& run, const KeptFiles& files);

}  // namespace loom::cli
