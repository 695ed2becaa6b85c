#include "core/workloads/system_job.h"

#include "core/features/dataflow/model/explicit_graph.h"

namespace loom {

bool SystemJob::has(JobFormKind kind) const {
    const bool forms[]{ranks.exists(),   training.exists(), labels.exists(), circuits.exists(), stream.exists(),
                       serving.exists(), dataflow.exists(), calls.exists(),  vertices.exists(), tasks.exists()};
    return forms[static_cast<std::size_t>(kind)];
}

bool namesJobFile(std::string_view text) {
    return text.substr(0, text.find('[')).find_first_of("./\\") != std::string_view::npos;
}

SystemJob jobOfDataflow(JobForm<Dataflow> dataflow) {
    SystemJob job;
    job.dataflow = dataflow;
    job.tasks = JobForm<TaskGraph>([dataflow = std::move(dataflow)]() -> JobForm<TaskGraph>::Made {
        const JobForm<Dataflow>::Made flow = dataflow.get();
        if (!flow) return flow.error();
        Result<TaskGraph> graph = explicitGraph(**flow);
        if (!graph) return graph.error();
        return std::make_shared<const TaskGraph>(std::move(*graph));
    });
    return job;
}

SystemJob jobOfRanks(std::shared_ptr<const RankJob> ranks) { return {.ranks = JobForm<RankJob>(std::move(ranks))}; }

SystemJob jobOfTraining(std::shared_ptr<const TrainingJob> training) {
    return {.training = JobForm<TrainingJob>(std::move(training))};
}

SystemJob jobOfLabels(std::shared_ptr<const LabelJob> labels) { return {.labels = JobForm<LabelJob>(std::move(labels))}; }

}  // namespace loom
