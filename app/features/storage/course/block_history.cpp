#include "app/features/storage/course/block_history.h"

#include <algorithm>
#include <cassert>

#include "core/base/ranges.h"
#include "core/model/record/storage_records.h"

namespace loom {

namespace {

Messages blockTroubles(std::uint32_t underReplicated, std::uint32_t missing, std::uint32_t lost) {
    Messages parts;
    if (lost > 0) parts.push_back(Message("%1 %plural{block|blocks}1 lost", {lost}));
    if (missing > 0) parts.push_back(Message("%1 %plural{block|blocks}1 out of reach", {missing}));
    if (underReplicated > 0) parts.push_back(Message("%1 %plural{block|blocks}1 under-replicated", {underReplicated}));
    if (parts.empty()) parts.emplace_back(Text("no under-replicated blocks"));
    return parts;
}

std::uint32_t lackingIn(const StorageSample& sample) { return sample.underReplicated + sample.missing + sample.lost; }

}  // namespace

void BlockHistory::read(const Record& record, std::size_t index) {
    assert(records_.empty() || records_.back() < index);
    records_.push_back(index);
    if (record.kind == RecordKind::blockChanged && blockChangeOf(record) == BlockChange::repaired)
        repairedOn_[record.from()].push_back(record.time);
}

const StorageState& BlockHistory::blocksAfter(std::size_t count) const {
    if (!blocks_ || (applied_ > 0 && records_[applied_ - 1] >= count)) {
        blocks_ = std::make_unique<StorageState>(layout_);
        applied_ = 0;
        repairs_.clear();
    }
    for (; applied_ < records_.size() && records_[applied_] < count; ++applied_) {
        const Record& record = trace_[records_[applied_]];
        blocks_->read(record);
        if (record.kind != RecordKind::blockFlow || flowCauseOf(record) != FlowCause::repair || !blocks_->fits(record)) continue;
        const std::pair ends(record.from(), record.to());
        if ((repairs_[ends] += flowStepOf(record) == FlowStep::begins ? 1 : -1) <= 0) repairs_.erase(ends);
    }
    return *blocks_;
}

Messages BlockHistory::troublesAfter(std::size_t count) const {
    const StorageState& blocks = blocksAfter(count);
    return blockTroubles(blocks.underReplicated(), blocks.missing(), blocks.lost());
}

Message BlockHistory::holdingsAfter(std::size_t count, NodeId node) const {
    return Message("%1 %plural{block|blocks}1", {blocksAfter(count).copiesOn(node)});
}

const StoreHistory::Repairs& BlockHistory::repairsAfter(std::size_t count) const {
    blocksAfter(count);
    return repairs_;
}

std::size_t BlockHistory::repairedOn(NodeId node, Time begin, Time end) const {
    const auto times = repairedOn_.find(node);
    if (times == repairedOn_.end() || end < begin) return 0;
    return static_cast<std::size_t>(ranges::upper_bound(times->second, end) - ranges::lower_bound(times->second, begin));
}

const StorageHistory* BlockHistory::whole() const {
    if (!whole_ && !trace_.empty() && trace_[trace_.size() - 1].kind == RecordKind::runEnd)
        whole_ = std::make_unique<StorageHistory>(storageHistoryOf(layout_, trace_));
    return whole_.get();
}

std::vector<StoreHistory::Recovery> BlockHistory::recoveriesUntil(Time time, std::size_t most) const {
    std::vector<Recovery> found;
    if (whole() == nullptr) return found;
    const std::vector<StorageRecovery>& all = whole_->recoveries;
    for (auto at = ranges::upper_bound(all, time, {}, &StorageRecovery::first); at != all.begin() && found.size() < most;) {
        --at;
        found.push_back({at->lostOn, at->madeOn, at->lostAt, at->last});
    }
    return found;
}

std::uint32_t BlockHistory::maxLacking() const {
    std::uint32_t most = 0;
    if (const StorageHistory* history = whole())
        for (const StorageSample& sample : history->series) most = std::max(most, lackingIn(sample));
    return most;
}

// The history always has a sample at time zero.
const StorageSample& BlockHistory::sampleAt(Time time) const {
    assert(whole_ && !whole_->series.empty());
    return *std::prev(std::ranges::upper_bound(whole_->series.begin() + 1, whole_->series.end(), time, {}, &StorageSample::time));
}

std::uint32_t BlockHistory::lackingAt(Time time) const { return lackingIn(sampleAt(time)); }

Messages BlockHistory::troublesAt(Time time) const {
    const StorageSample& sample = sampleAt(time);
    return blockTroubles(sample.underReplicated, sample.missing, sample.lost);
}

}  // namespace loom
