#include "core/features/training/data_parallel/data_parallel_messages.h"

namespace loom {

namespace {

// In the order of DataParallelRule.
constexpr RuleText kDataParallelRuleTexts[] = {
    {Text("%task straggles in step %2: it computes %1 times slower."), {kAsNumber, kAsNumber}, Noun::number, {}, Text("×%1")},
    {Text("%task waited for %other, which was the last to be ready for collective %1 of the step."), {kAsNumber}, Noun::task},
    {Text("Collective %1 of the step, with %2, was ready %3 after the step began, and took %4. %task left it last."),
     {kAsNumber, kAsBytes, kAsTime, kAsTime}},
    {Text("%task pulls the weights for its step %1 (updates in them: %2)."), {kAsNumber, kAsNumber}},
    {Text("The gradient of step %1 of %task is applied as update %3. Its staleness is %2: so many updates came since its "
          "weights were pulled."),
     {kAsNumber, kAsNumber, kAsNumber}},
    {Text("%task may not begin its step %1: %other is at step %2, and the slack is %3."),
     {kAsNumber, kAsNumber, kAsNumber},
     Noun::task},
    {Text("%task gives up step %1: enough gradients (%2) have arrived without its own."), {kAsNumber, kAsNumber}},
    {Text("The servers have all gradients (%2) of step %1, and apply their mean. That of %task came last."),
     {kAsNumber, kAsNumber}},
    {Text("After update %1 the loss is %2."), {kAsNumber, kAsNumber, kAsNumber}},
    {Text("After update %1 the loss is %2: the target of %3 is reached."), {kAsNumber, kAsNumber, kAsNumber}},
    {Text("Training diverges: the loss has grown from %3 to %2 by update %1. The rate is too large for this model, or for "
          "gradients so stale."),
     {kAsNumber, kAsNumber, kAsNumber}},
};

}  // namespace

SystemTexts dataParallelTexts() {
    SystemTexts texts{Text("role"), {std::begin(kDataParallelRuleTexts), std::end(kDataParallelRuleTexts)}};
    texts.gauges = {{{"samples", Text("samples learnt from")}},
                    {{"gradients", Text("gradients applied")}},
                    {{"loss", Text("loss")}},
                    {{"accuracy", Text("accuracy", "data-parallel")}},
                    {{"staleness", Text("staleness")}}};
    texts.figures = {{"workers", Text("workers"), MeasureUnit::number, Better::less},
                     {"shards", Text("shards of the weights"), MeasureUnit::number, Better::neither},
                     {"zero", Text("ZeRO stage"), MeasureUnit::number, Better::neither},
                     {"samplesPerSecond", Text("samples per second"), MeasureUnit::perSecond, Better::more},
                     {"gradientsPerSecond", Text("workers' steps per second"), MeasureUnit::perSecond, Better::more},
                     {"updatesPerSecond", Text("updates per second"), MeasureUnit::perSecond, Better::more},
                     {"scalingEfficiency", Text("scaling efficiency"), MeasureUnit::number, Better::more},
                     {"exposedSeconds", Text("exposed communication of a step"), MeasureUnit::seconds, Better::less},
                     {"meanStaleness", Text("mean staleness"), MeasureUnit::number, Better::less},
                     {"mostStaleness", Text("greatest staleness"), MeasureUnit::number, Better::less},
                     {"stableRate", Text("largest stable rate at that staleness"), MeasureUnit::number, Better::more},
                     {"firstLoss", Text("first loss"), MeasureUnit::number, Better::neither},
                     {"finalLoss", Text("final loss"), MeasureUnit::number, Better::less},
                     {"finalAccuracy", Text("final accuracy"), MeasureUnit::number, Better::more},
                     {"diverged", Text("diverged (1: yes)"), MeasureUnit::number, Better::less},
                     {"learntNothing", Text("learnt next to nothing (1: yes)"), MeasureUnit::number, Better::less},
                     {"missedTarget", Text("target loss missed (1: yes)"), MeasureUnit::number, Better::less},
                     {"reachedTarget", Text("target loss reached (1: yes)"), MeasureUnit::number, Better::more},
                     {"timeToTarget", Text("time to the target loss"), MeasureUnit::seconds, Better::less},
                     {"updatesToTarget", Text("updates to the target loss"), MeasureUnit::number, Better::less},
                     {"mfu", Text("model flop utilisation"), MeasureUnit::number, Better::more}};
    return gangTexts(std::move(texts));
}

}  // namespace loom
