#include "core/results/measures/task_statistic.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "core/base/statistics.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"

namespace loom {
namespace {

constexpr double kShortestJob = 10;  // s; shorter jobs must not decide the bounded slowdown

std::optional<TaskStatistic> statisticCalled(const std::string& word, TaskQuantity quantity) {
    if (word == "mean") return TaskStatistic{quantity};
    for (const auto& [name, share] : {std::pair("min", 0.0), {"median", 0.5}, {"max", 1.0}})
        if (word == name) return TaskStatistic{quantity, share};
    if (!word.starts_with('p') || word.find_first_not_of("0123456789.", 1) != std::string::npos) return std::nullopt;
    const Result<double> percent = parseQuantity(word.substr(1), Dimension::number);
    if (!percent || *percent > 100) return std::nullopt;
    return TaskStatistic{quantity, *percent / 100};
}

}  // namespace

std::optional<TaskStatistic> parseTaskStatistic(std::string_view name) {
    std::string text = lowerCase(plainTyped(name));
    std::erase(text, ' ');
    for (const auto& [word, quantity] : {std::pair("wait", TaskQuantity::wait),
                                         {"response", TaskQuantity::response},
                                         {"stay", TaskQuantity::response},
                                         {"boundedslowdown", TaskQuantity::boundedSlowdown},
                                         {"slowdown", TaskQuantity::slowdown}})
        for (const std::string& ending : {std::string(word), std::string("(") + word + ")"})
            if (text.ends_with(ending)) return statisticCalled(text.substr(0, text.size() - ending.size()), quantity);
    return std::nullopt;
}

std::optional<double> quantityOf(const JobTime& job, TaskQuantity quantity) {
    if (quantity == TaskQuantity::wait) return job.wait;
    if (quantity == TaskQuantity::response) return job.response;
    const double took = job.response - job.wait;
    if (quantity == TaskQuantity::boundedSlowdown) return std::max(1.0, job.response / std::max(took, kShortestJob));
    return took > 0 ? std::optional(job.response / took) : std::nullopt;
}

std::optional<double> statisticOf(std::span<const JobTime> jobs, const TaskStatistic& statistic) {
    if (jobs.empty()) return std::nullopt;
    std::vector<double> values;
    double sum = 0, count = 0;
    for (const JobTime& job : jobs) {
        const std::optional<double> value = quantityOf(job, statistic.quantity);
        if (!value) continue;
        sum += *value;
        ++count;
        if (statistic.share) values.push_back(*value);
    }
    if (count == 0) return 1.0;  // the slowdown of tasks that all take no time
    if (!statistic.share) return sum / count;
    const std::size_t place = nearestRankIndex(values.size(), *statistic.share);
    return nthSmallest(std::move(values), place);
}

}  // namespace loom
