// The memory of executors, which tasks and cached partitions share. After UnifiedMemoryManager.scala, ExecutionMemoryPool.scala
// and MemoryStore.evictBlocksToFreeSpace.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "sim/features/spark/spark_executors.h"

namespace loom {

// Its arguments must outlive it. A partition is cached on one node, but for attempts that make it at the same time.
class SparkMemory {
public:
    struct Copy {
        NodeId node;
        bool onDisk = false;
        std::uint64_t used = 0;  // when it was last read, as a count
    };
    struct Grant {
        double bytes = 0;         // bytes of memory
        double toDisk = 0;        // B of cached partitions that have made room
        std::uint32_t tasks = 0;  // tasks that share the memory
    };

    SparkMemory(SystemRuntime& runtime, const SparkPlan& plan, SparkExecutors& executors);

    [[nodiscard]] const std::vector<Copy>& copies(std::uint32_t dataset, std::uint32_t p) const {
        return cached_[dataset].copies[p];
    }
    [[nodiscard]] bool isWhollyCached(std::uint32_t dataset) const;
    [[nodiscard]] bool wasMade(std::uint32_t dataset, std::uint32_t p) const { return cached_[dataset].made[p]; }
    // Whether the program still wants the dataset cached.
    [[nodiscard]] bool isWanted(std::uint32_t dataset) const { return !cached_[dataset].ended; }
    void touch(std::uint32_t dataset, std::uint32_t p, NodeId node);
    // The task has made the partition there. Returns the B that it must write to its disk for that.
    double store(TaskId task, NodeId node, std::uint32_t dataset, std::uint32_t p);
    // Returns how many partitions go. The dataset is not cached again.
    std::uint32_t uncache(std::uint32_t dataset);
    void lose(NodeId node, bool onlyOnDisk);

    // A task gets an even share at most, and takes it from the cache down to the storage fraction.
    Grant acquire(TaskId task, NodeId node, double bytes);
    void release(NodeId node, double bytes);

private:
    struct Cached {
        std::vector<std::vector<Copy>> copies;  // by partition
        std::vector<bool> made;
        std::uint32_t present = 0;  // partitions with a copy
        bool ended = false;
    };
    // The cached partitions of one dataset on one node.
    struct CachedDataset {
        std::map<std::uint64_t, std::uint32_t> inMemory;  // partitions, least recently used first
        std::vector<std::uint32_t> onDisk;
        double bytes = 0;  // bytes in memory
    };
    struct Executor {
        double unified = 0, storage = 0, execution = 0;  // B
        std::uint32_t holders = 0;                       // tasks that hold execution memory
        std::map<std::uint32_t, CachedDataset> cachedDatasets = {};
    };

    [[nodiscard]] double sizeOf(std::uint32_t dataset, std::uint32_t p) const { return plan_.flow->datasets[dataset].sizes[p]; }
    void add(std::uint32_t dataset, std::uint32_t p, NodeId node, bool onDisk);
    void remove(std::uint32_t dataset, std::uint32_t p, NodeId node);
    void resize(NodeId node, std::uint32_t dataset, double bytes);
    std::uint32_t clear(NodeId node, std::uint32_t dataset, bool onlyOnDisk, double& bytes);
    double evict(TaskId task, NodeId node, double downTo, std::uint32_t spared);

    SystemRuntime& runtime_;
    const SparkPlan& plan_;
    SparkExecutors& executors_;
    std::vector<Cached> cached_;  // by dataset
    std::vector<Executor> nodes_;
    std::uint64_t uses_ = 0;
};

}  // namespace loom
