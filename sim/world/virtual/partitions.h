// Which nodes cannot reach each other at the moment because the network is partitioned. To transfers a partition is a gate that
// all of them pass at full speed, or none.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/ranges.h"
#include "core/model/platform/platform.h"
#include "core/scenario/failures/active_partitions.h"
#include "sim/world/flow/flow_model.h"

namespace loom {

class Partitions : public ActivePartitions {
public:
    static constexpr double kOpen = 1e18;  // B/s of a gate

    using ActivePartitions::ActivePartitions;

    // Adds the gates on the way, active or not; `first` is that of the first partition.
    void addGates(NodeId from, NodeId to, std::size_t first, std::vector<Use>& uses) const {
        for (std::size_t i = 0; i < rows_.size(); ++i)
            if (rows_[i].parts(from, to)) uses.push_back({ResourceId(first + i), 1});
    }
    [[nodiscard]] std::size_t count() const { return rows_.size(); }
    [[nodiscard]] bool none() const { return rows_.empty(); }
};

}  // namespace loom
