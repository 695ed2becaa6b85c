// A dataflow as MapReduce jobs that pass their results on through the file system.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "core/features/dataflow/model/dataflow.h"
#include "core/features/dataflow/model/stage_graph.h"
#include "core/features/mapreduce/mapreduce_settings.h"
#include "core/model/graph/task_graph.h"

namespace loom {

// A split of the input, or what a task writes: all of it, or one block if a later job maps it.
struct MapReduceFile {
    double bytes = 0;
    std::uint32_t replicas = 0;
    TaskId writer = {};               // none() if it is there from the start
    std::vector<NodeId> places = {};  // empty if the file system chooses
};

// Files have the numbers of their objects in the graph.
struct MapReduceTask {
    std::uint32_t stage = 0;
    std::vector<std::uint32_t> reads = {};  // files; the first decides the preferred nodes
    std::vector<NodeId> wishes = {};        // preferred nodes of a task without a file
    StageRange writes = {};                 // numbers of files
    double work = 0, combineWork = 0;       // flop
    double emitted = 0, output = 0;         // B of map output before and after combining and compressing
    double fetched = 0;                     // B
};

// The tasks of one kind: the maps of one input of a job, or its reduces.
struct MapReduceStage {
    std::uint32_t job = 0;
    MapReduceSide side = kMapSide;
    StageRange tasks = {};
    std::uint32_t reader = 0;  // for maps: the dataset whose shares divide their output
    double outputBytes = 0;    // the output of all its maps
};

struct MapReduceJob {
    std::string name;
    StageRange stages = {};                   // the stages of the maps, then that of the reduces, if any
    StageRange maps = {}, reduces = {};       // ranges of tasks
    std::vector<std::uint32_t> parents = {};  // earlier jobs whose files it reads
    // What every node copies once before its first task (Hadoop's distributed cache), and the largest file of that.
    double cacheBytes = 0;
    std::uint32_t cacheFile = 0;

    [[nodiscard]] std::uint32_t mapStages() const { return stages.count - (reduces.count > 0 ? 1 : 0); }
    [[nodiscard]] StageRange tasks(MapReduceSide side) const { return side == kMapSide ? maps : reduces; }
    // The tasks whose commits complete it.
    [[nodiscard]] MapReduceSide lastSide() const { return reduces.count > 0 ? kReduceSide : kMapSide; }
};

// Each stage of the dataflow that reads a shuffle is the reduce side of a job and stores what it makes; so is, as a job without
// reduces, each other stage that an action or a broadcast asks for. The maps of a job are the stages before its shuffles, run
// anew, or where those are stored, maps that only read their blocks. Nothing is cached.
struct MapReduceChain {
    std::shared_ptr<const Dataflow> flow;
    std::vector<MapReduceJob> jobs;
    std::vector<MapReduceStage> stages;  // by kind of task
    std::vector<MapReduceTask> tasks;
    std::vector<MapReduceFile> files;
    std::vector<std::uint32_t> lastJobs;  // by action
    std::shared_ptr<const TaskGraph> graph;

    [[nodiscard]] const MapReduceStage& stageOf(TaskId task) const { return stages[tasks[task.index()].stage]; }
    [[nodiscard]] const MapReduceJob& jobOf(TaskId task) const { return jobs[stageOf(task).job]; }
    // What the reduce fetches of each output of these maps, 0 to 1.
    [[nodiscard]] double share(const MapReduceStage& maps, TaskId reduce) const {
        return flow->datasets[maps.reader].shares[reduce.value - jobs[maps.job].reduces.first];
    }
    [[nodiscard]] double readBytes(TaskId task) const;
};

Result<MapReduceChain> chainOfJobs(std::shared_ptr<const Dataflow> flow, const MapReduceSettings& settings,
                                   const Platform& platform);

}  // namespace loom
