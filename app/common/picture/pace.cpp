#include "app/common/picture/pace.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "core/base/ranges.h"
#include "core/results/trace/active_transfers.h"

namespace loom {

namespace {

constexpr std::size_t kMaxPacedRecords = 30'000;
constexpr double kIdleSpeedUp = 3;
// Seconds of playback: for one transfer or message, for all of one type, and for all types together.
constexpr double kSecondsPerFlight = 0.9, kSecondsPerType = 6, kSecondsForAllTypes = 24;

// The records at which an attempt, a transfer or a message begins and ends.
struct PacedSpan {
    std::size_t begin, end;
};

// By type, which is the kind of the first record with the purpose of a flow or the type of a message; in the order of their ends.
std::map<std::pair<RecordKind, int>, std::vector<PacedSpan>> pacedSpansOf(const Trace& trace, std::size_t records) {
    using enum RecordKind;
    std::map<std::pair<RecordKind, int>, std::vector<PacedSpan>> spans;
    std::map<std::array<std::uint32_t, 4>, std::size_t> open;
    const auto close = [&](std::size_t begin, std::size_t end) {
        const Record first = trace[begin];
        const bool flies = first.kind != computeBegin && first.kind != workBegin && first.a != first.b;
        if (first.time < trace[end].time) spans[{flies ? first.kind : computeBegin, first.extra}].push_back({begin, end});
    };
    for (std::size_t i = 0; i < records; ++i) {
        const Record record = trace[i];
        const RecordKind kind = record.kind;
        const RecordKind opener = kind == computeEnd || kind == computeFailed || kind == computeStopped ? computeBegin
                                  : kind == transferEnd || kind == transferLost                         ? transferBegin
                                  : kind == messageArrived || kind == messageLost                       ? messageSent
                                  : kind == flowEnd                                                     ? flowBegin
                                  : kind == workEnd                                                     ? workBegin
                                                                                                        : kind;
        const std::array key{static_cast<std::uint32_t>(opener), record.subject, record.a, record.b};
        if (beginsTransfer(record) || kind == messageSent || kind == computeBegin || kind == workBegin) open[key] = i;
        if (opener == kind) continue;
        if (const auto found = open.extract(key)) close(found.mapped(), i);
    }
    for (const auto& [key, begin] : open) close(begin, records - 1);
    return spans;
}

// By record: the seconds of playback per second of the run that a span asks for from there on, or negative where it ends.
// Each type shares its seconds among its bursts, so that an election is slowed down and a thousand heartbeats are not.
std::multimap<std::size_t, double> slowdownsOf(const Trace& trace, std::size_t records, double even) {
    const auto spans = pacedSpansOf(trace, records);
    const auto types = ranges::count_if(spans, [](const auto& type) { return type.first.first != RecordKind::computeBegin; });
    const double budget = std::min(kSecondsPerType, kSecondsForAllTypes / std::max(1.0, static_cast<double>(types)));
    std::multimap<std::size_t, double> changes;
    for (const auto& [type, ofType] : spans) {
        double bursts = 0;
        std::size_t end = 0;
        for (const PacedSpan& span : ofType) {
            if (span.begin < end) continue;
            ++bursts;
            end = span.end;
        }
        const double seconds = type.first == RecordKind::computeBegin ? 0 : std::min(kSecondsPerFlight, budget / bursts);
        for (const PacedSpan& span : ofType) {
            const double slowdown = std::max(even, seconds / (trace[span.end].time - trace[span.begin].time).seconds());
            changes.emplace(span.begin, slowdown);
            changes.emplace(span.end, -slowdown);
        }
    }
    return changes;
}

}  // namespace

PlaybackPace::PlaybackPace(const Trace& trace) : records_(trace.size()) {
    const double even = std::max(1e-9, trace.end().seconds() / kEvenSeconds);
    segments_.push_back({Time::zero(), 0, even});
    if (records_ == 0 || records_ > kMaxPacedRecords || trace[records_ - 1].kind != RecordKind::runEnd) return;
    const auto changes = slowdownsOf(trace, records_, 1 / even);
    if (!changes.empty()) segments_.front().speed *= kIdleSpeedUp;
    std::multiset<double> asked;
    for (const auto& [record, slowdown] : changes) {
        if (slowdown > 0)
            asked.insert(slowdown);
        else
            asked.erase(asked.find(-slowdown));
        const double speed = asked.empty() ? even * kIdleSpeedUp : 1 / *asked.rbegin();
        if (speed != segments_.back().speed) segments_.push_back({trace[record].time, playedAt(trace[record].time), speed});
    }
}

const PlaybackPace::Segment& PlaybackPace::segmentAt(Time time) const {
    return *(ranges::upper_bound(segments_, std::max(time, Time::zero()), {}, &Segment::begin) - 1);
}

double PlaybackPace::playedAt(Time time) const {
    const Segment& segment = segmentAt(time);
    return segment.played + (time - segment.begin).seconds() / segment.speed;
}

Time PlaybackPace::after(Time time, double seconds) const {
    const double played = std::max(0.0, playedAt(time) + seconds);
    const Segment& segment = *(ranges::upper_bound(segments_, played, {}, &Segment::played) - 1);
    const Time found = segment.begin + Time::fromSeconds((played - segment.played) * segment.speed);
    return seconds > 0 ? std::max(found, time + Time::fromNanoseconds(1)) : found;
}

}  // namespace loom
