#include "app/views/timeline/gantt_model.h"

#include <algorithm>

namespace loom {

namespace {
constexpr std::size_t kDenseRow = 1024;         // rows below this are drawn bar by bar at any zoom
constexpr std::size_t kMostBuckets = 1u << 21;  // over all rows: 32 MiB
}  // namespace

void TimeShares::begin(Time end, std::size_t buckets) {
    most_ = buckets;
    bucket_ = std::max<std::int64_t>(1, end.nanoseconds() / static_cast<std::int64_t>(buckets) + 1);
    sums_.assign(2, SlotShares{});
}

void TimeShares::add(const RowSpan& span) {
    while (span.end > bucket_ * static_cast<std::int64_t>(most_)) widen();
    const std::size_t use = summedAs(span.use);
    std::int64_t at = span.begin;
    while (at < span.end) {
        const auto index = static_cast<std::size_t>(at / bucket_);
        while (sums_.size() < index + 2) sums_.push_back(sums_.back());
        const std::int64_t until = std::min(span.end, (at / bucket_ + 1) * bucket_);
        sums_[index + 1][use] += static_cast<float>(until - at) / static_cast<float>(bucket_);
        at = until;
    }
}

void TimeShares::widen() {
    if (sums_.size() % 2 == 0) sums_.push_back(sums_.back());
    const std::size_t half = sums_.size() / 2;
    for (std::size_t i = 0; i <= half; ++i) {
        for (std::size_t use = 0; use < kSummedUses; ++use) sums_[i][use] = sums_[2 * i][use] / 2;
    }
    sums_.resize(half + 1);
    bucket_ *= 2;
}

void TransferTimes::begins(Time at) {
    if (open_++ > 0) return;
    if (spans_.empty() || spans_.back().end < at) spans_.push_back({at, at});
    spans_.back().end = Time::never();
}

void TransferTimes::ends(Time at) {
    if (open_ > 0 && --open_ == 0) spans_.back().end = at;
}

std::span<const TransferTimes::Span> TransferTimes::within(Time begin, Time end) const {
    const auto first = std::ranges::lower_bound(spans_, begin, {}, &Span::end);
    return {first, std::ranges::upper_bound(first, spans_.end(), end, {}, &Span::begin)};
}

SlotShares TimeShares::until(double buckets) const {
    const double place = std::clamp(buckets, 0.0, static_cast<double>(sums_.size() - 1));
    const auto index = std::min(static_cast<std::size_t>(place), sums_.size() - 2);
    const auto part = static_cast<float>(place - static_cast<double>(index));
    SlotShares sum;
    for (std::size_t use = 0; use < kSummedUses; ++use)
        sum[use] = sums_[index][use] + part * (sums_[index + 1][use] - sums_[index][use]);
    return sum;
}

std::span<const RowSpan> GanttRow::within(Time begin, Time end) const {
    const auto first = std::ranges::lower_bound(spans, begin.nanoseconds(), {}, &RowSpan::end);
    return {first, std::ranges::upper_bound(first, spans.end(), end.nanoseconds(), {}, &RowSpan::begin)};
}

GanttModel::GanttModel(RunPtr run)
    : run_(std::move(run)),
      kinds_(*run_->scenario, ColorBy::kind),
      nodes_(*run_->scenario, ColorBy::node),
      workloads_(*run_->scenario, ColorBy::workload),
      users_(*run_->scenario, ColorBy::user),
      queues_(*run_->scenario, ColorBy::queue),
      waits_(*run_->scenario, ColorBy::wait),
      timeline_(*run_->scenario->graph, *run_->scenario->platform, *run_->trace, TransferBars::no) {
    const Platform& platform = *run_->scenario->platform;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        firstRow_.push_back(rows_.size());
        for (std::uint32_t lane = 0; lane < platform.lanes(NodeId(n)); ++lane) {
            rows_.emplace_back();
            rows_.back().node = NodeId(n);
            rows_.back().lane = lane;
        }
    }
    firstRow_.push_back(rows_.size());
    transfers_.resize(platform.nodeCount());
    downs_.resize(platform.nodeCount());
    latestBar_.resize(run_->scenario->graph->taskCount(), Record::kNone);
}

bool GanttModel::update(std::size_t records) {
    const std::size_t from = timeline_.position();
    timeline_.update(records);
    const std::size_t to = timeline_.position();
    if (to == from) return false;
    readEnd_ = (*run_->trace)[to - 1].time;
    readTransfers(from, to);
    const auto& bars = timeline_.bars();
    for (; sorted_ < bars.size(); ++sorted_) sortIn(sorted_);
    for (const SavePoint& save : std::span(timeline_.saves()).subspan(indexedSaves_)) saves_[save.bar].push_back(save);
    indexedSaves_ = timeline_.saves().size();
    for (GanttRow& row : rows_) {
        settle(row);
        summarise(row);
    }
    return to < run_->trace->size();
}

void GanttModel::readTransfers(std::size_t from, std::size_t to) {
    for (std::size_t i = from; i < to; ++i) {
        const Record& record = (*run_->trace)[i];
        const bool begins = record.kind == RecordKind::transferBegin;
        if (!begins && record.kind != RecordKind::transferEnd && record.kind != RecordKind::transferLost) continue;
        if (record.to().index() >= transfers_.size()) continue;
        TransferTimes& times = transfers_[record.to().index()];
        if (begins)
            times.begins(record.time);
        else
            times.ends(record.time);
    }
}

void GanttModel::sortIn(std::size_t index) {
    const Bar& bar = timeline_.bars()[index];
    const auto entry = static_cast<std::uint32_t>(index);
    const std::size_t node = bar.node.index();
    earlierBar_.push_back(Record::kNone);
    if (bar.task.valid() && bar.task.index() < latestBar_.size()) {
        earlierBar_.back() = latestBar_[bar.task.index()];
        latestBar_[bar.task.index()] = entry;
    }
    if (node >= downs_.size()) return;
    if (bar.kind == BarKind::down) {
        downs_[node].push_back(entry);
    } else if (bar.lane != Record::kNone) {
        const std::size_t lanes = rowCount(bar.node);
        for (std::size_t lane = bar.lane; lane < std::min<std::size_t>(lanes, std::size_t{bar.lane} + bar.lanes); ++lane) {
            rows_[firstRow_[node] + lane].bars.push_back(entry);
        }
    }
}

// A slot does one thing at a time, so only the last bar of a row can still be open.
void GanttModel::settle(GanttRow& row) {
    row.spans.resize(row.bars.size());
    for (std::size_t i = row.settled; i < row.bars.size(); ++i) {
        const Bar& bar = timeline_.bars()[row.bars[i]];
        row.spans[i] = {bar.begin.nanoseconds(), bar.end.nanoseconds(), useOf(bar), groupOf(bar, ColorBy::kind),
                        groupOf(bar, ColorBy::workload)};
    }
    row.settled = row.bars.empty() ? 0 : row.bars.size() - 1;
}

void GanttModel::summarise(GanttRow& row) {
    if (row.settled < kDenseRow) return;
    if (row.summarised == 0) {
        const std::size_t buckets = std::clamp<std::size_t>(kMostBuckets / std::max<std::size_t>(1, rows_.size()), 64, 8192);
        row.shares.begin(run_->trace->end(), buckets / 2 * 2);
    }
    for (; row.summarised < row.settled; ++row.summarised) row.shares.add(row.spans[row.summarised]);
}

std::size_t GanttModel::firstAfter(const GanttRow& row, Time time) const {
    const std::int64_t ns = time.nanoseconds();
    const auto at =
        std::partition_point(row.spans.begin(), row.spans.end(), [ns](const RowSpan& span) { return span.end <= ns; });
    return static_cast<std::size_t>(at - row.spans.begin());
}

const Bar* GanttModel::barAt(std::size_t row, Time time) const {
    if (row >= rows_.size()) return nullptr;
    const std::size_t i = firstAfter(rows_[row], time);
    if (i >= rows_[row].bars.size()) return nullptr;
    const Bar& bar = timeline_.bars()[rows_[row].bars[i]];
    return bar.begin <= time ? &bar : nullptr;
}

std::uint8_t GanttModel::groupOf(const Bar& bar, ColorBy by) const {
    if (by == ColorBy::state || !bar.task.valid()) return kNoGroup;
    if (by == ColorBy::wait) return waitGroup((bar.begin - Time::fromSeconds(run_->scenario->graph->release(bar.task))).seconds());
    return groups(by).of(bar.task, bar.node);
}

const TaskGroups& GanttModel::groups(ColorBy by) const {
    if (by == ColorBy::user || by == ColorBy::queue) return by == ColorBy::user ? users_ : queues_;
    if (by == ColorBy::wait) return waits_;
    return by == ColorBy::kind ? kinds_ : by == ColorBy::node ? nodes_ : workloads_;
}

std::span<const Bar> GanttModel::partsOf(const Bar& bar) const {
    auto first = static_cast<std::size_t>(&bar - bars().data());
    while (bars()[first].isPart) --first;
    std::size_t last = first + 1;
    while (last < bars().size() && bars()[last].isPart) ++last;
    return std::span(bars()).subspan(first, last - first);
}

const SavePoint* GanttModel::restoreOf(const Bar& bar) const {
    if (timeline_.restores().empty()) return nullptr;
    const auto found = timeline_.restores().find(indexOf(partsOf(bar).front()));
    return found == timeline_.restores().end() ? nullptr : &found->second;
}

std::span<const SavePoint> GanttModel::savesOf(const Bar& bar) const {
    if (saves_.empty()) return {};
    const auto found = saves_.find(indexOf(partsOf(bar).front()));
    return found == saves_.end() ? std::span<const SavePoint>() : found->second;
}

const SavePoint* GanttModel::lastSaveOf(const Bar& bar) const {
    const std::span<const SavePoint> saves = savesOf(bar);
    return saves.empty() ? nullptr : &saves.back();
}

const Bar* GanttModel::partIn(std::size_t row, const Bar& bar) const {
    const bool hasParts = bar.isPart || (&bar != &bars().back() && (&bar)[1].isPart);
    const Bar* other = hasParts ? barAt(row, bar.begin) : nullptr;
    return other != nullptr && other->task == bar.task && other->attempt == bar.attempt && isOfAttempt(*other) ? other : nullptr;
}

SlotUse GanttModel::useOf(const Bar& bar) {
    if (bar.kind == BarKind::lost) return SlotUse::lost;
    if (bar.kind == BarKind::held) return SlotUse::held;
    if (bar.kind == BarKind::stopped) return SlotUse::stopped;
    if (bar.kind == BarKind::work) return SlotUse::work;
    return bar.attempt > 0 && !bar.isCopy ? SlotUse::repeated : SlotUse::compute;
}

}  // namespace loom
