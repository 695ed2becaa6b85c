// What a search for bugs has found, for people and for programs.
#pragma once

#include "core/io/report/report.h"
#include "sim/features/programs/search/bug_search.h"

namespace loom {

// One or two sentences.
Message bugSearchSummary(const BugSearchResult& result);
Report bugSearchReport(const BugSearchResult& result);

// The scenario to save. Its description says what goes wrong.
ScenarioFile scenarioOfCounterexample(const Counterexample& example);

}  // namespace loom
