#include "core/features/services/service_laws.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/model/laws/queueing.h"

namespace loom {

namespace {

// Each tier is one M/G/c queue, by Allen and Cunneen's factor. A worker is held for its own steps and for the latencies of
// its calls. Infinite if a tier cannot keep up.
double meanLatencyByErlang(const ServicePlan& plan) {
    const ServiceJob& job = *plan.job;
    const std::vector<double> visits = job.visits();
    std::vector<double> latencies(job.tiers.size());
    for (std::size_t t = job.tiers.size(); t-- > 0;) {
        double held = 0, variance = 0, slowness = 0;  // the last is the mean of 1 / speed
        for (std::uint32_t i = plan.firstOfTier[t]; i < plan.firstOfTier[t + 1]; ++i)
            slowness += 1 / plan.instances[i].speed / plan.instancesOf(t);
        for (const ServiceStep& step : job.tiers[t].steps) {
            double time = step.mean * (step.computes ? slowness : 1);
            for (const std::uint32_t callee : step.callees) time = std::max(time, latencies[callee]);
            time += step.lag;
            held += time;
            variance += time * time * step.variation * step.variation;
        }
        const double workers = std::min(1e6, 1.0 * plan.instancesOf(t) * job.tiers[t].workers);
        if (!std::isfinite(held)) return held;
        if (held == 0) continue;
        const double wait = laws::mmc(job.meanRate * visits[t], 1 / held, static_cast<int>(workers)).queueTime;
        latencies[t] = held + wait * (1 + variance / (held * held)) / 2;
    }
    return latencies.front();
}

bool hasParallelCalls(const ServiceJob& job) {
    return ranges::any_of(job.tiers, [](const ServiceTier& tier) {
        return ranges::any_of(tier.steps, [](const ServiceStep& step) { return step.callees.size() > 1; });
    });
}

// The busiest part of a short log may exceed the mean rate even if its requests arrive steadily at random.
bool hasPeak(const ServiceJob& job) { return job.peakRate > (job.changes.empty() ? 1.2 : 1) * job.meanRate; }

// Slow instances, retries and the waits for later tiers lower the limit of the formula. A queue that only fluctuates is short
// beside the run. Empty unless requests pile up under a steady load.
Message pileUpClause(const ServiceJob& job, std::span<const Figure> all) {
    constexpr double kShortfall = 0.05;
    if (job.meanRate == 0 || job.backlog > 0 || hasPeak(job) || figureValue(all, "meanQueueTime") <= kShortfall * job.span)
        return {};
    return Message("requests pile up, because %1 arrive a second and %2 are answered",
                   {formatNumber(job.meanRate, 3), formatNumber(figureValue(all, "throughput").value_or(0), 3)});
}

// The assumptions on arrivals and queues that matter most among those which the service breaks; may be empty.
Message queueingNote(const ServicePlan& plan) {
    const ServiceJob& job = *plan.job;
    if (hasPeak(job)) return Text("The formula assumes a constant rate.");
    if (hasParallelCalls(job)) return Text("The formula only estimates the time of the slowest of parallel calls.");
    constexpr double kManyCallers = 4;  // for each worker of the tier that they call; assumed
    const auto workersOf = [&](std::size_t tier) { return 1.0 * plan.instancesOf(tier) * job.tiers[tier].workers; };
    bool hasSeveralQueues = false, turnsAway = false, hasFewCallers = false;
    for (std::size_t t = 0; t < job.tiers.size(); ++t) {
        hasFewCallers = hasFewCallers || (t > 0 && workersOf(0) < kManyCallers * workersOf(t));
        hasSeveralQueues = hasSeveralQueues || (plan.instancesOf(t) > 1 && plan.policyOf(t).balancer != BalancerPolicy::oneQueue);
        turnsAway = turnsAway || plan.policyOf(t).timeout > 0 || job.tiers[t].queue;
    }
    return joinSentences(
        {turnsAway ? Message("The formula ignores timeouts, retries and full queues.") : Message(),
         hasFewCallers ? Message("The formula lets any number of calls queue at a later tier; few callers wait less there.")
                       : Message(),
         hasSeveralQueues ? Message("Erlang's formula holds for one queue; a queue at each instance adds waiting.") : Message()});
}

Message erlangNote(const ServicePlan& plan) {
    const bool sharesCores = ranges::any_of(plan.instances, [&](const ServicePlan::Instance& each) {
        const ServiceTier& tier = plan.job->tiers[each.tier];
        return each.cores < tier.workers && ranges::any_of(tier.steps, [](const ServiceStep& step) { return step.computes; });
    });
    return joinSentences({sharesCores ? Message("The formula ignores waiting for cores.") : Message(), queueingNote(plan)});
}

// The tiers that cannot pass the rate, from the lowest limit up. Of equal ones the later comes first, as it holds the others.
std::vector<TierLimit> limitsBelow(const ServicePlan& plan, std::span<const Figure> figures, double rate) {
    std::vector<TierLimit> all = limitsOfTiers(plan, figureValue(figures, "meanInstances"));
    // Instances that come and go may all be up at the peak, so their mean number need only pass the mean rate.
    const double lasting = plan.job->meanRate > 0 ? plan.job->meanRate : rate;
    ranges::erase_if(all, [&](const TierLimit& each) {
        return each.rate * plan.instancesOf(each.tier) / each.instances > rate * (1 + 1e-9) && each.rate > lasting;
    });
    std::ranges::sort(all, {}, [](const TierLimit& each) { return std::pair(static_cast<float>(each.rate), ~each.tier); });
    return all;
}

enum class RateKind : std::uint8_t { steady, peak, mean };

Message passingClause(const ServicePlan& plan, const TierLimit& limit) {
    return Message(
        "the %select{workers|cores}1 of '%2' pass %3 requests a second%select{| on the %5 of %6 instances that are up on "
        "average}4",
        {limit.isOfCores, plan.job->tiers[limit.tier].name, formatNumber(limit.rate, 3),
         limit.instances < plan.instancesOf(limit.tier), formatNumber(limit.instances, 3), plan.instancesOf(limit.tier)});
}

Message limitClause(const ServicePlan& plan, const TierLimit& limit, double rate, RateKind kind) {
    return Message("%1, and %2 arrive%select{| at the peak| on average}3",
                   {passingClause(plan, limit), formatNumber(rate, 3), static_cast<int>(kind)});
}

}  // namespace

std::vector<TierLimit> limitsOfTiers(const ServicePlan& plan, std::optional<double> instancesUp) {
    const std::vector<double> held = plan.job->holdingTimes(), visits = plan.job->visits();
    std::vector<TierLimit> all;
    for (std::size_t t = 0; t < held.size(); ++t) {
        double computing = 0;
        for (const ServiceStep& step : plan.job->tiers[t].steps) computing += step.computes ? step.mean : 0;
        TierLimit& limit = all.emplace_back(TierLimit{t});
        for (std::uint32_t i = plan.firstOfTier[t]; i < plan.firstOfTier[t + 1]; ++i) {
            const double onCore = computing / plan.instances[i].speed;
            const double ofWorkers = plan.job->tiers[t].workers / (held[t] - computing + onCore),
                         ofCores = plan.instances[i].cores / onCore;
            limit.rate += std::min(ofWorkers, ofCores) / visits[t];
            limit.isOfCores = ofCores < ofWorkers;
        }
        limit.instances = t == 0 && instancesUp ? *instancesUp : plan.instancesOf(t);
        limit.rate *= limit.instances / plan.instancesOf(t);
    }
    return all;
}

TierLimit bottleneckOf(const ServicePlan& plan) {
    const std::vector<TierLimit> all = limitsOfTiers(plan);
    return std::ranges::min(all, {}, &TierLimit::rate);
}

std::vector<ExpectedFigure> serviceLaws(const ServicePlan& plan) {
    const TierLimit limit = bottleneckOf(plan);
    std::vector<ExpectedFigure> all{
        {{"capacity", limit.rate},
         Message("workers or cores of '%1' / the time for which a request holds one", {plan.job->tiers[limit.tier].name}),
         "Little 1961",
         {}}};
    if (const double latency =
            plan.job->meanRate > 0 && plan.job->meanRate < limit.rate && plan.job->backlog == 0 && plan.job->shareAlone == 1
                ? meanLatencyByErlang(plan)
                : HUGE_VAL;
        std::isfinite(latency))
        all.push_back(
            {{"meanLatency", latency}, Text("own time + calls + Erlang's wait for a worker"), "Erlang 1917", erlangNote(plan)});
    if (plan.ignoresSpeed || ranges::all_of(plan.instances, [](const ServicePlan::Instance& each) { return each.speed == 1; }))
        all.push_back(
            {{"p99LatencyAlone", plan.job->p99Alone}, Text("own time + calls, in a sample of requests that never wait"), "", {}});
    return all;
}

Messages serviceSummary(const ServicePlan& plan, std::span<const Figure> all) {
    const auto value = [&](const char* name) { return figureValue(all, name).value_or(0); };
    const double peak = hasPeak(*plan.job) ? plan.job->peakRate : plan.job->meanRate;
    // Users wait for their answers, so they can only come near a limit.
    constexpr double kNearLimit = 1.05;
    const bool hasUsers = plan.job->users > 0 || !plan.job->rows.ofUsers.empty();
    const std::vector<TierLimit> limits = limitsBelow(plan, all, hasUsers ? kNearLimit * value("throughput") : peak);
    const TierLimit* limit = limits.empty() ? nullptr : limits.data();
    Messages said;
    if (limit != nullptr && hasUsers)
        said.push_back(Message("Bottleneck: %1, and the users wait for them.", {passingClause(plan, *limit)}));
    else if (limit != nullptr)
        said.push_back(Message("Bottleneck: %1.",
                               {limitClause(plan, *limit, peak, hasPeak(*plan.job) ? RateKind::peak : RateKind::steady)}));
    else if (const Message pileUp = pileUpClause(*plan.job, all); !pileUp.empty())
        said.push_back(Message("The service is overloaded: %1.", {pileUp}));
    if (const double failed = value("failedRequests"); failed > 0)
        said.push_back(
            Message("%1 of %2 requests fail.", {formatNumber(failed, 15), formatNumber(failed + value("requests"), 15)}));
    said.push_back(value("requests") == 0 ? Message("No request was completed.")
                                          : Message("The service answers %1 requests a second, 99 % of them within %2.",
                                                    {formatNumber(value("throughput"), 3), formatDuration(value("p99Latency"))}));
    if (limits.size() > 1)
        said.push_back(Message("The next limit is '%1', which passes %2 a second.",
                               {plan.job->tiers[limits[1].tier].name, formatNumber(limits[1].rate, 3)}));
    // More instances do lose fewer requests in a crash.
    if (limit != nullptr && limit->tier > 0 && value("lostCalls") == 0)
        said.push_back(Message("More instances of '%1' would not help.", {plan.job->tiers.front().name}));
    return said;
}

// A limit on the first queue turns an overload into errors.
Message serviceOverload(const ServicePlan& plan, std::span<const Figure> all) {
    const ServiceJob& job = *plan.job;
    if (job.tiers.front().queue) return {};
    const double lasting = std::max(job.meanRate, job.changes.empty() ? 0 : job.changes.back().rate);
    const std::vector<TierLimit> limits = limitsBelow(plan, all, lasting);
    if (limits.empty()) return pileUpClause(job, all);
    const TierLimit* limit = limits.data();
    const Message clause =
        limitClause(plan, *limit, lasting, hasPeak(job) && lasting == job.meanRate ? RateKind::mean : RateKind::steady);
    return limit->tier == 0 ? clause : Message("%1; more instances of '%2' would not help", {clause, job.tiers.front().name});
}

}  // namespace loom
