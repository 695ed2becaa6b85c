#include "core/features/training/megatron/megatron_messages.h"

#include <utility>

namespace loom {

namespace {

constexpr RuleAmounts kMegatronPass{kAsNumber, kAsNumber};

// In the order of MegatronRule.
constexpr RuleText kMegatronRuleTexts[] = {
    {Text("%task takes micro-batch %1 forward through its chunk %2: it is next in the schedule."),
     kMegatronPass,
     Noun::number,
     {},
     Text("%1")},
    {Text("%task takes micro-batch %1 backward through its chunk %2: it is next in the schedule."),
     kMegatronPass,
     Noun::number,
     {},
     Text("%1")},
    {Text("%task waits for %other to send the activations of micro-batch %1 for chunk %2."), kMegatronPass, Noun::task},
    {Text("%task waits for %other to send the gradients of micro-batch %1 for chunk %2."), kMegatronPass, Noun::task},
    {Text("%task waits for buckets of gradients or weights (%1) that no computing hides."), {kAsNumber}},
    {Text("%task on %node computes %1 times as long in this step, and holds up the GPUs that work with it."), {kAsNumber}},
};

}  // namespace

SystemTexts megatronTexts() {
    SystemTexts texts{Text("stage"), {std::begin(kMegatronRuleTexts), std::end(kMegatronRuleTexts)}};
    texts.figures = {{"gpus", Text("GPUs")},
                     {"tensor", Text("tensor parallel")},
                     {"context", Text("context parallel")},
                     {"pipeline", Text("pipeline stages")},
                     {"data", Text("data parallel")},
                     {"expert", Text("expert parallel")},
                     {"chunks", Text("chunks of a stage")},
                     {"zero", Text("ZeRO stage", "megatron")},
                     {"batch", Text("batch")},
                     {"microBatch", Text("micro-batch")},
                     {"microBatches", Text("micro-batches of a step")},
                     {"weights", Text("weights")},
                     {"tokens", Text("tokens trained on")},
                     {"tokensPerSecond", Text("tokens per second")},
                     {"samplesPerSecond", Text("samples per second")},
                     {"modelTflops", Text("model TFLOP/s of a GPU")},
                     {"hardwareTflops", Text("hardware TFLOP/s of a GPU")},
                     {"mfu", Text("model FLOPs utilisation")},
                     {"hfu", Text("hardware FLOPs utilisation")},
                     {"bubble", Text("bubble (idle over busy)")},
                     {"exposedSeconds", Text("exposed communication of a step", "megatron"), MeasureUnit::seconds},
                     {"mostHeld", Text("most activations held (passes)")},
                     {"gpuHours", Text("GPU-hours")},
                     {"memoryBytes", Text("memory of the fullest GPU"), MeasureUnit::bytes},
                     {"stateBytes", Text("of that, weights, gradients and optimiser"), MeasureUnit::bytes},
                     {"layerActivationBytes", Text("activations of a layer and micro-batch"), MeasureUnit::bytes},
                     {"gpuMemoryBytes", Text("memory of a GPU"), MeasureUnit::bytes}};
    return gangTexts(std::move(texts));
}

}  // namespace loom
