// Scenarios out of whatever file holds one.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/scenario/scenario.h"

namespace loom {

class ImportCache;

// The keys that a scenario states itself, and that no default of its workload or of a study may replace.
struct NamedKeys {
    bool platform = false, scheduler = false;
    bool isScenario = false;  // the input is the text of a scenario, whose absent keys mean their defaults
};
NamedKeys keysNamedIn(std::string_view text);

// Any input: a scenario file, or a workload file (runs on star[nodes=4] with heft). Bounded in size before reading. The record of
// a run is imported, through `imports` unless that is null. `named` receives the keys that the file states, unless it is null.
Result<ScenarioFile> loadScenarioFile(const std::string& path, ImportCache* imports = nullptr, NamedKeys* named = nullptr);
// Takes from the workload's file what `text`, from which the scenario was read, does not say: its system, its platform, and the
// order of a recorded run.
void followWorkloadFile(ScenarioFile& file, std::string_view text, ImportCache* imports = nullptr);
// Gives a recorded run the workers and the order of its record. Returns nothing for other workloads, and if both keys are named.
std::optional<RecordedReplay> followRecordedRun(ScenarioFile& file, NamedKeys named, ImportCache* imports);
// The scenario's workload on its recorded workers and in its recorded order, without what the scenario changes.
Result<ScenarioPtr> replayOfRecord(const ScenarioFile& given, ImportCache& imports);
// Replays a log of jobs as most batch systems would, on a cluster of its own size. Returns the number of its jobs, or 0 if
// the workload is no such log.
std::size_t replayAsJobLog(ScenarioFile& file, NamedKeys named, ImportCache& imports);
// Replaces the default scheduler of a workload that stands alone by fifo, because few tools plan ahead as the default does.
void scheduleAsTasksCome(ScenarioFile& file);

}  // namespace loom
