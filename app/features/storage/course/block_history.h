// The blocks of a file system over time, for the live picture and the timeline.
#pragma once

#include <memory>

#include "app/common/picture/feature_histories.h"
#include "core/features/storage/storage_history.h"
#include "core/features/storage/storage_state.h"

namespace loom {

// The layout and the trace must outlive it.
class BlockHistory final : public StoreHistory {
public:
    BlockHistory(const StorageLayout& layout, const Trace& trace) : layout_(layout), trace_(trace) {}

    // Brings the blocks and the repairs to that moment.
    const StorageState& blocksAfter(std::size_t count) const;

    void read(const Record& record, std::size_t index) override;
    [[nodiscard]] Messages troublesAfter(std::size_t count) const override;
    [[nodiscard]] Message holdingsAfter(std::size_t count, NodeId node) const override;
    [[nodiscard]] const Repairs& repairsAfter(std::size_t count) const override;
    [[nodiscard]] std::size_t repairedOn(NodeId node, Time begin, Time end) const override;
    [[nodiscard]] std::vector<Recovery> recoveriesUntil(Time time, std::size_t most) const override;
    [[nodiscard]] std::uint32_t maxLacking() const override;
    [[nodiscard]] std::uint32_t lackingAt(Time time) const override;
    [[nodiscard]] Messages troublesAt(Time time) const override;

private:
    // Null while the run has not ended.
    [[nodiscard]] const StorageHistory* whole() const;
    [[nodiscard]] const StorageSample& sampleAt(Time time) const;

    const StorageLayout& layout_;
    const Trace& trace_;
    std::map<NodeId, std::vector<Time>> repairedOn_;
    std::vector<std::size_t> records_;  // indices into the trace

    mutable std::unique_ptr<StorageHistory> whole_;
    mutable std::unique_ptr<StorageState> blocks_;
    mutable std::size_t applied_ = 0;  // how many of records_ are applied to blocks_
    mutable Repairs repairs_;
};

}  // namespace loom
