// Infers the sizes of a log's nodes from the jobs that ran on each.
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/readers/table/text_table.h"
#include "core/import/logged_cluster.h"

namespace loom {

class LoggedNodeUse {
public:
    // The number of a node, by which add() knows it.
    std::uint32_t number(std::string_view name);
    [[nodiscard]] std::size_t size() const { return nodes_.size(); }

    // Times are in seconds; cores and GPUs are those of the whole job.
    struct Job {
        double start = 0, finish = 0, cores = 0, gpus = 0;
        std::string_view partition, gpuType;
    };
    void add(const Job& job, std::span<const std::uint32_t> nodes);

    // Lists the nodes by name in `cluster` if they differ in cores, GPUs or partitions, and otherwise raises its nodes to their
    // common size. `peakCores` were in use at once on all of them.
    void refine(LoggedCluster& cluster, double peakCores);

private:
    struct Change {
        double at;
        float cores, gpus;  // the job's even share; negative at its end
        bool spread;        // the job has other nodes, too
    };
    struct Node {
        std::vector<Change> changes;
        std::set<std::string, std::less<>> partitions, gpuTypes;
    };

    [[nodiscard]] std::vector<LoggedNode> sizedNodes(bool evenly) const;

    TextTable names_;
    std::vector<Node> nodes_;
    std::size_t changes_ = 0;
};

// For saved runs of versions that did not tell the types apart.
void forgetGpuTypes(LoggedCluster& cluster);

}  // namespace loom
