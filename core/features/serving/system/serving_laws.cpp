#include "core/features/serving/system/serving_laws.h"

#include <algorithm>
#include <cmath>

#include "core/features/serving/model/serving_formulas.h"

namespace loom {

namespace {

// The assumption that matters most among those which the scenario breaks; may be empty.
Message servingFormulaNote(const ServingPlan& plan, const ServingEstimate& estimate) {
    const ServingJob& job = *plan.job;
    if (plan.setup.settings.cache.prefixCaching && !job.prefixIds.empty()) return Text("The formulas ignore the prefix cache.");
    if (estimate.regime == ServingEstimate::Regime::closedLoop) return {};
    if (estimate.regime == ServingEstimate::Regime::overloaded)
        return job.requests.size() > 1
                   ? Message("Requests arrive faster than they are answered, so the latency grows with their number.")
                   : Message();
    if (!job.poissonRate) return Text("The formulas assume Poisson arrivals; bursts make requests wait longer.");
    if (job.meanRate() > 0.85 * estimate.capacity) return Text("The load is so near the capacity that the formulas are rough.");
    if (plan.replicas.size() > 1 && plan.settings.router != RoutingPolicy::random)
        return Text("The formulas assume a random router; a better one makes requests wait less.");
    return {};
}

}  // namespace

std::vector<ExpectedFigure> servingLaws(const ServingPlan& plan) {
    std::vector<ExpectedFigure> all;
    const auto add = [&](const char* name, double value, const Message& formula, const char* source = "") {
        all.push_back({{name, value}, formula, source, {}});
    };
    ReplicaSetup setup = plan.setup;
    ReplicaSettings& limits = setup.settings;
    if (plan.hasTokens() && limits.cache.blocks < kUnlimitedKvBlocks)
        add("cacheTokens", static_cast<double>(limits.cache.blocks) * limits.cache.blockSize,
            Message("%1 / %2 per token", {formatQuantity(plan.cacheCapacity(), Dimension::bytes),
                                          formatQuantity(setup.kvBytesPerToken, Dimension::bytes)}));
    if (plan.settings.prefillReplicas > 0 || (plan.hasTokens() && limits.staticBatching)) return all;

    limits.maxNumSeqs = std::clamp(plan.settings.maxOngoingRequests / limits.ranks, 1U, limits.maxNumSeqs);
    const ServingEstimate estimate = estimateServing(setup, *plan.job, plan.replicas.size());
    if (!std::isfinite(estimate.capacity + estimate.latency)) return all;  // steps that take no time
    const bool isSteady = estimate.regime == ServingEstimate::Regime::steady;
    add("capacity", estimate.capacity, Text("replicas × full batch / time in the batch"), "Little 1961");
    add("meanBatch", estimate.batch,
        isSteady ? Text("arrival rate × time in the batch, while busy") : Text("the largest possible batch"), "Little 1961");
    if (plan.hasTokens()) {
        add("meanTtft", estimate.firstToken, Text("queue time + prefill"));
        if (estimate.latency > estimate.firstToken) add("meanTpot", estimate.timePerToken, Text("the step of the mean batch"));
    }
    if (estimate.regime == ServingEstimate::Regime::closedLoop)
        add("meanLatency", estimate.latency, Text("users / throughput"), "Little 1961");
    else if (!isSteady)
        add("meanLatency", estimate.latency, Text("time in the batch + half the last request's wait"));
    else if (plan.hasTokens())
        add("meanLatency", estimate.latency, Text("TTFT + (output tokens − 1) × TPOT"));
    else
        add("meanLatency", estimate.latency, Text("queue with batch service"), "Inoue 2021");
    all.back().note = servingFormulaNote(plan, estimate);
    return all;
}

}  // namespace loom
