#include "core/features/services/workload/logged_work.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <queue>
#include <set>
#include <span>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/statistics.h"
#include "core/base/units.h"

namespace loom {

namespace {

struct RecoveredWork {
    std::vector<double> seconds;  // by request
    std::size_t refuted = 0;      // requests that would end before they start
};

// A queue is served in the order of arrival, so a request starts when it has arrived and one of the queue's `workers` is free.
// Requests go to the `queues` in turn, unless the log names their instances.
RecoveredWork workBehindQueues(const RequestLog& log, std::size_t queues, std::size_t workers) {
    constexpr double kClockError = 0.002;  // s; logs have milliseconds
    std::vector<std::priority_queue<double, std::vector<double>, std::greater<>>> endsByQueue(queues);
    const auto startAt = [&](std::size_t queue, double arrival) {
        return endsByQueue[queue].size() == workers ? std::max(arrival, endsByQueue[queue].top()) : arrival;
    };
    std::vector<LoggedRequest> all = log.requests;
    RecoveredWork work;
    for (std::size_t i = 0; i < all.size(); ++i) {
        const std::size_t queue = log.instances > 0 ? all[i].instance : i % queues;
        const double arrival = all[i].arrival, start = startAt(queue, arrival);
        // The log does not order two requests of one millisecond. The slower one is given the turn with the longer wait.
        if (log.instances == 0 && i + 1 < all.size() && all[i + 1].arrival == arrival && all[i].seconds < all[i + 1].seconds &&
            start > startAt((i + 1) % queues, arrival))
            std::swap(all[i], all[i + 1]);
        const double seconds = all[i].seconds;
        auto& ends = endsByQueue[queue];
        if (ends.size() == workers) ends.pop();
        ends.push(arrival + seconds);
        work.refuted += arrival + seconds + kClockError < start ? 1 : 0;
        work.seconds.push_back(std::max(0.0, arrival + seconds - start));
    }
    return work;
}

// Empty if the log refutes the workers: over 2 % of its requests would then end before they start. `unnamed` is the number of
// instances that the log does not tell apart. They had one queue or took turns, whichever the log refutes less.
std::vector<double> workWithoutWaits(const RequestLog& log, std::size_t unnamed, std::size_t workers, Messages& warnings) {
    RecoveredWork work = workBehindQueues(log, std::max(1U, log.instances), unnamed * workers);
    bool takesTurns = false;
    if (unnamed > 1) {
        RecoveredWork inTurn = workBehindQueues(log, unnamed, workers);
        takesTurns = inTurn.refuted < work.refuted;
        if (takesTurns) work = std::move(inTurn);
    }
    if (50 * work.refuted > work.seconds.size()) {
        warnings.push_back(unnamed > 1
                               ? Message("the file names no instances, and its times fit neither one queue nor round robin for "
                                         "%1 instances of %2 workers; there were more of them, or the balancer was another",
                                         {unnamed, workers})
                               : Message("more requests ran at once than %1 workers allow", {workers}));
        return {};
    }
    if (unnamed > 1)
        warnings.push_back(
            takesTurns
                ? Message(
                      "the file names no instances; its times fit round robin, so the waits under that balancer are taken off")
                : Message("the file names no instances, so only the wait in one common queue is taken off its times"));
    return std::move(work.seconds);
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

// A deployment gives the instances new addresses. Each counts from its first request to its last, unless the log is too sparse
// to tell. The requests are sorted.
std::uint32_t instancesAtOnce(const RequestLog& log) {
    constexpr std::size_t kLeastRequestsOfEach = 50;
    if (log.requests.size() < kLeastRequestsOfEach * log.instances || log.instances == 0) return log.instances;
    std::vector<std::size_t> last(log.instances);
    for (std::size_t i = 0; i < log.requests.size(); ++i) last[log.requests[i].instance] = i;
    std::set<std::uint32_t> serving;
    std::size_t most = 0;
    for (std::size_t i = 0; i < log.requests.size(); ++i) {
        serving.insert(log.requests[i].instance);
        most = std::max(most, serving.size());
        if (last[log.requests[i].instance] == i) serving.erase(log.requests[i].instance);
    }
    return static_cast<std::uint32_t>(most);
}

}  // namespace

void takeLoggedRequests(RequestLog log, ServiceJob& job, ServiceStep& step, Messages& warnings) {
    stableSort(log.requests, {}, &LoggedRequest::arrival);
    const double first = log.requests.front().arrival;
    for (const LoggedRequest& request : log.requests) job.rows.arrivals.push_back(request.arrival - first);
    ServiceTier& tier = job.tiers.front();
    const std::uint32_t workers = tier.loggedWorkers.value_or(job.statesWorkers ? tier.workers : 0);
    const std::uint32_t instances =
        log.instances > 0 ? instancesAtOnce(log) : tier.loggedInstances.value_or(tier.instances.value_or(0));
    if (!tier.instances && instances > 0) tier.instances = instances;
    if (tier.loggedInstances > 0U && tier.loggedInstances != instances)
        warnings.push_back(
            Message("'loggedInstances' has no effect, because the log names its %1 %plural{instance|instances}1", {instances}));
    if (const auto failed = ranges::count(log.requests, true, &LoggedRequest::hasFailed); failed > 0)
        warnings.push_back(
            Message("%1 of its %2 requests failed; the simulation answers them like the others", {failed, log.requests.size()}));
    if (!log.hasTimes) return;
    if (step.time || step.p50) return addOnce(warnings, Message("the stated time replaces the times of the file"));
    const bool knowsServers = workers > 0 && instances > 0;
    if (knowsServers && log.hasExactArrivals) {
        warnings.push_back(
            Message("the log is read as recorded on %1 %plural{instance|instances}1 of %2 %plural{worker|workers}2; "
                    "'loggedInstances' and 'loggedWorkers' state that apart from what is simulated",
                    {instances, workers}));
        step.setSamples(workWithoutWaits(log, log.instances > 0 ? 1 : instances, workers, warnings));
        if (!step.samples.empty()) return;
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
    step.drawsSamples = quiet.size() != times.size();
    times.resize(quiet.size());
    std::ranges::transform(quiet, times.begin(), &LoggedRequest::seconds);
    step.setSamples(std::move(times));
    warnings.push_back(
        Message("logged times include queueing, so the work is taken from the quietest period, with %1 requests of %2 on "
                "average%select{|; state '%4' to take the waits off instead|; state '%4' and '%5' to take the "
                "waits off instead}3",
                {quiet.size(), formatDuration(step.mean),
                 !log.hasExactArrivals || knowsServers ? 0
                 : instances > 0                       ? 1
                                                       : 2,
                 std::string(tier.loggedWorkers ? "loggedWorkers" : "workers"),
                 std::string(tier.loggedInstances ? "loggedInstances" : "instances")}));
}

}  // namespace loom
