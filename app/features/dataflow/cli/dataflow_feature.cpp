#include <cmath>

#include "app/cli/cli_feature.h"
#include "app/cli/feature_parts.h"
#include "core/features/dataflow/model/dataflow.h"
#include "core/features/dataflow/workload/dataflow_fields.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace cli {

namespace {

// Of a job that is written as a dataflow. One with further forms only derives its dataflow from them.
void addDataflowFacts(const Scenario& scenario, JobFacts& facts) {
    if (!scenario.job->has<Dataflow>() || scenario.job->forms.size() > 1) return;
    const JobForm<Dataflow>::Made made = scenario.job->get<Dataflow>();
    if (!made) return;
    const Dataflow& flow = **made;
    double input = 0, shuffled = 0, stored = 0;
    for (const Dataset& dataset : flow.datasets) input += dataset.isStored() ? dataset.totalBytes : 0;
    for (const DataflowStage& stage : flow.stages) {
        shuffled += stage.output == StageOutput::shuffle ? stage.outputBytes : 0;
        stored += stage.output == StageOutput::store ? stage.outputBytes : 0;
    }
    facts.figures = {{"jobs", static_cast<double>(flow.actions.size())},
                     {"stages", static_cast<double>(flow.stages.size())},
                     {"inputBytes", std::round(input)},
                     {"shuffleBytes", std::round(shuffled)},
                     {"outputBytes", std::round(stored)}};
}

// A dataflow stays one, so that every system can run the file.
std::optional<WrittenJob> writtenDataflow(const SystemJob& job) {
    if (!job.has<Dataflow>()) return {};
    const JobForm<Dataflow>::Made flow = job.get<Dataflow>();
    if (!flow) return {};
    return WrittenJob{{describeDataflow((*flow)->spec)}, (*flow)->tasks};
}

}  // namespace

}  // namespace cli

CliFeature dataflowCliFeature() {
    CliFeature feature;
    feature.addJobFacts = cli::addDataflowFacts;
    feature.writeJob = cli::writtenDataflow;
    return feature;
}

}  // namespace loom
