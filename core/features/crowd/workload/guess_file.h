// A table of a model's predictions, as items that people are to check. See resources/manual/how-to/combine-model-and-people.md.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/features/crowd/model/label_job.h"

namespace loom {

struct GuessTable {
    LabelJob job;  // the job has exactly one model
    Messages warnings;
};

// Whether the heading of the (unpacked) content has a label and a confidence, and names no worker.
[[nodiscard]] bool isGuessTable(std::string_view content);
// Like isGuessTable(), from the start of a file. False if it is unreadable or a workload importer reads it.
[[nodiscard]] bool isGuessFile(const std::string& path);
// Simulated people need a truth. Where the table has none it is drawn from the confidence, the same for every seed. Errors name
// the line.
[[nodiscard]] Result<GuessTable> parseGuessTable(std::string_view content);

}  // namespace loom
