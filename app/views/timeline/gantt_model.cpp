#include "app/views/timeline/gantt_model.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/base/ranges.h"
#include "core/model/record/record_scan.h"

namespace loom {

namespace {
constexpr std::size_t kDenseRow = 1024;         // rows below this are drawn bar by bar at any zoom
constexpr std::size_t kMostBuckets = 1u << 21;  // over all rows: 32 MiB
constexpr std::size_t kRowsOfBlock = 32;
constexpr std::size_t kKeptRowBlocks = 64;  // together they have more rows than a screen shows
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
    const auto first = ranges::lower_bound(spans_, begin, {}, &Span::end);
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
    const auto first = ranges::lower_bound(spans, begin.nanoseconds(), {}, &RowSpan::end);
    return {first, std::ranges::upper_bound(first, spans.end(), end.nanoseconds(), {}, &RowSpan::begin)};
}

std::size_t GanttRow::lanesWithin(Time begin, Time end) const {
    const std::span<const RowSpan> found = within(begin, end);
    if (found.empty()) return 0;
    return found.back().lanesSoFar - (found.data() == spans.data() ? 0 : std::prev(found.data())->lanesSoFar);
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
    firstRow_.push_back(0);
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) firstRow_.push_back(firstRow_.back() + platform.lanes(NodeId(n)));
    // All tops together are no more than the records, so their blocks are large enough that all are kept.
    tops_ = {true, std::max(kRowsOfBlock, firstRow_.back() / kKeptRowBlocks + 1)};
    lanes_ = {false, kRowsOfBlock};
    for (RowCache* cache : {&tops_, &lanes_}) cache->blocks.resize(firstRow_.back() / cache->blockRows + 1);
    transfers_.resize(platform.nodeCount());
    downs_.resize(platform.nodeCount());
    latestBar_.resize(run_->scenario->graph->taskCount(), Record::kNone);
}

bool GanttModel::update(std::size_t records) {
    const std::size_t from = timeline_.position();
    timeline_.update(records, &parts_);
    const std::size_t to = timeline_.position();
    if (to == from) return false;
    readEnd_ = (*run_->trace)[to - 1].time;
    readTransfers(from, to);
    for (const Bar& bar : std::span(bars()).subspan(earlierBar_.size())) enter(bar);
    for (const SavePoint& save : std::span(timeline_.saves()).subspan(indexedSaves_)) saves_[save.bar].push_back(save);
    indexedSaves_ = timeline_.saves().size();
    return to < run_->trace->size();
}

void GanttModel::readTransfers(std::size_t from, std::size_t to) {
    const RecordKindSet kinds{RecordKind::transferBegin, RecordKind::transferEnd, RecordKind::transferLost};
    for (const Record& record : RecordScan(*run_->trace, kinds, from, to)) {
        if (record.to().index() >= transfers_.size()) continue;
        TransferTimes& times = transfers_[record.to().index()];
        if (record.kind == RecordKind::transferBegin)
            times.begins(record.time);
        else
            times.ends(record.time);
    }
}

void GanttModel::enter(const Bar& bar) {
    earlierBar_.push_back(bar.task.valid() ? std::exchange(latestBar_[bar.task.index()], indexOf(bar)) : Record::kNone);
    if (bar.kind == BarKind::down) return downs_[bar.node.index()].push_back(indexOf(bar));
    forRangesOf(bar, [&](const PartRange& range) { hasTallParts_ = hasTallParts_ || range.lanes > 1; });
}

NodeId GanttModel::nodeOfRow(std::size_t row) const {
    return NodeId(static_cast<std::size_t>(ranges::upper_bound(firstRow_, row) - firstRow_.begin()) - 1);
}

const GanttRow& GanttModel::row(NodeId node, std::uint32_t lane) const {
    return rowFrom(lane > 0 && hasTallParts_ ? lanes_ : tops_, node, lane);
}

const GanttRow& GanttModel::rowFrom(RowCache& cache, NodeId node, std::uint32_t lane) const {
    assert(lane < rowCount(node));
    const std::size_t index = firstRow_[node.index()] + lane, number = index / cache.blockRows;
    RowBlock& block = cache.blocks[number];
    if (block.rows.empty()) {
        if (cache.filled.size() == kKeptRowBlocks) {
            assert(!cache.topsOnly);
            cache.blocks[cache.filled.front()] = {};
            cache.filled.erase(cache.filled.begin());
        }
        cache.filled.push_back(number);
        block.rows.resize(cache.blockRows);
    }
    if (block.bars < bars().size()) fill(cache, number);
    GanttRow& found = block.rows[index % cache.blockRows];
    found.node = node;
    found.lane = lane;
    if (std::exchange(found.read, read()) < read()) {
        settle(found);
        summarise(found);
    }
    return found;
}

// Enters the bars that a block has not seen into its rows.
void GanttModel::fill(RowCache& cache, std::size_t number) const {
    RowBlock& block = cache.blocks[number];
    const std::size_t first = number * cache.blockRows, end = std::min(first + cache.blockRows, firstRow_.back());
    const std::uint32_t firstNode = nodeOfRow(first).value, endNode = nodeOfRow(end - 1).value + 1;
    for (const Bar& bar : std::span(bars()).subspan(std::exchange(block.bars, bars().size()))) {
        if (bar.lane == Record::kNone) continue;
        forRangesOf(bar, [&](const PartRange& range) {
            const std::uint32_t lanes = cache.topsOnly ? std::min(range.lanes, 1u) : range.lanes;
            for (std::size_t node = std::max(range.firstNode, firstNode); node < std::min(range.endNode, endNode); ++node) {
                const std::size_t top = firstRow_[node] + range.lane, bottom = std::min({top + lanes, firstRow_[node + 1], end});
                for (std::size_t each = std::max(top, first); each < bottom; ++each) block.rows[each - first].bars.push_back(indexOf(bar));
            }
        });
    }
}

// A slot does one thing at a time, so only the last bar of a row can still be open.
void GanttModel::settle(GanttRow& row) const {
    row.spans.resize(row.bars.size());
    for (std::size_t i = row.settled; i < row.bars.size(); ++i) {
        const Bar& bar = timeline_.bars()[row.bars[i]];
        const std::optional<HeldLanes> part = hasTallParts_ ? partAt(bar, row.node, row.lane) : std::nullopt;
        const std::uint32_t lanesSoFar = (i > 0 ? row.spans[i - 1].lanesSoFar : 0) + (part ? part->lanes : 1);
        row.spans[i] = {bar.begin.nanoseconds(), bar.end.nanoseconds(), useOf(bar), groupOf(bar, row.node, ColorBy::kind),
                        groupOf(bar, row.node, ColorBy::workload), lanesSoFar};
    }
    row.settled = row.bars.empty() ? 0 : row.bars.size() - 1;
}

void GanttModel::summarise(GanttRow& row) const {
    if (row.settled < kDenseRow) return;
    if (row.summarised == 0) {
        const std::size_t buckets = std::clamp<std::size_t>(kMostBuckets / firstRow_.back(), 64, 8192);
        row.shares.begin(run_->trace->end(), buckets / 2 * 2);
    }
    for (; row.summarised < row.settled; ++row.summarised) row.shares.add(row.spans[row.summarised]);
}

const Bar* GanttModel::barAt(NodeId node, std::uint32_t lane, Time time) const {
    if (lane >= rowCount(node)) return nullptr;
    const GanttRow& slot = row(node, lane);
    const auto span = ranges::upper_bound(slot.spans, time.nanoseconds(), {}, &RowSpan::end);
    return span != slot.spans.end() && span->begin <= time.nanoseconds() ? &bars()[slot.barOf(*span)] : nullptr;
}

std::uint8_t GanttModel::groupOf(const Bar& bar, NodeId node, ColorBy by) const {
    if (by == ColorBy::state || !bar.task.valid()) return kNoGroup;
    if (by == ColorBy::wait) return waitGroup((bar.begin - Time::fromSeconds(run_->scenario->graph->release(bar.task))).seconds());
    return groups(by).of(bar.task, node);
}

const TaskGroups& GanttModel::groups(ColorBy by) const {
    if (by == ColorBy::user || by == ColorBy::queue) return by == ColorBy::user ? users_ : queues_;
    if (by == ColorBy::wait) return waits_;
    return by == ColorBy::kind ? kinds_ : by == ColorBy::node ? nodes_ : workloads_;
}

void GanttModel::forPartsOf(const Bar& bar, FunctionRef<void(const HeldLanes&)> visit) const {
    forRangesOf(bar, [&](const PartRange& range) {
        for (std::uint32_t node = range.firstNode; node < range.endNode; ++node) visit({NodeId(node), range.lane, range.lanes});
    });
}

std::optional<HeldLanes> GanttModel::partAt(const Bar& bar, NodeId node, std::uint32_t lane) const {
    if (node == bar.node && lane >= bar.lane && lane - bar.lane < bar.lanes) return firstPartOf(bar);
    return parts_.partAt(indexOf(bar), node, lane);
}

const SavePoint* GanttModel::restoreOf(const Bar& bar) const {
    if (timeline_.restores().empty()) return nullptr;
    const auto found = timeline_.restores().find(indexOf(bar));
    return found == timeline_.restores().end() ? nullptr : &found->second;
}

std::span<const SavePoint> GanttModel::savesOf(const Bar& bar) const {
    if (saves_.empty()) return {};
    const auto found = saves_.find(indexOf(bar));
    return found == saves_.end() ? std::span<const SavePoint>() : found->second;
}

const SavePoint* GanttModel::lastSaveOf(const Bar& bar) const {
    const std::span<const SavePoint> saves = savesOf(bar);
    return saves.empty() ? nullptr : &saves.back();
}

std::optional<HeldLanes> GanttModel::partIn(std::size_t row, const Bar& bar) const {
    if (row >= firstRow_.back() || rangesOf(bar).empty()) return std::nullopt;
    const NodeId node = nodeOfRow(row);
    return partAt(bar, node, static_cast<std::uint32_t>(row - firstRow_[node.index()]));
}

SlotUse GanttModel::useOf(const Bar& bar) {
    if (bar.kind == BarKind::lost) return SlotUse::lost;
    if (bar.kind == BarKind::held) return SlotUse::held;
    if (bar.kind == BarKind::stopped) return SlotUse::stopped;
    if (bar.kind == BarKind::work) return SlotUse::work;
    return bar.attempt > 0 && !bar.isCopy ? SlotUse::repeated : SlotUse::compute;
}

}  // namespace loom
