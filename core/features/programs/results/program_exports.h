// What programs add to the exports of a run.
#pragma once

#include <string>

#include "core/files/export/exporter.h"
#include "core/files/export/report_view.h"

namespace loom {

Exporter historyExporter();
// report_processes.cpp: the states and messages of processes; empty where there are none.
std::string processesSvg(const ReportView& view);

}  // namespace loom
