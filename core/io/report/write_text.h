// A report for a terminal.
#pragma once

#include <string>
#include <vector>

#include "core/io/report/report.h"

namespace loom {

// In English. A blank line stands between sections, and before each table and paragraph. `clean` makes any text one line that is
// safe to print.
std::string writeText(const Report& report, std::string (*clean)(const std::string& text));

// The same in GitHub's Markdown. No text becomes markup, a link or a mention.
std::string writeMarkdown(const Report& report, std::string (*clean)(const std::string& text));

// Whether a column of ReportTable::texts() holds figures of one kind, which are aligned right.
bool isColumnOfFigures(const std::vector<std::vector<std::string>>& lines, std::size_t column);

}  // namespace loom
