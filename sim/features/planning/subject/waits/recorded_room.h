// What was free on a cluster at one moment of its log.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "sim/features/planning/subject/calibrate/past_jobs.h"

namespace loom {

// Where the log names the hosts of its jobs, each node is followed. Otherwise nodes of one kind count as one large node, and
// fragmentation is not seen. A job is a subscript of `jobs`. Keeps a reference to the scenario and the jobs.
class RecordedRoom {
public:
    enum class Fit : std::uint8_t { none, onDeadNodes, fits };

    // `usable` is BatchRules::usable.
    RecordedRoom(const Scenario& scenario, std::span<const PastJob> jobs, double usable);

    // Both are called in the order of time, for each job that took any.
    void start(std::size_t job);
    void finish(std::size_t job);
    [[nodiscard]] Fit fitOf(std::size_t job, double now) const;

    // A pool is the nodes that some jobs may use.
    [[nodiscard]] std::size_t poolCount() const { return pools_.size(); }
    [[nodiscard]] std::uint32_t poolOf(std::size_t job) const { return demands_[job].pool; }
    // The pools that share a node with this one, itself included.
    [[nodiscard]] std::span<const std::uint32_t> rivalsOf(std::uint32_t pool) const { return pools_[pool].rivals; }
    // The cost of fitOf() grows with it.
    [[nodiscard]] std::size_t binCount() const { return bins_.size(); }

private:
    using Amounts = std::array<double, 3>;  // cores, GPUs and bytes of memory
    struct Bin {
        const NodeInfo* node;  // the first
        Amounts free{};
        std::vector<double> starts{};  // of the jobs that are still to come, descending; only where hosts are known
        double busyUntil = 0;
    };
    struct Pool {
        std::vector<std::uint32_t> bins{}, rivals{};
        Amounts size{};
    };
    struct Demand {
        Amounts ofPart{};
        double parts = 1, together = 1;  // `together` parts share a node
        double leastRoom = 1;            // in parts; with less, its pool counts as full
        std::uint32_t pool = 0;
    };

    void formBins(double usable);
    void readDemands();
    [[nodiscard]] std::uint32_t poolFor(TaskId task);
    [[nodiscard]] std::vector<std::uint32_t> hostsOf(std::size_t job) const;
    [[nodiscard]] static double partsIn(const Amounts& free, const Amounts& need, double together);
    void change(std::size_t job, double sign);

    const Scenario& scenario_;
    std::span<const PastJob> jobs_;
    std::vector<NodeId> nodeOfHost_;  // empty unless hosts are followed; a node's bin then has its number
    // A log may lack the jobs that ended before its first one, and those that still ran at its end. It is whole between these.
    double wholeFrom_ = 0, wholeUntil_ = 0;
    std::vector<Bin> bins_;
    std::vector<Pool> pools_;
    std::vector<Demand> demands_;
    std::vector<std::vector<std::pair<std::uint32_t, double>>> held_;  // by running job: bins, and its parts on them
};

}  // namespace loom
