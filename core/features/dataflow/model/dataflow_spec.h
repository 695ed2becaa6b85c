// A dataflow as it is written: datasets made from each other, and the actions that ask for them. No system is named in it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace loom {

enum class DependencyKind : std::uint8_t {
    narrow,     // partition p reads partition p
    wide,       // a shuffle: every partition reads its share of every partition
    broadcast,  // every partition reads the whole dataset; a node fetches it once
};

struct DatasetDependency {
    std::uint32_t dataset = 0;  // index of an earlier dataset
    DependencyKind kind = DependencyKind::narrow;
    double combine = 1;      // wide: share of the bytes that is left when a map has combined its output
    double combineWork = 0;  // wide: flop for each byte before combining
    friend bool operator==(const DatasetDependency&, const DatasetDependency&) = default;
};

// How the bytes of a source or a shuffle are spread over the partitions.
struct PartitionSkew {
    double zipf = 0;                   // partition k gets 1 / k^zipf, from k = 1
    double hot = 0;                    // minimum share of the first partition
    std::vector<double> weights = {};  // one per partition; overrides `zipf` and `hot`
    friend bool operator==(const PartitionSkew&, const PartitionSkew&) = default;
};

// The part of a recorded stage's time that its cluster caused, so that a what-if can replace it.
struct StageCauses {
    std::uint32_t executors = 1, slots = 1;  // as in the recorded cluster
    double driver = 0;                       // s before the stage's first task, excluding waits for a slot
    double idle = 0;                         // s by which the stage took longer than its tasks need on those slots
    double warmUp = 0;                       // s that the first task in each slot takes longer
    double input = 0;                        // B read from storage or the cache
    bool readsCache = false;
    double cached = 0;                // B that the stage needs in the cache; 0 if unknown
    double missCost = 0;              // extra s for a task whose partition is not cached
    std::vector<double> missed = {};  // s that each task lost to cache misses; empty if none did

    // The time of a task without its warm-up. Tasks are numbered in the order of their launches.
    [[nodiscard]] double warm(double seconds, std::size_t task) const {
        return task < slots ? std::max(seconds - warmUp, seconds / 10) : seconds;
    }
    friend bool operator==(const StageCauses&, const StageCauses&) = default;
};

// The logged overheads of a stage's tasks. Each list is by partition, or empty for zeros.
struct RecordedStage {
    double delay = 0;  // s from when the stage could run to when the master offers its tasks
    // The minimum time in s between the previous launch and each task's. Tasks are launched in partition order.
    std::vector<double> spacing = {};
    std::vector<double> start = {};    // s before a task fetches; no other cost of a launch applies
    std::vector<double> fetch = {};    // minimum s for fetching; slower links make it longer
    std::vector<double> write = {};    // minimum s for writing or returning the output
    std::vector<double> fetched = {};  // B read from all shuffles; overrides the skew
    std::optional<StageCauses> causes = {};
    friend bool operator==(const RecordedStage&, const RecordedStage&) = default;
};

// Where a partition is kept once it is made, by systems that can: Spark's storage levels.
enum class CacheLevel : std::uint8_t { none, memory, disk, memoryAndDisk };

// A dataset's input is what it reads through narrow and wide dependencies; a source's input is its own bytes.
struct DatasetSpec {
    std::string name = {};
    std::vector<DatasetDependency> from = {};  // a source has no dependencies except broadcasts
    // If 0, the count comes from the narrow parents or the lists below, or else from the largest wide parent. A source has one
    // partition per split.
    std::uint32_t partitions = 0;
    std::optional<double> bytes = {};  // total size; if unset, `selectivity` times the input
    double selectivity = 1;
    double work = 0;         // flop of all partitions, spread as its input is
    double workPerByte = 0;  // additional flop per byte of input
    PartitionSkew skew = {};
    std::vector<double> partitionBytes = {}, partitionWork = {};  // B and flop by partition, in place of the above
    double split = 0;                                             // B of a partition of a source; 0: kUsualSplit
    bool generated = false;                                       // the source's tasks generate its data instead of reading it
    // By partition, repeated if shorter: the nodes that hold a split, or on which its task would rather run. Names that the
    // platform lacks are ignored. If empty, the file system places the splits.
    std::vector<std::vector<std::string>> places = {};
    CacheLevel cache = CacheLevel::none;
    bool fixedPartitions = false;  // adaptive execution may not merge or split the partitions
    bool sharesShuffle = false;    // all wide readers fetch from one map output, as from a reused exchange
    std::optional<RecordedStage> recorded = {};
    friend bool operator==(const DatasetSpec&, const DatasetSpec&) = default;
};

// Where the last dataset of a stage goes.
enum class StageOutput : std::uint8_t {
    store,    // to the file system
    collect,  // to the master
    discard,  // nowhere, as with count()
    shuffle,  // to the producing node's disk, as map output
};

// A job's logged times, in s since the start of the run.
struct RecordedAction {
    double firstTask = 0, lastTask = 0;  // the first launch and the last end
    friend bool operator==(const RecordedAction&, const RecordedAction&) = default;
};

// A job. It is submitted `pause` after the last of `after` has ended, and not before `submit`.
struct DataflowAction {
    std::string name = {};  // empty: "job N", from 0
    std::uint32_t dataset = 0;
    StageOutput output = StageOutput::store;  // `shuffle` is for a dataset with sharesShuffle
    std::uint32_t replicas = 0;               // replicas of the stored output; 0 means the system's default
    double submit = 0;                        // s
    std::vector<std::uint32_t> after = {};    // earlier actions
    double pause = 0;                         // s; counts from 0 without `after`
    std::string pool = {};                    // empty for the default pool
    std::vector<std::uint32_t> uncache = {};  // datasets that leave the cache when the action ends
    std::optional<RecordedAction> recorded = {};
    friend bool operator==(const DataflowAction&, const DataflowAction&) = default;
};

// A pool of fair scheduling. A pool that is not listed has these defaults.
struct DataflowPool {
    std::string name = {};
    double weight = 1;
    std::uint32_t minShare = 0;  // cores
    bool fair = false;           // the pool's jobs share it fairly instead of running in order
    friend bool operator==(const DataflowPool&, const DataflowPool&) = default;
};

// The node of this name, if the platform has one, gets new tasks only from `added` to `removed`, in s. It loses nothing by
// leaving.
struct RecordedExecutor {
    std::string node = {};
    double added = 0;
    double removed = std::numeric_limits<double>::infinity();
    friend bool operator==(const RecordedExecutor&, const RecordedExecutor&) = default;
};

// All executors that the application had at any time.
struct RecordedCluster {
    std::uint32_t executors = 1, cores = 1;
    double storage = 0;  // B of cache per executor; 0 if unknown
    friend bool operator==(const RecordedCluster&, const RecordedCluster&) = default;
};

// The logged properties of the whole application.
struct RecordedApplication {
    std::string version = {};                                        // "3.5.1"; may be empty
    std::vector<std::pair<std::string, std::string>> settings = {};  // scheduling settings as logged: spark.locality.wait, "3s"
    std::vector<RecordedExecutor> executors = {};                    // only executors that came late or left early
    std::optional<RecordedCluster> cluster = {};  // if unset, the application is replayed unchanged on any platform
    friend bool operator==(const RecordedApplication&, const RecordedApplication&) = default;
};

struct DataflowSpec {
    std::vector<DatasetSpec> datasets = {};
    std::vector<DataflowAction> actions = {};  // if empty, one action stores the last dataset
    std::vector<DataflowPool> pools = {};
    std::uint32_t taskCores = 1;
    std::optional<RecordedApplication> recorded = {};
    friend bool operator==(const DataflowSpec&, const DataflowSpec&) = default;
};

inline constexpr double kUsualSplit = 128.0 * 1024 * 1024;  // B: dfs.blocksize of Hadoop 2 and 3

}  // namespace loom
