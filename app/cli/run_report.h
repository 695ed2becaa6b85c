// A whole run as `run` and `replay` print it.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "core/measures/measures.h"
#include "core/trace/run.h"
#include "sim/remedy/remedies.h"

namespace loom::cli {

// The keys of `run --json` (contract 7.2).
nlohmann::ordered_json runJson(const RunMeasures& measures);
// How a searching scheduler came to its plan: incumbents over evaluations, bound, gap.
nlohmann::ordered_json searchJson(const SearchReport& search);
void printSearch(const SearchReport& search);
// "8 nodes, max-min network"; of people, without the network.
std::string clusterText(const Scenario& scenario);
// `everyStep`: of the autoscaler, instead of the first few.
void printRun(const RunMeasures& measures, bool everyStep, const RemedySearch* remedies = nullptr);

}  // namespace loom::cli
