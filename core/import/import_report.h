// What an importer did with a file, in sentences: nothing is filled in or left out silently.
#pragma once

#include <optional>
#include <string>

#include "core/base/message.h"
#include "core/base/spec.h"

namespace loom {

struct ImportReport {
    Messages read;     // what was found, as it stands in the file
    Messages assumed;  // what the file leaves out or says twice, and what counts instead
    Messages dropped;  // what was ignored, counted, with a first example
    std::string importer = {};         // its name
    std::optional<Spec> cluster = {};  // the platform of the size that a log of jobs names or needs
    bool hasMixedNodes = false;        // the log tells unlike nodes apart, so it is itself a truer platform than `cluster`
    [[nodiscard]] bool empty() const { return read.empty() && assumed.empty() && dropped.empty(); }
};

}  // namespace loom
