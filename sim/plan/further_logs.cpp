#include "sim/plan/further_logs.h"

#include <cmath>
#include <filesystem>
#include <utility>

#include "core/dataflow/dataflow_spec.h"
#include "core/import/importer.h"
#include "core/scenario/cluster_settings.h"
#include "core/systems/system.h"
#include "sim/calibrate/past_jobs.h"
#include "sim/plan/round_values.h"
#include "sim/plan/run_book.h"

namespace loom {

Status addFurtherLogs(PlanSubject& subject, std::span<const std::string> paths, Progress& progress) {
    if (paths.empty()) return Done{};
    const auto* own = std::get_if<FileReference>(&subject.file->workload);
    if (own == nullptr || subject.scenario->system == nullptr || subject.scenario->system->errorFactor == 1)
        return Error{"--also", {}, "is for a Spark log under the system spark"};
    std::vector<std::string> all{(std::filesystem::path(subject.file->baseFolder) / own->path).string()};
    all.insert(all.end(), paths.begin(), paths.end());
    for (const std::string& path : all) {
        const Result<ImportedWorkload> log = importWorkload(path);
        if (!log) return log.error();
        const bool hasExecutors = log->dataflow != nullptr && log->dataflow->recorded && log->dataflow->recorded->cluster;
        const double recorded = log->recordedMakespan().value_or(0);
        if (!hasExecutors || !(recorded > 0)) return Error{path, {}, "is no Spark log of a whole application with its executors"};
        const RecordedCluster& cluster = *log->dataflow->recorded->cluster;
        if (&path == all.data()) {
            subject.recordedRatios.push_back({static_cast<double>(cluster.executors), 1});
            continue;
        }
        Result<ScenarioFile> file =
            scenarioOfRun(subject,
                          {{kClusterNodes, settingText(cluster.executors)},
                           {kClusterCores, settingText(std::ceil(static_cast<double>(cluster.cores) / cluster.executors))}},
                          0);
        const Result<ScenarioPtr> scenario = file ? resolveScenario(std::move(*file), nullptr, *subject.imports) : file.error();
        const Result<RunPtr> run = scenario ? simulatePast(*scenario, progress, false) : Result<RunPtr>(scenario.error());
        if (!run) return run.error();
        const double predicted = (*run)->trace->end().seconds();
        if (!(*run)->complete() || !(predicted > 0))
            return Error{path, {}, "the first log does not run to its end on the executors of this one"};
        subject.recordedRatios.push_back({static_cast<double>(cluster.executors), recorded / predicted});
        subject.evidence.assumptions.push_back("Backtest on this job (executors: " + std::to_string(cluster.executors) +
                                               "): the first log predicts " + roughDuration(predicted) + ", and " +
                                               roughDuration(recorded) + " were recorded. Sizes near it are corrected by that.");
    }
    subject.evidence.assumptions.emplace_back("Assumed: all logs are of the same job on the same data.");
    return Done{};
}

}  // namespace loom
