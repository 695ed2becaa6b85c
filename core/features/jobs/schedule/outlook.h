// The resources that one waiting job will find free once certain running jobs have ended.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "core/features/jobs/schedule/batch_scheduler.h"

namespace loom {

// Counts cores, memory and the devices that the job asks for. A gang counts as so many single cores; `near` and `apart` are left
// out. For a job that can use any free core of its pool, the total decides, and single nodes are counted only once they are
// reserved.
class Outlook {
public:
    // The arguments must outlive the outlook.
    Outlook(const NodesLeft& now, const QueueNodes& partitions, const AlikeNodes& alike);

    // `freeCores` are those of all open nodes, and `freeInPool` those in the job's pool of partitions.
    void begin(TaskId task, std::uint32_t width, bool gang, std::uint32_t freeCores, std::uint32_t freeInPool);

    // These refer to the placement's nodes until the next reserve() or begin().
    void release(const RunningJob& job) { add(job.placed, job.cores, 1); }
    void take(const RunningJob& job) { add(job.placed, job.cores, -1); }
    void release(const JobPlacement& placed) { add(placed, 1); }
    void take(const JobPlacement& placed) { add(placed, -1); }
    // Must be called before a job starts on these nodes, so that the outlook keeps what they had free. It refers to the
    // nodes like the functions above.
    void remember(const JobPlacement& placed);

    [[nodiscard]] bool fits() const { return (byNodes_ ? room_ : poolCores_) >= parts_; }
    // The cores left over beyond the job's needs.
    [[nodiscard]] std::int64_t extraCores(bool inPool) const { return (inPool ? poolCores_ : cores_) - width_; }

    // Reserves and returns the lowest-numbered nodes with room. The job must fit. Valid until the next change.
    const std::vector<NodeId>& reserve();
    // The parts of another task that leave the reservation on the node intact.
    [[nodiscard]] std::uint32_t spare(TaskId other, NodeId node) const;

private:
    struct Stock {
        std::uint64_t looked = 0;  // the value of looks_ when the members below were computed
        std::int64_t cores = 0, devices = 0;
        double memory = 0;
        std::uint32_t room = 0, reserved = 0;  // counted in parts

        TaskId judged = {};      // the task for which `part` was computed
        std::uint32_t part = 0;  // cores per part; 0 if the task cannot run here
    };
    struct Change {
        TaskId task;
        int sign = 0;
        std::span<const NodeParts> nodes;
    };
    [[nodiscard]] bool canUseAnyCore() const;
    Stock& stockOf(NodeId node) { return stocks_[node.index()].looked == looks_ ? stocks_[node.index()] : lookAt(node); }
    Stock& lookAt(NodeId node);
    void recount(Stock& stock);
    void countByNodes();
    [[nodiscard]] std::int64_t coresOf(const TaskPlacement& placed, std::uint32_t pool = 0) const;
    void add(const JobPlacement& placed, int sign);
    void add(const TaskPlacement& placed, std::int64_t cores, int sign);
    void apply(const Change& change);

    const NodesLeft* now_;
    const QueueNodes* partitions_;
    const AlikeNodes* alike_;
    TaskId task_;
    bool gang_ = false, anyCore_ = false, allUp_ = true;
    bool byNodes_ = false;          // stocks_ and room_ are up to date
    std::vector<Change> deferred_;  // the changes that they lack otherwise
    double memory_ = 0;             // memory per part
    std::string_view device_;
    std::int64_t partsPerNode_ = 1, parts_ = 0, width_ = 0, room_ = 0, cores_ = 0, poolCores_ = 0;
    std::uint64_t looks_ = 0;
    std::vector<Stock> stocks_;  // by node
    std::vector<NodeId> reserved_;
    bool isReserved_ = false;
};

}  // namespace loom
