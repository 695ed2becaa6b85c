// The self-contained HTML report of a run: one file with inline SVG, no script, no network, readable on paper.
#pragma once

#include <string>

#include "core/base/result.h"
#include "core/files/export/exporter.h"
#include "core/results/trace/run.h"

namespace loom {

// The whole document, UTF-8. Tables are bounded and say what they leave out; runs of more than 2,000 attempts are drawn as
// how busy each node or group of nodes was. The sentences of `answer` come first.
std::string writeReport(const Run& run, const ReportOptions& options, const Messages& answer = {});

}  // namespace loom
