#include "core/features/dataflow/model/planned_files.h"

#include <functional>
#include <string>

#include "core/features/dataflow/model/dataflow.h"

namespace loom {

// explicitGraph() calls them DATASET.splitN and STAGE.partN.
PlannedFiles plannedFiles(const SystemJob& job, const TaskGraph& graph, const Platform& platform) {
    if (!job.has<Dataflow>() || !job.get<Dataflow>()) return {};
    const Dataflow& flow = **job.get<Dataflow>();
    std::map<std::string, PlannedFile, std::less<>> named;
    for (const Dataset& dataset : flow.datasets)
        for (std::uint32_t p = 0; dataset.isStored() && p < dataset.sizes.size(); ++p) {
            PlannedFile& file = named[dataset.name + ".split" + std::to_string(p)];
            for (const std::string& place : dataset.placesOf(p))
                if (const NodeId node = platform.find(place); node.valid()) file.places.push_back(node);
        }
    for (const DataflowStage& stage : flow.stages)
        for (std::uint32_t p = 0; stage.output == StageOutput::store && p < stage.tasks; ++p) {
            PlannedFile& file = named[stage.name + ".part" + std::to_string(p)];
            if (const std::uint32_t replicas = flow.actions[stage.action].replicas; replicas > 0) file.replicas = replicas;
        }
    PlannedFiles files;
    for (std::size_t d = 0; d < graph.dataCount(); ++d)
        if (const auto found = named.find(graph.dataName(DataId(d))); found != named.end())
            files.emplace(DataId(d), found->second);
    return files;
}

}  // namespace loom
