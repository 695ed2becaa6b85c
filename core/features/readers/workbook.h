// Converts an .xlsx workbook to the CSV of its first visible sheet of tasks or jobs, or else of one of featureTables().
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace loom {

bool isWorkbook(std::string_view content);
// Lines are the sheet's rows; formulas give their saved values. `limit` bounds all bytes that are unpacked and written.
Result<std::string> workbookAsCsv(std::string_view content, std::uint64_t limit);
// workbookAsCsv() appends its warning as a final comment line. This removes that line and returns the warning, if any.
Message takeWorkbookWarning(std::string_view& csv);

}  // namespace loom
