// What limits a run and what would help, as `clusterloom analyze` finds it. Link clusterloom::sim.
#pragma once

#include <string>
#include <vector>

#include "progress.h"
#include "result.h"
#include "scenario.h"

namespace clusterloom {

struct AnalysisOptions {
    std::vector<std::string> settings = {};  // "PATH=VALUE", such as "cluster.workers=8", made after the defaults of the analysis
    std::string price = {};                  // of a worker for an hour: "0.48 EUR"
    unsigned threads = 0;                    // 0: one a core. The answer does not depend on it.
    Watcher watcher = {};
    std::vector<std::string> also = {};  // the paths of further recorded runs of the same job
};

struct Analysis {
    std::string sentence = {};
    std::string text = {};                   // as the command prints it
    std::string json = {};                   // as it prints with --json
    std::vector<std::string> warnings = {};  // what was assumed or left out
};

// A scenario that names no scheduler runs in the recorded order, or without a record under fifo.
[[nodiscard]] Result<Analysis> analyze(const Scenario& scenario, const AnalysisOptions& options = {});

}  // namespace clusterloom
