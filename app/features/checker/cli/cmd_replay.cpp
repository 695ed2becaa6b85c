// replay: a saved run read back, at any time of it, and judged.
#include "app/features/checker/cli/cmd_replay.h"

#include <optional>
#include <utility>

#include "app/cli/common/output.h"
#include "app/cli/common/run_report.h"
#include "app/cli/scenario_options.h"
#include "core/features/checker/checker.h"
#include "core/files/runfile/run_file.h"
#include "core/results/trace/replay.h"
#include "core/results/trace/words.h"
#include "core/scenario/managed_nodes.h"

namespace loom::cli {

namespace {

struct ReplayOptions {
    std::string input;   // saved run
    std::string at;      // a time with or without unit; empty = only the whole run
    bool check = false;  // judge the records
    bool json = false;
    bool steps = false;  // list every step of the autoscaler
};

// The last state, not added yet, is listed only for graphs that grow.
std::size_t statesOf(const Run& run) { return kTaskStates - (run.scenario->graph->additions().empty() ? 1 : 0); }

ReportSection savedRunSection(const Run& run) {
    ReportSection section;
    section.data["world"] = run.world == WorldKind::real ? "real" : "simulated";
    if (!run.failure.empty()) section.data["failure"] = run.failure;
    if (!run.savedBy.empty()) {
        section.data["savedBy"] = run.savedBy;
        section.line(Message("saved by clusterloom %1", {run.savedBy}));
    }
    if (!run.complete())
        section.line(joinMessages({Message("the run %1", {outcomeWord(run.outcome)}), run.failure}, Text("%1: %2")));
    return section;
}

ReportSection replayedStateSection(const Run& run, Time at) {
    const Platform& platform = *run.scenario->platform;
    Replay cursor(run);
    // The tasks of a service are its instances, whose counts would be taken for those of requests.
    const bool showsTasks = replicasOf(*run.scenario).empty();
    const auto ofTasks = [&](const Message& title) { return showsTasks ? std::optional(title) : std::nullopt; };
    cursor.seekTime(at);
    ReportTable states = ReportTable::ofFacts(Text("tasks"), Text("number"));
    ReportValue counts;
    for (std::size_t s = 0; s < statesOf(run); ++s) {
        const auto state = static_cast<TaskState>(s);
        states.add({stateWord(state), cursor.countOf(state)});
        counts[stateWord(state)] = cursor.countOf(state);
    }
    ReportTable nodes({{"name", Text("node")},
                       {"up", Text("state")},
                       {"busy", platform.sharesCores() || platform.slotsPerCore() > 1 ? Text("busy lanes") : Text("busy cores")},
                       {"held", Text("held")},
                       {"queued", ofTasks(Text("queued"))},
                       {"done", ofTasks(Text("done"))}});
    for (std::size_t n = 0; n < cursor.nodes().size(); ++n) {
        const NodeStatus& node = cursor.nodes()[n];
        const std::string state = !node.up ? downWord(node.down) : node.cordoned ? "cordoned" : "up";
        nodes.add({platform.node(NodeId(n)).name, ReportCell(node.up, state),
                   ReportCell(node.busyCores, Message("%1 of %2", {node.busyCores, platform.lanes(NodeId(n))})), node.heldCores,
                   node.queued, node.done});
    }
    ReportSection section;
    section.line(
        Message("at %1, after %2 of %3 records:", {seconds(cursor.time().seconds()), cursor.position(), run.trace->size()}));
    if (showsTasks) section.table(std::move(states));
    section.paragraph(Message("%1 transfers under way", {cursor.transfers().size()}));
    section.table(nodes);
    section.data["at"] = ReportValue::object({{"time", cursor.time().seconds()},
                                              {"record", cursor.position()},
                                              {"states", counts},
                                              {"transfers", cursor.transfers().size()},
                                              {"nodes", nodes.data()}});
    return section;
}

ReportSection violationsSection(const std::vector<Violation>& violations) {
    ReportSection section;
    ReportTable rows({{"record"}, {"rule"}, {"text"}});
    for (const Violation& v : violations) {
        rows.add({v.record, v.rule, v.text});
        section.line(Message("record %1: %2: %3", {v.record, v.rule, v.text}));
    }
    if (violations.empty()) section.line(Text("checked: the trace breaks no rule"));
    section.data["violations"] = rows.data();
    return section;
}

int replay(const ReplayOptions& options) {
    std::optional<Time> at;
    if (!options.at.empty()) {
        const Result<double> time = parseQuantity(options.at, Dimension::time);
        if (!time) return reportError(Error{"--at", {}, time.error().message()});
        at = Time::fromSeconds(*time);
    }
    const Result<RunPtr> loaded = loadRun(options.input);
    if (!loaded) return reportError(loaded.error());
    const Run& run = **loaded;
    if (const std::string restored = restoredWarning(run).english(); !restored.empty())
        reportWarning(Message("%1: %2", {options.input, restored}));
    const RunMeasures measures(run);
    const std::vector<Violation> violations = options.check ? checkTrace(run) : std::vector<Violation>{};
    Report report = runReport({measures, audienceOf(options.json), options.steps});
    report.push_back(savedRunSection(run));
    if (at) report.push_back(replayedStateSection(run, *at));
    if (options.check) report.push_back(violationsSection(violations));
    printReport(report, options.json);
    return violations.empty() ? kDone : kRunFailed;
}

}  // namespace

CommandAction declareReplay(CLI::App& command) {
    static ReplayOptions options;
    command.add_option("FILE", options.input, "saved run (.loom)")->required();
    command.add_option("--at", options.at, "also print the state at this time, e.g. 12.5 or '80 ms'");
    command.add_flag("--check", options.check, "check the trace against the rules of the model; exit status 1 if it breaks any");
    command.add_flag("--steps", options.steps, "list every step of the autoscaler");
    addJson(command, options.json);
    return [](const CLI::App&) { return replay(options); };
}

}  // namespace loom::cli
