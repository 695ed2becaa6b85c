// Which nodes the partitions of a failure plan keep apart at one moment.
#pragma once

#include <vector>

#include "core/base/ranges.h"
#include "core/model/record/record.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

class ActivePartitions {
public:
    ActivePartitions(const std::vector<Partition>& plan, const Platform& platform) {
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
        if (std::exchange(rows_[partition].active, begins) != begins)
            active_ += begins ? std::size_t{1} : static_cast<std::size_t>(-1);
    }
    // Takes a partitionBegin or partitionEnd, also of a loaded trace.
    void read(const Record& record) {
        if (record.subject < rows_.size()) set(record.subject, record.kind == RecordKind::partitionBegin);
    }
    void clear() {
        for (std::uint32_t partition = 0; partition < rows_.size(); ++partition) set(partition, false);
    }

    [[nodiscard]] bool any() const { return active_ > 0; }
    [[nodiscard]] bool part(NodeId from, NodeId to) const {
        return active_ > 0 && ranges::any_of(rows_, [&](const Row& row) { return row.active && row.parts(from, to); });
    }
    [[nodiscard]] bool partForGood(NodeId from, NodeId to) const {
        return active_ > 0 &&
               ranges::any_of(rows_, [&](const Row& row) { return row.active && row.forGood && row.parts(from, to); });
    }

protected:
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
