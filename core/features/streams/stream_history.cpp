#include "core/features/streams/stream_history.h"

#include <algorithm>
#include <cmath>

namespace loom {

void StreamHistory::read(std::size_t /*index*/, const Record& record) {
    const double amount = std::isfinite(amountOf(record)) ? amountOf(record) : 0;
    if (record.kind == RecordKind::amountNoted && record.subject < amounts_.size()) amounts_[record.subject] = amount;
    if (record.kind == RecordKind::ruleApplied) readRule(record);
    if (record.kind != RecordKind::gaugeSet || record.extra >= kStreamingGauges) return;
    latest.gauges[record.extra] = amount;
    if (static_cast<StreamingGauge>(record.extra) != StreamingGauge::lag) return;
    if (toReplay_ > 0) replay(record.time.seconds());
    latest.time = record.time.seconds();
    samples.push_back(latest);
}

void StreamHistory::replay(double now) {
    const double rate = latest[StreamingGauge::throughput];
    if (rate <= 0) return;
    toReplay_ -= rate * (now - latest.time);
    if (toReplay_ >= 1) return;  // the records count whole events
    restarts.back().replayEnd = now + std::min(0.0, toReplay_) / rate;
    toReplay_ = 0;
}

void StreamHistory::readRule(const Record& record) {
    const auto is = [&](StreamingRule rule) { return record.extra == static_cast<std::uint16_t>(rule); };
    const double now = record.time.seconds();
    if (is(StreamingRule::measured) && record.b < latest.operators.size())
        for (std::size_t i = 0; i < amounts_.size(); ++i) latest.operators[record.b].*kOperatorSampleMembers[i] = amounts_[i];
    if (is(StreamingRule::checkpointed)) {
        checkpointed = amounts_[0];
        checkpointBegin = now - amounts_[1];
        longestCheckpoint = std::max(longestCheckpoint, amounts_[1]);
    }
    const bool fails = is(StreamingRule::failed) || is(StreamingRule::failedByCheckpoints);
    if (fails || is(StreamingRule::rescaled)) restarts.push_back({fails, now});
    if (is(StreamingRule::rewound) && !restarts.empty()) {
        rewoundTo = amounts_[0];
        restarts.back().replayed = amounts_[1];
        restarts.back().checkpoint = checkpointBegin;
        toReplay_ += amounts_[1];
        if (toReplay_ == 0) restarts.back().replayEnd = now;
    }
    // A restart that another one has interrupted ends with that one.
    for (auto each = restarts.rbegin(); is(StreamingRule::resumed) && each != restarts.rend() && std::isinf(each->resumed);
         ++each) {
        each->resumed = now;
        each->lag = amounts_[0];
        each->capacity = amounts_[1];
        each->inputRate = amounts_[2];
    }
    for (auto each = restarts.rbegin(); is(StreamingRule::caughtUp) && each != restarts.rend() && std::isinf(each->caughtUp);
         ++each)
        each->caughtUp = now;
}

OperatorSample StreamHistory::meanOf(std::size_t op) const {
    OperatorSample mean;
    if (latest.time == 0) return mean;
    double before = 0;
    for (const StreamSample& sample : samples) {
        for (const auto member : kOperatorSampleMembers) mean.*member += sample.operators[op].*member * (sample.time - before);
        before = sample.time;
    }
    for (const auto member : kOperatorSampleMembers) mean.*member /= latest.time;
    return mean;
}

}  // namespace loom
