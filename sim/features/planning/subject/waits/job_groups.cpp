#include "sim/features/planning/subject/waits/job_groups.h"

#include <algorithm>
#include <bit>
#include <cassert>
#include <cmath>

#include "core/base/nearest.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/model/graph/job_cores.h"
#include "core/results/measures/task_statistic.h"

namespace loom {
namespace {

constexpr std::uint32_t kSizeClasses = 24;

// Class 1 has one core at most, and each further one up to four times as many.
std::uint32_t sizeClassOf(double cores) {
    const auto bits = static_cast<std::uint32_t>(std::bit_width(static_cast<std::uint64_t>(std::ceil(cores)) - 1));
    return std::min(kSizeClasses, 1 + (bits + 1) / 2);
}

}  // namespace

const char* wordOf(JobAspect aspect) {
    constexpr std::array<const char*, kJobAspects.size()> kWords{"partition", "gpu", "account", "qos", "size"};
    return kWords[static_cast<std::size_t>(aspect)];
}

Message JobGroup::title() const {
    if (aspect == JobAspect::size) return Message("jobs of %1 %select{cores|core}2", {name, name == "1"});
    return Message("%select{partition|GPU type|account|QOS}1 '%2'", {static_cast<int>(aspect), name});
}

JobDivision::JobDivision(const TaskGraph& graph, JobAspect aspect) : names(1), ofTask(graph.taskCount()) {
    if (aspect == JobAspect::partition) {
        for (std::uint32_t queue = 1; queue <= graph.queueCount(); ++queue) names.emplace_back(graph.queueName(queue));
        for (std::size_t t = 0; t < ofTask.size(); ++t) ofTask[t] = graph.queue(TaskId(t));
    } else if (aspect == JobAspect::size) {
        names.emplace_back("1");
        for (std::uint64_t below = 1; names.size() <= kSizeClasses; below *= 4)
            names.push_back(std::to_string(below + 1) + "-" + std::to_string(4 * below));
        for (std::size_t t = 0; t < ofTask.size(); ++t) ofTask[t] = sizeClassOf(exactJobCores(graph, TaskId(t)));
    } else {
        const JobTag tag = aspect == JobAspect::gpu ? JobTag::gpuType : aspect == JobAspect::qos ? JobTag::qos : JobTag::account;
        for (std::uint32_t number = 1; number <= graph.tagCount(tag); ++number) names.emplace_back(graph.tagName(tag, number));
        for (std::size_t t = 0; t < ofTask.size(); ++t) ofTask[t] = graph.tag(tag, TaskId(t));
    }
    if (aspect != JobAspect::gpu) return;
    for (std::size_t t = 0; t < ofTask.size(); ++t)
        if (ofTask[t] == 0 && !graph.accelerator(TaskId(t)).empty()) ofTask[t] = static_cast<std::uint32_t>(names.size());
    names.emplace_back("any");
}

std::uint32_t JobDivision::numberOf(const std::string& name) const {
    return static_cast<std::uint32_t>(std::find(names.begin() + 1, names.end(), name) - names.begin());
}

std::string GroupMetric::name() const { return statistic + "[" + wordOf(group.aspect) + "=" + group.name + "]"; }

std::optional<GroupMetric> parseGroupMetric(std::string_view text) {
    const std::size_t open = text.find('['), equals = text.find('=', open);
    if (equals == std::string_view::npos || !text.ends_with(']')) return std::nullopt;
    const std::string statistic(trim(text.substr(0, open))), name(trim(text.substr(equals + 1, text.size() - equals - 2)));
    for (const JobAspect aspect : kJobAspects)
        if (sameWord(trim(text.substr(open + 1, equals - open - 1)), wordOf(aspect)) && parseTaskStatistic(statistic))
            return GroupMetric{statistic, {aspect, aspect == JobAspect::gpu ? lowerCase(name) : name}};
    return std::nullopt;
}

Result<std::vector<bool>> membersOf(const JobGroup& group, const TaskGraph& graph) {
    const JobDivision division(graph, group.aspect);
    const std::uint32_t number = division.numberOf(group.name);
    std::vector<bool> members(graph.taskCount()), isUsed(division.names.size() + 1);
    for (std::size_t t = 0; t < members.size(); ++t) {
        members[t] = division.ofTask[t] == number;
        isUsed[division.ofTask[t]] = true;
    }
    if (isUsed[number]) return members;
    std::vector<std::string> known;
    for (std::size_t each = 1; each < division.names.size(); ++each)
        if (isUsed[each]) known.push_back(division.names[each]);
    if (known.empty()) return failure("no job states '%1'", {wordOf(group.aspect)});
    return failure(unknownWord(Message::verbatim(wordOf(group.aspect)), group.name, known));
}

std::optional<double> GroupMeasures::value(const GroupMetric& metric) {
    assert(run_.detail != RecordDetail::none);
    const TaskGraph& graph = *run_.scenario->graph;
    if (spans_.empty()) spans_ = committedSpans(run_);
    const JobDivision& division = divisions_.try_emplace(metric.group.aspect, graph, metric.group.aspect).first->second;
    const std::uint32_t number = division.numberOf(metric.group.name);
    std::vector<JobTime> jobs;
    for (std::size_t t = 0; t < spans_.size(); ++t) {
        if (division.ofTask[t] != number || spans_[t].finish.isNever()) continue;
        const Time release = std::min(Time::fromSeconds(graph.release(TaskId(t))), spans_[t].start);
        jobs.push_back({(spans_[t].start - release).seconds(), (spans_[t].finish - release).seconds()});
    }
    const std::optional<TaskStatistic> statistic = parseTaskStatistic(metric.statistic);
    return statistic ? statisticOf(jobs, *statistic) : std::nullopt;
}

}  // namespace loom
