#include "app/features/studies/cli/sweep_report.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "app/cli/common/output.h"
#include "app/cli/common/watched.h"
#include "core/base/ranges.h"
#include "core/features/schedulers/rented/deadline_report.h"
#include "core/features/studies/rank_metric.h"
#include "core/io/report/write_data.h"
#include "core/results/bill/bill_report.h"
#include "core/results/measures/measures.h"
#include "core/results/trace/metrics/recorded_waits.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/workload_sources.h"
#include "sim/features/studies/farm/run_farm.h"
#include "sim/features/studies/study/sweep_table.h"

namespace loom::cli {

namespace {

// Newer columns go last, so that older ones keep their positions.
void arrangeAsReleased(std::vector<std::string>& keys) {
    const std::set<std::string> all(keys.begin(), keys.end());
    std::vector<std::string> last{"failure"};
    std::erase(keys, "failure");
    for (const TimeColumn& time : kTimeColumns)
        if (std::erase(keys, time.key) > 0) last.emplace_back(time.key);
    for (const std::string& key : std::exchange(keys, {})) {
        const bool isNewer = key.ends_with(".commandsCommitted") || key.ends_with(".ci95") || all.contains(key + ".ci95") ||
                             key == "currency" || key == "example" || key == "recordedMeanWait" || key == "recordedP95Wait";
        (isNewer ? last : keys).push_back(key);
    }
    keys.insert(keys.end(), last.begin(), last.end());
}

template <class Test>
bool anySweptRow(const std::vector<SweptCase>& cases, Test test) {
    return ranges::any_of(cases, [&](const SweptCase& one) { return ranges::any_of(one.result->rows, test); });
}

// JSON and CSV have all figures of the bill; people get the few that decide.
std::vector<std::string> sweptColumns(const std::vector<SweptCase>& cases) {
    std::vector<std::string> names;
    const auto add = [&](const std::string& name) {
        const auto has = [&](const SweepRow& row) { return sweptMeasure(row, name) != nullptr; };
        if (ranges::find(names, name) == names.end() && anySweptRow(cases, has)) names.push_back(name);
    };
    for (const std::string& name : keyMeasures(*cases.front().plan->base)) add(name);
    if (ranges::any_of(cases, [](const SweptCase& one) { return one.plan->base->report.cluster.has_value(); }))
        for (const char* name : {"mean(wait)", "p95(wait)"}) add(name);
    for (const char* name : {"cost", "energy", "carbon"}) add(name);
    const auto changesSize = [](const SweepRow& row) {
        const SweptMeasure* up = sweptMeasure(row, "meanNodes");
        return up != nullptr && up->mean < row.nodes;
    };
    if (anySweptRow(cases, changesSize)) add("meanNodes");
    for (const char* name :
         {kConstraintsMetric, "missedDeadlines", "meanRequestTime", "energyPerRequest", "dataLoss", "lostBlocks", "successRate", "goodput", "amplification", "wrongResults"})
        add(name);
    for (const char* name : {"killedJobs", "rejectedJobs", "preemptions", "spotReclaims"}) {
        const auto happens = [&](const SweepRow& row) {
            return sweptMeasure(row, name) != nullptr && sweptMeasure(row, name)->mean > 0;
        };
        if (anySweptRow(cases, happens)) add(name);
    }
    for (const std::string& name : cases.front().plan->measures) add(name);
    if (cases.front().plan->rankBy != "makespan") add(cases.front().plan->rankBy);
    return names;
}

ReportRow sweptCells(const SweptCase& one, const SweepRow& row, const std::vector<std::string>& names) {
    ReportRow cells = sweptPointCells(row);
    if (!one.name.empty()) cells.insert(cells.begin(), one.name);
    for (const std::string& name : names) {
        const SweptMeasure* measure = sweptMeasure(row, name);
        const bool known = measure != nullptr && std::isfinite(measure->mean);
        cells.emplace_back(known ? formatMeasure({measure->mean, measure->unit}, measure->currency) : kNoFigure);
        if (one.plan->repeat > 1)
            cells.emplace_back(known && (row.makespans.size() > 1 || measure->half95 > 0)
                                   ? formatMeasure({measure->half95, measure->unit}, measure->currency)
                                   : kNoFigure);
    }
    return cells;
}

// What is varied may be the prices themselves: then the scenario's own say nothing of the rows.
Messages sweptOriginLines(const std::vector<SweptCase>& cases) {
    const auto variesSheet = [](const Axis& axis) { return axis.path == "prices" || axis.path == "power"; };
    Messages lines;
    if (ranges::any_of(cases.front().plan->axes, variesSheet)) {
        if (anySweptRow(cases, [](const SweepRow& row) { return row.example; }))
            lines.emplace_back("some prices or power data are examples");
    } else {
        for (const SweptCase& one : cases)
            for (const Message& line : billOriginLines(one.plan->base->tariff.get())) addOnce(lines, line);
    }
    return lines;
}

// The rows are plain simulations, so a reader must see how far they are from what happened.
Messages recordedWaitLines(const std::vector<SweptCase>& cases) {
    constexpr double kFactor = 2, kNegligibleWait = 60;  // s
    Messages lines;
    for (const SweptCase& one : cases) {
        const std::optional<RecordedWaits> log = recordedWaitsOf(*one.plan->base);
        if (!log) continue;
        const Message line("The log records a mean wait of %1 and a 95th percentile of %2.",
                           {seconds(log->mean), seconds(log->p95)});
        lines.push_back(one.name.empty() ? line : Message("%1: %2", {one.name, line}));
        const auto isClose = [recorded = log->mean](const SweepRow& row) {
            const SweptMeasure* wait = sweptMeasure(row, "mean(wait)");
            return wait != nullptr &&
                   std::max(wait->mean, recorded) <= kFactor * std::min(wait->mean, recorded) + kNegligibleWait;
        };
        if (ranges::none_of(one.result->rows, isClose))
            lines.push_back(
                Message("No row comes within a factor of 2 of that mean; 'clusterloom plan' takes the record into account."));
    }
    return lines;
}

}  // namespace

Result<std::vector<SweepResult>> runSweeps(std::span<const SweepPlan> plans, unsigned threads) {
    RunFarm farm({.threads = threads});
    return runSweeps(plans, farm);
}

Result<std::vector<SweepResult>> runSweeps(std::span<const SweepPlan> plans, RunFarm& farm) {
    Progress progress;
    const Watched watched(progress, "simulating");
    return sweepFor(kCommandLine, plans, farm, progress);
}

ReportSection sweepHeading(const SweepPlan& plan) {
    const Scenario& scenario = *plan.base;
    const ScenarioFile& file = scenario.file;
    std::string subject = scenario.platform->description();
    const bool variesSystem = ranges::any_of(plan.axes, [](const Axis& axis) { return axis.path == "system"; });
    if (hasNoTasks(file))
        subject = (file.programs.empty() ? "stored data on " : "programs on ") + subject;
    else if (plan.schedulers.size() < 2 && !variesSystem) subject = (plan.schedulers.empty() ? schedulersText(file) : plan.schedulers[0].text()) + " on " + subject;
    if (plan.networks.size() < 2 && !hasKeyMeasures(scenario)) subject += ", " + (plan.networks.empty() ? file.network : plan.networks[0]).text() + " network";
    ReportSection heading;
    heading.line(Message("%1: %2, %3", {file.name, subject, seedsText(plan)}));
    return heading;
}

std::string seedsText(const SweepPlan& plan) {
    const std::string first = std::to_string(plan.base->file.seed);
    return plan.repeat > 1 ? std::to_string(plan.repeat) + " seeds from " + first : "seed " + first;
}

std::string csvOfRows(const ReportValue& rows) { return writeCsv(rows, "\n", arrangeAsReleased); }

void printCsv(const ReportValue& rows) { printRaw(csvOfRows(rows)); }

int sweepStatus(const SweepResult& result, const std::string& path) {
    int status = kDone;
    for (const SweepRow& row : result.rows)
        if (!row.failure.empty())
            status = reportError(Error{path, pointText(row), row.makespans.empty() ? Message("the run failed: %1", {row.failure}) : Message("run %2 failed, so the row has only the runs before it: %1", {row.failure, row.makespans.size() + 1})}, kRunFailed);
    if (!result.cancelled) return status;
    // All points run under their first seed before any runs under its second.
    std::size_t runs = 0;
    for (const SweepRow& row : result.rows) runs += row.everyMakespan.size();
    const std::string done = result.rows.size() < result.points
        ? std::to_string(result.rows.size()) + " of " + std::to_string(result.points) + " points were run"
        : "some points lack seeds, so the results rest on " + std::to_string(runs) + " runs, fewer than --repeat asks for";
    return reportError(Error{path, {}, Message("cancelled; %1", {done})}, kRunFailed);
}

ReportSection sweptMeasuresSection(const std::vector<SweptCase>& cases) {
    ReportSection section;
    const std::vector<std::string> names = sweptColumns(cases);
    if (names.empty()) return section;
    const SweepPlan& plan = *cases.front().plan;
    ReportTable table(sweptPointColumns(plan));
    if (!cases.front().name.empty()) table.columns.insert(table.columns.begin(), {"", Text("case")});
    for (const std::string& name : names) {
        table.columns.push_back({"", Message::verbatim(name)});
        if (plan.repeat > 1) table.columns.push_back({"", Text("± 95 %")});
    }
    for (const SweptCase& one : cases)
        for (const SweepRow& row : one.result->rows) table.add(sweptCells(one, row, names));
    section.table(std::move(table));
    section.paragraphOfLines(recordedWaitLines(cases));
    section.paragraphOfLines(sweptOriginLines(cases));
    return section;
}

int measuresStatus(const std::vector<SweptCase>& cases) {
    int status = kDone;
    const SweepPlan& plan = *cases.front().plan;
    const char* option = !plan.measures.empty() ? "--metric" : plan.rankBy == defaultRankMetric(*plan.base) ? "comparison.rankBy" : "--rank-by";
    for (const std::string& lack : lackingMeasures(cases)) status = reportError(Error{option, {}, Message::verbatim(lack)});
    return status;
}

}  // namespace loom::cli
