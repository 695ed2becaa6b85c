#include "core/features/edge/device_meter.h"

#include <algorithm>
#include <cassert>
#include <limits>

namespace loom {

DeviceJoules DeviceMeter::Row::perSecond() const {
    if (!isUp) return {};
    return {power->idleWatts, (power->peakWatts - power->idleWatts) * static_cast<double>(busy) / cores,
            (sending > 0 ? power->sendWatts : 0) + (receiving > 0 ? power->receiveWatts : 0),
            since < tailEnd ? power->tailWatts : 0};
}

double DeviceMeter::Row::joulesLeft() const {
    return power->wattHours > 0 ? std::max(0.0, power->wattHours * 3600 - used.total()) : std::numeric_limits<double>::infinity();
}

DeviceMeter::DeviceMeter(const Run& run, std::vector<Series>* levels)
    : rows_(run.scenario->platform->nodeCount()), busy_(run), levels_(levels) {
    const Platform& platform = *run.scenario->platform;
    assert(platform.edgeDevices() != nullptr);
    for (const EdgeDevice& device : platform.edgeDevices()->all()) {
        rows_[device.node.index()].power = &device.power;
        rows_[device.node.index()].cores = platform.node(device.node).cores;
        if (levels_ != nullptr && device.power.wattHours > 0) (*levels_)[device.node.index()] = {{0}, {1}};
    }
}

// Returns null for a node that is no device.
DeviceMeter::Row* DeviceMeter::advance(NodeId node, Time now) {
    if (node.index() >= rows_.size() || rows_[node.index()].power == nullptr) return nullptr;
    Row& row = rows_[node.index()];
    while (row.since < now) {
        const Time until = row.since < row.tailEnd ? std::min(now, row.tailEnd) : now;
        const double seconds = (until - row.since).seconds();
        const DeviceJoules rate = row.perSecond();
        row.used.idle += rate.idle * seconds;
        row.used.computing += rate.computing * seconds;
        row.used.radio += rate.radio * seconds;
        row.used.tail += rate.tail * seconds;
        row.since = until;
        if (levels_ == nullptr || row.power->wattHours == 0) continue;
        (*levels_)[node.index()].time.push_back(until.seconds());
        (*levels_)[node.index()].value.push_back(row.joulesLeft() / (row.power->wattHours * 3600));
    }
    if (row.isUp) row.lastUp = now;
    changed_.push_back(node);
    return &row;
}

void DeviceMeter::countTransfer(NodeId node, std::int64_t Row::*count, const Record& record) {
    Row* row = advance(node, record.time);
    if (row == nullptr) return;
    row->*count += record.kind == RecordKind::transferBegin ? 1 : -1;
    const bool fallsSilent = row->isUp && row->sending + row->receiving == 0;
    row->tailEnd = fallsSilent ? record.time + Time::fromSeconds(row->power->tail) : Time::zero();
}

std::span<const NodeId> DeviceMeter::fold(const Record& record) {
    changed_.clear();
    for (const BusyCores::Change& change : busy_.fold(record))
        if (Row* row = advance(change.node, record.time)) row->busy += change.by;
    const RecordKind kind = record.kind;
    if (kind == RecordKind::nodeDown || kind == RecordKind::nodeUp) {
        if (Row* row = advance(record.node(), record.time)) {
            row->isUp = kind == RecordKind::nodeUp;
            row->tailEnd = Time::zero();
        }
    }
    const bool isTransfer =
        kind == RecordKind::transferBegin || kind == RecordKind::transferEnd || kind == RecordKind::transferLost;
    if (isTransfer && record.from() != record.to()) {
        countTransfer(record.from(), &Row::sending, record);
        countTransfer(record.to(), &Row::receiving, record);
    }
    return changed_;
}

void DeviceMeter::foldAll(const Trace& trace) {
    const std::size_t count = trace.size();
    for (std::size_t i = 0; i < count; ++i) fold(trace[i]);
    advanceAll(count == 0 ? Time::zero() : trace[count - 1].time, true);
}

void DeviceMeter::advanceAll(Time end, bool endsRun) {
    for (std::size_t n = 0; n < rows_.size(); ++n)
        if (Row* row = advance(NodeId(n), end); endsRun && row != nullptr && end < row->tailEnd)
            row->used.tail += std::min(row->joulesLeft(), row->power->tailWatts * (row->tailEnd - end).seconds());
}

Time DeviceMeter::emptyAt(NodeId device) const {
    const Row& row = rows_[device.index()];
    const double left = row.joulesLeft();
    if (left == 0) return row.since;
    DeviceJoules rate = row.perSecond();
    const auto lasts = [&rate](double joules) {
        return rate.total() > 0 ? Time::fromSeconds(joules / rate.total()) : Time::never();
    };
    if (rate.tail == 0 || row.since + lasts(left) <= row.tailEnd) return row.since + lasts(left);
    const double afterTail = left - rate.total() * (row.tailEnd - row.since).seconds();
    rate.tail = 0;
    return row.tailEnd + lasts(afterTail);
}

std::vector<Series> batteryLevels(const Run& run) {
    std::vector<Series> levels(run.scenario->platform->nodeCount());
    if (run.scenario->platform->edgeDevices() != nullptr && run.detail == RecordDetail::full)
        DeviceMeter(run, &levels).foldAll(*run.trace);
    return levels;
}

double batteryLevelAt(const Series& levels, Time time) {
    assert(!levels.time.empty());
    const auto after = std::upper_bound(levels.time.begin() + 1, levels.time.end(), time.seconds());
    if (after == levels.time.end()) return levels.value.back();
    const auto i = static_cast<std::size_t>(after - levels.time.begin());
    const double share = (time.seconds() - levels.time[i - 1]) / (levels.time[i] - levels.time[i - 1]);
    return levels.value[i - 1] + share * (levels.value[i] - levels.value[i - 1]);
}

}  // namespace loom
