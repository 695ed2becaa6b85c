#include "tests/support/formulas/textbook.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numbers>
#include <optional>
#include <queue>

#include "core/base/statistics.h"
#include "core/features/crowd/model/crowd_formulas.h"
#include "core/model/laws/queueing.h"
#include "core/model/laws/training.h"

namespace loom::laws {

namespace {

// P(correct side has more weight) + half P(tie), over all subsets of correct voters.
double enumeratedAccuracy(std::span<const double> accuracies, std::span<const double> weights) {
    const std::size_t count = std::min<std::size_t>(accuracies.size(), 20);
    double total = 0;
    for (std::size_t subset = 0; subset < (std::size_t{1} << count); ++subset) {
        double probability = 1, lead = 0;
        for (std::size_t i = 0; i < count; ++i) {
            const bool right = (subset >> i & 1) != 0;
            probability *= right ? accuracies[i] : 1 - accuracies[i];
            lead += right ? weights[i] : -weights[i];
        }
        total += lead > 0 ? probability : lead == 0 ? probability / 2 : 0;
    }
    return total;
}

}  // namespace

double weightedAccuracy(std::span<const double> accuracies) {
    std::vector<double> weights;
    for (double p : accuracies) weights.push_back(voteWeight(p));
    return enumeratedAccuracy(accuracies, weights);
}

double unweightedAccuracy(std::span<const double> accuracies) {
    return enumeratedAccuracy(accuracies, std::vector<double>(accuracies.size(), 1.0));
}

double energy(double power, double time, double pue) { return power * time * pue; }

double acceleratorTime(double launch, double bytes, double hostLink, double flops, double rate) {
    return launch + bytes / hostLink + flops / rate;
}

double reconfigurationBreakEven(double setup, double cpuTime, double deviceTime) { return setup / (cpuTime - deviceTime); }

double QuantumLoop::shotNoise() const { return 1 / std::sqrt(shots); }

double logpMessage(double latency, double overhead) { return overhead + latency + overhead; }

double logpMessages(double latency, double overhead, double gap, int count) {
    return logpMessage(latency, overhead) + (count - 1) * std::max(gap, overhead);
}

double loggp(double latency, double overhead, double gapPerByte, double bytes) {
    return overhead + (bytes - 1) * gapPerByte + latency + overhead;
}

std::vector<double> logpBroadcast(int ranks, double latency, double overhead, double gap) {
    // Every rank that has the message sends as often as it may; the earliest possible send informs the next rank.
    std::priority_queue<double, std::vector<double>, std::greater<>> nextSend;
    std::vector<double> arrivals{0};
    nextSend.push(0);
    while (arrivals.size() < static_cast<std::size_t>(std::max(ranks, 1))) {
        const double send = nextSend.top();
        nextSend.pop();
        const double arrival = send + logpMessage(latency, overhead);
        arrivals.push_back(arrival);
        nextSend.push(send + std::max(gap, overhead));
        nextSend.push(arrival);
    }
    std::sort(arrivals.begin(), arrivals.end());
    return arrivals;
}

double broadcastScatterDoubling(const LinkCost& cost, int ranks, double bytes) {
    return 2 * std::ceil(std::log2(ranks)) * cost.alpha + 2 * ((ranks - 1.0) / ranks) * bytes * cost.beta;
}

double bestSegments(const LinkCost& cost, int ranks, double bytes) {
    return std::sqrt((ranks - 2) * bytes * cost.beta / cost.alpha);
}

int bestWholeSegments(const LinkCost& cost, int ranks, double bytes) {
    const double real = std::clamp(bestSegments(cost, ranks, bytes), 1.0, 1e9);
    const double low = std::floor(real), high = std::ceil(real);
    const bool lowWins = broadcastChain(cost, ranks, bytes, low) <= broadcastChain(cost, ranks, bytes, high);
    return static_cast<int>(lowWins ? low : high);
}

double allReduceCentral(const LinkCost& cost, int ranks, double bytes) { return 2 * ranks * bytes * cost.beta; }

double allReduceCrossover(const LinkCost& cost, int ranks) {
    const double perByte =
        std::ceil(std::log2(ranks)) * (cost.beta + cost.gamma) - ((ranks - 1.0) / ranks) * (2 * cost.beta + cost.gamma);
    return std::ceil(std::log2(ranks)) * cost.alpha / perByte;
}

std::vector<double> pushGossipFractions(double members) {
    constexpr std::size_t kMaxRounds = 10000;
    std::vector<double> infected;
    double susceptible = 1 - 1 / members;
    while (susceptible * members >= 0.5 && infected.size() < kMaxRounds) {
        susceptible *= std::pow(1 - 1 / (members - 1), members * (1 - susceptible));
        infected.push_back(1 - susceptible);
    }
    return infected;
}

double phiNormal(double silence, double mean, double deviation) { return -std::log10(normalCdf(-(silence - mean) / deviation)); }

double phiExponential(double silence, double mean) { return silence / (mean * std::numbers::ln10); }

double mm1TailProbability(double arrivalRate, double serviceRate, double time) {
    return arrivalRate < serviceRate ? std::exp(-(serviceRate - arrivalRate) * time) : 1;
}

double mm1Quantile(double arrivalRate, double serviceRate, double probability) {
    return arrivalRate < serviceRate ? -std::log1p(-probability) / (serviceRate - arrivalRate)
                                     : std::numeric_limits<double>::infinity();
}

double mmcQueueTail(double arrivalRate, double serviceRate, int servers, double time) {
    if (!(arrivalRate < servers * serviceRate)) return 1;
    return erlangC(arrivalRate / serviceRate, servers) * std::exp(-(servers * serviceRate - arrivalRate) * time);
}

int staffing(double arrivalRate, double serviceRate, double time, double risk) {
    constexpr int kMaxServers = 1'000'000;
    const double load = arrivalRate / serviceRate;
    double blocking = 1;  // Erlang B grows by one server a step, so the search is linear
    for (int c = 1; c <= kMaxServers; ++c) {
        blocking = load * blocking / (c + load * blocking);
        if (load >= c) continue;
        const double wait = blocking / (1 - load / c * (1 - blocking));
        if (wait * std::exp(-(c * serviceRate - arrivalRate) * time) <= risk) return c;
    }
    return 0;
}

double processorSharing(double arrivalRate, double meanService, double work) {
    const double rho = arrivalRate * meanService;
    return rho < 1 ? work / (1 - rho) : std::numeric_limits<double>::infinity();
}

double choicesTime(double load, int choices) {
    if (!(load < 1) || choices < 1) return std::numeric_limits<double>::infinity();
    if (choices == 1) return 1 / (1 - load);
    // Exponents (d^i - d)/(d-1) = 0, d, d + d^2, ...: a term is negligible after a few doublings.
    double sum = 0, exponent = 0, step = choices;
    for (double term = 1; term > 1e-18; term = std::pow(load, exponent)) {
        sum += term;
        exponent += step;
        step *= choices;
    }
    return sum;
}

double diurnalFirstHalf(double base, double amplitude, double period) {
    return base * period / 2 + amplitude * base * period / std::numbers::pi;
}

double uslPeak(double contention, double coherency) { return std::sqrt((1 - contention) / coherency); }

double roofline(double peak, double bandwidth, double intensity) { return std::min(peak, intensity * bandwidth); }

double rooflineRidge(double peak, double bandwidth) { return peak / bandwidth; }

double timeWithOverhead(double work, double perWorker, double rest, double workers) {
    return work / workers + perWorker * workers + rest;
}

OptimalWorkers optimalWorkers(double work, double perWorker, double rest) {
    return {std::sqrt(work / perWorker), 2 * std::sqrt(work * perWorker) + rest};
}

ScalingFit fitScaling(double workers1, double time1, double workers2, double time2) {
    const double parallel = (time1 - time2) / (1 / workers1 - 1 / workers2);
    return {parallel, time1 - parallel / workers1};
}

double splits(double bytes, double split) { return std::ceil(bytes / split); }

OverlappedTraining overlappedTraining(const TrainingStep& step) {
    OverlappedTraining out;
    out.buckets = gradientBuckets(step.bytes, step.firstBucket, step.bucketCap);
    double ready = 0, end = 0, reductions = 0;
    for (double bucket : out.buckets) {
        const double reduction = allReduceRing(step.cost, step.ranks, bucket);
        ready += bucket;
        end = std::max(end, step.backward * ready / step.bytes) + reduction;
        reductions += reduction;
    }
    out.communicationEnd = end;
    out.iteration = step.forward + std::max(step.backward, end) + step.optimizer;
    out.withoutOverlap = step.forward + step.backward + reductions + step.optimizer;
    out.singleBucket = step.forward + step.backward + allReduceRing(step.cost, step.ranks, step.bytes) + step.optimizer;
    out.exposed = std::max(0.0, end - step.backward);
    return out;
}

double syncThroughput(double workers, double time, double slowdown) { return workers / (slowdown * time); }

double asyncThroughput(double workers, double time, double slowdown) { return (workers - 1) / time + 1 / (slowdown * time); }

double staleSyncThroughput(double workers, double time, double slowdown) { return syncThroughput(workers, time, slowdown); }

double parameterServerTime(double bytes, double workers, double servers, double bandwidth, bool fullDuplex) {
    return (fullDuplex ? 1 : 2) * workers * bytes / (servers * bandwidth);
}

double ringTime(double bytes, int ranks, double bandwidth) { return 2.0 * (ranks - 1) / ranks * bytes / bandwidth; }

DominantShares dominantResourceFairness(std::span<const double> capacity, std::span<const std::vector<double>> demands) {
    DominantShares out{std::vector<int>(demands.size()), std::vector<double>(demands.size())};
    std::vector<double> used(capacity.size());
    const auto fits = [&](std::size_t user) {
        for (std::size_t r = 0; r < capacity.size(); ++r)
            if (used[r] + demands[user][r] > capacity[r]) return false;
        return std::any_of(demands[user].begin(), demands[user].end(), [](double d) { return d > 0; });
    };
    for (;;) {
        std::optional<std::size_t> poorest;
        for (std::size_t user = 0; user < demands.size(); ++user)
            if (fits(user) && (!poorest || out.shares[user] < out.shares[*poorest])) poorest = user;
        if (!poorest) return out;
        ++out.tasks[*poorest];
        for (std::size_t r = 0; r < capacity.size(); ++r) {
            used[r] += demands[*poorest][r];
            out.shares[*poorest] = std::max(out.shares[*poorest], out.tasks[*poorest] * demands[*poorest][r] / capacity[r]);
        }
    }
}

}  // namespace loom::laws
