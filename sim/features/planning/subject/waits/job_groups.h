// The jobs of one partition, GPU type, account, QOS or size, and metrics of them such as "p95(wait)[partition=gpu]".
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/results/trace/committed_spans.h"

namespace loom {

enum class JobAspect : std::uint8_t { partition, gpu, account, qos, size };
inline constexpr std::array kJobAspects{JobAspect::partition, JobAspect::gpu, JobAspect::account, JobAspect::qos,
                                        JobAspect::size};
// As it is typed: "partition", "gpu" ...
const char* wordOf(JobAspect aspect);

struct JobGroup {
    JobAspect aspect{};
    std::string name{};  // a size is a range of cores, such as "5-16"; the GPU type of jobs that ask for none is "any"
    // "partition 'gpu'", "jobs of 5-16 cores".
    [[nodiscard]] Message title() const;
    friend bool operator==(const JobGroup&, const JobGroup&) = default;
};

// All jobs, divided by one aspect. Group 0 has no name, and holds the jobs that do not state the aspect.
struct JobDivision {
    JobDivision(const TaskGraph& graph, JobAspect aspect);
    [[nodiscard]] std::uint32_t numberOf(const std::string& name) const;  // names.size() if there is no such group

    std::vector<std::string> names;
    std::vector<std::uint32_t> ofTask;
};

struct GroupMetric {
    std::string statistic;  // as parseTaskStatistic() takes it
    JobGroup group;
    [[nodiscard]] std::string name() const;
};
// None unless the text is STATISTIC[ASPECT=NAME].
std::optional<GroupMetric> parseGroupMetric(std::string_view text);

// By task. An error, which names the groups that there are, if this one has no job.
Result<std::vector<bool>> membersOf(const JobGroup& group, const TaskGraph& graph);

// Keeps a reference to the run, which must have the records of its tasks. Not thread-safe: it caches.
class GroupMeasures {
public:
    explicit GroupMeasures(const Run& run) : run_(run) {}
    // None if no job of the group has finished.
    [[nodiscard]] std::optional<double> value(const GroupMetric& metric);

private:
    const Run& run_;
    std::vector<CommittedSpan> spans_;
    std::map<JobAspect, JobDivision> divisions_;
};

}  // namespace loom
