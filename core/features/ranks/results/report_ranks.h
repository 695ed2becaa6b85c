// The timeline of a run of ranks, for the HTML report.
#pragma once

#include <optional>
#include <string>

#include "core/files/export/report_view.h"

namespace loom {

// Gives nothing for other runs.
std::optional<std::string> ranksSvg(const ReportView& view, bool withNote);

}  // namespace loom
