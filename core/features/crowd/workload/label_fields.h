// Declares a workload that is a recorded set of labels, or a model's predictions: {"labels": "birds.csv"}.
#pragma once

#include <string>

#include "core/workloads/generator.h"
#include "core/workloads/job_description.h"

namespace loom {

void describeLabelJob(Fields& f, JobPointer& job);
// See JobKind::ofFile. The file may hold a label set or predictions.
JobPointer labelJobOfFile(const std::string& written, const std::string& path);
JobDefaults labelJobDefaults();

// Says who answers on the platform, if it has people. `job` may be null; see JobDescription::mayNameNodesOf() for `mayNameNodes`.
void addCrowdModels(const Platform& platform, const SystemJob* job, bool mayNameNodes, Messages& out);

Generator labellingGenerator();
Generator digitsGenerator();

}  // namespace loom
