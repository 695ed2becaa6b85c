#include "core/features/streams/stream_job.h"

#include <algorithm>
#include <bit>
#include <cassert>
#include <cmath>
#include <limits>
#include <numbers>
#include <numeric>

#include "core/base/nearest.h"
#include "core/base/portable.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr double kAssumedEventTime = 1e-6;  // s, for an operator that states neither time nor work
constexpr double kRateStepsPerPeriod = 360;
constexpr int kMaxSourcePeriods = 1000;
constexpr double kMaxStreamEvents = 1e15;  // doubles still count single events
constexpr std::uint32_t kListedStreamKeys = 2 * kMaxStreamParallelism;
constexpr std::uint32_t kHashedStreamKeys = 1U << 17U;  // rarer keys are spread evenly over the key groups
constexpr double kNetworkBufferBytes = 32 * 1024;       // Flink's taskmanager.memory.segment-size

// The magnitude of Appleby's MurmurHash3 (x86, 32 bits, seed 0) of four bytes, read as a signed number.
std::uint32_t streamKeyHash(std::uint32_t key) {
    const auto fold = [](std::uint32_t value, unsigned bits) { return value ^ (value >> bits); };
    const std::uint32_t block = std::rotl(std::rotl(key * 0xCC9E2D51U, 15) * 0x1B873593U, 13) * 5 + 0xE6546B64U;
    const std::uint32_t hash = fold(fold(fold(block ^ 4U, 16) * 0x85EBCA6BU, 13) * 0xC2B2AE35U, 16);
    return std::min(hash, 0U - hash);
}

std::vector<SourceRateStep> sourceRateSteps(const StreamOperatorSpec& source, double duration) {
    std::vector<SourceRateStep> steps;
    const double width = source.swing > 0 ? source.period / kRateStepsPerPeriod : duration;
    auto change = source.changes.begin();
    double from = 0, slice = 0, factor = 1;
    while (from < duration) {
        for (; change != source.changes.end() && change->at <= from; ++change) factor = change->factor;
        if ((slice + 1) * width <= from) ++slice;
        const double wave = portable(std::cos(2 * std::numbers::pi * (slice + 0.5) / kRateStepsPerPeriod));
        from = std::min({(slice + 1) * width, duration, change != source.changes.end() ? change->at : duration});
        steps.push_back({from, source.rate.value_or(0) * factor * (1 - source.swing * wave)});
    }
    steps.push_back({std::numeric_limits<double>::infinity(), 0});
    return steps;
}

// Zipf's law. An integral stands for the sum over the keys that are too rare to be listed.
std::vector<double> zipfKeyShares(std::uint32_t keys, double skew) {
    std::vector<double> shares(std::min(keys, kListedStreamKeys));
    for (std::size_t k = 0; k < shares.size(); ++k) shares[k] = portablePow(static_cast<double>(k + 1), -skew);
    const double from = static_cast<double>(shares.size()) + 0.5, to = keys + 0.5;
    const double rare = std::abs(skew - 1) < 1e-9 ? portableLog(to / from)
                                                  : (portablePow(to, 1 - skew) - portablePow(from, 1 - skew)) / (1 - skew);
    const double sum = std::accumulate(shares.begin(), shares.end(), rare);
    for (double& share : shares) share /= sum;
    return shares;
}

// The place of an error is a key of the operator.
Status checkStreamOperator(const StreamOperatorSpec& op, double duration) {
    if (op.skew > 0 && !op.keys) return failureAt("skew", "needs the number of 'keys'");
    if (!op.rate && (op.swing > 0 || !op.changes.empty())) return failureAt("rate", "is needed with 'swing' or 'changes'");
    if (op.swing == 0 && !op.rate && op.period != kDefaultStreamPeriod) return failureAt("period", "applies only to a source");
    if (op.rebalances && (op.rate || op.keys)) return failureAt("rebalance", "applies neither to a source nor with 'keys'");
    if (!op.rate) return Done{};
    if (!op.inputs.empty()) return failureAt("inputs", "an operator with a 'rate' is a source, which has no inputs");
    if (op.keys || op.buffer != kDefaultStreamBuffer)
        return failureAt(op.keys ? "keys" : "buffer", "does not apply to a source, whose subtasks share one unbounded log");
    if (op.swing > 0 && duration > kMaxSourcePeriods * op.period)
        return failureAt("period", "the duration may hold at most %1 periods", {kMaxSourcePeriods});
    if (std::ranges::adjacent_find(op.changes, std::ranges::greater_equal(), &SourceRateChange::at) != op.changes.end())
        return failureAt("changes", "each change must come later than the one before it");
    return Done{};
}

Status addStreamOperator(StreamJob& job, const StreamOperatorSpec& spec, const std::vector<std::string>& earlier) {
    if (Status checked = checkStreamOperator(spec, job.duration); !checked) return checked;
    if (ranges::count(earlier, spec.name) > 0) return failureAt("name", "two operators are called '%1'", {spec.name});
    if (earlier.empty() && !spec.rate) return failureAt("rate", "is needed, because the first operator is a source");
    StreamOperator op{spec};
    if (!op.rate && op.inputs.empty()) op.inputs = {earlier.back()};
    for (const std::string& name : op.inputs) {
        const auto input = static_cast<std::uint32_t>(ranges::find(earlier, name) - earlier.begin());
        if (input == earlier.size())
            return failureAt("inputs", "no earlier operator is called '%1'%2", {name, didYouMean(name, earlier)});
        if (ranges::count(op.inputs, name) > 1) return failureAt("inputs", "'%1' is listed twice", {name});
        op.upstream.push_back(input);
        op.meanRate += job.operators[input].meanRate * job.operators[input].selectivity;
        job.operators[input].downstream.push_back(static_cast<std::uint32_t>(earlier.size()));
    }
    if (op.keys) op.keyShares = zipfKeyShares(*op.keys, op.skew);
    if (op.isSource()) {
        op.steps = sourceRateSteps(op, job.duration);
        for (std::size_t i = 0; i + 1 < op.steps.size(); ++i)
            op.meanRate += op.steps[i].rate * (op.steps[i].until - (i > 0 ? op.steps[i - 1].until : 0)) / job.duration;
        job.meanRate += op.meanRate;
    }
    if (op.meanRate * job.duration > kMaxStreamEvents)
        return failureAt(op.isSource() ? "rate" : "inputs", "more than 10^15 events would reach this operator");
    job.operators.push_back(std::move(op));
    return Done{};
}

}  // namespace

double StreamOperator::serviceTime(double speed, double timeFactor) const {
    return std::max((time > 0 || work > 0 ? time : kAssumedEventTime) * timeFactor + work / speed, 1e-12);
}

double StreamOperator::bufferFillTime(double eventRate) const {
    const double bytes = eventRate * selectivity * size;
    return bytes > 0 ? std::max(0.0, kNetworkBufferBytes - size) / bytes : std::numeric_limits<double>::infinity();
}

void StreamOperator::hashKeys(std::uint32_t groups) {
    if (!keys || groups == groupShares.size()) return;
    assert(groups > 0);
    groupShares.assign(groups, 0);
    for (std::uint32_t key = 0; key < std::min(*keys, kHashedStreamKeys); ++key)
        groupShares[streamKeyHash(key) % groups] += keyShares.front() * (skew > 0 ? portablePow(key + 1.0, -skew) : 1);
    const double hashed = std::accumulate(groupShares.begin(), groupShares.end(), 0.0);
    const double rare = *keys > kHashedStreamKeys ? std::max(0.0, 1 - hashed) : 0;
    for (double& share : groupShares) share = (share + rare / groups) / (hashed + rare);
}

std::vector<double> StreamOperator::shares(std::size_t subtasks) const {
    std::vector<double> all(subtasks);
    for (std::size_t group = 0; group < groupShares.size(); ++group)
        all[group * subtasks / groupShares.size()] += groupShares[group];
    if (!groupShares.empty()) return all;
    // Where the rare keys are spread evenly, every subtask gets equally many of the listed ones.
    const bool hasRare = !keys || *keys > keyShares.size();
    const std::size_t listed = hasRare ? keyShares.size() / subtasks * subtasks : keyShares.size();
    for (std::size_t k = 0; k < listed; ++k) all[k % subtasks] += keyShares[k];
    const double rest = hasRare ? std::max(0.0, 1 - std::accumulate(all.begin(), all.end(), 0.0)) : 0;
    for (double& share : all) share += rest / static_cast<double>(subtasks);
    return all;
}

void StreamJob::propagate(std::vector<double>& amounts) const {
    for (std::size_t o = 0; o < operators.size(); ++o) {
        if (!operators[o].isSource()) amounts[o] = 0;
        for (const std::uint32_t input : operators[o].upstream) amounts[o] += amounts[input] * operators[input].selectivity;
    }
}

std::vector<double> StreamJob::peakRates() const {
    std::vector<double> peaks(operators.size());
    for (std::size_t o = 0; o < peaks.size(); ++o)
        for (const SourceRateStep& step : operators[o].steps) peaks[o] = std::max(peaks[o], step.rate);
    propagate(peaks);
    return peaks;
}

std::vector<std::uint32_t> StreamJob::slotsFor(const StreamParallelism& parallelism) const {
    if (!execution.sharesSlots || parallelism.empty()) return parallelism;
    return {std::ranges::max(parallelism)};
}

bool StreamJob::isChained(std::size_t op, const StreamParallelism& parallelism) const {
    const StreamOperator& receiver = operators[op];
    return execution.sharesSlots && !receiver.keys && !receiver.rebalances && receiver.upstream.size() == 1 &&
           parallelism[receiver.upstream.front()] == parallelism[op];
}

std::vector<double> StreamJob::sharesOf(std::size_t op, const StreamParallelism& parallelism) const {
    while (isChained(op, parallelism)) op = operators[op].upstream.front();
    return operators[op].shares(parallelism[op]);
}

Result<std::shared_ptr<const StreamJob>> makeStreamJob(const StreamSpec& spec) {
    StreamJob job{spec.duration, spec.isExponential};
    std::vector<std::string> names;
    for (const StreamOperatorSpec& op : spec.operators) {
        if (const Status added = addStreamOperator(job, op, names); !added)
            return failureAt("operators[" + std::to_string(names.size()) + "]." + added.error().place, added.error().cause);
        names.push_back(op.name);
    }
    if (job.meanRate * job.duration < 1) return failureAt("duration", "no event arrives in this time");
    for (auto op = job.operators.rbegin(); op != job.operators.rend(); ++op) {
        if (!op->downstream.empty()) op->yield = 0;
        for (const std::uint32_t next : op->downstream) op->yield += op->selectivity * job.operators[next].yield;
    }
    return std::make_shared<const StreamJob>(std::move(job));
}

}  // namespace loom
