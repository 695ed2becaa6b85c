// The parts that several commands print alike.
#pragma once

#include <string>

#include <nlohmann/json_fwd.hpp>

#include "core/measures/measures.h"
#include "core/trace/run.h"

namespace loom::cli {

// SI base units throughout (contract 7.2).
nlohmann::ordered_json metricsJson(const RunMeasures& measures);
// A count without a decimal point.
nlohmann::ordered_json measureJson(const MeasureValue& measure);
const char* outcomeName(Outcome outcome);
// Prints `error: FILE: why` for a run that did not finish; the command's exit status.
int runStatus(const Run& run, const std::string& path);
// Two-column summary of a run for people.
void printMetrics(const RunMeasures& measures);

}  // namespace loom::cli
