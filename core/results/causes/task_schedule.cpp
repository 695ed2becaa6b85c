#include "core/results/causes/task_schedule.h"

#include <algorithm>
#include <array>
#include <unordered_map>

#include "core/model/record/record_scan.h"
#include "core/results/trace/committed_spans.h"
#include "core/results/trace/limiting_path.h"
#include "core/systems/system_figures.h"

namespace loom {

std::vector<ScheduledTask> taskScheduleOf(const Run& run) {
    const TaskGraph& graph = *run.scenario->graph;
    const std::vector<CommittedSpan> spans = committedSpans(run);
    std::vector<ScheduledTask> tasks(spans.size());
    std::unordered_map<std::uint64_t, std::pair<Time, Time>> transfers;
    const auto keyOf = [](std::uint64_t data, std::uint32_t node) { return data << 32 | node; };
    for (const Record& record :
         RecordScan(*run.trace, {RecordKind::transferBegin, RecordKind::transferEnd, RecordKind::computeEnd})) {
        if (record.kind == RecordKind::transferBegin) transfers[keyOf(record.subject, record.b)].first = record.time;
        if (record.kind == RecordKind::transferEnd) transfers[keyOf(record.subject, record.b)].second = record.time;
        if (record.kind == RecordKind::computeEnd && record.subject < spans.size() &&
            spans[record.subject].finish == record.time && record.a < run.scenario->platform->nodeCount())
            tasks[record.subject].node = record.node();
    }
    std::vector<std::pair<Time, Time>> fetches;
    for (std::size_t index = 0; index < tasks.size(); ++index) {
        const TaskId id(index);
        const CommittedSpan& span = spans[index];
        ScheduledTask& task = tasks[index];
        Time ready = Time::fromSeconds(graph.release(id));
        task.isLate = graph.deadline(id) > 0 && (span.cutShort || span.finish > ready + Time::fromSeconds(graph.deadline(id)));
        task.isKilled = span.cutShort;
        if (!task.node.valid()) continue;
        for (const TaskId before : graph.predecessors(id)) ready = std::max(ready, spans[before.index()].finish);
        // Inputs that arrived before a pause came for other tasks, so only the last transfers in a row count.
        fetches.clear();
        for (const DataId input : graph.inputs(id))
            if (const auto found = transfers.find(keyOf(input.value, task.node.value)); found != transfers.end())
                fetches.push_back(found->second);
        std::ranges::sort(fetches, std::greater(), &std::pair<Time, Time>::second);
        const Time end = fetches.empty() ? Time::zero() : fetches.front().second;
        Time begin = end;
        for (const auto& [from, until] : fetches)
            if (until >= begin) begin = std::min(begin, from);
        task.finish = span.finish;
        task.start = std::min(span.start, span.finish);
        task.ready = std::min(ready, task.start);
        task.fetchEnd = std::clamp(end, task.ready, task.start);
        task.fetchBegin = std::clamp(begin, task.ready, task.fetchEnd);
    }
    return tasks;
}

std::string labelOfTask(std::string_view name, std::string_view kind) {
    const bool isNumber = name.find_first_not_of("0123456789", name.starts_with("ID") ? 2 : 0) == std::string_view::npos;
    constexpr std::size_t kLongestWhole = 30;
    if (const std::size_t number = name.rfind("_ID");
        name.size() > kLongestWhole && number != std::string_view::npos && !kind.empty())
        return shortStepName(familiarStepName(name) != name ? name : kind) + " (" + std::string(name.substr(number + 1)) + ")";
    return isNumber ? shortStepName(kind) + " " + std::string(name) : shortStepName(name);
}

JobValues jobValuesOf(const TaskGraph& graph, const std::vector<ScheduledTask>& tasks, const std::string& metric) {
    constexpr std::array kMeans{"meanWait", "meanResponse", "meanSlowdown", "meanBoundedSlowdown"};  // by TaskQuantity
    const bool isOfDeadlines = metric == "missedDeadlines";
    const TaskQuantity quantity = parseTaskStatistic(metric).value_or(TaskStatistic{TaskQuantity::response}).quantity;
    JobValues jobs{isOfDeadlines ? metric : kMeans.at(static_cast<std::size_t>(quantity)), {}};
    for (std::size_t index = 0; index < tasks.size(); ++index) {
        const TaskId id(index);
        const ScheduledTask& task = tasks[index];
        if (isOfDeadlines && graph.deadline(id) > 0) jobs.values.emplace_back(id, task.isLate ? 1 : 0);
        if (isOfDeadlines || !task.node.valid()) continue;
        const auto since = [&](Time time) { return std::max(0.0, (time - Time::fromSeconds(graph.release(id))).seconds()); };
        if (const std::optional<double> value = quantityOf({since(task.start), since(task.finish)}, quantity))
            jobs.values.emplace_back(id, *value);
    }
    return jobs;
}

RequestLatencies requestLatenciesOf(const Run& run, std::string_view metric) {
    const SystemPlan* system = run.scenario->system.get();
    if (system == nullptr || system->replicas.empty()) return {};
    return system->latencies(systemTotals(*system, *run.trace), metric.substr(metric.find('.') + 1));
}

}  // namespace loom
