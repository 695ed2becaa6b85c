#include "core/features/streams/streaming_laws.h"

#include <cmath>
#include <numeric>

#include "core/model/laws/queueing.h"

namespace loom {

namespace {

constexpr const char* kBottleneckSource = "Denning and Buzen 1978";
constexpr const char* kFluidQueueSource = "Kleinrock 1976";

// The subtasks of a source share one log, so each takes events in proportion to its speed.
std::vector<double> subtaskLoadShares(const StreamOperator& op, const OperatorCapacity& capacity) {
    const double sum = std::accumulate(capacity.rates.begin(), capacity.rates.end(), 0.0);
    std::vector<double> shares = capacity.shares;
    for (std::size_t i = 0; op.isSource() && sum > 0 && i < shares.size(); ++i) shares[i] = capacity.rates[i] / sum;
    return shares;
}

void addSteadyStreamLaws(const StreamJob& job, const std::vector<OperatorCapacity>& capacities, bool keepsUp,
                         std::vector<ExpectedFigure>& all) {
    double inSystem = 0, resultSeconds = 0, results = 0;
    for (std::size_t o = 0; keepsUp && o < capacities.size(); ++o) {
        const StreamOperator& op = job.operators[o];
        const std::vector<double> shares = subtaskLoadShares(op, capacities[o]);
        double response = 0;
        for (std::size_t i = 0; i < shares.size(); ++i) {
            const double rate = capacities[o].rates[i];
            response += shares[i] * capacities[o].coreShares[i] *
                        (job.isExponential ? laws::mm1(shares[i] * op.meanRate, rate).systemTime : 1 / rate);
        }
        inSystem += laws::little(op.meanRate, response);
        response += streamExchangeTime(job, capacities, o);
        resultSeconds += op.meanRate * op.yield * response;
        if (op.downstream.empty()) results += op.meanRate;
    }
    all.push_back({{"meanLatency", keepsUp ? resultSeconds / results : NAN},
                   job.isExponential ? Text("sum of M/M/1 response times and network times")
                                     : Text("sum of service times and network times"),
                   "Jackson 1957",
                   Text("the formula assumes a steady input without bursts, pauses or failures")});
    all.push_back({{"meanInSystem", keepsUp ? inSystem : NAN},
                   Text("Little's law: sum of rate x time at each operator"),
                   "Little 1961",
                   {}});
}

}  // namespace

StreamBottleneck streamBottleneck(const StreamJob& job, const std::vector<OperatorCapacity>& capacities) {
    StreamBottleneck least;
    for (std::size_t o = 0; o < capacities.size(); ++o) {
        const double visits = job.operators[o].meanRate / job.meanRate;
        if (visits == 0) continue;
        const std::vector<double> shares = subtaskLoadShares(job.operators[o], capacities[o]);
        double rate = capacities[o].networkLimit;
        for (std::size_t i = 0; i < shares.size(); ++i)
            if (shares[i] > 0) rate = std::min(rate, capacities[o].rates[i] / shares[i]);
        if (rate / visits < least.rate) least = {o, rate / visits, rate == capacities[o].networkLimit};
    }
    return least;
}

double streamExchangeTime(const StreamJob& job, const std::vector<OperatorCapacity>& capacities, std::size_t op) {
    double time = 0;
    for (const auto& [hop, share] : capacities[op].hops) time += share * hop;
    if (capacities[op].hops.empty() || job.execution.bufferTimeout == 0) return time;
    for (const std::uint32_t input : job.operators[op].upstream) {
        const StreamOperator& sender = job.operators[input];
        const auto channels = static_cast<double>(capacities[input].rates.size() * capacities[op].rates.size());
        const auto [first, second] =
            std::minmax({job.execution.bufferTimeout, sender.bufferFillTime(sender.meanRate / channels)});
        // The mean of the lesser of two uniform waits.
        time += sender.meanRate * sender.selectivity / job.operators[op].meanRate * first * (0.5 - first / (6 * second));
    }
    return time;
}

double shareBetweenCheckpoints(const StreamingSettings& settings) {
    return settings.checkpointInterval > 0 ? 1 - settings.checkpointPause / settings.checkpointInterval : 1;
}

std::vector<ExpectedFigure> streamingLaws(const StreamJob& job, const StreamingSettings& settings,
                                          const std::vector<OperatorCapacity>& capacities, double state) {
    const StreamBottleneck bottleneck = streamBottleneck(job, capacities);
    const double capacity = bottleneck.rate * shareBetweenCheckpoints(settings), input = job.meanRate;
    std::vector<ExpectedFigure> all{
        {{"capacity", capacity},
         Text("least service rate / share of the input"),
         kBottleneckSource,
         Message("with the initial parallelism, the bottleneck is %select{the operator|the network before}1 '%2'",
                 {bottleneck.isNetwork, job.operators[bottleneck.op].name})}};
    if (settings.autoscales) return all;
    const double throughput = std::min(input, capacity);
    all.push_back({{"throughput", throughput}, Text("min(input rate, bottleneck rate)"), kBottleneckSource, {}});
    all.push_back({{"makespan", job.duration * input / throughput}, Text("events / throughput"), kBottleneckSource, {}});
    const bool keepsUp = input < capacity * (1 - 1e-9);
    all.push_back({{"finalLag", keepsUp ? NAN : (input - throughput) * job.duration},
                   Text("(input rate - bottleneck rate) x duration"),
                   kFluidQueueSource,
                   {}});
    addSteadyStreamLaws(job, capacities, keepsUp, all);
    // A checkpoint counts only once its state is written, and the restart reads that state again.
    const double interval = settings.checkpointInterval > 0 ? settings.checkpointInterval : job.duration;
    const double behind = interval / 2 + settings.timeout + settings.restart + 2 * state / settings.stateBandwidth;
    all.push_back({{"crashCatchUpTime", keepsUp ? input * behind / (capacity - input) : NAN},
                   Text("lag / (bottleneck rate - input rate)"),
                   kFluidQueueSource,
                   {}});
    return all;
}

}  // namespace loom
