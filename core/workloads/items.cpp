#include <algorithm>
#include <cmath>
#include <numeric>

#include "core/base/portable.h"
#include "core/base/rng.h"
#include "core/base/shuffle.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

// The times of so many items over their mean, in ascending order: the quantiles of a lognormal distribution. They add up to
// `count`, so that no seed changes the whole work. The last is `longest`, if the job has room for such an item.
std::vector<double> relativeTimes(std::size_t count, double spread, double longest) {
    const auto all = static_cast<double>(count);
    const double sigma = std::sqrt(portableLog(1 + spread * spread));
    const bool hasLongest = longest > 0 && longest < all;
    std::vector<double> times(count - (hasLongest ? 1 : 0));
    for (std::size_t i = 0; i < times.size(); ++i)
        times[i] = portableExp(sigma * inverseNormal((static_cast<double>(i) + 0.5) / all));
    const auto timeOf = [&](double quantile, double logScale) {
        return std::min(quantile * portableExp(logScale), hasLongest ? longest : all);
    };
    const auto sumAt = [&](double logScale) {
        return std::accumulate(times.begin(), times.end(), 0.0,
                               [&](double sum, double each) { return sum + timeOf(each, logScale); });
    };
    const double logScale = whereRisingMeets(sumAt, all - (hasLongest ? longest : 0), -30, 30);
    for (double& each : times) each = portable(timeOf(each, logScale));
    if (hasLongest) times.push_back(longest);
    return times;
}

Result<TaskGraph> buildItems(const Params& params, std::uint64_t seed) {
    const std::int64_t items = params.integer("items"), tasks = std::min(items, params.integer("max-partitions"));
    // The larger partitions come first, so that equal cores end within one item of each other, as they would item by item.
    const auto firstOf = [&](std::int64_t task) { return items / tasks * task + std::min(task, items % tasks); };
    const double spread = params.number("spread"), longest = params.numberOr("longest", 0);
    std::vector<double> times;
    if (tasks == items && (spread > 0 || longest > 1)) {
        times = relativeTimes(static_cast<std::size_t>(items), spread, longest);
        RandomStream random(seed, Purpose::workload, 0);
        randomShuffle(times, random);
    } else {
        // The items of a partition even out, but the longest may start last (Graham's bound). It takes its time from all others.
        const auto all = static_cast<double>(items);
        const double last =
            longest > 0 || spread == 0 ? longest : relativeTimes(static_cast<std::size_t>(tasks), spread, 0).back();
        const double beyond = last > 1 && last < all ? last - 1 : 0;
        for (std::int64_t task = 0; task < tasks; ++task)
            times.push_back(static_cast<double>(firstOf(task + 1) - firstOf(task)) * (1 - beyond / all));
        times.back() += beyond;
    }
    GraphBuilder builder;
    for (std::int64_t task = 0; task < tasks; ++task) {
        TaskAttributes attributes;
        attributes.name = "item_" + std::to_string(task);
        attributes.kind = kItemKind;
        attributes.work = times[static_cast<std::size_t>(task)] * params.number("time") * 1e9;
        attributes.memory = params.number("memory");
        attributes.firstItem = static_cast<std::uint32_t>(firstOf(task));
        attributes.itemCount = static_cast<std::uint32_t>(firstOf(task + 1) - firstOf(task));
        builder.addTask(attributes);
    }
    return builder.build();
}

}  // namespace

Generator itemsGenerator() {
    return {{"items",
             "Independent items in random order, such as files that one command converts",
             "",
             {integerParam("items", "100", 1, kMostItems, "number of items"),
              timeParam("time", "1 s", "mean time of an item on a core of 1 Gflop/s"),
              numberParam("spread", "0", 0, 100, "standard deviation over mean of the lognormal times; 0 = equal times"),
              numberParam("longest", "", 1, kMostItems, "time of the longest item over the mean; empty = as the spread gives it"),
              quantityParam("memory", "0", Dimension::memory, 0, 1e15, "memory that an item needs while it runs"),
              integerParam("max-partitions", "2000", 1, kMostTasks, "tasks: one for each item, up to this many")}},
            buildItems};
}

}  // namespace loom
