#include "sim/features/training/plan/training_messages.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <string>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "sim/features/planning/words/plan_summary.h"
#include "sim/features/planning/words/sentence.h"
#include "sim/features/training/plan/training_levers.h"

namespace loom {

namespace {

constexpr TitledKey kTrainingTermTexts[]{
    {"products", Text("matrix products")},
    {"attention", Text("attention")},
    {"elementwise", Text("norms and activation functions")},
    {"recomputed", Text("recomputation")},
    {"tensor", Text("tensor-parallel all-reduces")},
    {"context", Text("keys and values round the ring")},
    {"expert", Text("tokens to and from the experts")},
    {"bubble", Text("the pipeline's bubble")},
    {"borders", Text("messages between stages")},
    {"gradients", Text("the exposed exchange of gradients")},
    {"optimiser", Text("the optimiser")},
    {"repeated", Text("work repeated after interruptions")},
    {"saving", Text("checkpoints", "training")},
    {"restarting", Text("restarts")},
    {"waiting", Text("waiting for a server")},
};
static_assert(std::size(kTrainingTermTexts) == static_cast<std::size_t>(TrainingTerm::waiting) + 1);

constexpr Text kDoubledText("doubled");
constexpr Text kHalvedText("halved");
struct TrainingLeverTexts {
    TitledKey words;
    Text better = kDoubledText, worse = kHalvedText;
};
constexpr TrainingLeverTexts kTrainingLeverTexts[]{
    {{"efficiency", Text("efficiency of products")}, Text("20 % more"), Text("20 % less")},
    {{"precision", Text("precision of products")}, Text("8 bits"), Text("16 bits")},
    {{"network", Text("bandwidth between servers")}},
    {{"inside", Text("bandwidth inside a server")}},
    {{"memoryBandwidth", Text("bandwidth of memory")}},
    {{"memory", Text("memory of a GPU", "training")}},
    {{"microBatch", Text("micro-batch")}},
    {{"batch", Text("batch")}},
    {{"stops", Text("interruption rate")}, kHalvedText, kDoubledText},
    {{"save", Text("checkpoint time")}, kHalvedText, kDoubledText},
    {{"restart", Text("time to restart")}, kHalvedText, kDoubledText},
};
static_assert(std::size(kTrainingLeverTexts) == static_cast<std::size_t>(TrainingLever::restart) + 1);

// What stands before the sentence on the option that comes nearest.
Message trainingLimitClause(const TrainingPlan& plan) {
    const TrainingQuestion& question = plan.question;
    const Message deadline = trainingTimeText(question.deadline.value_or(0));
    const Message budget = trainingCostText(question, question.budget.value_or(0));
    switch (plan.limit) {
        case TrainingLimit::none:
            break;
        case TrainingLimit::gpus:
            return Message("These GPUs are too few for %1: ", {deadline});
        case TrainingLimit::batch:
            return Message("No cluster ends within %1, since a batch of %2 sequences cannot keep more GPUs busy. At best, ",
                           {deadline, plan.answer.setup.split.batch});
        case TrainingLimit::stops:
            return Message("No cluster ends within %1, since more GPUs lose more to interruptions than they gain. At best, ",
                           {deadline});
        case TrainingLimit::size:
            return Message("No cluster of up to %1 GPUs ends within %2. At best, ", {kMaxGpus / 2, deadline});
        case TrainingLimit::budget:
            return Message("%1 are not enough%select{. At the least cost, |: }2", {budget, question.gpus.has_value()});
        case TrainingLimit::conflict:
            return Message("No cluster ends within %1 for %2, though either can be had. In time and at the least cost, ",
                           {deadline, budget});
    }
    return {};
}

}  // namespace

TitledKey wordsOf(TrainingTerm term) { return kTrainingTermTexts[static_cast<std::size_t>(term)]; }
TitledKey wordsOf(TrainingLever lever) { return kTrainingLeverTexts[static_cast<std::size_t>(lever)].words; }
Text betterWords(TrainingLever lever) { return kTrainingLeverTexts[static_cast<std::size_t>(lever)].better; }
Text worseWords(TrainingLever lever) { return kTrainingLeverTexts[static_cast<std::size_t>(lever)].worse; }

// Chinese counts in ten thousands, so the second argument is the number in such a unit.
Message largeNumberText(double value) {
    struct Range {
        double least, english, chinese;
        Text pattern;
    };
    constexpr Range kRanges[]{{1e12, 1e12, 1e12, Text("%1 trillion")},
                              {1e9, 1e9, 1e8, Text("%1 billion")},
                              {1e8, 1e6, 1e8, Text("%1 million", "from 100 million")},
                              {1e6, 1e6, 1e4, Text("%1 million")},
                              {1e4, 1, 1e4, Text("%1", "from 10,000")}};
    for (const Range& range : kRanges)
        if (value >= 0.9995 * range.least)
            return {range.pattern, {formatNumber(value / range.english, 3), formatNumber(value / range.chinese, 3)}};
    return Message::verbatim(formatNumber(value, 3));
}

Message trainingTimeText(double seconds) {
    if (seconds >= 2 * kSecondsInDay) return {Text("%1 days", "training"), {largeNumberText(seconds / kSecondsInDay)}};
    return Message::verbatim(formatDuration(seconds));
}

Message trainingShareText(double share) {
    const double steps = share < 0.01 ? 100 : 10;  // of one per cent
    return {kInPercent, {formatNumber(std::round(100 * share * steps) / steps)}};
}

double shownTrainingCost(const TrainingQuestion& question, double cost) {
    return question.countsMoney() ? cost : cost / question.price;
}

Message trainingCostUnit(const TrainingQuestion& question) {
    return question.countsMoney() ? Message::verbatim(question.currency) : Message("GPU-hours");
}

Message trainingCostText(const TrainingQuestion& question, double cost) {
    return Message("%1 %2", {largeNumberText(shownTrainingCost(question, cost)), trainingCostUnit(question)});
}

Message roughTrainingCostText(const TrainingQuestion& question, double cost) {
    return Message("%1 %2", {largeNumberText(withDigits(shownTrainingCost(question, cost), 2)), trainingCostUnit(question)});
}

Message trainingGpusText(const TrainingOption& option) {
    std::string name = option.setup.cluster.gpu.name;
    for (char& c : name) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    return {Text("%1 %2", "GPUs of a kind"), {option.gpus(), name}};
}

Message trainingOptionSentence(const TrainingPlan& plan, const TrainingOption& option) {
    const TrainingQuestion& question = plan.question;
    const Message work = question.job.tokens ? Message(Text("on %1 tokens", "training"), {largeNumberText(*question.job.tokens)})
                                             : Message(Text("for %1 %plural{step|steps}1", "training"), {option.steps});
    const Message stops = question.stops.serverMttf > 0
                              ? Message(", with interruptions (goodput %1)", {trainingShareText(option.goodput.useful)})
                              : Message();
    Message cost = trainingCostText(question, option.cost);
    if (question.assumesPrice && question.countsMoney()) cost = Message("%1 at an assumed price", {cost});
    return Message("%1 %plural{trains|train}9 %2 weights %3 in %4 (%5 to %6), for %7%8.",
                   {trainingGpusText(option), largeNumberText(totalWeights(option.setup.model)), work,
                    trainingTimeText(option.time), trainingTimeText(plan.low.factor * option.time),
                    trainingTimeText(plan.high.factor * option.time), cost, stops, option.gpus()});
}

Message trainingSentence(const TrainingPlan& plan) {
    const Message sentence = trainingLimitClause(plan) += trainingOptionSentence(plan, plan.answer);
    return plan.question.file.failures.empty() ? sentence : Message("Not counting the scenario's 'failures': %1", {sentence});
}

Message trainingBandSentence(const TrainingPlan& plan) {
    const TrainingBandEnd &low = plan.low, &high = plan.high;
    const Message cost("Count on %1 to %2", {largeNumberText(withDigits(shownTrainingCost(plan.question, low.cost), 2)),
                                             roughTrainingCostText(plan.question, high.cost)});
    if (!low.gpus) return Message("%1.", {cost});
    if (!high.gpus)
        return Message("%1; the deadline takes %2 GPUs at the low end and is missed at the high end.", {cost, *low.gpus});
    return Message("%1; the deadline takes %2 %select{to %3 GPUs|GPUs at both ends}4.",
                   {cost, *low.gpus, *high.gpus, high.gpus == low.gpus});
}

Message decidingTermSentence(const TrainingOption& option) {
    const std::vector<TrainingShare> shares = trainingSharesOf(option);
    const auto said = [](const Text& pattern, const TrainingShare& each) {
        return Message(pattern, {wordsOf(each.term).title, trainingShareText(each.share)});
    };
    const auto loss = ranges::find_if(shares, [](const TrainingShare& each) { return each.term >= TrainingTerm::recomputed; });
    return joinSentences(
        {said(Text("The largest term: %1 (%2 of the time)."), shares.front()),
         loss != shares.end() && loss != shares.begin() ? said(Text("The largest loss: %1 (%2)."), *loss) : Message()});
}

Message cheaperSizeSentence(const TrainingPlan& plan) {
    const TrainingOption* best = &plan.answer;
    for (const TrainingOption& option : plan.frontier)
        if (option.gpus() > plan.answer.gpus() && option.cost < std::min(best->cost, 0.99 * plan.answer.cost)) best = &option;
    if (best == &plan.answer) return {};
    return Message("%1 GPUs divide better, and are both faster and cheaper: %2 for %3.",
                   {best->gpus(), trainingTimeText(best->time), trainingCostText(plan.question, best->cost)});
}

}  // namespace loom
