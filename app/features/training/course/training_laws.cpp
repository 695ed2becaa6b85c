#include "app/features/training/course/training_laws.h"

#include <algorithm>
#include <cmath>

#include "core/base/wall_time.h"
#include "core/features/ranks/gang/goodput.h"
#include "core/features/training/model/gpu_memory.h"
#include "core/features/training/model/roofline.h"

namespace loom {

namespace {

double daysToTrain(const double* a, double flopOfWeight) { return flopOfWeight * a[0] * a[1] / (a[2] * a[3]) / kSecondsInDay; }

double matrixProductOf(const double* a) {
    if (a[3] == 0) return NAN;
    return productTime({.name = {}, .peak16 = a[3], .memoryBandwidth = a[4], .launch = a[5]}, {a[0], a[1], a[2]}, 1);
}

PipelineShape pipelineOfNumbers(const double* a) {
    return {static_cast<std::uint32_t>(a[0]), static_cast<std::uint32_t>(a[1]), std::max(1U, static_cast<std::uint32_t>(a[2]))};
}

double activationsOfGptLayer(const double* a, bool sequenceParallel, Recomputation recomputation) {
    if (std::min(a[0], a[1]) < 1 || std::max(a[0], a[1]) > 1e8) return NAN;
    const auto whole = [a](int index) { return std::max(1U, static_cast<std::uint32_t>(a[index])); };
    TransformerSetup setup;
    setup.model = {.layers = 1,
                   .width = whole(1),
                   .heads = whole(2),
                   .keyHeads = whole(2),
                   .feedForward = 4 * whole(1),
                   .sequence = whole(0)};
    setup.split = {.tensor = whole(3), .recomputation = recomputation};
    setup.method = {.sequenceParallel = sequenceParallel, .fusedAttention = false};
    return gpuMemoryOf(setup).layerActivations;
}

Goodput goodputOfNumbers(const double* a) {
    return goodputOf(
        {.serverMttf = a[0], .save = a[1], .restart = a[2], .interval = a[3] > 0 ? std::optional(a[3]) : std::nullopt}, 1);
}

InterruptionModel sparesOfNumbers(const double* a) {
    return {.serverMttf = a[0], .restart = a[3], .repair = a[1], .spares = static_cast<std::uint32_t>(a[2])};
}

using TrainingLawFigures = std::vector<LawFigure>;

constexpr LessonLaw kLawsOfTraining[] = {
    {"training-days", "weights, tokens, GPUs, flop/s of a GPU", "days with recomputation", "xxxx", "",
     [](const double* a) { return daysToTrain(a, 8); },
     [](const double* a) {
         return TrainingLawFigures{{"days without", daysToTrain(a, 6)}};
     }},
    {"matrix-product", "tokens, inner, outer, flop/s, memory bandwidth[, launch]", "time", "xxxxxX", "s", matrixProductOf},
    {"pipeline-bubble", "stages, micro-batches[, chunks]", "idle over busy time", "nnN", "%",
     [](const double* a) { return pipelineBubble(pipelineOfNumbers(a)); },
     [](const double* a) {
         return TrainingLawFigures{
             {"chunks held by the first stage", static_cast<double>(maxChunksHeld(pipelineOfNumbers(a), 0))}};
     }},
    {"activation-memory", "tokens, width, heads[, tensor]", "bytes kept of a sequence", "xxnN", "B",
     [](const double* a) { return activationsOfGptLayer(a, false, Recomputation::none); },
     [](const double* a) {
         return TrainingLawFigures{{"sequence parallel", activationsOfGptLayer(a, true, Recomputation::none), "B"},
                                   {"and selective recomputation", activationsOfGptLayer(a, true, Recomputation::selective), "B"},
                                   {"full recomputation", activationsOfGptLayer(a, true, Recomputation::full), "B"}};
     }},
    {"stop-budget", "interruptions, time, servers, goodput", "maximum cost of an interruption", "xxxp", "s",
     [](const double* a) { return (1 - a[3]) * a[1] / a[0]; },
     [](const double* a) {
         return TrainingLawFigures{{"time between stops", a[1] / a[0], "s"},
                                   {"stops in 1000 server-days", 1000 * kSecondsInDay * a[0] / (a[1] * a[2])}};
     }},
    {"training-goodput", "MTBF, checkpoint cost, restart[, interval]", "goodput", "xxxX", "%",
     [](const double* a) { return goodputOfNumbers(a).useful; },
     [](const double* a) {
         const Goodput goodput = goodputOfNumbers(a);
         return TrainingLawFigures{{"interval", goodput.interval, "s"},
                                   {"repeated", goodput.repeated, "%"},
                                   {"saving", goodput.saving, "%"},
                                   {"restarting", goodput.restarting, "%"}};
     }},
    {"spare-servers", "MTBF, repair time, spares[, restart]", "share of time waiting", "xxzX", "%",
     [](const double* a) { return goodputOf(sparesOfNumbers(a), 1).waiting; },
     [](const double* a) {
         return TrainingLawFigures{{"spares for less than 1 %", static_cast<double>(sparesNeeded(sparesOfNumbers(a), 1, 0.01))}};
     }},
};

}  // namespace

std::span<const LessonLaw> lawsOfTraining() { return kLawsOfTraining; }

}  // namespace loom
