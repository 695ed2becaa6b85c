// What the planner for model servers is asked: the requests, the latency goals, and the GPUs with their prices.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "sim/features/serving/plan/gpu_offers.h"

namespace loom {

struct ServingFit;
struct ServingJob;

inline constexpr const char* kSizingExpertPath = "system.enableExpertParallel";
inline constexpr const char* kSizingTensorPath = "system.tensorParallelSize";

struct SizingQuestion {
    // The goals, the share of the runs that must meet them and the currency; its axes are what is varied besides the GPU. The
    // subject's file has the platform gpu-cluster and no prices. Its scenario has GPUs of unlimited memory and is never run.
    PlanQuestion plan{};
    std::shared_ptr<const ServingJob> job{};
    GpuOffers market{};
    bool hasDataSheet = false;                // the platform describes a GPU of its own, which is the only offer
    bool isSteady = false;                    // the requests are a sample of a lasting load, with which a fleet must keep up
    std::shared_ptr<const ServingFit> fit{};  // null if nothing was fitted
    std::string fittedGpu{};
    std::uint32_t fittedTensor = 0;  // 0 if the benchmark had data-parallel ranks that the plan lacks
    Messages warnings{};

    [[nodiscard]] bool isFittedOn(const GpuOffer& offer) const { return fit != nullptr && offer.gpu == fittedGpu; }
};

bool asksAboutServing(const ScenarioFile& file);
// Reads the members goals, deadline, price, gpuPrices, currency, vary, share, nights and benchmark of the key "plan". An error's
// place is the member's name. It reads the job's files, and fits the model to the first `fitShare` of a benchmark.
Result<SizingQuestion> sizingQuestionOf(const PlanKeys& keys, const ScenarioFile& file, const Progress& progress,
                                        double fitShare = 1.0 / 3);

}  // namespace loom
