#include "core/scenario/cluster/fold_cores.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/ranges.h"
#include "core/model/graph/graph_builder.h"

namespace loom {

namespace {

constexpr Text kWiderThanNodes("%1 %plural{task asks|tasks ask}1 for more cores than any node has");
constexpr Text kWiderThanCluster("%1 %plural{task asks|tasks ask}1 for more cores than there are");
constexpr Text kTooManyGpus("%1 %plural{job asks|jobs ask}1 for more GPUs than fit");
constexpr Text kGpusWithoutCores("%1 %plural{job asks|jobs ask}1 for more GPUs than the GPU nodes have cores for");

// What recorded tasks can ask of a platform.
class RoomForTasks {
public:
    RoomForTasks(const Platform& platform, TaskOrigin origin, SlotScale slots, std::uint32_t wholeUpTo)
        : logged_(origin != TaskOrigin::workflow),
          gpusInParts_(logged_ && !platform.sharesCores()),
          inParts_(origin == TaskOrigin::wideJobs && !platform.sharesCores()),
          widest_(std::min(widestNode(platform), inParts_ ? wholeUpTo : UINT32_MAX) * slots.perCore),
          all_(platform.totalCores() * slots.perCore) {
        for (std::size_t i = 0; i < platform.nodeCount(); ++i) {
            const NodeInfo& node = platform.node(NodeId(i));
            const auto gpu = ranges::find(node.accelerators, "gpu", &AcceleratorInfo::kind);
            const bool hasGpus = gpu != node.accelerators.end();
            ++nodes_[{node.cores * slots.perCore, hasGpus ? gpu->count * slots.perDevice : 0, node.memory}];
            if (hasGpus && (gpuSpeed_ == 0 || gpu->speed < gpuSpeed_)) gpuSpeed_ = gpu->speed;
        }
    }

    [[nodiscard]] bool takesAsItIs(const TaskGraph& graph, TaskId task) const {
        if (logged_ && !graph.accelerator(task).empty()) return false;
        return graph.cores(task) <= widest_ && holds(graph.terms(task).parts, graph.cores(task), false);
    }

    void fit(TaskAttributes& task) {
        const bool onGpus = logged_ && !task.accelerator.empty();
        if (onGpus && holds(task.terms.parts, task.cores, true)) {
            task.work *= gpuSpeed_ / kRecordedSpeed;  // the recorded time is that on the slowest GPU
            std::uint32_t& together = task.terms.partsPerNode;
            spread += together > 1 && !holdsTogether(task) ? 1 : 0;
            while (together > 1 && (task.terms.parts % together != 0 || !holdsTogether(task))) --together;
            return;
        }
        if (onGpus) {
            task.terms.partsPerNode = 1;
            task.accelerator.clear();
            ++(holds(task.terms.parts, 1, true) ? shortOfCores : withoutGpus);
        } else if (task.cores <= widest_ && holds(task.terms.parts, task.cores, false)) {
            return;
        }
        const std::uint64_t cores = std::uint64_t{task.cores} * task.terms.parts;
        folded += cores > (inParts_ ? all_ : widest_) ? 1 : 0;
        task.memory *= task.terms.parts;
        task.terms.parts = 1;
        task.cores = static_cast<std::uint32_t>(std::min<std::uint64_t>(cores, widest_));
        if (!inParts_ || cores <= widest_) return;
        // One core a part, with its share of the memory.
        task.terms.parts = static_cast<std::uint32_t>(std::min<std::uint64_t>(cores, all_));
        task.memory /= static_cast<double>(cores);
        task.cores = 1;
    }

    [[nodiscard]] bool inParts() const { return inParts_; }

    std::size_t folded = 0, withoutGpus = 0, shortOfCores = 0, spread = 0;

private:
    static constexpr double kRecordedSpeed = 1e9;  // flop/s at which imported runtimes are true

    [[nodiscard]] bool holds(std::uint32_t parts, std::uint32_t cores, bool withGpus) const {
        if (parts == 1 && !withGpus) return true;
        if (parts > 1 && !(withGpus ? gpusInParts_ : inParts_)) return false;
        std::uint64_t room = 0;
        for (const auto& [shape, count] : nodes_) room += count * std::min(shape.cores / cores, withGpus ? shape.gpus : shape.cores);
        return room >= parts;
    }

    [[nodiscard]] bool holdsTogether(const TaskAttributes& task) const {
        std::uint64_t room = 0;
        for (const auto& [shape, count] : nodes_) {
            double parts = std::min(shape.cores / task.cores, shape.gpus);
            if (shape.memory > 0 && task.memory > 0) parts = std::min(parts, shape.memory / task.memory);
            room += count * task.terms.partsTaken(static_cast<std::uint32_t>(parts));
        }
        return room >= task.terms.parts;
    }

    struct NodeShape {
        std::uint32_t cores, gpus;
        double memory;  // B; 0: unlimited
        auto operator<=>(const NodeShape&) const = default;
    };

    bool logged_, gpusInParts_, inParts_;
    std::uint32_t widest_, all_;
    std::map<NodeShape, std::uint64_t> nodes_;  // how many there are of each
    double gpuSpeed_ = 0;
};

Message foldedWarning(std::size_t folded, bool spansNodes) {
    return Message(
        "%1; %2",
        {Message(spansNodes ? kWiderThanCluster : kWiderThanNodes, {folded}),
         Message("%plural{it|each}1 takes %select{a whole node|all of them}2 for the recorded time", {folded, spansNodes})});
}

}  // namespace

bool tellsOfNarrowNodes(const Message& warning) { return warning.contains(kWiderThanNodes); }
bool tellsOfMissingCores(const Message& warning) { return tellsOfNarrowNodes(warning) || warning.contains(kWiderThanCluster); }
bool tellsOfMissingGpus(const Message& warning) { return warning.contains(kTooManyGpus) || warning.contains(kGpusWithoutCores); }

std::uint32_t widestNode(const Platform& platform) {
    std::uint32_t cores = 0;
    for (std::size_t i = 0; i < platform.nodeCount(); ++i) cores = std::max(cores, platform.node(NodeId(i)).cores);
    return cores;
}

std::uint32_t widestWholeJob(const Platform& platform, std::uint32_t recordedNode) {
    const std::uint32_t widest = widestNode(platform);
    std::uint32_t narrowest = widest;
    for (std::size_t i = 0; i < platform.nodeCount(); ++i)
        if (platform.computes(NodeId(i))) narrowest = std::min(narrowest, platform.node(NodeId(i)).cores);
    return std::clamp(recordedNode, narrowest, widest);
}

bool foldsByWidthAlone(const TaskGraph& graph, const Platform& platform, TaskOrigin origin) {
    if (origin != TaskOrigin::wideJobs || platform.sharesCores() || !graph.distinctTerms().empty()) return false;
    const std::uint32_t slots = platform.totalCores() * graph.slotScale().perCore;
    for (std::size_t i = 0; i < graph.taskCount(); ++i)
        if (graph.cores(TaskId(i)) > slots || !graph.accelerator(TaskId(i)).empty()) return false;
    return true;
}

std::shared_ptr<const TaskGraph> foldCores(const TaskGraph& graph, const Platform& platform, TaskOrigin origin,
                                           Messages& warnings, std::uint32_t wholeUpTo) {
    RoomForTasks room(platform, origin, graph.slotScale(), wholeUpTo);
    bool fits = true;
    for (std::size_t i = 0; i < graph.taskCount() && fits; ++i) fits = room.takesAsItIs(graph, TaskId(i));
    if (fits) return nullptr;

    Result<TaskGraph> built = withChangedTasks(graph, [&](TaskId, TaskAttributes& task) { room.fit(task); });
    if (!built) return nullptr;  // the same structure was built before; were it refused, the checks that follow say so
    if (room.folded > 0) warnings.push_back(foldedWarning(room.folded, room.inParts()));
    if (room.spread > 0)
        warnings.push_back(
            Message("%1 %plural{job asks for more GPUs, cores or memory on a node than fit; it is|jobs ask for more GPUs, cores "
                    "or memory on a node than fit; they "
                    "are}1 spread over more nodes",
                    {room.spread}));
    const auto warnOfLostGpus = [&](std::size_t jobs, const Text& cause) {
        if (jobs == 0) return;
        warnings.push_back(Message(
            "%1; %2", {Message(cause, {jobs}), Message("%plural{it runs|they run}1 without any for the recorded time", {jobs})}));
    };
    warnOfLostGpus(room.withoutGpus, kTooManyGpus);
    warnOfLostGpus(room.shortOfCores, kGpusWithoutCores);
    return std::make_shared<const TaskGraph>(std::move(*built));
}

}  // namespace loom
