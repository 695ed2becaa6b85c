#include <cmath>

#include "app/cli/cli_feature.h"
#include "app/cli/feature_parts.h"
#include "app/features/training/cli/plan_training.h"
#include "core/features/training/model/training_job.h"
#include "core/features/training/model/transformer.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace cli {

namespace {

void addModelFacts(const Scenario& scenario, JobFacts& facts) {
    if (!scenario.job->has<TrainingJob>()) return;
    const std::shared_ptr<const TrainingJob> job = *scenario.job->get<TrainingJob>();
    const auto* model = std::get_if<Transformer>(&job->model);
    if (model == nullptr) return;
    facts.figures = {{"ranks", static_cast<double>(scenario.graph->taskCount())},
                     {"transformerWeights", std::round(totalWeights(*model))},
                     {"activeWeights", std::round(activeWeights(*model))},
                     {"layers", model->layers},
                     {"width", model->width},
                     {"heads", model->heads},
                     {"experts", model->experts},
                     {"sequence", model->sequence}};
}

}  // namespace

}  // namespace cli

CliFeature trainingCliFeature() {
    CliFeature feature;
    feature.addJobFacts = cli::addModelFacts;
    feature.of<cli::CommandPlanner>() = cli::trainingCommandPlanner();
    return feature;
}

}  // namespace loom
