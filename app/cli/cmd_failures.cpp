// `failures`: what a scenario's plan breaks and when, and how available that leaves the nodes.
#include <cmath>
#include <optional>
#include <utility>
#include <vector>

#include "app/cli/commands.h"
#include "app/cli/common/input.h"
#include "app/cli/common/output.h"
#include "app/cli/scenario_options.h"
#include "core/base/units.h"
#include "core/results/faults/availability.h"
#include "core/results/faults/outages.h"
#include "core/results/faults/plan_messages.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/failures/fault_targets.h"
#include "sim/session/session.h"

namespace loom::cli {

namespace {

struct FailuresOptions {
    std::string input;
    Overrides overrides;
    std::string until;    // as typed; if empty, the scenario's time limit or the end of its run
    unsigned repeat = 1;  // seeds seed .. seed + repeat - 1
    bool all = false;     // list every failure
    bool json = false;
};

constexpr std::size_t kListedOutages = 20, kMaxListedOutages = 100'000;

struct AvailabilityRow {
    const char* key;
    std::string words;
    double mean = 0;
    std::optional<double> error = {}, expected = {};
};

// What the failure plan does, summarised over all seeds.
struct FailureOutlook {
    Time horizon;
    OutageList list;
    Availability sum;  // counts and times, added up over the seeds
    std::vector<AvailabilityRow> rows;
};

Result<Time> horizonOf(const FailuresOptions& options, const ScenarioPtr& scenario) {
    if (!options.until.empty()) {
        const Result<double> until = parseQuantity(options.until, Dimension::time);
        if (!until) return failure("--until: %1", {until.error().cause});
        if (Time::fromSeconds(*until).isNever())
            return failure("--until: is later than 292 years; more seeds (--repeat) see as much");
        return Time::fromSeconds(*until);
    }
    if (!scenario->file.until.isNever()) return scenario->file.until;
    RunControl control;
    const Result<RunPtr> run = simulate(scenario, control, {}, RecordDetail::none, Baseline::skipped);
    if (!run) return run.error();
    return (*run)->trace->end();
}

Result<FailureOutlook> failureOutlook(const FailuresOptions& options, const ScenarioPtr& scenario) {
    const Result<Time> horizon = horizonOf(options, scenario);
    if (!horizon) return horizon.error();
    std::vector<Availability> seeds;
    for (unsigned i = 0; i < options.repeat; ++i) {
        const Result<Availability> one = plannedAvailability(*scenario, scenario->file.seed + i, *horizon);
        if (!one) return one.error();
        seeds.push_back(*one);
    }
    FailureOutlook outlook{
        *horizon, outagesOf(*scenario, *horizon, options.all || options.json ? kMaxListedOutages : kListedOutages), {}, {}};
    Availability& sum = outlook.sum;
    sum.nodes = seeds[0].nodes;
    sum.need = seeds[0].need;
    for (const Availability& one : seeds) {
        for (const auto count : {&Availability::failures, &Availability::repairs, &Availability::stops}) sum.*count += one.*count;
        for (const auto time : {&Availability::seconds, &Availability::upSeconds, &Availability::downSeconds})
            sum.*time += one.*time;
    }
    const std::optional<Availability> expected = expectedAvailability(*scenario);
    const auto add = [&](const char* key, std::string words, double Availability::*share) {
        AvailabilityRow row{key, std::move(words)};
        const auto count = static_cast<double>(seeds.size());
        double squares = 0;
        for (const Availability& one : seeds) row.mean += one.*share;
        row.mean /= count;
        for (const Availability& one : seeds) squares += std::pow(one.*share - row.mean, 2);
        if (seeds.size() > 1) row.error = std::sqrt(squares / (count - 1) / count);
        if (expected && !std::isnan((*expected).*share)) row.expected = (*expected).*share;
        outlook.rows.push_back(std::move(row));
    };
    const std::string nodes = std::to_string(sum.nodes);
    add("node", "a node", &Availability::node);
    add("series", "all " + nodes + " (series)", &Availability::series);
    add("service", "at least " + std::to_string(sum.need) + " of " + nodes, &Availability::service);
    add("parallel", "at least one (parallel)", &Availability::parallel);
    return outlook;
}

ReportTable plannedOutageTable(const FailureOutlook& outlook, const Scenario& scenario) {
    const std::optional<WallTime> begins = scenario.begins();
    ReportTable table({{"begin", Text("after"), seconds},
                       {"", begins ? std::optional(Message("at")) : std::nullopt},
                       {"end"},
                       {"kind"},
                       {"of"},
                       {"name"},
                       {"text", Message("with seed %1", {scenario.file.seed})}});
    for (const Outage& outage : outlook.list.outages) {
        const char* of = outage.kind == Outage::Kind::cut         ? "link"
                         : outage.kind == Outage::Kind::partition ? "network"
                                                                  : scopeWord(outage.scope);
        table.add({outage.begin.seconds(), begins ? formatWallTime(begins->plus(outage.begin.seconds())) : "", outage.end,
                   outageWord(outage.kind), of, outage.name, outageSentence(outage)});
    }
    return table;
}

// The list ends with the run unless --until says otherwise, so a short run does not meet a failure at 02:00.
Message laterFailuresNote(const Scenario& scenario, Time horizon) {
    const FailurePlan plan = settledFailures(scenario);
    Time first = Time::never();
    const auto look = [&](const auto& entries) {
        for (const auto& entry : entries)
            if (entry.at > horizon && entry.at < first) first = entry.at;
    };
    look(plan.crashes);
    look(plan.cuts);
    look(plan.slowdowns);
    look(plan.pauses);
    look(plan.partitions);
    look(plan.restarts);
    if (first.isNever()) return {};
    return Message("the plan's next stated time is later, after %1; --until lists more", {formatStatedDuration(first.seconds())});
}

ReportSection plannedAvailabilitySection(const FailureOutlook& outlook, unsigned seeds) {
    const NumberFormat fine = [](double share) { return formatNumber(100 * share, 8) + " %"; };
    ReportTable shares(
        {{"", Text("up")},
         {"mean", seeds > 1 ? Message("mean of %1 seeds", {seeds}) : Message("share of the time"), fine},
         {"standardError", Text("standard error"), [](double share) { return formatNumber(100 * share, 2) + " %"; }},
         {"formula", Text("formula"), fine}});
    ReportSection section;
    for (const AvailabilityRow& row : outlook.rows) {
        shares.add({row.words, row.mean, row.error, row.expected});
        section.data["availability"][row.key] = shares.data(shares.size() - 1);
    }
    section.table(std::move(shares));
    const double nodeFailures = static_cast<double>(outlook.sum.failures) / seeds;
    section.data["nodeFailures"] = nodeFailures;
    ReportTable means({{"", Text("failures of nodes")}, {"", Message::verbatim(formatNumber(nodeFailures)), seconds}});
    const auto add = [&](const char* key, const char* title, std::optional<double> time) {
        means.add({title, time});
        section.data[key] = time;
    };
    add("mtbf", "time between failures, of a node (MTBF)", outlook.sum.meanTimeBetweenFailures());
    add("clusterMtbf", "time between failures, of the cluster", outlook.sum.meanTimeBetweenStops());
    add("mttr", "time to repair (MTTR)", outlook.sum.meanTimeToRepair());
    section.table(std::move(means));
    return section;
}

Report failureOutlookReport(const FailureOutlook& outlook, const Scenario& scenario, const FailuresOptions& options) {
    const std::vector<std::string> plan = failurePlanSentences(scenario.file.failures, true);
    const ReportTable outages = plannedOutageTable(outlook, scenario);
    ReportSection list;
    list.line(Message("%1: the first %2", {scenario.file.name, seconds(outlook.horizon.seconds())}));
    list.details(verbatim(plan));
    list.table(outages);
    if (outages.size() == 0)
        list.paragraph(Text("no node, disk or link fails in this time"));
    else if (outlook.list.cutShort)
        list.line(Message("... and more%select{; --all lists them|}1", {options.all}));
    list.line(laterFailuresNote(scenario, outlook.horizon));
    list.data = ReportValue::object({{"until", outlook.horizon.seconds()},
                                     {"seed", scenario.file.seed},
                                     {"seeds", options.repeat},
                                     {"nodes", outlook.sum.nodes},
                                     {"need", outlook.sum.need}});
    // People read plan and outages first, but the JSON has them last.
    ReportSection availability = plannedAvailabilitySection(outlook, options.repeat);
    availability.data.merge(
        ReportValue::object({{"plan", plan}, {"cutShort", outlook.list.cutShort}, {"failures", outages.data()}}));
    return {list, availability};
}

int failures(const FailuresOptions& options) {
    const Result<ScenarioPtr> scenario = loadScenario(options.input, options.overrides);
    if (!scenario) return reportError(scenario.error());
    const Result<FailureOutlook> outlook = failureOutlook(options, *scenario);
    if (!outlook) return reportError(outlook.error());
    printReport(failureOutlookReport(*outlook, **scenario, options), options.json);
    return kDone;
}

}  // namespace

CommandAction declareFailures(CLI::App& command) {
    static FailuresOptions options;
    addInput(command, options.input);
    command.add_option("--until", options.until, "how far to look (default: the scenario's time limit, else the end of its run)");
    command.add_option("--repeat,--seeds", options.repeat, "seeds, for a standard error (default: 1)")
        ->transform(wholeNumber(1, 100'000));
    command.add_flag("--all", options.all, "list every failure, not the first 20");
    addOverrides(command, options.overrides);
    addJson(command, options.json);
    return [](const CLI::App&) { return failures(options); };
}

}  // namespace loom::cli
