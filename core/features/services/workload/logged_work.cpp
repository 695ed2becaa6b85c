#include "core/features/services/workload/logged_work.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <queue>
#include <span>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/statistics.h"
#include "core/base/units.h"

namespace loom {

namespace {

// An instance serves in the order of arrival, so a request starts when it has arrived and a worker is free. Empty if the log
// refutes so few workers: over 2 % of its requests would then end before they start.
std::vector<double> workBehindQueues(const RequestLog& log, std::size_t workers) {
    constexpr double kClockError = 0.002;  // s; logs have milliseconds
    std::vector<std::priority_queue<double, std::vector<double>, std::greater<>>> ends(std::max(1U, log.instances));
    std::vector<double> work;
    std::size_t refuted = 0;
    for (const auto& [arrival, seconds, instance, hasFailed] : log.requests) {
        double start = arrival;
        if (ends[instance].size() == workers) {
            start = std::max(start, ends[instance].top());
            ends[instance].pop();
        }
        ends[instance].push(arrival + seconds);
        refuted += arrival + seconds + kClockError < start ? 1 : 0;
        work.push_back(std::max(0.0, arrival + seconds - start));
    }
    return 50 * refuted > work.size() ? std::vector<double>() : work;
}

// The tenth of the requests, but at least 100, that arrive most slowly.
std::span<const LoggedRequest> quietestPeriod(std::span<const LoggedRequest> all) {
    const std::size_t count = std::min(all.size(), std::max<std::size_t>(100, all.size() / 10));
    const auto lengthFrom = [&](std::size_t first) { return all[first + count - 1].arrival - all[first].arrival; };
    std::size_t best = 0;
    for (std::size_t first = 1; first + count <= all.size(); ++first)
        if (lengthFrom(first) > lengthFrom(best)) best = first;
    return all.subspan(best, count);
}

}  // namespace

void takeLoggedRequests(RequestLog log, ServiceJob& job, ServiceStep& step, Messages& warnings) {
    stableSort(log.requests, {}, &LoggedRequest::arrival);
    const double first = log.requests.front().arrival;
    for (const LoggedRequest& request : log.requests) job.rows.arrivals.push_back(request.arrival - first);
    ServiceTier& tier = job.tiers.front();
    const std::size_t instancesOfQueue = log.instances > 0 ? 1 : tier.instances.value_or(0);
    if (!tier.instances && log.instances > 0) tier.instances = log.instances;
    if (const auto failed = ranges::count(log.requests, true, &LoggedRequest::hasFailed); failed > 0)
        warnings.push_back(
            Message("%1 of its %2 requests failed; the simulation answers them like the others", {failed, log.requests.size()}));
    if (!log.hasTimes) return;
    if (step.time || step.p50) return addOnce(warnings, Message("the stated time replaces the times of the file"));
    if (job.statesWorkers && log.hasExactArrivals && instancesOfQueue > 0) {
        step.setSamples(workBehindQueues(log, instancesOfQueue * tier.workers));
        if (!step.samples.empty() && instancesOfQueue > 1)
            warnings.push_back(
                Message("the file names no instances, so only the wait in one common queue is taken off its times"));
        if (!step.samples.empty()) return;
        warnings.push_back(Message("more requests ran at once than %1 workers allow", {instancesOfQueue * tier.workers}));
    }
    std::vector<double> times(log.requests.size());
    std::ranges::transform(log.requests, times.begin(), &LoggedRequest::seconds);
    constexpr double kIdleLoad = 0.1;  // requests under way on average, below which hardly any can have waited
    if (std::accumulate(times.begin(), times.end(), 0.0) < kIdleLoad * job.rows.arrivals.back())
        return step.setSamples(std::move(times));
    std::ranges::sort(times);
    warnings.push_back(
        Message("the file itself has a p99 of %1; a simulation that is far above it has too few workers or instances",
                {formatDuration(times[nearestRankIndex(times.size(), 0.99)])}));
    // A request that fails at once says nothing of the work.
    if (!ranges::all_of(log.requests, [](const LoggedRequest& each) { return each.hasFailed; }))
        ranges::erase_if(log.requests, [](const LoggedRequest& each) { return each.hasFailed; });
    const std::span<const LoggedRequest> quiet = quietestPeriod(log.requests);
    RandomStream draws(0, Purpose::workload, 0);  // a log is the same under every seed
    for (std::size_t i = 0; i < times.size(); ++i)
        times[i] = quiet[quiet.size() == times.size() ? i : draws.below(quiet.size())].seconds;
    step.setSamples(std::move(times));
    warnings.push_back(
        Message("logged times include queueing, so the work is taken from the quietest period, with %1 requests of %2 on "
                "average%select{|; state 'workers' to take the waits off instead|; state 'workers' and 'instances' to take the "
                "waits off instead}3",
                {quiet.size(), formatDuration(step.mean),
                 !log.hasExactArrivals || (job.statesWorkers && instancesOfQueue > 0) ? 0
                 : log.instances > 0                                                  ? 1
                                                                                      : 2}));
}

}  // namespace loom
