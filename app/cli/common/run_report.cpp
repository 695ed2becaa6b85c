#include "app/cli/common/run_report.h"

#include <algorithm>

#include "app/cli/cli_feature.h"
#include "app/cli/common/output.h"
#include "app/cli/common/watched.h"
#include "core/base/os/process.h"
#include "core/scenario/models_in_use.h"
#include "core/scenario/scheduler_choice.h"
#include "core/results/trace/words.h"

namespace loom::cli {

namespace {

// The released order of the keys of `run --json`, which is not the order in which people read the sections. Other keys follow.
constexpr const char* kRunKeyOrder[]{"scenario",
                                     "scheduler",
                                     "network",
                                     "compute",
                                     "models",
                                     "leftOut",
                                     "information",
                                     "seed",
                                     "outcome",
                                     "makespan",
                                     "recordedMakespan",
                                     "recorded",
                                     "range",
                                     "evidence",
                                     "tasks",
                                     "records",
                                     "record",
                                     "fingerprint",
                                     "wall",
                                     "cpu",
                                     "peakMemory",
                                     "search",
                                     "metrics",
                                     "system",
                                     "fates",
                                     "workloads",
                                     "additions",
                                     "criticalPathSplit",
                                     "capacitySplit",
                                     "failures",
                                     "savePoints",
                                     "detection",
                                     "failovers",
                                     "bill",
                                     "laws"};

ReportSection runHeading(const RunSectionInput& input) {
    const Scenario& scenario = input.scenario();
    const ScenarioFile& file = scenario.file;
    const bool hasJob = scenario.graph->taskCount() > 0 || scenario.system != nullptr;
    const std::string scheduler = schedulersText(file);
    const Messages models = modelsInUse(scenario);
    ReportSection section;
    section.line(Message("%1: %2 on %3, seed %4", {file.name,
                                                   hasJob                  ? scheduler
                                                   : file.programs.empty() ? "stored data"
                                                                           : "programs",
                                                   clusterText(scenario), file.seed}));
    section.lines(models);
    section.data = ReportValue::object(
        {{"scenario", file.name},
         {"scheduler", scheduler},
         {"network", file.network.text()},
         {"models", models},
         {"information", informationData(file)},
         {"seed", file.seed},
         {"outcome", outcomeWord(input.run().outcome)},
         {"makespan", input.measures.metrics().makespan},
         {"tasks", input.measures.metrics().tasks}});
    if (file.compute != ScenarioFile{}.compute) section.data["compute"] = file.compute.text();
    const Platform& platform = *scenario.platform;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        if (!platform.computes(NodeId(n)) && NodeId(n) != platform.storage())
            section.data["leftOut"].add(platform.node(NodeId(n)).name);
    return section;
}

ReportSection runFooter(const RunSectionInput& input) {
    const Run& run = input.run();
    ReportSection section;
    section.line(firstAnswer(cliFeatures(), &CliFeature::closingHint, input.scenario()));
    if (input.isBrief) return section;
    const std::string hash = fingerprint(*run.trace);
    const double memory = peakMemoryBytes();
    section.paragraph(Message("fingerprint %1, %select{simulated|run for real}2 in %3, peak memory %4",
                              {hash, run.world == WorldKind::real, seconds(run.wallSeconds), bytesText(memory)}));
    section.data = ReportValue::object({{"records", run.trace->size()},
                                        {"record", wordOf(run.detail)},
                                        {"fingerprint", hash},
                                        {"wall", run.wallSeconds},
                                        {"peakMemory", memory}});
    if (run.cpuSeconds > 0 && run.world == WorldKind::simulated)
        section.data["cpu"] = run.cpuSeconds;  // saved runs do not keep it
    return section;
}

}  // namespace

std::string clusterText(const Scenario& scenario) {
    const bool sendsNothing = firstAnswer(cliFeatures(), &CliFeature::whyNetworkIsUnused, scenario) != nullptr;
    return scenario.platform->description() + (sendsNothing ? "" : ", " + scenario.file.network.text() + " network");
}

Report runReport(const RunSectionInput& input, const Report& advice) {
    Report report{ReportSection(), runHeading(input)};
    for (const RunSection& row : runSections())
        if (row.applies(input)) report.push_back(row.make(input));
    callEach(cliFeatures(), &CliFeature::addRunSections, input, report);
    report.insert(report.end(), advice.begin(), advice.end());
    report.push_back(runFooter(input));
    // A key keeps the place where it first appears, so the first section reserves the places.
    const ReportValue all = dataOf(report);
    const auto reserve = [&](const char* key) {
        if (key != nullptr && all.contains(key)) report.front().data[key] = nullptr;
    };
    for (const char* key : kRunKeyOrder) {
        reserve(key);
        for (const RunSection& row : runSections())
            if (row.dataAfter == key) std::ranges::for_each(row.dataKeys, reserve);
    }
    return report;
}

ReportValue runData(const RunMeasures& measures) { return dataOf(runReport({measures, ReportAudience::program})); }

int runStatus(const Run& run, const std::string& path, const RunMeasures* measures) {
    if (run.complete()) {
        const Message why = firstAnswer(cliFeatures(), &CliFeature::failedCheck, run, measures);
        return why.empty() ? kDone : reportError(failure(why).in(path), kRunFailed);
    }
    if (run.outcome == Outcome::stopped) return reportError(Error{path, {}, run.failure}, kRunFailed);
    return reportError(Error{path,
                             {},
                             Message("the run %1", {run.outcome == Outcome::cancelled ? Message("was cancelled")
                                                                                      : Message("failed: %1", {run.failure})})},
                       kRunFailed);
}

ReportValue answersHeadData(const RunMeasures& simulated, const ReportValue& formulas) {
    const Scenario& scenario = *simulated.run().scenario;
    return ReportValue::object({{"scenario", scenario.file.name}, {"scheduler", schedulersText(scenario.file)},
                                {"tasks", scenario.graph->taskCount()}, {"formula", formulas}, {"simulation", simulated.metrics().makespan}});
}

}  // namespace loom::cli
