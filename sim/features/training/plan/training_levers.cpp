#include "sim/features/training/plan/training_levers.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

// `factor` is 2 for the better and 1/2 for the worse. False where the lever does not apply.
bool pullTrainingLever(TrainingQuestion& question, const ParallelSplit& split, TrainingLever lever, double factor) {
    Gpu& gpu = question.cluster.gpu;
    TrainingMethod& method = question.wishes.method;
    InterruptionModel& stops = question.stops;
    const auto scale = [factor](double& value) { return (value *= factor) > 0; };
    const auto scaleCount = [factor](std::optional<std::uint32_t>& value, std::uint32_t now) {
        value = static_cast<std::uint32_t>(now * factor);
        return *value > 0;
    };
    switch (lever) {
        case TrainingLever::efficiency:
            method.efficiency = std::min(1.0, method.efficiency.value_or(gpu.sustainedEfficiency) * (factor > 1 ? 1.2 : 0.8));
            return true;
        case TrainingLever::precision:
            method.eightBits = !method.eightBits;
            return method.eightBits == (factor > 1);
        case TrainingLever::network:
            return scale(gpu.port);
        case TrainingLever::inside:
            return scale(gpu.inside);
        case TrainingLever::memoryBandwidth:
            return scale(gpu.memoryBandwidth);
        case TrainingLever::memory:
            return scale(gpu.memory);
        case TrainingLever::microBatch:
            return scaleCount(question.wishes.microBatch, split.microBatch);
        case TrainingLever::batch:
            return question.job.tokens && scaleCount(question.job.batch, split.batch);
        case TrainingLever::stops:
            return scale(stops.serverMttf);
        case TrainingLever::save:
            return (stops.save /= factor) > 0 && stops.serverMttf > 0;
        case TrainingLever::restart:
            break;
    }
    return (stops.restart /= factor) > 0 && stops.serverMttf > 0;
}

}  // namespace

std::vector<TrainingShare> trainingSharesOf(const TrainingOption& option) {
    using enum TrainingTerm;
    const StepTerms& terms = option.step.terms;
    const Goodput& goodput = option.goodput;
    std::vector<TrainingShare> shares{
        {products, terms.products},     {attention, terms.attention}, {elementwise, terms.elementwise},
        {recomputed, terms.recomputed}, {tensor, terms.tensor},       {context, terms.context},
        {expert, terms.expert},         {bubble, terms.bubble},       {borders, terms.borders},
        {gradients, terms.gradients},   {optimiser, terms.optimiser}};
    for (TrainingShare& each : shares) each.share *= goodput.useful / option.step.time;
    shares.insert(
        shares.end(),
        {{repeated, goodput.repeated}, {saving, goodput.saving}, {restarting, goodput.restarting}, {waiting, goodput.waiting}});
    ranges::erase_if(shares, [](const TrainingShare& each) { return each.share <= 0; });
    stableSort(shares, std::greater{}, &TrainingShare::share);
    return shares;
}

std::vector<TrainingSensitivity> trainingSensitivitiesOf(const TrainingQuestion& question, const TrainingOption& option) {
    const auto timeRatio = [&](TrainingLever lever, double factor) -> std::optional<double> {
        TrainingQuestion changed = question;
        if (!pullTrainingLever(changed, option.setup.split, lever, factor)) return std::nullopt;
        const Result<TrainingOption> other = trainingOptionOn(changed, option.gpus(), question.gpus.has_value());
        return other ? std::optional(other->time / option.time) : std::nullopt;
    };
    std::vector<TrainingSensitivity> all;
    for (int index = 0; index <= static_cast<int>(TrainingLever::restart); ++index) {
        const auto lever = static_cast<TrainingLever>(index);
        const TrainingSensitivity each{lever, timeRatio(lever, 2), timeRatio(lever, 0.5)};
        if (each.better || each.worse) all.push_back(each);
    }
    stableSort(all, std::greater{}, [](const TrainingSensitivity& each) {
        return std::abs(each.worse.value_or(1) - 1) + std::abs(each.better.value_or(1) - 1);
    });
    return all;
}

}  // namespace loom
