#include "core/results/trace/timeline.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/results/trace/part_ranges.h"
#include "core/systems/system_records.h"

namespace loom {

namespace {
constexpr std::uint32_t kNone = Record::kNone;

// The computeStopped at `index` ends an attempt whose vote a system has taken by one of its rules: it has done what it was asked.
bool endsAnswer(const Trace& trace, std::size_t index) {
    return index >= 2 && trace[index - 1].kind == RecordKind::resultChecked && isSystemRecord(trace[index - 2]);
}
}  // namespace

Timeline::Timeline(const TaskGraph& graph, const Platform& platform, const Trace& trace, TransferBars transfers)
    : graph_(&graph),
      platform_(&platform),
      trace_(&trace),
      transfers_(transfers),
      bounds_(graph, platform, RecordBounds::kAny),
      taskSlot_(graph.taskCount(), kNone),
      downSlot_(platform.nodeCount(), kNone) {
    bars_.reserve(graph.taskCount());
}

std::size_t Timeline::update(std::size_t records, PartRanges* ranges) {
    const std::size_t count = position_ + std::min(records, trace_->size() - position_);
    firstChanged_ = bars_.size();
    if (position_ == count) return firstChanged_;
    for (; position_ < count; ++position_) fold((*trace_)[position_], ranges);
    const Time end = (*trace_)[count - 1].time;
    for (std::uint32_t index : open_) {
        if (bars_[index].end == end) continue;
        for (std::uint32_t bar = index, last = afterParts(index); bar < last; ++bar) bars_[bar].end = end;
        changed(index);
    }
    return firstChanged_;
}

void Timeline::fold(const Record& record, PartRanges* ranges) {
    if (!bounds_.fit(record)) return;
    switch (record.kind) {
        case RecordKind::computeBegin:
            return begin(record, ranges);
        case RecordKind::taskPlaced:
        case RecordKind::computeEnd:
        case RecordKind::computeFailed:
        case RecordKind::computeStopped:
        case RecordKind::taskRetry:
        case RecordKind::taskDropped:
        case RecordKind::stateSaved:
        case RecordKind::stateRestored:
            return foldTask(record);
        case RecordKind::workAdded:
            if (graph_->additionOf(record.task()) != nullptr) additions_.push_back(record);
            return;
        case RecordKind::schedulerUp:
        case RecordKind::schedulerDown:
            return foldScheduler(record);
        case RecordKind::orderLost:
        case RecordKind::reportLost:
            return schedulers_[record.subject].lostMessages.push_back(record);
        case RecordKind::partHeld:
            return collector_.hold(record);
        case RecordKind::workBegin:
        case RecordKind::workEnd:
            return foldWork(record);
        case RecordKind::abandonedBegin:
        case RecordKind::abandonedEnd:
            return foldAbandoned(record);
        case RecordKind::transferBegin: {
            if (transfers_ == TransferBars::no || transferSlot_.find(record) != nullptr) return;
            Bar bar;
            bar.begin = bar.end = record.time;
            bar.kind = BarKind::transfer;
            bar.node = record.to();
            bar.from = record.from();
            bar.data = record.data();
            return open(bar);
        }
        case RecordKind::transferEnd:
        case RecordKind::transferLost:
            if (const std::uint32_t* slot = transferSlot_.find(record)) close(*slot, record.time, BarKind::transfer);
            return;
        case RecordKind::nodeDown:
        case RecordKind::nodeOrdered:
            return nodeDown(record, ranges);
        case RecordKind::nodeUp:
            if (downSlot_[record.subject] != kNone) close(downSlot_[record.subject], record.time, BarKind::down);
            return;
        default:
            return;
    }
}

std::uint32_t Timeline::slotOf(const Record& record) const {
    if (!copySlot_.empty())
        if (const auto copy = copySlot_.find({record.task(), record.extra}); copy != copySlot_.end()) return copy->second;
    return taskSlot_[record.subject];
}

void Timeline::foldTask(const Record& record) {
    const bool ofAttempt = record.kind != RecordKind::taskPlaced && record.kind != RecordKind::taskRetry && record.kind != RecordKind::taskDropped;
    const std::uint32_t slot = ofAttempt ? slotOf(record) : taskSlot_[record.subject];
    const bool running = slot != kNone && bars_[open_[slot]].kind == BarKind::running;
    switch (record.kind) {
        case RecordKind::taskPlaced:
            if (running) return;
            if (slot != kNone) close(slot, record.time, BarKind::held);
            if (record.b != kNone) {
                Bar bar;
                bar.begin = bar.end = record.time;
                bar.kind = BarKind::held;
                bar.node = record.node();
                bar.lane = record.b;
                bar.lanes = lanesTogether(*graph_, *platform_, record.task(), bar.node);
                bar.task = record.task();
                open(bar);
            }
            return;
        case RecordKind::computeEnd:
            if (running) close(slot, record.time, BarKind::compute);
            return;
        case RecordKind::computeFailed:
            if (running) cutShort(slot, record.time, BarKind::lost);
            return;
        case RecordKind::computeStopped:
            if (running && endsAnswer(*trace_, position_)) return close(slot, record.time, BarKind::compute);
            if (running) cutShort(slot, record.time, BarKind::stopped);
            return;
        case RecordKind::stateSaved:
            if (!running) return;
            saves_.push_back({record.time, open_[slot], record.b});
            return changed(open_[slot]);
        case RecordKind::stateRestored:
            if (!running) return;
            restores_[open_[slot]] = {record.time, open_[slot], record.b};
            return changed(open_[slot]);
        default:  // taskRetry, taskDropped: whatever was open ends here
            if (running) cutShort(slot, record.time, BarKind::lost);
            else if (slot != kNone) close(slot, record.time, BarKind::held);
            return explainLoss(record);
    }
}

void Timeline::cutShort(std::uint32_t slot, Time end, BarKind kind) {
    if (!cutShort_.empty() && bars_[cutShort_.begin()->second].end != end) cutShort_.clear();
    cutShort_.emplace(bars_[open_[slot]].task, open_[slot]);
    close(slot, end, kind);
}

void Timeline::explainLoss(const Record& retry) {
    const auto reason = static_cast<Reason>(retry.a);
    if (reason != Reason::notTogether && reason != Reason::schedulerLost) return;
    const auto [first, last] = cutShort_.equal_range(retry.task());
    for (auto each = first; each != last && bars_[each->second].end == retry.time; ++each) {
        for (std::uint32_t bar = each->second, after = afterParts(bar); bar < after; ++bar)
            bars_[bar].loss = reason == Reason::notTogether ? LossCause::group : LossCause::scheduler;
        changed(each->second);
    }
    cutShort_.erase(first, last);
}

void Timeline::foldScheduler(const Record& record) {
    std::vector<SchedulerSpan>& spans = schedulers_[record.subject].spans;
    if (!spans.empty()) spans.back().end = record.time;
    spans.push_back({record.time, Time::never(), record.node(), record.kind == RecordKind::schedulerUp});
}

void Timeline::begin(const Record& record, PartRanges* ranges) {
    const std::span<const HeldLanes> parts = collector_.take(record);
    Bar bar;
    bar.begin = bar.end = record.time;
    bar.kind = BarKind::running;
    bar.attempt = record.extra;
    bar.node = record.node();
    bar.lane = record.b == kNone ? 0 : record.b;
    bar.lanes = parts.empty() ? lanesTogether(*graph_, *platform_, record.task(), bar.node) : parts.front().lanes;
    bar.task = record.task();
    if (const std::uint32_t slot = slotOf(record); slot != kNone) {
        Bar& before = bars_[open_[slot]];
        if (before.kind == BarKind::held && before.begin == bar.begin && parts.size() <= 1) {
            before = bar;  // begun at once: one bar, not an empty one before it
            changed(open_[slot]);
            return;
        }
        bar.isCopy = before.kind == BarKind::running && before.attempt != bar.attempt;
        if (!bar.isCopy) close(slot, record.time, before.kind == BarKind::held ? BarKind::held : BarKind::lost);
    }
    open(bar);
    if (ranges != nullptr && parts.size() > 1) return ranges->add(open_.back(), parts);
    bar.isPart = true;
    for (std::size_t i = 1; i < parts.size(); ++i) {
        hasParts_ = true;
        bar.node = parts[i].node;
        bar.lane = parts[i].lane;
        bar.lanes = parts[i].lanes;
        bars_.push_back(bar);
    }
}

void Timeline::foldWork(const Record& record) {
    const auto slot = workSlot_.find({record.process(), record.b});
    if (slot != workSlot_.end()) close(slot->second, record.time, BarKind::work);
    if (record.kind == RecordKind::workEnd) return;
    Bar bar;
    bar.begin = bar.end = record.time;
    bar.kind = BarKind::work;
    bar.node = record.node();
    bar.lane = record.b;
    bar.lanes = record.extra;
    bar.process = record.process();
    open(bar);
}

void Timeline::foldAbandoned(const Record& record) {
    const auto slot = abandonedSlot_.find({record.node(), record.b});
    if (slot != abandonedSlot_.end()) close(slot->second, record.time, BarKind::lost);
    if (record.kind == RecordKind::abandonedEnd) return;
    Bar bar;
    bar.begin = bar.end = record.time;
    bar.kind = BarKind::lost;
    bar.isAbandoned = true;
    bar.node = record.node();
    bar.lane = record.b;
    bar.lanes = record.extra;
    bar.task = record.task();
    open(bar);
}

void Timeline::nodeDown(const Record& record, const PartRanges* ranges) {
    const std::uint32_t before = downSlot_[record.subject];
    if (before != kNone && bars_[open_[before]].down == downCauseOf(record)) return;
    if (before != kNone) close(before, record.time, BarKind::down);
    const auto isThere = [&](std::uint32_t first) {
        const auto there = [&](const Bar& bar) { return bar.node == record.node() && (bar.task.valid() || bar.process.valid()); };
        const auto holds = [&](const PartRange& range) { return range.firstNode <= record.subject && record.subject < range.endNode; };
        if (ranges != nullptr && ranges::any_of(ranges->of(first), holds)) return true;
        return std::any_of(bars_.begin() + first, bars_.begin() + afterParts(first), there);
    };
    for (std::uint32_t slot = 0; before == kNone && slot < open_.size();) {
        const BarKind kind = bars_[open_[slot]].kind;
        if (!isThere(open_[slot]))
            ++slot;
        else  // puts the last open bar at `slot`, so look there again
            close(slot, record.time, kind == BarKind::running ? BarKind::lost : kind);
    }
    Bar down;
    down.begin = down.end = record.time;
    down.kind = BarKind::down;
    down.down = downCauseOf(record);
    down.node = record.node();
    down.lanes = std::max(1u, platform_->lanes(record.node()));
    open(down);
}

void Timeline::open(const Bar& bar) {
    const auto slot = static_cast<std::uint32_t>(open_.size());
    open_.push_back(static_cast<std::uint32_t>(bars_.size()));
    if (bar.kind == BarKind::transfer)
        transferSlot_.insert(bar.data.value, bar.from.value, bar.node.value, slot);
    else if (bar.isCopy)
        copySlot_[{bar.task, bar.attempt}] = slot;
    else
        setSlot(bar, slot);
    bars_.push_back(bar);
}

void Timeline::close(std::uint32_t slot, Time end, BarKind kind) {
    const std::uint32_t index = open_[slot];
    if (bars_[index].kind == BarKind::transfer)
        transferSlot_.erase(bars_[index].data.value, bars_[index].from.value, bars_[index].node.value);
    else
        setSlot(bars_[index], kNone);
    for (std::uint32_t bar = index, last = afterParts(index); bar < last; ++bar) {
        bars_[bar].end = end;
        bars_[bar].kind = kind;
    }
    changed(index);
    open_[slot] = open_.back();
    open_.pop_back();
    if (slot < open_.size()) setSlot(bars_[open_[slot]], slot);
}

void Timeline::setSlot(const Bar& bar, std::uint32_t slot) {
    if (bar.kind == BarKind::transfer) {
        *transferSlot_.find(bar.data.value, bar.from.value, bar.node.value) = slot;
    } else if (bar.isAbandoned) {
        if (slot == kNone) abandonedSlot_.erase({bar.node, bar.lane});
        else abandonedSlot_[{bar.node, bar.lane}] = slot;
    } else if (bar.isCopy) {
        if (slot == kNone) copySlot_.erase({bar.task, bar.attempt});
        else copySlot_[{bar.task, bar.attempt}] = slot;
    } else if (bar.task.valid()) {
        taskSlot_[bar.task.index()] = slot;
    } else if (bar.process.valid()) {
        if (slot == kNone) workSlot_.erase({bar.process, bar.lane});
        else workSlot_[{bar.process, bar.lane}] = slot;
    } else {
        downSlot_[bar.node.index()] = slot;
    }
}

}  // namespace loom
