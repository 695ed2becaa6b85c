// Scenarios out of whatever file holds one.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/scenario/scenario.h"

namespace loom {

class ImportCache;

// Any input: a scenario file, or a workload file (runs on star[nodes=4] with heft). Bounded in size before reading. The record of
// a run is imported, through `imports` unless that is null.
Result<ScenarioFile> loadScenarioFile(const std::string& path, ImportCache* imports = nullptr);
// Takes from the workload's file what `text`, from which the scenario was read, does not say: its system, its platform, and the
// order of a recorded run.
void followWorkloadFile(ScenarioFile& file, std::string_view text, ImportCache* imports = nullptr);
// Replays a log of jobs as most batch systems would, and unless `keepsPlatform` on a cluster of its own size. False if the
// workload is no such log.
bool replayAsJobLog(ScenarioFile& file, bool keepsPlatform, ImportCache& imports);

}  // namespace loom
