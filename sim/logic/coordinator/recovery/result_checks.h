// What checksums cost and notice, and which inputs arrived wrong without being noticed.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/base/time.h"
#include "core/model/graph/task_graph.h"
#include "core/scenario/failures/attempts.h"

namespace loom {

// The graph must outlive it.
class ResultChecks {
public:
    ResultChecks(const TaskGraph& graph, const std::optional<Checksums>& checksums, std::uint64_t seed, std::uint32_t workload)
        : graph_(&graph), checksums_(checksums), random_(seed, Purpose::checksum, workload) {}

    // The time that the checksum adds to an attempt that computes for `work`.
    [[nodiscard]] Time cost(TaskId task, Time work) const {
        if (!checksums_) return Time::zero();
        double seconds = checksums_->cost + checksums_->share * work.seconds();
        if (checksums_->rate > 0)
            for (const DataId data : graph_->outputs(task)) seconds += graph_->dataBytes(data) / checksums_->rate;
        return Time::fromSeconds(seconds);
    }
    // Draws whether the checksum detects a corrupt result.
    bool catches() { return checksums_ && random_.uniform() < checksums_->catches; }

    void arrived(DataId data, NodeId node, bool corrupt) {
        if (corrupt)
            wrongCopies_.emplace(data, node);
        else if (!wrongCopies_.empty())
            wrongCopies_.erase({data, node});
        if (!refused_.empty()) refused_.erase({data, node});
    }
    // A checksum has refused the object on arrival. Returns how often in a row.
    std::uint32_t refuse(DataId data, NodeId node) { return ++refused_[{data, node}]; }
    [[nodiscard]] bool readsWrongCopy(TaskId task, NodeId node) const {
        return ranges::any_of(graph_->inputs(task), [&](DataId data) { return wrongCopies_.contains({data, node}); });
    }

private:
    using Copy = std::pair<DataId, NodeId>;
    const TaskGraph* graph_;
    std::optional<Checksums> checksums_;
    RandomStream random_;
    std::set<Copy> wrongCopies_;
    std::map<Copy, std::uint32_t> refused_;
};

}  // namespace loom
