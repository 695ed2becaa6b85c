// A tournament as tables, JSON and rows for CSV.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "core/tournament/tournament.h"

namespace loom::cli {

void printTournament(const Tournament& tournament);
nlohmann::ordered_json tournamentJson(const Tournament& tournament);
// One object for each run that is done.
nlohmann::ordered_json tournamentRows(const Tournament& tournament);
// One for each scheduler, best first; the same for each case.
nlohmann::ordered_json rankRows(const Tournament& tournament);
nlohmann::ordered_json caseRows(const Tournament& tournament);
// A warning for the first failure of each scheduler.
void warnOfFailedRuns(const Tournament& tournament);

}  // namespace loom::cli
