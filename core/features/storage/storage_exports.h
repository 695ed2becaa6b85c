// What a store adds to the exports of a run; see RegistryHooks.
#pragma once

#include <string>
#include <vector>

#include "core/extension/rows.h"
#include "core/files/export/report_view.h"

namespace loom {

std::string sampledBlocksSvg(const Run& run, Language language, Time at);
void addLostData(const ReportView& view, Listing<Message>& harms);
std::vector<double> objectBytesOfFiles(const Scenario& scenario);

}  // namespace loom
