// What broke in a run, and how available that left its nodes.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "core/measures/measures.h"
#include "sim/study/overrides.h"

namespace loom::cli {

// Sets the key "failures", where the scenario has a failure plan and the run kept the records of nodes.
void addFailuresJson(const RunMeasures& measures, nlohmann::ordered_json& json);
// Two lines after an empty one; nothing where only crashes, slow-downs and cuts of single nodes and links are planned.
void printFailures(const RunMeasures& measures);
// Where failures were given in words: the whole failure plan as it was understood, and an empty line.
void printUnderstoodFailures(const Overrides& overrides, const ScenarioFile& file);

}  // namespace loom::cli
