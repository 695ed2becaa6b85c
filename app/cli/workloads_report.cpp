#include "app/cli/workloads_report.h"

#include <algorithm>
#include <cstdio>
#include <nlohmann/json.hpp>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "app/cli/output.h"
#include "core/trace/workload_figures.h"

namespace loom::cli {

namespace {

using Json = nlohmann::ordered_json;
using AddedTimes = std::vector<std::optional<double>>;

constexpr std::size_t kMostAdditionLines = 12;

Json numberOrNull(const std::optional<double>& value) { return value ? Json(*value) : Json(); }
std::string secondsOrNone(const std::optional<double>& value) { return value ? seconds(*value) : kNoFigure; }

// Both are empty without a run, or without its records.
std::vector<WorkloadFigures> figuresIfRun(const Run* run) {
    return run != nullptr ? workloadFigures(*run) : std::vector<WorkloadFigures>();
}
AddedTimes addedIfRun(const Run* run) {
    return run != nullptr && run->detail != RecordDetail::none ? additionTimes(*run) : AddedTimes();
}

void printMembers(const Scenario& scenario, const std::vector<WorkloadFigures>& figures) {
    std::vector<std::string> heading{"workload", "scheduler", "priority", "tasks", "submit"};
    if (!figures.empty()) heading.insert(heading.end(), {"first start", "end", "response", "core time", "share"});
    Table table(heading);
    for (std::size_t i = 0; i < scenario.members.size(); ++i) {
        const WorkloadSpec& spec = scenario.file.workloads[i];
        std::vector<std::string> cells{spec.name, spec.scheduler.value_or(scenario.file.scheduler).text(),
                                       figure(spec.priority, 6), std::to_string(scenario.members[i].graph->taskCount()),
                                       seconds(spec.submit)};
        if (!figures.empty()) {
            const WorkloadFigures& got = figures[i];
            cells.insert(cells.end(), {secondsOrNone(got.firstStart), secondsOrNone(got.end), secondsOrNone(got.response),
                                       seconds(got.coreSeconds), figure(got.share * 100, 3) + " %"});
        }
        table.add(std::move(cells));
    }
    std::printf("\n");
    table.print();
}

void printAdditions(const TaskGraph& graph, const AddedTimes& added) {
    std::vector<std::string> heading{"addition", "tasks", "at", "after"};
    if (!added.empty()) heading.emplace_back("added");
    Table table(heading);
    const std::span<const Addition> all = graph.additions();
    for (std::size_t i = 0; i < std::min(all.size(), kMostAdditionLines); ++i) {
        std::vector<std::string> cells{all[i].name, std::to_string(all[i].tasks), seconds(all[i].at),
                                       std::string(all[i].after.valid() ? graph.name(all[i].after) : kNoFigure)};
        if (!added.empty()) cells.push_back(secondsOrNone(added[i]));
        table.add(std::move(cells));
    }
    std::printf("\n");
    table.print();
    if (all.size() > kMostAdditionLines) std::printf("(the first %zu of %zu; --json has all)\n", kMostAdditionLines, all.size());
}

}  // namespace

void addWorkloadsJson(const Scenario& scenario, const Run* run, Json& json) {
    const std::vector<WorkloadFigures> figures = figuresIfRun(run);
    for (std::size_t i = 0; i < scenario.members.size(); ++i) {
        const WorkloadSpec& spec = scenario.file.workloads[i];
        Json& row = json["workloads"].emplace_back();
        row["name"] = spec.name;
        row["scheduler"] = spec.scheduler.value_or(scenario.file.scheduler).text();
        row["priority"] = spec.priority;
        row["tasks"] = scenario.members[i].graph->taskCount();
        row["submit"] = spec.submit;
        if (figures.empty()) continue;
        row["committed"] = figures[i].committed;
        row["firstStart"] = numberOrNull(figures[i].firstStart);
        row["end"] = numberOrNull(figures[i].end);
        row["response"] = numberOrNull(figures[i].response);
        row["coreSeconds"] = figures[i].coreSeconds;
        row["share"] = figures[i].share;
    }
    const AddedTimes added = addedIfRun(run);
    const std::span<const Addition> all = scenario.graph->additions();
    for (std::size_t i = 0; i < all.size(); ++i) {
        Json& row = json["additions"].emplace_back();
        row["name"] = all[i].name;
        row["tasks"] = all[i].tasks;
        row["at"] = all[i].at;
        row["after"] = all[i].after.valid() ? Json(scenario.graph->name(all[i].after)) : Json();
        if (!added.empty()) row["added"] = numberOrNull(added[i]);
    }
}

void printWorkloads(const Scenario& scenario, const Run* run) {
    if (!scenario.members.empty()) printMembers(scenario, figuresIfRun(run));
    const auto grows = [](const auto& owner) { return !owner.additions.empty(); };
    if (grows(scenario.file) || std::ranges::any_of(scenario.file.workloads, grows))
        printAdditions(*scenario.graph, addedIfRun(run));
}

}  // namespace loom::cli
