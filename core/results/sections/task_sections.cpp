// How the tasks of a run did, and what the formulas and the scheduler expected of them.
#include <cmath>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/results/measures/measures.h"
#include "core/results/prediction/prediction_report.h"
#include "core/results/sections/run_sections.h"
#include "core/results/trace/metrics/least_makespan.h"
#include "core/systems/system.h"

namespace loom {

namespace {

std::string metricPercent(double share) { return figure(share * 100, 4) + " %"; }

// Scripts rely on these keys, which 1.7.0 printed for every run. They are null where a run without records cannot know them.
bool isPromisedMetric(std::string_view name) {
    constexpr std::string_view kNames[]{
        "committed",   "stoppedAttempts", "busySeconds",     "wastedSeconds",     "stoppedSeconds",        "savePoints",
        "savedBytes",  "restores",        "restoredSeconds", "schedulerFailures", "lostSchedulerMessages", "downSeconds",
        "utilisation", "throughput",      "meanReady",       "peakReady"};
    return ranges::count(kNames, name) > 0;
}

ReportValue listedMeasuresData(const RunSectionInput& input) {
    ReportValue data;
    for (const MeasureDef& measure : measureTable()) {
        if (measure.listing == MeasureListing::heading) continue;
        if (const std::optional<double> value = input.measures.listed(measure))
            data[measure.name] = measureValueData({*value, measure.unit});
        else if (isPromisedMetric(measure.name) && !describesOnlyWorkers(input.scenario(), measure.name))
            data[measure.name] = nullptr;
    }
    const Platform& platform = *input.scenario().platform;
    const std::vector<double>& utilisation = input.measures.metrics().nodeUtilisation;
    ReportValue& nodes = data["nodeUtilisation"] = ReportValue::object();
    for (std::size_t n = 0; n < utilisation.size(); ++n)
        if (platform.computes(NodeId(n)))
            nodes[platform.node(NodeId(n)).name] = input.hasRecords() ? ReportValue(utilisation[n]) : nullptr;
    return data;
}

// A brief report leaves out the details, except those that are notable in this run.
struct MetricTable {
    bool isBrief = false;
    ReportTable rows = ReportTable::ofFacts(Text("metric"), Text("value"));

    void add(const Message& name, const ReportCell& value) { rows.add({name, value}); }
    void addDetail(const Message& name, const ReportCell& value, bool isNotable = false) {
        if (!isBrief || isNotable) add(name, value);
    }
};

void addWorkMetrics(MetricTable& table, const RunSectionInput& input) {
    const RunMeasures& measures = input.measures;
    const Metrics& m = measures.metrics();
    const auto known = [&](const char* name) { return measures.value(name).ok(); };
    const std::size_t needed = input.scenario().system != nullptr ? measures.fates().tasks : m.tasks;
    Message committed("%1 of %2", {m.committed, m.tasks});
    if (needed < m.tasks) committed += Message(", %1 not needed", {m.tasks - needed});
    if (known("committed")) table.addDetail(Text("tasks committed"), committed, m.committed < m.tasks);
    table.addDetail(Text("attempts (failed)"), Message("%1 (%2)", {m.attempts, m.failedAttempts}),
                    m.failedAttempts > measures.counts().preemptions);
    if (known("throughput")) table.addDetail(Text("throughput"), Message("%1 tasks/s", {figure(m.throughput, 4)}));
    if (known("utilisation")) table.add(Text("utilisation"), metricPercent(m.utilisation));
    if (const Result<MeasureValue> gpus = measures.value("gpuUtilisation"))
        table.add(Text("GPU utilisation"), metricPercent(gpus->value));
    table.addDetail(Text("bytes moved"), Message("%1 in %2 transfers", {bytesText(m.bytesMoved), m.transfers}));
    if (input.isForPage()) table.addDetail(Text("busy core time"), seconds(m.busySeconds));
    if (known("wastedSeconds")) table.addDetail(Text("wasted core time"), seconds(m.wastedSeconds));
    if (m.stoppedAttempts > 0)
        table.addDetail(Text("of it in stopped attempts"),
                        Message("%1 in %2, another was first", {seconds(m.stoppedSeconds), m.stoppedAttempts}));
    if (m.savePoints > 0) {
        table.addDetail(Text("checkpoints"), Message("%1, %2 in all", {m.savePoints, bytesText(m.savedBytes)}));
        table.addDetail(Text("restores (core time kept)"), Message("%1 (%2)", {m.restores, seconds(m.restoredSeconds)}));
    }
    if (input.isForPage()) table.addDetail(Text("node down time"), seconds(m.downSeconds));
    if (m.schedulerFailures > 0) table.addDetail(Text("scheduler failures"), m.schedulerFailures);
    if (m.lostSchedulerMessages > 0) table.addDetail(Text("lost scheduler messages"), m.lostSchedulerMessages);
}

void addBoundMetrics(MetricTable& table, const RunSectionInput& input) {
    const Metrics& m = input.measures.metrics();
    const bool areSlowed = !input.scenario().file.taskChanges.contention.steps.empty();  // alone, the tasks would be shorter
    if (input.isForPage() && !areSlowed) table.addDetail(Text("all tasks on the best single node"), seconds(m.serialSeconds));
    // Runs saved before one worker was measured alone have the sum of their tasks' times.
    table.addDetail(areSlowed                              ? Text("speed-up over the tasks one by one")
                    : input.run().world != WorldKind::real ? Text("speed-up over the best single node")
                    : input.run().cpuSeconds > 0           ? Text("speed-up over one worker alone")
                                                           : Text("speed-up over the tasks one by one"),
                    m.speedup);
    table.addDetail(Text("efficiency"), m.efficiency);
    if (input.run().complete() && m.committed < m.tasks) return;  // the bounds count the dropped tasks too
    table.addDetail(Text("critical path (lower bound)"), seconds(m.criticalPathSeconds));
    table.addDetail(Text("area bound (lower bound)"), seconds(m.areaBound));
    table.addDetail(Text("schedule length ratio"), m.slr);
}

void addQueueMetrics(MetricTable& table, const RunSectionInput& input) {
    const RunMeasures& measures = input.measures;
    const bool hasQueue = input.scenario().work.arrives;
    if (const std::optional<ResponseTimes>& responses = measures.responses()) {
        table.addDetail(input.run().complete() ? Text("mean response time") : Text("mean response time of finished tasks"),
                        seconds(responses->mean), hasQueue);
        table.addDetail(Text("response time, 99th percentile"), seconds(responses->p99), hasQueue);
    }
    if ((hasQueue || !table.isBrief) && statesReleases(*input.scenario().graph) && !measures.jobs().empty()) {
        const auto of = [&](const char* name) { return measures.value(name)->value; };
        table.addDetail(Text("mean wait after release"), seconds(of("meanWait")), hasQueue);
        table.addDetail(Text("mean slowdown (bounded)"),
                        Message("%1 (%2)", {figure(of("meanSlowdown"), 4), figure(of("meanBoundedSlowdown"), 4)}), hasQueue);
    }
    const JobCounts& jobs = measures.counts();
    if (const Result<MeasureValue> missed = measures.value("missedDeadlines"))
        table.add(Text("missed deadlines"),
                  Message("%1 (%2)", {Message("%1 of %2", {jobs.missed, jobs.withDeadline}), metricPercent(missed->value)}));
    if (jobs.killed > 0) table.add(Text("jobs killed at their time limit"), jobs.killed);
    if (jobs.preemptions > 0) table.add(Text("preemptions"), jobs.preemptions);
    if (measures.value("meanReady").ok())
        table.addDetail(Text("queue: mean, peak ready tasks"),
                        Message("%1, %2", {figure(measures.metrics().meanReady, 4), measures.metrics().peakReady}));
}

}  // namespace

ReportValue measureValueData(const MeasureValue& measure) {
    return measure.unit == MeasureUnit::count ? ReportValue(static_cast<std::uint64_t>(measure.value))
                                              : ReportValue(measure.value);
}

ReportSection metricsSection(const RunSectionInput& input) {
    ReportSection section(Text("Metrics"));
    if (input.isForProgram()) {
        section.data["metrics"] = listedMeasuresData(input);
        return section;
    }
    const Run& run = input.run();
    const Metrics& m = input.measures.metrics();
    MetricTable table{input.isBrief};
    const bool nothingEnded = !run.complete() && m.committed == 0 && m.makespan == 0;
    table.add(Text("makespan"), nothingEnded ? Message("none: no task has finished") : Message::verbatim(seconds(m.makespan)));
    if (const SystemPlan* plan = run.scenario->system.get(); plan != nullptr && !plan->doneTitle.empty() && !input.isForPage()) {
        if (input.measures.value("committed").ok()) table.add(plan->doneTitle, Message("%1 of %2", {m.committed, m.tasks}));
        if (input.measures.value("utilisation").ok() && !nothingEnded)
            table.add(Text("utilisation"), metricPercent(m.utilisation));
    } else {
        addWorkMetrics(table, input);
        addBoundMetrics(table, input);
        addQueueMetrics(table, input);
    }
    table.addDetail(Text("records"), run.trace->size());
    section.table(std::move(table.rows));
    if (const std::optional<double> planned = input.isBrief ? std::nullopt : plannedSeconds(run))
        section.paragraph(
            Message("planned %1, %select{did not finish|took %3}2", {seconds(*planned), run.complete(), seconds(m.makespan)}));
    return section;
}

ReportSection fatesSection(const RunSectionInput& input) {
    ReportTable table = ReportTable::ofFacts(Text("attempts and results"), Text("value"));
    for (const auto& [name, title] : {std::pair("retries", Text("retries")),
                                      {"amplification", Text("attempts per task (amplification)")},
                                      {"timeouts", Text("attempts that timed out")},
                                      {"shed", Text("attempts that were shed")},
                                      {"breakerOpenings", Text("openings of the circuit breaker")},
                                      {"breakerRefusals", Text("attempts that it refused or held back")},
                                      {"caughtResults", Text("corrupt results kept out")},
                                      {"wrongResults", Text("wrong results, unnoticed")},
                                      {"abandonedSeconds", Text("core time after timeouts")},
                                      {"duplicateWork", Text("duplicate work over useful work")},
                                      {"successRate", Text("right results in time")},
                                      {"goodput", Text("goodput", "tasks")}})
        if (const Result<MeasureValue> value = input.measures.value(name); value && value->value != 0)
            table.add({title, formatMeasure(*value, input.scenario())});
    const TaskFates& fates = input.measures.fates();
    ReportSection section(Text("Attempts and results"));
    section.table(std::move(table));
    section.paragraph(fatesSentence(fates));
    section.data["fates"] = ReportValue::object({{"committed", fates.committed},
                                                 {"shed", fates.shedForGood},
                                                 {"givenUp", fates.givenUp},
                                                 {"failedForGood", fates.failedForGood},
                                                 {"droppedWithOthers", fates.droppedWithOthers},
                                                 {"sentence", fatesSentence(fates)}});
    if (fates.rejected > 0) section.data["fates"]["rejected"] = fates.rejected;
    return section;
}

ReportSection formulasSection(const RunSectionInput& input) {
    const double makespan = input.measures.metrics().makespan;
    ReportTable table = makespanFormulaTable(formulaMakespan(input.scenario()), makespan);
    if (const std::optional<double> planned = input.isForPage() ? plannedSeconds(input.run()) : std::nullopt)
        table.add({Text("planned by the scheduler"), *planned, percentDifference(*planned, makespan)});
    table.add({input.run().world == WorldKind::real ? Text("real run") : Text("simulation"), makespan});
    ReportSection section(Text("The answers side by side"));
    section.table(std::move(table));
    if (input.run().world == WorldKind::real)
        section.line(Text("The formulas use the task times that the scenario states, not the measured ones."));
    if (input.isForPage()) section.paragraph(joinSentences(makespanFormulaLegend()));
    return section;
}

ReportSection scenarioLawsSection(const Scenario& scenario) {
    return lawsSection(hasKeyMeasures(scenario) ? std::vector<LawValue>() : scenarioLaws(scenario));
}

ReportSection searchSection(const SearchReport& search, const Scenario& scenario, double makespan) {
    constexpr std::size_t kMaxPrintedIncumbents = 12;
    const Message doubt = whySearchProvesNothing(scenario);
    ReportTable table({{"evaluations", Text("evaluations")},
                       {"makespan", Text("shortest plan"), seconds},
                       {"", titleIf(doubt.empty(), Text("above the bound"))}});
    for (const SearchReport::Incumbent& found : search.incumbents)
        table.add(
            {found.evaluations, found.makespan.seconds(), percentDifference(found.makespan.seconds(), search.bound.seconds())});
    table.maxPrintedRows = kMaxPrintedIncumbents;
    table.keepsLastRows = true;
    const bool isOptimal = search.isOptimal() && doubt.empty() && LeastMakespan{search.bound.seconds()}.isReachedBy(makespan);
    const Message quality = !doubt.empty()       ? Message("no proof for the run, because %1", {doubt})
                            : isOptimal          ? Message("the last one proved optimal")
                            : search.isOptimal() ? Message("no plan is shorter than the last, but the run departs from it")
                            : !std::isfinite(search.gap()) ? Message("no bound known")
                                                           : Message("lower bound %1: at most %2 above the optimum",
                                                                     {seconds(search.bound.seconds()), percentOf(search.gap())});
    table.caption = Message("search: %1 evaluations, %2 incumbents, %3", {search.evaluations, search.incumbents.size(), quality});
    ReportSection section(Text("How the plan was found"));
    if (search.incumbents.empty()) section.line(table.caption);
    section.table(table);
    section.data["search"] = ReportValue::object({{"evaluations", search.evaluations},
                                                  {"makespan", search.makespan().seconds()},
                                                  {"bound", search.bound.seconds()},
                                                  {"gap", search.gap()},
                                                  {"optimal", isOptimal},
                                                  {"boundHoldsForRun", doubt.empty()},
                                                  {"incumbents", table.data()}});
    return section;
}

}  // namespace loom
