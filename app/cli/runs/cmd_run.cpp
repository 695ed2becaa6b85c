#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/cli/cli_feature.h"
#include "app/cli/commands.h"
#include "app/cli/common/input.h"
#include "app/cli/common/kept_files.h"
#include "app/cli/common/output.h"
#include "app/cli/common/run_report.h"
#include "app/cli/common/watched.h"
#include "app/cli/runs/run_answer.h"
#include "app/cli/scenario_options.h"
#include "core/extension/core_feature.h"
#include "core/io/report/report.h"
#include "core/io/report/write_data.h"
#include "core/io/text/shell_text.h"
#include "core/results/measures/measures.h"
#include "core/results/sections/run_sections.h"
#include "core/results/trace/metrics/overloaded_link.h"
#include "core/results/trace/run.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scheduler_choice.h"
#include "core/systems/system.h"
#include "sim/analysis/remedy/remedies.h"
#include "sim/session/measured_run.h"

namespace loom::cli {

namespace {

// A user who has chosen the unshared model knows what it leaves out.
void adviseOnSharing(const std::string& path, const Run& run) {
    if (run.scenario->file.unshared.isStated) return;
    if (const Message overload = overloadedLink(run); !overload.empty())
        reportWarning(Message("%1: %2; --network max-min lets transfers share it", {path, overload}));
}

ReportValue harmData(const RunHarm& run) {
    return ReportValue::object({{"complete", run.complete},
                                {"lostBlocks", run.lostData},
                                {"wrongResults", run.wrongResults},
                                {"unfinishedTasks", run.unfinished},
                                {"makespan", run.makespan},
                                {"cost", run.cost}});
}

const char* harmText(const RunHarm& run) {
    if (run.lostData > 0) return "loses data";
    if (!run.complete) return "does not finish";
    if (run.wrongResults > 0) return "wrong results";
    return run.unfinished > 0 ? "drops tasks" : "sound";
}

ReportValue remedySearchData(const RemedySearch& search) {
    const Remedy* cheapest = search.cheapest();
    ReportValue data = ReportValue::object({{"needed", search.needed},
                                            {"priced", search.priced},
                                            {"actual", harmData(search.actual)},
                                            {"undisturbed", harmData(search.undisturbed)},
                                            {"cheapest", cheapest != nullptr ? cheapest->what : ReportValue()},
                                            {"tried", ReportValue::list()}});
    for (const Remedy& remedy : search.remedies) {
        ReportValue row = ReportValue::object({{"measure", remedy.what}, {"saves", remedy.saves}});
        for (const Setting& setting : remedy.settings) row["set"][setting.path] = setting.value;
        row.merge(harmData(remedy.run));
        data["tried"].add(std::move(row));
    }
    return data;
}

// A run with failures that is so small that nobody waits for a dozen more.
bool isWorthRemedies(const Run& run) {
    constexpr std::size_t kMaxEventsForRemedies = 50'000;
    const Scenario& scenario = *run.scenario;
    if (scenario.system != nullptr && scenario.system->system->runsContinuously) return false;  // harm is judged by the makespan
    // A pinned task cannot move, so no remedy brings back one that a finished run has gone without.
    if (scenario.system != nullptr && scenario.system->system->pinsTasks && run.complete()) return false;
    return !scenario.file.failures.empty() && scenario.graph->taskCount() > 0 && run.detail != RecordDetail::none &&
           run.outcome != Outcome::cancelled && !run.search && run.totals.events <= kMaxEventsForRemedies;
}

ReportSection remediesSection(const RemedySearch& search, const Scenario& scenario) {
    ReportSection section;
    section.data["remedies"] = remedySearchData(search);
    if (!search.needed) {
        section.line(
            Message("The failures did little harm: without them the run takes %1.", {seconds(search.undisturbed.makespan)}));
        return section;
    }
    ReportTable table({{"", Text("under the same failures")},
                       {"", Text("result")},
                       {"", Text("makespan")},
                       {"", Text("cost")},
                       {"", Text("saves it")}});
    const auto add = [&](const Message& what, const RunHarm& run, const ReportCell& saves) {
        const MeasureValue cost{run.cost, search.priced ? MeasureUnit::money : MeasureUnit::coreSeconds};
        table.add({what, harmText(run), run.complete ? seconds(run.makespan) : kNoFigure, formatMeasure(cost, scenario), saves});
    };
    add(Text("As it was"), search.actual, ReportCell::absent());
    for (const Remedy& remedy : search.remedies) add(remedy.what, remedy.run, remedy.saves);
    add(Text("(without failures)"), search.undisturbed, ReportCell::absent());
    section.table(std::move(table));
    if (!linksAllFeatures()) section.line(Text("This program lacks some features, so the complete one may try more remedies."));
    if (const Remedy* cheapest = search.cheapest()) {
        std::vector<std::string> words;
        for (const Setting& setting : cheapest->settings)
            words.insert(words.end(), {"--set", setting.path + "=" + setting.value});
        section.line(Message("The cheapest remedy that would have saved the run: %1.", {cheapest->what}));
        section.command(shellLine(words));
    } else {
        section.line(search.actual.isSound()       ? Text("None of these remedies would have made up enough of the delay.")
                     : search.undisturbed.complete ? Text("None of these remedies would have saved the run.")
                                                 : Text("The run does not finish without its failures either."));
    }
    return section;
}

RecordDetail detailOf(const std::string& word) {
    for (const RecordDetail detail : {RecordDetail::tasks, RecordDetail::none})
        if (word == wordOf(detail)) return detail;
    return RecordDetail::full;
}

// The values alone, in base units: a line each, or one JSON object.
Status printChosen(const RunMeasures& measures, const RunOptions& options) {
    ReportSection section;
    for (const std::string& name : options.measures) {
        const Result<MeasureValue> value = measures.value(name);
        if (!value) return value.error().in("--metric");
        section.data[name] = measureValueData(*value);
        section.line(Message::verbatim(writeJson(measureValueData(*value))));
    }
    printReport({section}, options.json);
    return Done{};
}

Status printWholeRun(const RunMeasures& measures, const RunOptions& options) {
    if (!options.table.empty())
        return firstAnswer(cliFeatures(), &CliFeature::printTable, measures.run(), options.table, options.json)
            .value_or(failureAt("--table", "this run has no tables"));
    const ScenarioPtr& scenario = measures.run().scenario;
    Report advice;
    if (options.remedies || (!options.json && isWorthRemedies(measures.run()))) {
        Progress progress;
        const Watched watched(progress, "trying remedies for the failures");
        const Result<RemedySearch> found = findRemedies(scenario, progress);
        if (found) advice.push_back(remediesSection(*found, *scenario));
        else if (options.remedies) return found.error().in(options.input);
    }
    Report report = runReport({measures, audienceOf(options.json), options.steps, !options.json && !options.verbose}, advice);
    report.insert(report.begin(), understoodFailuresSection(options.overrides, scenario->file));
    if (!options.json) report.emplace(report.begin())->line(answerOfRun(measures));
    printReport(report, options.json);
    return Done{};
}

// People get a row for each placement, and programs get lists by task.
ReportSection placementsSection(const Scenario& scenario, const std::vector<Placement>& placements) {
    const TaskGraph& graph = *scenario.graph;
    const Platform& platform = *scenario.platform;
    const double makespan = plannedMakespan(placements).seconds();
    const NumberFormat exactly = [](double time) { return formatNumber(time, 9); };
    ReportSection section;
    section.table(
        ReportTable({{"", Text("task")}, {"", Text("node")}, {"", Text("start"), exactly}, {"", Text("finish"), exactly}},
                    placements.size(), [&](std::size_t row) -> ReportRow {
                        const Placement& p = placements[row];
                        return {graph.name(p.task), platform.node(p.node).name, p.start, p.finish};
                    }));
    section.paragraph(Message("planned makespan %1", {seconds(makespan)}));
    std::vector<const Placement*> byTask(graph.taskCount(), nullptr);
    std::vector<std::vector<std::string>> parts(graph.taskCount());
    for (const Placement& p : placements) {
        if (byTask[p.task.index()] == nullptr) byTask[p.task.index()] = &p;
        parts[p.task.index()].push_back(platform.node(p.node).name);
    }
    ReportValue& data = section.data =
        ReportValue::object({{"scheduler", schedulersText(scenario.file)}, {"makespan", makespan}});
    for (const char* key : {"task", "placement", "start", "finish"}) data[key] = ReportValue::list();
    for (std::size_t t = 0; t < byTask.size(); ++t) {
        const Placement* p = byTask[t];
        data["task"].add(graph.name(TaskId(t)));
        data["placement"].add(p != nullptr ? platform.node(p->node).name : ReportValue());
        data["start"].add(p != nullptr ? p->start : Time::never());
        data["finish"].add(p != nullptr ? p->finish : Time::never());
    }
    if (placements.size() > graph.taskCount()) data["parts"] = parts;  // nodes, where a task may have several
    return section;
}

int run(const RunOptions& options) {
    if (options.overrides.network == "all" && !options.measures.empty()) return reportError(failure("--metric needs one network, not all"));
    if (!options.table.empty() && (options.overrides.network == "all" || !options.measures.empty()))
        return reportError(failure("--table is printed alone, of one run; leave out --metric and --network all"));
    if (const std::optional<int> status = firstAnswer(cliFeatures(), &CliFeature::takeOverRun, options)) return *status;
    if (options.record != "full" && options.kept.any())
        return reportError(failure("--trace, --save, --report and --player need --record full"));
    if (const Status alone = checkKept(options.kept, options.json); !alone) return reportError(alone.error());
    const Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
    if (!scenario) return reportError(scenario.error());
    if (!options.table.empty() && (*scenario)->system == nullptr)
        return reportError(failure("--table: only a run under a system has tables of its own; 'convert' writes those of a saved run"));
    if (const Status free = checkKept(options.kept, options.input, **scenario); !free) return reportError(free.error());
    RunControl control;
    const Result<MeasuredRun> result =
        watching(control.progress, "simulating", [&] { return simulateMeasured(*scenario, control, detailOf(options.record)); });
    if (!result) return reportError(result.error().in(options.input));
    const Run& finished = *result->run;
    // First the files, as who reads may have enough early; what was simulated is said even where one could not be written.
    const Status kept = keep(finished, options.kept);
    callEach(cliFeatures(), &CliFeature::printRunLog, finished);
    adviseOnSharing(options.input, finished);
    const Status printed = options.measures.empty() ? printWholeRun(result->measures, options) : printChosen(result->measures, options);
    if (!kept) return reportError(kept.error());
    const int status = runStatus(finished, options.input, &result->measures);
    return printed ? status : reportError(printed.error());
}

int schedule(const RunOptions& options) {
    const Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
    if (!scenario) return reportError(scenario.error());
    if ((*scenario)->system != nullptr)
        return reportError(
            Error{options.input,
                  {},
                  Message("a system decides while the run goes on and has no plan; use 'run'%select{, or give a --scheduler|}1",
                          {ownSystemOf((*scenario)->file.workload) != nullptr})});
    Progress progress;
    const Result<Plan> plan = watching(progress, "planning", [&] { return planOnly(**scenario, &progress); });
    if (progress.cancelled()) return reportError(Error{options.input, {}, Message("cancelled before the plan was made")}, kRunFailed);
    if (!plan) return reportError(plan.error().in(options.input));
    if ((*scenario)->members.size() > 1)
        reportWarning(Message("%1: each workload is planned as if it had all nodes to itself; 'run' shows how they share them",
                              {options.input}));
    Report report{placementsSection(**scenario, plan->placements)};
    if (const std::optional<SearchReport>& search = plan->search)
        report.push_back(searchSection(*search, **scenario, search->makespan().seconds()));
    printReport(report, options.json);
    return kDone;
}

}  // namespace

CommandAction declareRun(CLI::App& command) {
    static RunOptions options;
    addInput(command, options.input);
    addOverrides(command, options.overrides);
    addKeptFiles(command, options.kept);
    command.add_option("--record", options.record, "full, tasks (without data and transfers) or none (totals alone)")
        ->transform(CLI::IsMember({"full", "tasks", "none"}, CLI::ignore_case));
    addRepeatable(command, "--metric,--measure", options.measures,
                  "print only this metric, in SI base units; repeatable; see 'clusterloom metrics'");
    command.add_flag("--steps", options.steps, "list every step of the autoscaler, every alert, and every decision of a system");
    addText(command, "--table", options.table, "print only this table of a system, as CSV: stages, jobs, curves, vertices ...");
    command.add_flag("--remedies", options.remedies, "try remedies for the failures, even with --json or a large run");
    command.add_flag("--verbose", options.verbose, "also print the formulas, the counters and the fingerprint");
    addJson(command, options.json);
    return [](const CLI::App&) { return run(options); };
}

CommandAction declareSchedule(CLI::App& command) {
    static RunOptions options;
    addInput(command, options.input);
    addOverrides(command, options.overrides);
    addJson(command, options.json);
    return [](const CLI::App&) { return schedule(options); };
}

}  // namespace loom::cli
