// Settings under which the simulation comes closer to a log: fitted on its first part, judged on the rest.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/scenario/variation.h"
#include "sim/features/planning/subject/calibrate/log_record.h"
#include "sim/features/planning/subject/calibrate/past_replay.h"

namespace loom {

class ImportCache;

struct PastFitOptions {
    double share = 0.5;  // of the jobs, the first to become ready, that the fit sees
    // Paths that stay as the scenario has them: "scheduler" (the policy), "cluster.nodes", "cluster.speed", "scheduler.start",
    // "scheduler.tell", "scheduler.hear", "scheduler.perTask".
    std::vector<std::string> fixed = {};
    unsigned threads = 0;  // 0: one per core. The result does not depend on it.
    // What the caller may already have: the scenario's run with the records of its tasks, and its imported log.
    RunPtr run = {};
    std::shared_ptr<ImportCache> imports = {};
};

struct FittedSetting {
    Setting setting;
    std::string before;  // the scenario's own value
};

struct PastFitPart {
    PastFigures before, after;
};

struct PastFit {
    std::vector<FittedSetting> settings;  // empty: nothing comes closer on the first part
    PastFitPart fitted, judged;
    bool helps = false;  // the error of the judged part falls by 5 % or more
    // No setting gives the log's starts, so these are the settings of batch_model.h. The judged mean and percentile are then
    // those of `forecast`, and it helps if their mean comes closer.
    bool ofBatchModel = false;
    std::optional<WaitForecast> forecast;  // for the judged jobs of a log of waits
    std::size_t runs = 0;
    ScenarioPtr scenario;  // with the settings made, whether they help or not
};

// Some dozens of simulations, which `progress` counts. The recorded starts and ends of the judged jobs have no part in the
// choice. An Error where the log times fewer than 10 jobs, where the scenario cannot run, and once cancelled.
Result<PastFit> fitPast(const ScenarioPtr& scenario, const PastFitOptions& options, Progress& progress);

// The fitted settings for a cluster that stays as large as its owner has it: where a log of jobs acts as if it had fewer nodes,
// that share of them is usable.
std::vector<Setting> settingsForToday(const PastFit& fit, const Scenario& given);

}  // namespace loom
