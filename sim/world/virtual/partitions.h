// Which nodes cannot reach each other at the moment because the network is partitioned. To transfers a partition is a gate that
// all of them pass at full speed, or none.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/ranges.h"
#include "core/model/platform/platform.h"
#include "core/scenario/failures/fault_targets.h"
#include "sim/world/flow/flow_model.h"

namespace loom {

class Partitions {
public:
    static constexpr double kOpen = 1e18;  // B/s of a gate

    Partitions(const std::vector<Partition>& plan, const Platform& platform) {
        for (const Partition& partition : plan) {
            Row row{std::vector<std::uint32_t>(platform.nodeCount(), 0), partition.oneWay,
                    (partition.at + partition.duration).isNever()};
            const std::vector<std::vector<NodeId>> groups = partitionGroups(partition, platform);
            for (std::uint32_t group = 0; group < groups.size(); ++group)
                for (const NodeId node : groups[group]) row.groups[node.index()] = group + 1;
            rows_.push_back(std::move(row));
        }
    }

    void set(std::uint32_t partition, bool begins) {
        rows_[partition].active = begins;
        active_ += begins ? std::size_t{1} : static_cast<std::size_t>(-1);
    }
    [[nodiscard]] bool part(NodeId from, NodeId to) const {
        return active_ > 0 && ranges::any_of(rows_, [&](const Row& row) { return row.active && row.parts(from, to); });
    }
    [[nodiscard]] bool partForGood(NodeId from, NodeId to) const {
        return active_ > 0 &&
               ranges::any_of(rows_, [&](const Row& row) { return row.active && row.forGood && row.parts(from, to); });
    }
    // Adds the gates on the way, active or not; `first` is that of the first partition.
    void addGates(NodeId from, NodeId to, std::size_t first, std::vector<Use>& uses) const {
        for (std::size_t i = 0; i < rows_.size(); ++i)
            if (rows_[i].parts(from, to)) uses.push_back({ResourceId(first + i), 1});
    }
    [[nodiscard]] std::size_t count() const { return rows_.size(); }
    [[nodiscard]] bool none() const { return rows_.empty(); }

private:
    struct Row {
        std::vector<std::uint32_t> groups;  // by node, from 1; 0: in none
        bool oneWay = false;
        bool forGood = false;
        bool active = false;
        [[nodiscard]] bool parts(NodeId fromNode, NodeId toNode) const {
            const std::uint32_t from = groups[fromNode.index()], to = groups[toNode.index()];
            return from != 0 && to != 0 && from != to && (!oneWay || from == 1);
        }
    };
    std::vector<Row> rows_;  // by partition of the plan
    std::size_t active_ = 0;
};

}  // namespace loom
