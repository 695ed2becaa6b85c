// The invariants of a run with a store. They use only the records and the layout, not the engine.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "core/features/storage/object_rules.h"
#include "core/features/storage/storage_state.h"

namespace loom {

struct StorageBreach {
    const char* rule = "";
    std::string text;
};

// Checks these invariants. A node holds at most one replica of a block, within its capacity, and only after receiving it.
// Replicas flow from their holders, between live nodes, within the throttle. A node is declared dead only after the timeout. A
// block is lost if and only if too few units are left. Deleting a surplus costs no redundancy. Files are read and written whole.
// After a long quiet period every readable block is fully replicated, on two racks. The layout must outlive this object.
class StorageRules {
public:
    explicit StorageRules(const StorageLayout& layout);
    // Pass every record in order.
    void read(const Record& record);
    // Returns the violations since the last call.
    std::vector<StorageBreach> takeBreaches() { return std::exchange(breaches_, {}); }

private:
    struct NodeFacts {
        bool up = true;
        Time silentSince;
        std::uint32_t repairs = 0;  // repairs that the node is sending
    };

    void readCluster(const Record& record);
    void checkBlock(const Record& record);
    void checkNewCopy(const Record& record);
    void checkSurplus(const Record& record);
    void checkFlow(const Record& record);
    void checkNode(const Record& record);
    void checkFile(const Record& record);
    void endInstant();
    void checkQuiet();
    [[nodiscard]] std::uint32_t unitsOf(std::uint32_t block) const;
    // Counts the block's distinct units or replicas on live nodes other than `without`, and says whether they span two racks.
    [[nodiscard]] std::pair<std::uint32_t, bool> spreadOf(std::uint32_t block, NodeId without) const;
    void blame(const char* rule, std::string text) { breaches_.push_back({rule, std::move(text)}); }
    [[nodiscard]] std::string blockName(std::uint32_t block) const;
    [[nodiscard]] std::string nodeName(NodeId node) const { return "node " + layout_->platform->node(node).name; }

    const StorageLayout* layout_;
    StorageState state_;
    std::optional<ObjectRules> objects_;
    std::vector<NodeFacts> nodes_;
    Time now_, lastChange_;
    std::int64_t disturbances_ = 0;  // links and disks that are down, and partitions
    bool namesServed_ = true;
    std::multiset<std::tuple<std::uint32_t, NodeId, NodeId>> flows_;  // under way: block, from, to
    std::set<std::pair<std::uint32_t, NodeId>> delivered_;            // blocks that reached a node's disk in this instant
    std::set<std::pair<std::uint32_t, NodeId>> movedFrom_;            // blocks that the balancer moved off a node in this instant
    std::map<std::pair<std::uint32_t, NodeId>, std::uint32_t> gathered_;  // units for a repair, by block and target
    std::map<std::pair<std::uint32_t, NodeId>, std::pair<std::uint32_t, std::uint64_t>>
        reads_;                                 // open reads and units received, by file and client
    std::set<std::uint32_t> lost_;              // blocks recorded as lost
    std::vector<std::uint32_t> damagedBlocks_;  // blocks damaged in this instant
    std::set<NodeId> crashedNodes_;             // nodes that went down in this instant
    std::vector<StorageBreach> breaches_;
};

}  // namespace loom
