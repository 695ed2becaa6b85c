// The state of links and partitions, as the driver of a system may know it.
#pragma once

#include <cassert>
#include <cstdint>
#include <map>
#include <vector>

#include "sim/logic/hosting/node_reach.h"
#include "sim/loop/event.h"

namespace loom {

// The platform must outlive the object.
class SystemLinks {
public:
    SystemLinks(const Platform& platform, const std::vector<Partition>& partitions) : reach_(platform, partitions) {}

    void hear(const LinkChanged& change) {
        using What = LinkChanged::What;
        Row& link = rows_[change.link];
        link.changedAt = ++changes_;
        if (change.what == What::down || change.what == What::up) link.down = change.what == What::down;
        if (change.what == What::rate) link.rate = change.value;
        reach_.hear(change);
    }
    void hear(const PartitionChanged& change) {
        assert(change.began || partitions_ > 0);
        ++changes_;
        partitions_ = change.began ? partitions_ + 1 : partitions_ - 1;
        reach_.hear(change);
    }

    // The link's bandwidth as a share of the nominal one; 0 while it is cut.
    [[nodiscard]] double rate(LinkId link) const {
        const auto found = rows_.find(link);
        if (found == rows_.end()) return 1;
        return found->second.down ? 0 : found->second.rate;
    }
    [[nodiscard]] bool isPartitioned() const { return partitions_ > 0; }
    // Whether messages pass between the two nodes in both directions.
    [[nodiscard]] bool joins(NodeId a, NodeId b) const { return reach_.joins(a, b); }
    // Counts the changes of links and partitions.
    [[nodiscard]] std::uint64_t changes() const { return changes_; }
    // The links whose state, rate or latency has changed after changes() was `since`.
    [[nodiscard]] std::vector<LinkId> changedSince(std::uint64_t since) const {
        std::vector<LinkId> changed;
        for (const auto& [link, row] : rows_)
            if (row.changedAt > since) changed.push_back(link);
        return changed;
    }

private:
    struct Row {
        bool down = false;
        double rate = 1;
        std::uint64_t changedAt = 0;
    };
    NodeReach reach_;
    std::map<LinkId, Row> rows_;  // only the links that have ever changed
    std::uint32_t partitions_ = 0;
    std::uint64_t changes_ = 0;
};

}  // namespace loom
