// The files a scenario names (workloads, scripts, the platform and its profiles), kept in the saved run as they were: read
// again, they give the same graph, the same routes and the same recorded run, on any machine.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/io/archive/input_file.h"
#include "core/io/archive/sqlite_file.h"
#include "core/scenario/scenario.h"

namespace loom {

// Reads what `file` names and lets it name what is kept instead, such as "workload/montage.json". Errors name the file that cannot
// be read. `scenario` was made of it.
Result<std::vector<KeptFile>> takeInputFiles(ScenarioFile& file, const Scenario& scenario);

// What a saved run keeps of its platform's file beside it: the ways that its data took (restore_platform.h).
inline constexpr const char* kBuiltWays = "built/ways.json";

// The graphs that were made of the workloads' files, as a scenario of inline forms: no later reading of those files can change
// the run.
KeptFile keepWorkload(const Scenario& scenario);
// Of the saved run at `path`; nullopt if it has none, as those of earlier builds.
std::optional<ScenarioFile> keptWorkload(const std::string& path);

Status writeInputFiles(SqliteFile& file, const std::vector<KeptFile>& inputs);

// Lets the stored scenario name the files where they are: in the saved run at `path`. Refuses names no saved run has.
Status findInputFiles(ScenarioFile& file, const std::string& path);

}  // namespace loom
