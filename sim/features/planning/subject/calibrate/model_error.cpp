#include "sim/features/planning/subject/calibrate/model_error.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/scenario/workload/contention.h"
#include "sim/session/recorded_runs.h"

namespace loom {

namespace {

// Waiting for room falls with the cube of the size, and ends where every job has room. If the log's cluster had that, it stays.
double remainingShare(const ModelError& error, double nodes) {
    const auto cubed = [&](double size) { return std::pow(error.recordedNodes / (size > 0 ? size : 1), 3); };
    if (nodes <= error.recordedNodes || error.roomyNodes == 0) return cubed(nodes);
    if (error.roomyNodes <= error.recordedNodes) return 1;
    return std::max(0.0, cubed(nodes) - cubed(error.roomyNodes)) / (1 - cubed(error.roomyNodes));
}

// The record above `floor` is waiting for room. It changes as the simulated waiting above the limits' floor does. Where the
// replay has less of it than the record, a part of the difference follows remainingShare(), which steadies the ratio.
double predictedAbove(double floor, const ModelError& error, double simulated, double nodes) {
    constexpr double kSteadyingShare = 0.4;
    const double limited = std::min(error.floors.ofLimits, error.replayed), replay = error.replayed - limited;
    floor = std::min(floor, error.recorded);
    const double real = error.recorded - floor, steadying = kSteadyingShare * std::max(0.0, real - replay);
    const double waiting = std::max(0.0, simulated - limited) + steadying * remainingShare(error, nodes);
    double value = floor + (waiting > 0 && real > 0 ? real * waiting / (replay + steadying) : 0);
    // Below that floor, a limit has been raised or the jobs run faster.
    if (simulated < limited && limited > error.least)
        value -= std::max(0.0, floor - error.floors.besideLimits) * (limited - std::max(simulated, error.least)) /
                 (limited - error.least);
    if (simulated > error.replayed) value = std::max(value, error.recorded + simulated - error.replayed);
    return value - std::max(0.0, std::min(error.least, error.replayed) - simulated);
}

}  // namespace

double ModelError::correction(double simulated, double nodes) const {
    double sum = 0, weights = 0;
    const RecordedRatio* above = nullptr;
    for (const RecordedRatio& each : ratios) {
        const double weight = 1 / std::max(1e-9, std::pow(std::log2(std::max(1.0, nodes) / each.nodes), 2));
        sum += weight * std::log(each.ratio);
        weights += weight;
        if (each.nodes >= nodes && (above == nullptr || each.nodes < above->nodes)) above = &each;
    }
    const double byRecord =
        above != nullptr && above->simulated > 0 ? above->recorded / std::max(simulated, above->simulated) : 0;
    // What a single record took beyond its replay was spent in a queue or the like, which faster tasks do not shorten.
    const RecordedRatio* only = ratios.size() == 1 && ratios.front().ratio > 1 && simulated > 0 ? &ratios.front() : nullptr;
    const double withQueue = only != nullptr ? 1 + (only->recorded - only->simulated) / simulated : 0;
    return ratios.empty() ? 1 : std::max({byRecord, withQueue, std::exp(sum / weights)});
}

double ModelError::scaled(double value, double by) const {
    const double sure = std::min(least, value);
    return sure + (value - sure) * by;
}

Prediction ModelError::predict(double simulated, double nodes) const {
    const double corrected = simulated * correction(simulated, nodes);
    if (recordedNodes == 0 || !isKnown() || !std::isfinite(simulated)) {
        const auto busy = [&](double size) { return std::min(size > 0 ? size : 1, roomyNodes > 0 ? roomyNodes : HUGE_VAL); };
        double doublings = ratios.empty() ? 0 : HUGE_VAL;
        for (const RecordedRatio& each : ratios)
            doublings = std::min(doublings, std::abs(std::log2(busy(nodes) / busy(each.nodes))));
        const double grown = factor * std::pow(growth, doublings);
        Prediction range{corrected, scaled(corrected, 1 / grown), scaled(corrected, grown)};
        // The range of a recorded size holds its record.
        for (const RecordedRatio& each : ratios)
            if (const double real = simulated * each.recorded / each.simulated;
                each.nodes == nodes && isKnown() && real > 0 && std::isfinite(real))
                range = {corrected, std::min(range.low, real), std::max(range.high, real)};
        return range;
    }
    if (nodes == recordedNodes && std::abs(simulated - replayed) <= 1e-6 * replayed) return {recorded, recorded, recorded};
    // Some of the unexplained waiting may be for other jobs or for nodes that are down. That widens the range, but is not
    // promised.
    const double hopeful = predictedAbove(floors.ofKnown, *this, simulated, nodes), sure = std::min(least, hopeful);
    const double value = std::min(most, predictedAbove(floors.ofAll, *this, simulated, nodes));
    // Ratios are of the waiting plus a share of the record, because a percentile near 0 is erratic.
    constexpr double kShareOfRecord = 0.02;
    const double offset = kShareOfRecord * std::max(recorded - sure, 1e-3) - sure;
    // The error grows with the doublings of the size and with those of the waiting.
    constexpr double kPerDoubling = 0.4, kMostPower = 1.5;
    const double ofSize = std::abs(std::log2((nodes > 0 ? nodes : 1) / recordedNodes));
    const double ofWaiting = std::abs(std::log2((value + offset) / (std::max(recorded, sure) + offset)));
    const double spread = std::pow(factor, std::min(kMostPower, kPerDoubling * (std::sqrt(ofSize) + std::sqrt(ofWaiting))));
    // A limit hides the waiting for nodes that follows once it is raised, so a close replay says little about that.
    const double hidden = simulated < std::min(floors.ofLimits, replayed) ? std::min(recorded, 2 * value) : 0;
    return {value, std::min(most, std::max(sure, std::min({hopeful, (value + offset) / spread - offset}))),
            std::min(most, std::max({hopeful, hidden, (value + offset) * spread - offset}))};
}

bool ModelError::lengthens() const {
    return ranges::any_of(ratios, [](const RecordedRatio& each) { return each.ratio > 1; });
}

ModelError errorOfRecords(const Scenario& scenario, const ReplayedRecord& record, double coresOfNode) {
    // resources/manual/accuracy.md has how often real times were within these factors.
    constexpr double kErrorAtRecordedSize = 1.06, kErrorPerDoubling = 1.11;
    const TaskContention& contention = scenario.file.taskChanges.contention;
    const double cores = coresOfNode / scenario.requestShare;
    if (contention.runs.empty()) {
        if (!record.refutesReplay()) return {.ratios = {{record.cores() / cores, 1}}};
        // Times are never shortened, which could take them below the bounds.
        const double ratio =
            isMisfit(record.recorded(), record.replayed()) ? std::max(1.0, record.recorded() / record.replayed()) : 1;
        return {.ratios = {{record.cores() / cores, ratio, record.recorded(), record.replayed()}}};
    }
    ModelError error{.factor = kErrorAtRecordedSize, .roomyNodes = contention.most / cores, .growth = kErrorPerDoubling};
    for (const auto& [size, time, simulated, leastScale] : contention.runs) {
        // The times of a size are scaled to the mean of its runs; see correctionOfTimes().
        double sum = 0, least = 0, count = 0;
        for (const TaskContention::Record& same : contention.runs) {
            if (same.cores != size) continue;
            sum += same.time > 0 ? same.time : same.simulated;
            least += same.leastScale * same.simulated;
            ++count;
        }
        error.ratios.push_back({size / cores, 1, time, std::max(sum, least) / count});
    }
    return error;
}

}  // namespace loom
