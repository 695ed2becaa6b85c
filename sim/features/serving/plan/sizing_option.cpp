#include "sim/features/serving/plan/sizing_option.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

#include "core/base/units.h"
#include "core/features/serving/model/serving_cluster.h"
#include "core/features/serving/model/serving_formulas.h"
#include "core/features/serving/system/serving_plan.h"
#include "core/io/report/write_data.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/serving/plan/load_curve.h"
#include "sim/features/serving/plan/serving_fit.h"
#include "sim/features/serving/plan/serving_goal.h"
#include "sim/features/serving/plan/vllm_launch.h"

namespace loom {

namespace {

// The overhead of a request belongs to the engine, and the other constants to the benchmark's GPU and split.
std::vector<ServingFit::Constant> fittedConstantsFor(const SizingQuestion& question, const SizingOption& option) {
    std::vector<ServingFit::Constant> constants;
    if (question.fit == nullptr) return constants;
    const ServingFit& fit = *question.fit;
    const bool hasItsSplit = option.tensor == fit.conditions.tensor && option.gpusOfReplica == fit.conditions.gpus;
    const double ofStep = !question.isFittedOn(option.offer) ? 0 : hasItsSplit ? fit.weight : fit.leastWeight;
    for (const auto& [name, before, value] : fit.constants)
        if (const double weight = name == "requestOverhead" ? fit.weight : ofStep; weight > 0)
            constants.push_back({name, before, std::lerp(before, value, weight)});
    return constants;
}

// A lower bound of a latency metric: each request is alone, finds its whole prefix cached, and decodes at the length of its
// prompt. It is 0 for other metrics.
double latencyOfIdleReplica(const std::string& metric, const ReplicaSetup& setup, const ServingJob& job) {
    const bool isFirst = metric.ends_with("Ttft"), isWhole = metric.ends_with("Latency");
    if (metric.ends_with("Itl")) return setup.step.seconds({.decodes = 1});
    if (!isFirst && !isWhole && !metric.ends_with("Tpot")) return 0;
    std::vector<double> times;
    for (const ServingRequest& request : job.requests) {
        const double prompt = request.promptTokens, context = setup.settings.cache.kept(prompt);
        const double tokens = std::max(1.0, prompt - static_cast<double>(request.prefixIdCount) * job.prefixBlockTokens);
        const double decode = isFirst ? 0 : setup.step.seconds({.decodes = 1, .contextTokens = context});
        if (isFirst || isWhole)
            times.push_back(setup.step.seconds({0, 0, 1, tokens, tokens, tokens * setup.settings.cache.attended(prompt) / 2}) +
                            (request.outputTokens - 1) * decode);
        else if (request.outputTokens > 1)
            times.push_back(decode);
    }
    if (metric.starts_with("system.mean")) return mean(times);
    constexpr std::string_view kPrefix = "system.p";  // as in "system.p99Ttft"
    const bool isPercentile = metric.starts_with(kPrefix);
    return lowerQuantile(std::move(times), isPercentile ? settingNumber(metric.substr(kPrefix.size(), 2)) / 100 : 1);
}

Status examineSizingOption(const SizingQuestion& question, const ServingPlan& varied, const Spec& variedSystem,
                           SizingOption& option) {
    const ServingJob& job = *varied.job;
    option.gpusOfReplica = varied.setup.gpus();
    Spec system = variedSystem, platform = std::get<Spec>(question.plan.subject->file->platform);
    platform.set("gpu", option.offer.gpu);
    for (const ServingFit::Constant& constant : fittedConstantsFor(question, option))
        system.set(constant.name, settingText(constant.value));
    const Result<ReplicaSetup> setup = replicaSetupFor(system, job, *gpuClusterOf(platform));
    if (!setup)
        return failure("the weights (%1) leave no room for the KV cache",
                       {bytesText(varied.setup.weightBytesOnGpu * varied.setup.gpus())});
    const ServingRequest& longest = *std::ranges::max_element(
        job.requests, {}, [](const ServingRequest& request) { return request.promptTokens + request.outputTokens; });
    if (!Replica(setup->settings).canServe({.prompt = longest.promptTokens, .output = longest.outputTokens}))
        return failure("the KV cache is too small for a request of %1 tokens", {longest.promptTokens + longest.outputTokens});
    if (const std::optional<RooflineStep>& step = setup->step.roofline)
        if (Status loads = checkVllmSplit(*step); !loads) return loads;
    option.leastReplicas = varied.settings.prefillReplicas + 1;
    if (const std::uint32_t needed = option.leastReplicas * option.gpusOfReplica; question.gpus > 0 && needed > question.gpus) {
        option.excess = static_cast<double>(needed) / question.gpus;
        return failure("it needs %1 GPUs", {needed});
    }
    option.slowdown = setup->step.slowdown;
    for (const PlanGoal& goal : question.plan.goals) {
        const double least = latencyOfIdleReplica(goal.measure.name, *setup, job);
        if (least <= option.excess * goal.limit) continue;
        option.excess = least / goal.limit;
        if (option.excess <= 1) continue;
        option.verdict = SizingVerdict::tooSlow;
        option.obstacle =
            Message("even without queueing, the %1 is at least %2", {servingMeasurePhrase(goal.measure), formatDuration(least)});
    }
    // As in processor sharing, latencies grow as 1 / (1 - utilisation).
    const ServingEstimate alone = estimateServing(*setup, job, 1);
    const double rate = offeredRateOf(job);
    option.estimate = (rate > 0 ? rate / alone.capacity : job.concurrency / alone.fullBatch) / std::max(0.05, 1 - option.excess);
    const std::uint32_t replicas = question.gpus / option.gpusOfReplica;
    option.places = static_cast<double>(setup->settings.maxNumSeqs) * setup->settings.ranks;
    option.load = replicas * (job.concurrency > 0 ? alone.fullBatch / 4 : alone.capacity) * std::max(0.05, 1 - option.excess);
    return Done{};
}

// One for each offer.
std::vector<SizingOption> sizingOptionsAt(const SizingQuestion& question, const PlanPoint& varied,
                                          const std::vector<GpuOffer>& offers) {
    const Scenario& roomy = *question.plan.subject->scenario;
    const Result<ScenarioFile> file = ScenarioVariation(roomy.file).with(varied);
    const Result<ScenarioPtr> scenario = file ? resolveScenario(*file, roomy) : file.error();
    const auto* plan = scenario ? static_cast<const ServingPlan*>((*scenario)->system.get()) : nullptr;
    const auto tensor = static_cast<std::uint32_t>(quantityAt(varied, kSizingTensorPath, Dimension::number, 1));
    std::vector<SizingOption> options;
    for (const GpuOffer& offer : offers) {
        SizingOption& option = options.emplace_back(SizingOption{offer, varied, tensor, tensor});
        const Status fits = plan != nullptr ? examineSizingOption(question, *plan, *file->system, option) : scenario.error();
        if (fits) continue;
        option.verdict = SizingVerdict::cannotRun;
        option.obstacle = fits.error().cause;
    }
    return options;
}

}  // namespace

std::uint32_t SizingQuestion::requestsFor(double load) const {
    constexpr double kMaxRequests = 100'000, kRequestsOfUser = 10, kLeastRequestsOfUser = 2;
    const auto rounded = [](double value) { return static_cast<std::uint32_t>(std::lround(value)); };
    if (job->concurrency > 0)
        return rounded(std::max(kLeastRequestsOfUser * load, std::min(kRequestsOfUser * load, kMaxRequests)));
    const double count = std::max(leastRequests, std::min(load * leastSeconds, kMaxRequests));
    return count < 1000 ? rounded(count) : 100 * rounded(count / 100);
}

std::vector<SizingOption> sizingOptionsOf(const SizingQuestion& question, const Progress& progress) {
    std::vector<SizingOption> options;
    for (std::size_t cell = 0; cell < question.plan.cellCount() && !progress.cancelled(); ++cell) {
        const PlanPoint varied = question.plan.varied(cell);
        const bool addsExperts =
            cell % 2 == 1 && varied.back().path == kSizingExpertPath && question.plan.axes.back().values.size() == 2;
        // On one GPU, expert parallelism changes nothing.
        for (SizingOption& option : sizingOptionsAt(question, varied, question.market.offers))
            if (!addsExperts || option.gpusOfReplica > 1) options.push_back(std::move(option));
    }
    return options;
}

std::vector<SizingOption> widerOptionsOf(const SizingQuestion& question, const std::vector<GpuOffer>& offers,
                                         const Progress& progress) {
    const std::string& path = question.widenedPath;
    const auto sizeAt = [](const PlanPoint& point, std::string_view of) {
        return std::lround(quantityAt(point, of, Dimension::number, 1));
    };
    const auto widest = sizeAt(question.plan.varied(question.plan.cellCount() - 1), path);
    std::vector<SizingOption> options;
    for (std::size_t cell = 0; !path.empty() && !offers.empty() && cell < question.plan.cellCount(); ++cell) {
        PlanPoint varied = question.plan.varied(cell);
        if (sizeAt(varied, path) != widest) continue;
        std::vector<int> found(offers.size());
        while (!progress.cancelled() &&
               2 * sizeAt(varied, kSizingTensorPath) * sizeAt(varied, kSizingDataPath) <= kWidestReplica) {
            varied = changedPoint(varied, {{path, std::to_string(2 * sizeAt(varied, path))}});
            std::vector<SizingOption> wider = sizingOptionsAt(question, varied, offers);
            for (std::size_t i = 0; i < wider.size(); ++i)
                if (wider[i].verdict == SizingVerdict::dearer && found[i]++ < 2) options.push_back(std::move(wider[i]));
        }
    }
    return options;
}

PlanPoint pointOfFleet(const SizingQuestion& question, const SizingOption& option, std::uint32_t replicas) {
    const std::uint32_t gpus = option.gpusOfReplica, full = GpuCluster{}.gpus,
                        inServer = gpus <= full ? gpus : std::gcd(gpus, full);
    Spec platform = std::get<Spec>(question.plan.subject->file->platform);
    platform.set("gpu", option.offer.gpu);
    platform.set("servers", std::to_string(replicas * (gpus / inServer)));
    platform.set("gpus", std::to_string(inServer));
    PlanPoint point = changedPoint({{"platform", platform.text()}, {"system.replicas", std::to_string(replicas)}}, option.varied);
    for (const ServingFit::Constant& constant : fittedConstantsFor(question, option))
        point.push_back({"system." + constant.name, settingText(constant.value)});
    if (option.load > 0) {
        const bool countsUsers = question.job->concurrency > 0;
        point.push_back({"workload.rate", settingText(countsUsers ? 0 : option.load)});
        point.push_back({"workload.concurrency", settingText(countsUsers ? std::ceil(option.load) : 0)});
        point.push_back({"workload.minCount", std::to_string(question.requestsFor(option.load))});
    }
    return option.slowdown == 1 ? point : changedPoint(point, {{"system.slowdown", settingText(option.slowdown)}});
}

Result<ScenarioFile> scenarioOfSizing(const SizingQuestion& question, const SizingOption& option) {
    const PlanPoint point = pointOfFleet(question, option, std::max(option.replicas, option.leastReplicas));
    const ReportValue row = ReportValue::object({{"on", option.offer.gpu}, {"perHour", option.offer.price}});
    const ReportValue prices = ReportValue::object(
        {{"currency", question.market.currency}, {"example", question.market.areAssumed}, {"nodes", ReportValue::list({row})}});
    return scenarioOfRun(*question.plan.subject, changedPoint(point, {{"prices", writeJson(prices)}}), 0);
}

}  // namespace loom
