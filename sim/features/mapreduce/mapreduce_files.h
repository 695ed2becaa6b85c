// The files of a chain of MapReduce jobs: splits, outputs, and the distributed cache.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <utility>
#include <vector>

#include "sim/features/dataflow/job_files.h"
#include "sim/features/mapreduce/mapreduce_board.h"

namespace loom {

// Continuations get Reason::none, or why it cannot be done; those of an attempt that has ended are not called. The board must
// outlive it.
class MapReduceFiles {
public:
    using Then = SystemRuntime::FlowThen;

    explicit MapReduceFiles(MapReduceBoard& board);

    // Where the task would rather run.
    [[nodiscard]] std::vector<NodeId> preferred(TaskId task) const;
    // The locality of the first file that the task reads.
    [[nodiscard]] Locality locality(TaskId task, NodeId node) const;

    void read(AttemptId attempt, std::uint32_t file, Then then);
    // With a `fileSystemRate`, writes begin in the order of these calls, each when that rate has paid for the one before.
    void write(AttemptId attempt, std::uint32_t file, Then then);
    // The node of the attempt has the distributed cache of its job. It is copied once, as one flow, or read from an object store.
    void localize(AttemptId attempt, Then then);
    // What the node has localized is gone.
    void forget(NodeId node);

    [[nodiscard]] Message trouble() const { return files_.trouble(); }

private:
    struct Waiter {
        AttemptId attempt;
        Then then;
        std::uint32_t file = 0;
    };
    struct Cache {
        bool there = false;
        std::vector<Waiter> waiters = {};
    };
    using CacheKey = std::pair<NodeId, std::uint32_t>;  // node and job

    void admitWrite();
    void readCache(AttemptId attempt, CacheKey key, std::size_t next, Then then);
    void copyCache(CacheKey key, std::size_t tries);
    void endCopy(CacheKey key, Reason reason);

    MapReduceBoard& board_;
    JobFiles files_;
    std::deque<Waiter> writes_;
    bool writing_ = false;  // the file system is taken
    std::map<CacheKey, Cache> caches_;
    std::map<std::uint32_t, std::vector<std::uint32_t>> cacheFiles_;  // by job: the cache files that lie in an object store
};

}  // namespace loom
