#include "app/cli/common/run_report.h"

#include <cstdio>
#include <optional>
#include <utility>

#include "app/cli/common/output.h"
#include "app/cli/common/watched.h"
#include "core/model/process/json_body.h"
#include "core/features/programs/protocols/script/program_script.h"
#include "core/import/formats.h"
#include "core/results/sections/check_sections.h"
#include "core/scenario/models_in_use.h"
#include "core/scenario/scheduler_choice.h"
#include "core/systems/system.h"
#include "core/results/trace/words.h"
#include "sim/features/planning/calibrate/past_replay.h"
#include "sim/features/planning/round_values.h"
#include "sim/features/planning/plan_data.h"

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
                                     "storage",
                                     "spot",
                                     "autoscaler",
                                     "monitoring",
                                     "bill",
                                     "laws",
                                     "programs"};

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

// Waits and utilisation beside those of the log. Programs get them in the object "recorded".
ReportSection recordedWaitsSection(const RunSectionInput& input) {
    const std::optional<PastComparison> found = compareWithPast(input.run());
    if (!found) return {};
    const PastComparison& past = *found;
    ReportSection section;
    section.data = recordedSection(input.scenario().recorded.get(), {}, input.measures.metrics().makespan).data;
    ReportTable table = ReportTable::ofFacts(Text("waits in reality"));
    const auto add = [&](const char* key, const char* title, NumberFormat format, double recorded, double simulated) {
        table.add({title, Message("%1 (simulated: %2)", {format(recorded), format(simulated)})});
        section.data["recorded"][key] = ReportValue::object({{"recorded", recorded}, {"simulated", simulated}});
    };
    add("meanWait", "recorded mean wait", seconds, past.all.recordedWait, past.all.simulatedWait);
    add("p95Wait", "recorded wait, 95th percentile", seconds, past.all.recordedP95Wait, past.all.simulatedP95Wait);
    if (past.onGpus.jobs > 0)
        add("meanWaitForGpus", "recorded mean wait of jobs with GPUs", seconds, past.onGpus.recordedWait,
            past.onGpus.simulatedWait);
    add("utilisation", "recorded utilisation", percentOf, past.recordedUtilisation, past.simulatedUtilisation);
    section.table(std::move(table));
    return section;
}

// How far the answer holds where a recorded job ran under other conditions.
ReportSection whatIfSection(const RunSectionInput& input) {
    const SystemPlan* plan = input.scenario().system.get();
    if (!input.run().complete() || plan == nullptr || plan->evidence.recorded.empty()) return {};
    const double makespan = input.measures.metrics().makespan, low = makespan / plan->errorFactor,
                 high = makespan * plan->errorFactor;
    const Evidence& evidence = plan->evidence;
    ReportSection section;
    section.line(Message("With the model's error, the time lies between %1 and %2.", {roughDuration(low), roughDuration(high)}));
    section.details(evidence.sentences());
    section.data["range"] = ReportValue::object({{"low", low}, {"high", high}});
    section.data["evidence"] = planEvidenceData(evidence);
    return section;
}

ReportSection runFooter(const RunSectionInput& input) {
    const Run& run = input.run();
    const std::string hash = fingerprint(*run.trace);
    const double memory = peakMemoryBytes();
    ReportSection section;
    if (input.scenario().system == nullptr && input.scenario().report.importer == kSparkImporter.name)
        section.line(
            Text("This ran the log's tasks under a scheduler. --system spark runs them as Spark does, on the log's executors."));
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
    const bool sendsNothing = scenario.system != nullptr && scenario.system->system->family == SystemFamily::people;
    return scenario.platform->description() + (sendsNothing ? "" : ", " + scenario.file.network.text() + " network");
}

Report runReport(const RunSectionInput& input, const Report& advice) {
    Report report{ReportSection(), runHeading(input)};
    for (const RunSection& row : runSections())
        if (row.applies(input)) report.push_back(row.make(input));
    report.push_back(recordedWaitsSection(input));
    report.push_back(whatIfSection(input));
    report.insert(report.end(), advice.begin(), advice.end());
    report.push_back(runFooter(input));
    // A key keeps the place where it first appears, so the first section reserves the places.
    const ReportValue all = dataOf(report);
    for (const char* key : kRunKeyOrder)
        if (all.contains(key)) report.front().data[key] = nullptr;
    return report;
}

ReportValue runData(const RunMeasures& measures) { return dataOf(runReport({measures, ReportAudience::program})); }

void printProgramOutput(const Run& run) {
    constexpr std::size_t kMaxLines = 1000;
    const Population* population = run.scenario->population.get();
    if (population == nullptr || !population->hasJsonPrograms()) return;
    for (std::size_t i = 0, lines = 0; i < run.trace->size(); ++i) {
        const Record& record = (*run.trace)[i];
        if (record.kind != RecordKind::valueSet) continue;
        const Program& program = *population->programOf(record.process()).program;
        if (program.script == nullptr || labelsOf(program, run.messages.get()).values[record.extra] != kPrintVariable) continue;
        if (++lines > kMaxLines) return reportWarning(Message("only the first %1 printed lines are shown; the window has all", {kMaxLines}));
        const std::string line = population->processes[record.subject].address + ": " + valueText(program, run.messages.get(), valueOf(record));
        std::fprintf(stderr, "%s s %s\n", formatNumber(record.time.seconds(), 6).c_str(), oneLine(line).c_str());
    }
}

int runStatus(const Run& run, const std::string& path, const RunMeasures* measures) {
    if (run.complete() && isAlwaysChecked(*run.scenario))
        if (const std::vector<ProgramCheck> checks = measures != nullptr ? measures->checks() : checkPrograms(run);
            !checks.empty() && checks[0].validity != Validity::valid) {
            const bool broke = checks[0].validity == Validity::invalid;
            return reportError(failure("the check of '%1' %select{is undecided|failed}2", {checks[0].program, broke}).in(path), kRunFailed);
        }
    if (run.complete()) return kDone;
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
