// The answer and the tables of a plan for training, as people read them on the command line and in the window.
#pragma once

#include <cstdint>
#include <vector>

#include "core/io/report/report.h"
#include "sim/features/training/plan/training_plan.h"

namespace loom {

// `option` is the answer or another size of the plan's frontier. The evidence stands in the details.
ReportSection describeTraining(const TrainingPlan& plan, const TrainingOption& option);

// The rows of trainingFactsTable(), each with a name and a sentence.
enum class TrainingFact : std::uint8_t { model, cluster, split, memory, steps, speed, stops, cost };
ReportTable trainingFactsTable(const TrainingPlan& plan, const TrainingOption& option);
ReportTable trainingSharesTable(const TrainingOption& option);
// These two have the keys of the JSON.
ReportTable trainingLeversTable(const TrainingPlan& plan);
ReportTable trainingSparesTable(const TrainingPlan& plan);

// The sizes of the frontier from the answer's GPUs divided by `fewer` to its GPUs times `more`.
std::vector<TrainingOption> sizesNearAnswer(const TrainingPlan& plan, double fewer, double more);
ReportTable trainingSizesTable(const TrainingPlan& plan, const std::vector<TrainingOption>& sizes);

}  // namespace loom
