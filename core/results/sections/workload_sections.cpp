// Several workloads, additions and the record of an imported file, as a scenario states them and as they ran.
#include <span>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/results/sections/run_sections.h"
#include "core/results/trace/metrics/workload_figures.h"

namespace loom {

namespace {

std::size_t tasksWithMachine(const RecordedRun& record) {
    return record.machine.size() - static_cast<std::size_t>(ranges::count(record.machine, RecordedRun::kNoMachine));
}

ReportValue recordedRunData(const RecordedRun& record, std::optional<double> simulated) {
    ReportValue data;
    if (record.makespan) {
        const double recorded = *record.makespan;
        data["makespan"] = recorded;
        if (simulated) {
            data["simulated"] = *simulated;
            data["difference"] = *simulated - recorded;
            if (recorded > 0) data["ratio"] = *simulated / recorded;
        }
    }
    ReportTable machines({{"name"}, {"cores"}, {"speed"}, {"memory"}});
    const auto ifKnown = [](const auto& value) { return value ? ReportCell(value) : ReportCell::absent(); };
    for (const RecordedMachine& machine : record.machines)
        machines.add({machine.name, ifKnown(machine.cores), ifKnown(machine.speed), ifKnown(machine.memory)});
    data["machines"] = machines.data();
    data["placedTasks"] = tasksWithMachine(record);
    data["timedTasks"] = record.timedTasks();
    return data;
}

}  // namespace

ReportSection workloadsSection(const Scenario& scenario, const Run* run, ReportAudience audience) {
    if (scenario.members.empty()) return {};
    const bool isPage = audience == ReportAudience::page;
    const std::vector<WorkloadFigures> figures = run != nullptr ? workloadFigures(*run) : std::vector<WorkloadFigures>();
    ReportTable table({{"name", Text("workload")},
                       {"scheduler", Text("scheduler")},
                       {"priority", Text("priority"), [](double priority) { return figure(priority, 6); }},
                       {"", titleIf(isPage, Text("core limit"))},
                       {"tasks", Text("tasks")},
                       {"submit", Text("submit"), seconds}});
    if (!figures.empty())
        table.columns.insert(table.columns.end(), {{"committed", titleIf(isPage, Text("tasks done"))},
                                                   {"firstStart", Text("first start"), seconds},
                                                   {"end", Text("end"), seconds},
                                                   {"response", Text("response"), seconds},
                                                   {"coreSeconds", Text("core time"), seconds},
                                                   {"share", Text("share"), percentOf}});
    for (std::size_t i = 0; i < scenario.members.size(); ++i) {
        const WorkloadSpec& spec = scenario.file.workloads[i];
        const WorkloadFigures got = figures.empty() ? WorkloadFigures() : figures[i];
        table.add({spec.name, spec.scheduler.value_or(scenario.file.scheduler).text(), spec.priority,
                   spec.most > 0 ? ReportCell(spec.most) : ReportCell(), scenario.members[i].graph->taskCount(), spec.submit,
                   got.committed, got.firstStart, got.end, got.response, got.coreSeconds, got.share});
    }
    ReportSection section(Text("Workloads"));
    section.table(table);
    if (isPage)
        section.paragraph(
            Text("Response time: from the submission to the end of the last task. Core time includes attempts "
                 "that were lost or stopped."));
    section.data["workloads"] = table.data();
    return section;
}

ReportSection additionsSection(const Scenario& scenario, const Run* run, ReportAudience audience) {
    constexpr std::size_t kMaxPrintedAdditions = 12;
    const TaskGraph& graph = *scenario.graph;
    const std::span<const Addition> all = graph.additions();
    // Workloads that are submitted later are additions too, which a terminal has shown as workloads.
    const auto grows = [](const auto& owner) { return !owner.additions.empty(); };
    const bool statesAny = grows(scenario.file) || ranges::any_of(scenario.file.workloads, grows);
    if (all.empty() || (audience == ReportAudience::terminal && !statesAny)) return {};
    std::vector<std::optional<double>> added;
    if (run != nullptr && run->detail != RecordDetail::none) added = additionTimes(*run);
    ReportTable table({{"name", Text("addition", "workload")},
                       {"tasks", Text("tasks")},
                       {"at", Text("at"), seconds},
                       {"after", Text("after", "task")}});
    if (!added.empty()) table.columns.push_back({"added", Text("added"), seconds});
    table.maxPrintedRows = kMaxPrintedAdditions;
    for (std::size_t i = 0; i < all.size(); ++i)
        table.add({all[i].name, all[i].tasks, all[i].at,
                   all[i].after.valid() ? ReportCell(graph.name(all[i].after)) : ReportCell(),
                   i < added.size() && added[i] ? ReportCell(added[i]) : ReportCell(nullptr, Message("not added yet"))});
    ReportSection section(Text("Work added during the run"));
    section.table(table);
    section.data["additions"] = table.data();
    return section;
}

void addRecordedFacts(ReportTable& table, const RecordedRun* record, double recorded, std::optional<double> simulated) {
    table.add({Text("recorded makespan"), seconds(recorded)});
    // Generated workflows declare 0 s: there was no run to compare with.
    if (simulated && recorded > 0)
        table.add({Text("simulated against recorded"), seconds(*simulated) + ", " + percentDifference(*simulated, recorded)});
    if (record == nullptr) return;
    if (!record->machines.empty())
        table.add({Text("recorded machines"),
                   Message("%1, tasks with a machine %2", {record->machines.size(), tasksWithMachine(*record)})});
    if (const std::size_t timed = record->timedTasks(); timed > 0) table.add({Text("tasks with recorded times"), timed});
}

ReportSection recordedSection(const RecordedRun* record, std::optional<double> recorded, std::optional<double> simulated) {
    ReportSection section(Text("The recorded run"));
    if (recorded) {
        ReportTable table = ReportTable::ofFacts(Text("in reality"));
        addRecordedFacts(table, record, *recorded, simulated);
        section.table(std::move(table));
        section.data["recordedMakespan"] = recorded;
    }
    if (record != nullptr) section.data["recorded"] = recordedRunData(*record, simulated);
    return section;
}

}  // namespace loom
