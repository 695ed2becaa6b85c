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
    texts.figures = {{"gpus", Text("GPUs"), MeasureUnit::number, Better::less},
                     {"tensor", Text("tensor parallel"), MeasureUnit::number, Better::neither},
                     {"context", Text("context parallel"), MeasureUnit::number, Better::neither},
                     {"pipeline", Text("pipeline stages"), MeasureUnit::number, Better::neither},
                     {"data", Text("data parallel"), MeasureUnit::number, Better::neither},
                     {"expert", Text("expert parallel"), MeasureUnit::number, Better::neither},
                     {"chunks", Text("chunks of a stage"), MeasureUnit::number, Better::neither},
                     {"zero", Text("ZeRO stage", "megatron"), MeasureUnit::number, Better::neither},
                     {"batch", Text("batch"), MeasureUnit::number, Better::neither},
                     {"microBatch", Text("micro-batch"), MeasureUnit::number, Better::neither},
                     {"microBatches", Text("micro-batches of a step"), MeasureUnit::number, Better::neither},
                     {"weights", Text("weights"), MeasureUnit::number, Better::neither},
                     {"tokens", Text("tokens trained on"), MeasureUnit::number, Better::neither},
                     {"tokensPerSecond", Text("tokens per second"), MeasureUnit::number, Better::more},
                     {"samplesPerSecond", Text("samples per second"), MeasureUnit::number, Better::more},
                     {"modelTflops", Text("model TFLOP/s of a GPU"), MeasureUnit::number, Better::more},
                     {"hardwareTflops", Text("hardware TFLOP/s of a GPU"), MeasureUnit::number, Better::more},
                     {"mfu", Text("model FLOPs utilisation"), MeasureUnit::number, Better::more},
                     {"hfu", Text("hardware FLOPs utilisation"), MeasureUnit::number, Better::more},
                     {"bubble", Text("bubble (idle over busy)"), MeasureUnit::number, Better::less},
                     {"exposedSeconds", Text("exposed communication of a step", "megatron"), MeasureUnit::seconds, Better::less},
                     {"mostHeld", Text("most activations held (passes)"), MeasureUnit::number, Better::less},
                     {"gpuHours", Text("GPU-hours"), MeasureUnit::number, Better::less},
                     {"memoryBytes", Text("memory of the fullest GPU"), MeasureUnit::bytes, Better::less},
                     {"stateBytes", Text("of that, weights, gradients and optimiser"), MeasureUnit::bytes, Better::less},
                     {"layerActivationBytes", Text("activations of a layer and micro-batch"), MeasureUnit::bytes, Better::less},
                     {"gpuMemoryBytes", Text("memory of a GPU"), MeasureUnit::bytes, Better::neither}};
    return gangTexts(std::move(texts));
}

}  // namespace loom
