// A mean or percentile over the finished tasks of a run, and its name.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "core/results/trace/metrics/job_times.h"

namespace loom {

enum class TaskQuantity : std::uint8_t {
    wait,
    response,
    slowdown,         // response / run time, of the tasks that ran for any time at all
    boundedSlowdown,  // max(1, response / max(run time, 10 s)) (Feitelson et al., JSSPP 1997)
};

struct TaskStatistic {
    TaskQuantity quantity{};
    std::optional<double> share{};  // of a quantile, 0 to 1; none: the mean
};

// "p95(wait)" or "p95Wait"; also mean, median, min, max, and p99.9. None for any other text.
std::optional<TaskStatistic> parseTaskStatistic(std::string_view name);
// None for the slowdown of a job that takes no time.
std::optional<double> quantityOf(const JobTime& job, TaskQuantity quantity);
// None without jobs.
std::optional<double> statisticOf(std::span<const JobTime> jobs, const TaskStatistic& statistic);

}  // namespace loom
