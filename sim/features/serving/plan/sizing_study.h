// The plan for a model server, from the request to the report.
#pragma once

#include "sim/features/planning/question/plan_request.h"
#include "sim/features/serving/plan/sizing.h"

namespace loom {

// An option of the planner for model servers, and the parameter of the workload that it gives; `benchmark` is a member of "plan".
struct ServingPlanOption {
    const char *name, *key, *help;
};
inline constexpr ServingPlanOption kServingPlanOptions[]{
    {"--rate", "rate", "requests per second; with any of these options a config.json is served, not trained"},
    {"--requests", "requests", "a trace or a benchmark result with the requests"},
    {"--concurrency", "concurrency", "users who each ask again as soon as they have an answer"},
    {"--prompt-tokens", "prompt", "mean length of a drawn prompt (default: 1024)"},
    {"--output-tokens", "output", "mean length of a drawn answer (default: 128)"},
    {"--quantization", "quantization", "number format of the weights, such as fp8 (default: the model's)"},
    {"--benchmark", "benchmark", "a result of vLLM's or SGLang's benchmark to calibrate on"},
};

struct SizingStudy {
    Sizing sizing{};
    Report report{};
    bool holds = true;  // no check contradicts the answer
};

bool hasServingGoal(const PlanRequest& request);
// A transformer is served if the request has an option for serving, or a number of GPUs and a goal for serving.
bool asksForSizing(const PlanRequest& request, const ScenarioFile& file);
// Puts the request's options for serving into the workload. They turn a transformer's training into requests to that model.
Status applyServingOptions(const PlanRequest& request, ScenarioFile& file);
// `file` need not resolve. Its key "plan" gets the question.
// `preview` gets a first estimate.
Result<SizingStudy> studySizing(const PlanRequest& request, ScenarioFile& file, PlanHost& host,
                                const Function<void(const Message&)>& preview = {});

}  // namespace loom
