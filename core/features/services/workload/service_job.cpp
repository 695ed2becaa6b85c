#include "core/features/services/workload/service_job.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <numbers>
#include <numeric>
#include <utility>

#include "core/base/hash.h"
#include "core/base/nearest.h"
#include "core/base/portable.h"
#include "core/base/ranges.h"
#include "core/base/shuffle.h"
#include "core/base/statistics.h"
#include "core/base/units.h"
#include "core/features/services/workload/request_rows.h"

namespace loom {

namespace {

// A tier calls only later ones, so calls form no cycle.
Status linkCalls(ServiceStep& step, const std::vector<std::string>& names, std::size_t tier) {
    if (!step.calls.empty() && (step.time || step.p50 || step.spread || step.computes))
        return failure("a step either takes a time or calls; write two steps");
    for (const std::string& name : step.calls) {
        const auto callee = static_cast<std::size_t>(ranges::find(names, name) - names.begin());
        if (callee == names.size()) return failure(unknownWord(Message("tier"), name, names));
        if (callee <= tier) return failure("a tier can call only those that are listed after it, which '%1' is not", {name});
        step.callees.push_back(static_cast<std::uint32_t>(callee));
    }
    return Done{};
}

Status settleTiers(ServiceJob& job) {
    constexpr int kMaxCallsOfRequest = 10'000;
    std::vector<std::string> names;
    for (const ServiceTier& tier : job.tiers) {
        if (ranges::count(names, tier.name) > 0) return failureAt("tiers", "two tiers are called '%1'", {tier.name});
        names.push_back(tier.name);
    }
    if (job.tiers.front().policy != CallPolicy())
        return failureAt("tiers[0]", "the balancer, timeout, retries and backoff of the first tier are parameters of the system");
    std::uint32_t number = 0;
    for (std::size_t t = 0; t < names.size(); ++t)
        for (std::size_t s = 0; s < job.tiers[t].steps.size(); ++s) {
            ServiceStep& step = job.tiers[t].steps[s];
            step.number = number++;
            Status settled = linkCalls(step, names, t);
            if (settled) settled = step.settleTime();
            if (!settled)
                return failureAt("tiers[" + std::to_string(t) + "].steps[" + std::to_string(s) + "]", settled.error().cause);
        }
    const std::vector<double> visits = job.visits();
    for (std::size_t t = 0; t < names.size(); ++t) {
        if (visits[t] == 0) return failureAt("tiers", "no tier calls '%1'", {names[t]});
        if (visits[t] > kMaxCallsOfRequest)
            return failureAt("tiers", "a request calls '%1' more than %2 times", {names[t], kMaxCallsOfRequest});
    }
    return Done{};
}

// No formula gives the slowest of several calls or a percentile of a sum, so they are taken from a sample of requests
// that never wait. Their times are the rows of the table, or evenly spaced quantiles in an order that is the same under every
// seed.
void settleWorkAlone(ServiceJob& job) {
    constexpr std::size_t kSample = 8192;
    // Draws of a RandomStream would make a plan take fixed times for random ones.
    struct FixedOrder {
        std::uint64_t swaps = 0;
        std::uint64_t below(std::uint64_t bound) { return mix64(++swaps) % bound; }
    } order;
    const auto shuffled = [&](std::vector<double> times) {
        randomShuffle(times, order);
        return times;
    };
    // The calls of one request are independent, unless they all take the times of its row.
    const bool hasRows = ranges::any_of(job.tiers.back().steps, [](const ServiceStep& step) { return !step.samples.empty(); });
    std::vector<std::vector<double>> held(job.tiers.size(), std::vector<double>(kSample));
    for (std::size_t t = job.tiers.size(); t-- > 0;)
        for (ServiceStep& step : job.tiers[t].steps) {
            std::vector<double> times(kSample);
            for (std::size_t i = 0; i < kSample && step.callees.empty(); ++i)
                times[i] =
                    step.samples.empty()
                        ? std::min(step.longest, step.scale * step.shape.quantile((static_cast<double>(i) + 0.5) / kSample))
                        : step.samples[i * step.samples.size() / kSample];
            if (t == 0 && step.computes)
                for (double& time : times) time *= job.shareAlone;
            if (step.samples.empty()) times = shuffled(std::move(times));
            double longestMean = 0;
            for (const std::uint32_t callee : step.callees) {
                longestMean = std::max(longestMean, mean(held[callee]));
                std::ranges::transform(times, hasRows ? held[callee] : shuffled(held[callee]), times.begin(), std::ranges::max);
            }
            if (step.callees.size() > 1) step.lag = std::max(0.0, mean(times) - longestMean);
            std::ranges::transform(held[t], times, held[t].begin(), std::plus());
        }
    const auto slow = held.front().begin() + static_cast<std::ptrdiff_t>(nearestRankIndex(kSample, 0.99));
    std::nth_element(held.front().begin(), slow, held.front().end());
    job.p99Alone = *slow;
}

// A queue near its limit needs hundreds of service times to settle, and a 99th percentile needs thousands of requests.
double usualDuration(const ServiceJob& job) {
    const double settling = std::max(60.0, 300 * job.holdingTimes().front()), rate = job.rate.value_or(0);
    const double usual = rate > 0 ? std::clamp(settling, 2000 / rate, 200'000 / rate) : settling;
    return std::min(kMaxServiceSeconds, std::max(usual, job.changes.empty() ? 0 : 2 * job.changes.back().at));
}

// Returns the number of requests that arrive at a rate.
Result<double> settleRates(ServiceJob& job) {
    job.span = job.duration.value_or(usualDuration(job));
    double requests = 0;
    RateChange last{0, job.rate.value_or(0)};
    job.peakRate = last.rate;
    for (const RateChange& change : job.changes) {
        if (change.at < last.at || change.at > job.span)
            return failureAt("changes", "the rate must change at rising times within the duration");
        requests += last.rate * (change.at - last.at);
        last = change;
        job.peakRate = std::max(job.peakRate, change.rate);
    }
    requests += last.rate * (job.span - last.at);
    job.meanRate = requests / job.span;
    return requests;
}

// The peak is the rate of the busiest period with at least a twentieth of the requests. A short period is often busy by chance,
// so periods are ranked by their rate less six standard errors of a Poisson count.
void settleRatesOfRows(ServiceJob& job) {
    const std::vector<double>& arrivals = job.rows.arrivals;
    job.span = arrivals.back();
    if (!(job.span > 0)) return;
    job.peakRate = job.meanRate = static_cast<double>(arrivals.size()) / job.span;
    const auto certainShare = [](std::size_t count) { return 1 - 6 / std::sqrt(static_cast<double>(count)); };
    double best = job.meanRate * certainShare(arrivals.size());
    for (std::size_t window = std::max<std::size_t>(arrivals.size() / 20, 200); window < arrivals.size(); window += window / 4) {
        double rate = job.meanRate;
        for (std::size_t i = window; i < arrivals.size(); ++i)
            if (const double seconds = arrivals[i] - arrivals[i - window]; seconds > 0)
                rate = std::max(rate, static_cast<double>(window) / seconds);
        if (rate * certainShare(window) <= best) continue;
        best = rate * certainShare(window);
        job.peakRate = rate;
    }
}

// The time that the slowest user of a table needs, if requests take the mean time and never wait.
double spanOfUsers(const ServiceJob& job) {
    const double holding = job.holdingTimes().front();
    double longest = 0;
    for (const std::vector<std::uint32_t>& rows : job.rows.ofUsers) {
        double seconds = 0;
        for (const std::uint32_t row : rows) seconds += holding + (job.rows.thinking.empty() ? 0 : job.rows.thinking[row]);
        longest = std::max(longest, seconds);
    }
    return longest;
}

Status settleLoad(ServiceJob& job) {
    const bool hasRate = job.rate || !job.changes.empty(), hasUsers = job.users > 0 || !job.rows.ofUsers.empty();
    if (hasRate && hasUsers) return failure("the load is either a rate or users");
    if (job.think && job.users == 0) return failureAt("think", "needs 'users'");
    if (!(job.holdingTimes().front() > 0)) return failure("a request must take some time; state 'time', or 'p50' and 'p99'");
    if (!job.rows.arrivals.empty()) {
        settleRatesOfRows(job);
        return Done{};
    }
    if (!job.rows.ofUsers.empty()) {
        job.span = job.duration.value_or(spanOfUsers(job));
        return Done{};
    }
    if (!hasRate && !hasUsers && job.backlog == 0) return failure("the load needs a 'rate', 'users', a 'backlog' or 'requests'");
    if (!hasRate && !hasUsers) return job.duration ? Status(failureAt("duration", "needs a 'rate' or 'users'")) : Done{};
    const Result<double> arriving = settleRates(job);
    if (!arriving) return arriving.error();
    const double requests = job.backlog + *arriving + job.users * job.span / (job.think.value_or(0) + job.holdingTimes().front());
    if (requests > kMaxServiceRequests) return failure("the load makes more than %1 requests", {kMaxServiceRequests});
    return requests < 1 && !hasUsers ? Status(failure("no request arrives in the chosen time")) : Done{};
}

}  // namespace

// Two percentiles fix a lognormal distribution.
Status ServiceStep::settleTime() {
    if (p50.has_value() != p99.has_value()) return failure("a time by percentiles needs both 'p50' and 'p99'");
    if (p50 && p99) {
        if (time || spread) return failure("a time is stated by 'time' and 'spread', or by 'p50' and 'p99'");
        if (!(*p50 > 0 && *p99 >= *p50)) return failure("'p50' must be positive, and 'p99' must not be less");
        const double sigma = portableLog(*p99 / *p50) / inverseNormal(0.99);
        mean = scale = portable(*p50 * std::exp(sigma * sigma / 2));
        variation = portable(std::sqrt(std::expm1(sigma * sigma)));
        if (std::isfinite(longest) && sigma > 0) {  // the limited expected value of a lognormal distribution
            const auto above = [](double z) { return std::erfc(z / std::numbers::sqrt2) / 2; };
            const double z = portableLog(longest / *p50) / sigma;
            mean = portable(scale * above(sigma - z) + longest * above(z));
        }
    } else {
        mean = scale = time.value_or(0);
        variation = spread.value_or(1);
    }
    if (p50 || spread) shape = {variation > 0 ? "lognormal" : "fixed", variation};
    if (!relativeTimes.empty()) {
        std::vector<double> times = relativeTimes;
        for (const double factor = mean / loom::mean(times); double& each : times) each *= factor;
        setSamples(std::move(times));
        drawsSamples = true;
    }
    return Done{};
}

void ServiceStep::setSamples(std::vector<double> times) {
    if ((samples = std::move(times)).empty()) return;
    mean = loom::mean(samples);
    const double squares =
        std::inner_product(samples.begin(), samples.end(), samples.begin(), 0.0) / static_cast<double>(samples.size());
    variation = mean > 0 ? std::sqrt(std::max(0.0, squares / (mean * mean) - 1)) : 0;
}

std::vector<std::string> balancerWords() { return {"round-robin", "least-connections", "random", "two-choices", "one-queue"}; }

double ServiceJob::rateAt(double time) const {
    const auto next = ranges::upper_bound(changes, time, {}, &RateChange::at);
    return next == changes.begin() ? rate.value_or(0) : (next - 1)->rate;
}

std::vector<double> ServiceJob::holdingTimes() const {
    std::vector<double> times(tiers.size());
    for (std::size_t t = tiers.size(); t-- > 0;)
        for (const ServiceStep& step : tiers[t].steps) {
            double longest = step.mean;
            for (const std::uint32_t callee : step.callees) longest = std::max(longest, times[callee]);
            times[t] += longest + step.lag;
        }
    return times;
}

std::vector<double> ServiceJob::visits() const {
    std::vector<double> counts(tiers.size());
    counts.front() = 1;
    for (std::size_t t = 0; t < tiers.size(); ++t)
        for (const ServiceStep& step : tiers[t].steps)
            for (const std::uint32_t callee : step.callees) counts[callee] += counts[t];
    return counts;
}

Result<SystemJob> makeServiceJob(ServiceJob stated, const JobSources& sources) {
    Messages warnings;
    if (const Status tiers = settleTiers(stated); !tiers) return tiers.error();
    if (!stated.requests.empty())
        if (const Status read = readRequestFile(stated, sources, warnings); !read) return read.error();
    settleWorkAlone(stated);
    if (const Status load = settleLoad(stated); !load) return load.error();
    if (stated.backlog > 0 && stated.meanRate > 0 && !stated.duration)
        warnings.push_back(
            Message("assumed: further requests arrive for %1; 'duration' changes that", {formatDuration(stated.span)}));
    const auto statesLogged = [](const ServiceTier& tier) { return tier.loggedWorkers || tier.loggedInstances; };
    if (!stated.isLogged && ranges::any_of(stated.tiers, statesLogged))
        warnings.push_back(Message("'loggedWorkers' and 'loggedInstances' have no effect without a log"));
    for (const ServiceTier& tier : stated.tiers)
        for (const ServiceStep& step : tier.steps) {
            if (!step.samples.empty() && step.spread && !step.time)
                addOnce(warnings, Message("'spread' has no effect on the times of a file"));
            if (!step.calls.empty() || !step.samples.empty() || step.p50) continue;
            if (!step.time) return failure("a step of '%1' has neither a time nor a call", {tier.name});
            if (!step.spread && step.mean > 0)
                addOnce(warnings, Message("assumed: times vary exponentially; state 'spread', or 'p50' and 'p99'"));
        }
    SystemJob job = jobOfForm(std::make_shared<const ServiceJob>(std::move(stated)));
    job.warnings = std::move(warnings);
    return job;
}

}  // namespace loom
