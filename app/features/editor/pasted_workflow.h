// A scenario around text from the clipboard: cells of a spreadsheet, or any other format of workloads.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

struct PastedWorkflow {
    std::shared_ptr<const ScenarioFile> file{};  // has inline tasks, and nodes that fit the widest task
    Messages warnings{};
};

// Callable from any thread.
Result<PastedWorkflow> readPastedWorkflow(std::string text);

}  // namespace loom
