#include "core/features/storage/storage_history.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/storage/storage_state.h"

namespace loom {

namespace {

class StorageHistoryBuilder {
public:
    explicit StorageHistoryBuilder(const StorageLayout& layout)
        : layout_(layout), state_(layout), silentSince_(layout.platform->nodeCount()) {
        sample();
    }

    void read(const Record& record) {
        if (!isStorageRecord(record) || !state_.fits(record)) return;
        if (record.time > now_) advance(record.time);
        if (record.kind == RecordKind::blockChanged) return readBlock(record);
        state_.read(record);
        if (record.kind == RecordKind::blockFlow) return readFlow(record);
        if (record.kind == RecordKind::storeChanged) return readNode(record);
        readFile(record);
    }

    StorageHistory finish(Time end) {
        advance(std::max(end, now_));
        endRepairs();
        if (nameServerDownSince_) all_.nameServerDownSeconds += (now_ - *nameServerDownSince_).seconds();
        if (all_.deadNodes > 0) all_.detection = silence_ / all_.deadNodes;
        ranges::erase_if(all_.lostFiles, [](const LostFile& file) { return file.blocks == 0; });
        all_.blocks = state_.blocks();
        all_.usedBytes = std::round(state_.usedBytes());  // units of a code have fractions of bytes
        all_.skew = state_.skew();
        all_.repairBytes = state_.repairBytes();
        return std::move(all_);
    }

private:
    // A missing replica that a repair may replace.
    struct MissingReplica {
        NodeId node;
        Time at;
        std::uint8_t unit = 0;
        bool destroyed = false;  // otherwise the replica returns with its node
    };

    void sample() {
        const StorageSample now{now_, state_.underReplicated(), state_.missing(), state_.lost(), state_.repairBytes()};
        const auto figures = [](const StorageSample& of) {
            return std::tie(of.underReplicated, of.missing, of.lost, of.repairBytes);
        };
        if (!all_.series.empty() && all_.series.back().time == now_) all_.series.pop_back();
        if (all_.series.empty() || figures(all_.series.back()) != figures(now)) all_.series.push_back(now);
    }

    // Finishes the current instant and moves to the next.
    void advance(Time to) {
        sample();
        all_.peakUnderReplicated = std::max(all_.peakUnderReplicated, state_.underReplicated());
        all_.peakMissing = std::max(all_.peakMissing, state_.missing());
        const double seconds = (to - now_).seconds();
        if (state_.missing() + state_.lost() > 0) all_.unavailableSeconds += seconds;
        if (state_.underReplicated() + state_.missing() > 0)
            all_.exposedSeconds += seconds;
        else if (state_.repairsUnderWay() == 0)
            endRepairs();
        now_ = to;
    }

    void endRepairs() {
        if (repairsSince_) all_.repairSeconds += std::max(0.0, (lastRepair_ - *repairsSince_).seconds());
        repairsSince_.reset();
    }

    void readBlock(const Record& record) {
        const std::uint32_t block = record.subject;
        const bool wasLost = state_.health(block) == BlockHealth::lost;
        state_.read(record);
        if (wasLost != (state_.health(block) == BlockHealth::lost)) countLoss(record, !wasLost);
        const BlockChange change = blockChangeOf(record);
        if (change == BlockChange::repaired) mend(record);
        if (change == BlockChange::destroyed || change == BlockChange::condemned)
            missingReplicas_.emplace(block, MissingReplica{record.from(), now_, blockUnitOf(record), true});
        all_.surplusCopies += change == BlockChange::surplus ? 1 : 0;
        all_.corruptCopies += change == BlockChange::rotted ? 1 : 0;
        all_.condemnedCopies += change == BlockChange::condemned ? 1 : 0;
        // The deletion of the source replica follows, and is not a surplus.
        if (change == BlockChange::moved) --all_.surplusCopies;
    }

    // A block whose last replica is corrupted after a repair has already read it is not lost after all.
    void countLoss(const Record& record, bool lost) {
        const std::uint32_t file = layout_.fileOfBlock[record.subject];
        const auto [found, isNew] = lostFiles_.emplace(file, all_.lostFiles.size());
        if (isNew) all_.lostFiles.push_back({file, now_, record.from()});
        for (std::uint32_t* count : {&all_.lostFiles[found->second].blocks, &all_.lostBlocks})
            *count = lost ? *count + 1 : *count - 1;
        all_.lostBytes += (lost ? 1 : -1) * layout_.blockBytes(record.subject);
    }

    void mend(const Record& record) {
        ++all_.repairedCopies;
        lastRepair_ = now_;
        for (auto [at, end] = missingReplicas_.equal_range(record.subject); at != end;) {
            const MissingReplica missingReplica = at->second;
            if (missingReplica.unit != blockUnitOf(record)) {
                ++at;
                continue;
            }
            at = missingReplicas_.erase(at);
            if (!missingReplica.destroyed && silentSince_[missingReplica.node.index()] != missingReplica.at) continue;
            const auto [found, isNew] =
                recoveries_.emplace(std::tuple(missingReplica.node, missingReplica.at, record.from()), all_.recoveries.size());
            if (isNew) all_.recoveries.push_back({missingReplica.node, missingReplica.at, record.from(), now_, now_});
            StorageRecovery& recovery = all_.recoveries[found->second];
            recovery.last = now_;
            ++recovery.copies;
            recovery.bytes += layout_.copyBytes(record.subject);
            return;
        }
    }

    void readFlow(const Record& record) {
        const FlowCause cause = flowCauseOf(record);
        if (cause == FlowCause::repair && !repairsSince_) repairsSince_ = now_;
        if (flowStepOf(record) != FlowStep::ends) return;
        const double bytes = layout_.copyBytes(record.subject);
        if (cause == FlowCause::balance) all_.balancedBytes += bytes;
        if (cause > FlowCause::degradedRead) return;
        all_.degradedReads += cause == FlowCause::degradedRead ? 1 : 0;
        const std::uint32_t distance = layout_.distance(record.from(), record.to());
        (distance == 0 ? all_.localBytes : distance == 1 ? all_.rackBytes : all_.remoteBytes) += bytes;
    }

    void readNode(const Record& record) {
        const NodeId node(record.subject);
        Time& since = silentSince_[node.index()];
        const StoreChange change = storeChangeOf(record);
        if (change == StoreChange::silent) since = now_;
        if (change == StoreChange::back) since = Time::never();
        if (change == StoreChange::nameServerDown) nameServerDownSince_ = now_;
        if (change == StoreChange::nameServerUp && nameServerDownSince_)
            all_.nameServerDownSeconds += (now_ - *std::exchange(nameServerDownSince_, std::nullopt)).seconds();
        if (change != StoreChange::dead) return;
        ++all_.deadNodes;
        silence_ += (now_ - since).seconds();
        for (const std::uint32_t block : state_.blocksOn(node))
            missingReplicas_.emplace(block, MissingReplica{node, since, state_.copies().find(block, node)->unit, false});
    }

    void readFile(const Record& record) {
        const FileChange change = fileChangeOf(record);
        const std::tuple key(record.subject, record.a, change <= FileChange::writeBreaks);
        if (change == FileChange::writeBegins || change == FileChange::readBegins) {
            begun_.emplace(key, now_);
            return;
        }
        const auto begun = begun_.lower_bound(key);
        if (begun == begun_.end() || begun->first != key) return;
        const double seconds = (now_ - begun->second).seconds();
        begun_.erase(begun);
        const double bytes = layout_.files[record.subject].bytes;
        all_.failedReads += change == FileChange::readBreaks ? 1 : 0;
        all_.wrongReads += change == FileChange::readWrong ? 1 : 0;
        if (change == FileChange::read || change == FileChange::readWrong) {
            ++all_.reads;
            all_.readBytes += bytes;
            all_.readSeconds += seconds;
        }
        if (change != FileChange::written) return;
        ++all_.writes;
        all_.writtenBytes += bytes;
        all_.writeSeconds += seconds;
        all_.lastWrite = now_;
        if (const auto lost = lostFiles_.extract(record.subject)) all_.lostFiles[lost.mapped()].madeAgain = true;
    }

    const StorageLayout& layout_;
    StorageState state_;
    StorageHistory all_;
    Time now_;
    std::vector<Time> silentSince_;  // by node
    double silence_ = 0;             // total s of silence before nodes were declared dead
    std::optional<Time> nameServerDownSince_, repairsSince_;
    Time lastRepair_;
    std::multimap<std::uint32_t, MissingReplica> missingReplicas_;        // by block
    std::map<std::tuple<NodeId, Time, NodeId>, std::size_t> recoveries_;  // indexes into the history
    std::map<std::uint32_t, std::size_t> lostFiles_;  // indexes into the history, until the file is written again
    std::multimap<std::tuple<std::uint32_t, std::uint32_t, bool>, Time> begun_;  // by file, client and whether it writes
};

}  // namespace

StorageHistory storageHistoryOf(const StorageLayout& layout, const Trace& trace) {
    StorageHistoryBuilder builder(layout);
    const std::size_t count = trace.size();
    for (std::size_t i = 0; i < count; ++i) builder.read(trace[i]);
    StorageHistory history = builder.finish(count > 0 ? trace[count - 1].time : Time::zero());
    if (layout.objectStore) history.objects = objectTrafficOf(layout, trace);
    return history;
}

}  // namespace loom
