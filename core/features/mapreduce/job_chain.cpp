#include "core/features/mapreduce/job_chain.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/dataflow/model/task_needs.h"
#include "core/model/graph/graph_builder.h"

namespace loom {

namespace {

constexpr std::uint32_t kNoChainJob = ~std::uint32_t{0};
// FileInputFormat.SPLIT_SLOP of Hadoop: the last split of a file may be a tenth larger than a block.
constexpr double kChainSplitSlop = 1.1;

class MapReduceChainMaker {
public:
    MapReduceChainMaker(std::shared_ptr<const Dataflow> flow, const MapReduceSettings& settings, const Platform& platform)
        : flow_(*flow), settings_(settings), platform_(platform), jobOf_(flow->stages.size(), kNoChainJob) {
        chain_.flow = std::move(flow);
    }

    Result<MapReduceChain> make() {
        findJobs();
        if (countTasks() > kMaxDataflowTasks)
            return failure("as MapReduce jobs the workload has more than %1 tasks; larger splits or a larger 'block' give fewer",
                           {kMaxDataflowTasks});
        for (std::uint32_t s = 0; s < flow_.stages.size(); ++s)
            if (jobOf_[s] != kNoChainJob) addJob(s);
        for (const std::uint32_t last : flow_.lastStages) chain_.lastJobs.push_back(jobOf_[last]);
        Result<TaskGraph> graph = makeGraph();
        if (!graph) return graph.error();
        chain_.graph = std::make_shared<const TaskGraph>(std::move(*graph));
        return std::move(chain_);
    }

private:
    void findJobs() {
        for (const std::uint32_t last : flow_.lastStages) jobOf_[last] = 0;
        for (std::size_t s = 0; s < flow_.stages.size(); ++s) {
            if (!flow_.stages[s].shuffles.empty()) jobOf_[s] = 0;
            for (const StageInput& input : flow_.stages[s].broadcasts) jobOf_[input.stage] = 0;
        }
        std::uint32_t next = 0;
        for (std::uint32_t& job : jobOf_)
            if (job != kNoChainJob) job = next++;
    }

    // The number of blocks of the part that one task of the stage stores.
    [[nodiscard]] double blocksOf(const DataflowStage& stage, double bytes) const {
        if (stage.output != StageOutput::shuffle) return 1;
        return std::max(1.0, std::ceil(bytes / settings_.block - (kChainSplitSlop - 1)));
    }

    [[nodiscard]] double countTasks() const {
        std::vector<double> maps;  // by stage: the maps of a job that reads its output
        double count = 0;
        for (std::size_t s = 0; s < flow_.stages.size(); ++s) {
            const DataflowStage& stage = flow_.stages[s];
            maps.push_back(jobOf_[s] == kNoChainJob ? stage.tasks : 0);
            if (jobOf_[s] == kNoChainJob) continue;
            for (const double bytes : flow_.datasets[stage.dataset].sizes) maps.back() += blocksOf(stage, bytes);
            if (maps.back() > kMaxDataflowTasks) return maps.back();
            count += stage.tasks;
            for (const StageInput& input : stage.shuffles) count += maps[input.stage];
        }
        return count;
    }

    void addJob(std::uint32_t last) {
        const DataflowStage& stage = flow_.stages[last];
        const bool endsAction = flow_.lastStages[stage.action] == last;
        const DataflowAction& action = flow_.actions[stage.action];
        MapReduceJob& job = chain_.jobs.emplace_back();
        actionOf_.push_back(stage.action);
        job.name = endsAction ? action.name : stage.name;
        job.stages.first = static_cast<std::uint32_t>(chain_.stages.size());
        job.maps.first = static_cast<std::uint32_t>(chain_.tasks.size());
        for (const StageInput& input : stage.shuffles) addMaps(input, stage);
        const StageRange tasks = addTasks(stage, stage.shuffles.empty() ? kMapSide : kReduceSide);
        job.stages.count = static_cast<std::uint32_t>(chain_.stages.size()) - job.stages.first;
        job.maps.count = stage.shuffles.empty() ? tasks.count : tasks.first - job.maps.first;
        if (!stage.shuffles.empty()) job.reduces = tasks;
        for (std::uint32_t p = 0; p < tasks.count; ++p) {
            const TaskId task(tasks.first + p);
            for (std::uint32_t s = 0; s < stage.shuffles.size(); ++s) {
                const MapReduceStage& maps = chain_.stages[job.stages.first + s];
                chain_.tasks[task.index()].fetched += maps.outputBytes * chain_.share(maps, task);
            }
            addParts(task, stage, flow_.datasets[stage.dataset].sizes[p],
                     endsAction && action.replicas > 0 ? action.replicas : settings_.replicas);
        }
        std::sort(job.parents.begin(), job.parents.end());
        job.parents.erase(std::unique(job.parents.begin(), job.parents.end()), job.parents.end());
    }

    void addParts(TaskId task, const DataflowStage& stage, double bytes, std::uint32_t replicas) {
        if (stage.output == StageOutput::discard || bytes <= 0) return;
        const auto blocks = static_cast<std::uint32_t>(blocksOf(stage, bytes));
        chain_.tasks[task.index()].writes = {static_cast<std::uint32_t>(chain_.files.size()), blocks};
        for (std::uint32_t b = 0; b < blocks; ++b)
            chain_.files.push_back({b + 1 < blocks ? settings_.block : bytes - settings_.block * b, replicas, task});
    }

    void addMaps(const StageInput& input, const DataflowStage& reduces) {
        const DataflowStage& source = flow_.stages[input.stage];
        const bool stored = jobOf_[input.stage] != kNoChainJob;
        const StageRange maps = stored ? addReaders(jobOf_[input.stage], reduces.name + "-map") : addTasks(source, kMapSide);
        MapReduceStage& stage = chain_.stages.back();
        stage.reader = input.dataset;
        for (std::uint32_t m = 0; m < maps.count; ++m) {
            MapReduceTask& task = chain_.tasks[maps.first + m];
            task.emitted = stored ? chain_.readBytes(TaskId(maps.first + m)) : flow_.datasets[source.dataset].sizes[m];
            task.combineWork = task.emitted * source.combineWork;
            task.output = task.emitted * source.combine * settings_.compression;
            stage.outputBytes += task.output;
        }
    }

    // Maps that pass on the blocks of an earlier job. An empty part gets a map too, as in Hadoop.
    StageRange addReaders(std::uint32_t parent, const std::string& name) {
        chain_.jobs.back().parents.push_back(parent);
        const std::uint32_t stage = openStage(name, kMapSide);
        const StageRange writers = chain_.jobs[parent].tasks(chain_.jobs[parent].lastSide());
        for (std::uint32_t w = 0; w < writers.count; ++w) {
            const StageRange blocks = chain_.tasks[writers.first + w].writes;
            if (blocks.count == 0) chain_.tasks.push_back({.stage = stage});
            for (std::uint32_t b = 0; b < blocks.count; ++b)
                chain_.tasks.push_back({.stage = stage, .reads = {blocks.first + b}});
        }
        return closeStage();
    }

    StageRange addTasks(const DataflowStage& source, MapReduceSide side) {
        const std::uint32_t stage = openStage(source.name, side);
        for (const StageInput& input : source.broadcasts) addToCache(jobOf_[input.stage]);
        for (std::uint32_t p = 0; p < source.tasks; ++p) {
            const TaskNeeds needs = needsOf(flow_, source, p);
            MapReduceTask task{.stage = stage, .work = needs.work};
            for (const std::uint32_t dataset : needs.splits)
                if (flow_.datasets[dataset].sizes[p] > 0) task.reads.push_back(splitOf(dataset, p));
            for (const std::uint32_t dataset : source.chain)
                if (task.reads.empty() && task.wishes.empty()) task.wishes = placesOf(dataset, p);
            chain_.tasks.push_back(std::move(task));
        }
        return closeStage();
    }

    void addToCache(std::uint32_t parent) {
        MapReduceJob& job = chain_.jobs.back();
        if (ranges::find(job.parents, parent) != job.parents.end()) return;
        job.parents.push_back(parent);
        const StageRange writers = chain_.jobs[parent].tasks(chain_.jobs[parent].lastSide());
        for (std::uint32_t w = 0; w < writers.count; ++w) {
            const StageRange parts = chain_.tasks[writers.first + w].writes;
            for (std::uint32_t file = parts.first; file < parts.first + parts.count; ++file) {
                if (job.cacheBytes == 0 || chain_.files[file].bytes > chain_.files[job.cacheFile].bytes) job.cacheFile = file;
                job.cacheBytes += chain_.files[file].bytes;
            }
        }
    }

    std::uint32_t splitOf(std::uint32_t dataset, std::uint32_t partition) {
        const auto [at, isNew] = splits_.try_emplace({dataset, partition}, static_cast<std::uint32_t>(chain_.files.size()));
        if (isNew)
            chain_.files.push_back(
                {flow_.datasets[dataset].sizes[partition], settings_.replicas, {}, placesOf(dataset, partition)});
        return at->second;
    }

    [[nodiscard]] std::vector<NodeId> placesOf(std::uint32_t dataset, std::uint32_t partition) const {
        std::vector<NodeId> nodes;
        for (const std::string& name : flow_.datasets[dataset].placesOf(partition))
            if (const NodeId node = platform_.find(name); node.valid() && ranges::find(nodes, node) == nodes.end())
                nodes.push_back(node);
        return nodes;
    }

    std::uint32_t openStage(const std::string& name, MapReduceSide side) {
        std::string unique = name;
        for (std::uint32_t& uses = uses_[name]; !taken_.insert(unique).second;) unique = name + "-" + std::to_string(++uses + 1);
        names_.push_back(unique);
        chain_.stages.push_back(
            {static_cast<std::uint32_t>(chain_.jobs.size() - 1), side, {static_cast<std::uint32_t>(chain_.tasks.size()), 0}});
        return static_cast<std::uint32_t>(chain_.stages.size() - 1);
    }

    StageRange closeStage() {
        StageRange& tasks = chain_.stages.back().tasks;
        tasks.count = static_cast<std::uint32_t>(chain_.tasks.size()) - tasks.first;
        return tasks;
    }

    Result<TaskGraph> makeGraph() const {
        GraphBuilder builder;
        TaskAttributes row;
        row.cores = flow_.spec.taskCores;
        for (std::uint32_t t = 0; t < chain_.tasks.size(); ++t) {
            const MapReduceTask& task = chain_.tasks[t];
            row.kind = names_[task.stage];
            row.name = row.kind + "." + std::to_string(t - chain_.stages[task.stage].tasks.first);
            row.work = task.work + task.combineWork;
            builder.addTask(row);
        }
        for (const MapReduceFile& file : chain_.files) builder.addData("", file.bytes, file.writer);
        for (std::uint32_t t = 0; t < chain_.tasks.size(); ++t)
            for (const std::uint32_t file : chain_.tasks[t].reads) builder.addInput(TaskId(t), DataId(file));
        for (std::size_t j = 0; j < chain_.jobs.size(); ++j) {
            const MapReduceJob& job = chain_.jobs[j];
            const auto follows = [&](std::uint32_t earlier) {
                linkRanges(builder, chain_.jobs[earlier].tasks(chain_.jobs[earlier].lastSide()), job.maps);
            };
            if (job.reduces.count > 0) linkRanges(builder, job.maps, job.reduces);
            for (const std::uint32_t parent : job.parents) follows(parent);
            for (const std::uint32_t action : flow_.actions[actionOf_[j]].after) follows(chain_.lastJobs[action]);
        }
        return builder.build();
    }

    const Dataflow& flow_;
    const MapReduceSettings& settings_;
    const Platform& platform_;
    MapReduceChain chain_;
    std::vector<std::uint32_t> jobOf_;     // by stage of the dataflow: the job that stores it
    std::vector<std::uint32_t> actionOf_;  // by job: the first that needs it
    std::vector<std::string> names_;       // by stage of the chain
    std::set<std::string> taken_;
    std::map<std::string, std::uint32_t> uses_;
    std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> splits_;  // files by dataset and partition
};

}  // namespace

double MapReduceChain::readBytes(TaskId task) const {
    double bytes = 0;
    for (const std::uint32_t file : tasks[task.index()].reads) bytes += files[file].bytes;
    return bytes;
}

Result<MapReduceChain> chainOfJobs(std::shared_ptr<const Dataflow> flow, const MapReduceSettings& settings,
                                   const Platform& platform) {
    return MapReduceChainMaker(std::move(flow), settings, platform).make();
}

}  // namespace loom
