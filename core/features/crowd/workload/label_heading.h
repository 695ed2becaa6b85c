// The heading of a table of labels: which column says what.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/message.h"
#include "core/features/crowd/workload/label_file.h"
#include "core/features/readers/table/sheet_rows.h"

namespace loom {

struct LabelHeading {
    static constexpr std::size_t kNone = std::string::npos;

    SheetRows rows;                     // next() gives the first row of answers
    std::vector<std::string> titles{};  // empty if the table has no heading
    std::vector<std::size_t> item{};    // the columns that identify an item; without any, the row number does
    std::size_t worker = kNone, label = kNone, truth = kNone, seconds = kNone, model = kNone;
    std::vector<std::size_t> workers{};  // the worker columns of a wide table, which has no `worker` and `label`
    bool isGuessedWide = false;
    bool truthIsModelLabelled = false;
    Messages notes{};  // the guesses to report to the user
};

// Whether the titles unambiguously describe workers' answers.
bool isLabelHeading(const std::vector<std::string>& titles);
bool isTruthHeading(const std::vector<std::string>& titles);

// The text must be UTF-8. The error says which column is missing.
Result<LabelHeading> findLabelHeading(std::string_view text, const LabelFileOptions& options);
// Finds the heading of a table of `item` and `truth`.
Result<LabelHeading> findTruthHeading(std::string_view text, const LabelFileOptions& options);

}  // namespace loom
