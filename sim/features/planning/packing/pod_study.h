// The plan for a list of Kubernetes pods, which packs them on nodes and simulates nothing.
#pragma once

#include <cstdint>

#include "sim/features/planning/question/plan_request.h"
#include "sim/features/planning/words/plan_summary.h"

namespace loom {

struct PodStudy {
    // The answer's sentences, the tables, and the notes. It is empty if the question is for a simulation: the workload is no list
    // of pods, its pods have finished, or more is asked than how many nodes hold them.
    Report report{};
    PlanSummary summary{};
    bool met = false;
    std::uint32_t nodes = 0;
    PlanKeys keys{};  // the question and the answer, to be kept
    Messages warnings{};
};

// By the beginning of the workload's file.
bool namesPodList(const ScenarioFile& file);
// `file` has the request's overrides. After a cancel the result is the best so far.
Result<PodStudy> studyPods(const PlanRequest& request, const ScenarioFile& file, const Progress& progress);

}  // namespace loom
