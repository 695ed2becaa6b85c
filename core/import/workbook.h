// An .xlsx workbook as the CSV of its first visible sheet that is a table of tasks. Inside core/import only.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace loom {

bool isWorkbook(std::string_view content);
// Lines are the sheet's rows; formulas give their saved values. `limit` bounds all bytes that are unpacked and written.
Result<std::string> workbookAsCsv(std::string_view content, std::uint64_t limit);

}  // namespace loom
