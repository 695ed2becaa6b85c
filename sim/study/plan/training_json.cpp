#include "sim/study/plan/training_json.h"

#include <nlohmann/json.hpp>

#include "sim/plan/training/training_words.h"
#include "sim/study/plan/cluster_json.h"

namespace loom {

namespace {

using TrainingJson = nlohmann::ordered_json;

template <class Value>
TrainingJson valueOrNull(const std::optional<Value>& value) {
    return value ? TrainingJson(*value) : TrainingJson();
}

TrainingJson transformerJson(const TransformerSetup& setup) {
    const Transformer& model = setup.model;
    return {{"weights", totalWeights(model)},
            {"activeWeights", activeWeights(model)},
            {"flopPerToken", flopPerToken(model, setup.method.counting)},
            {"layers", model.layers},
            {"width", model.width},
            {"heads", model.heads},
            {"keyHeads", model.keyHeads},
            {"feedForward", model.feedForward},
            {"vocabulary", model.vocabulary},
            {"sequence", model.sequence},
            {"experts", model.experts},
            {"expertsPerToken", model.expertsPerToken},
            {"sharedExperts", model.sharedExperts},
            {"headWidth", model.queryWidth() / model.heads}};
}

TrainingJson parallelSplitJson(const ParallelSplit& split) {
    return {{"tensor", split.tensor},
            {"context", split.context},
            {"pipeline", split.pipeline},
            {"chunks", split.chunks},
            {"data", split.data},
            {"expert", split.expert},
            {"microBatch", split.microBatch},
            {"batch", split.batch},
            {"zero", split.zero},
            {"recompute", recomputationWord(split.recomputation)}};
}

TrainingJson gpuMemoryJson(const GpuMemory& memory) {
    return {{"total", memory.total()},
            {"capacity", memory.capacity},
            {"weights", memory.weights},
            {"gradients", memory.gradients},
            {"optimiser", memory.optimiser},
            {"activations", memory.activations},
            {"layerActivations", memory.layerActivations}};
}

// What is infinite is written as null.
TrainingJson trainingOptionJson(const TrainingOption& option) {
    const StepModel& step = option.step;
    return {{"gpus", option.gpus()},
            {"servers", option.servers},
            {"spares", option.spares},
            {"time", option.time},
            {"cost", option.cost},
            {"gpuHours", option.gpuHours},
            {"energy", option.energy},
            {"steps", option.steps},
            {"stepSeconds", step.time},
            {"tokensPerSecond", step.tokens / step.time},
            {"modelRate", step.modelRate},
            {"hardwareRate", step.hardwareRate},
            {"mfu", step.mfu},
            {"hfu", step.hfu},
            {"goodput", option.goodput.useful},
            {"stops", option.stops},
            {"mtbf", option.goodput.mtbf},
            {"saveInterval", option.goodput.interval}};
}

TrainingJson trainingBandJson(const TrainingBandEnd& end) {
    return {{"factor", end.factor},
            {"time", end.time},
            {"gpuHours", end.gpuHours},
            {"cost", end.cost},
            {"gpus", valueOrNull(end.gpus)}};
}

TrainingJson trainingLimitJson(TrainingLimit limit) {
    constexpr const char* kNames[]{"", "gpus", "batch", "stops", "size", "budget", "conflict"};
    return limit == TrainingLimit::none ? TrainingJson() : TrainingJson(kNames[static_cast<std::size_t>(limit)]);
}

}  // namespace

nlohmann::ordered_json trainingFrontierJson(const TrainingPlan& plan) {
    TrainingJson rows = TrainingJson::array();
    for (const TrainingOption& option : plan.frontier) {
        TrainingJson row = trainingOptionJson(option);
        row.update(parallelSplitJson(option.setup.split));
        row["memory"] = option.memory.total();
        rows.push_back(std::move(row));
    }
    return rows;
}

nlohmann::ordered_json trainingPlanJson(const TrainingPlan& plan, const std::string& command,
                                        const std::optional<TrainingCheck>& check) {
    const TrainingQuestion& question = plan.question;
    TrainingJson json{
        {"sentence", trainingSentence(plan)}, {"enough", plan.meetsGoals()}, {"limit", trainingLimitJson(plan.limit)}};
    json["question"] = {{"deadline", valueOrNull(question.deadline)},
                        {"budget", valueOrNull(question.budget)},
                        {"gpus", valueOrNull(question.gpus)},
                        {"gpu", question.cluster.gpu.name},
                        {"price", question.price},
                        {"currency", question.currency},
                        {"efficiency", plan.answer.setup.productEfficiency()}};
    json["model"] = transformerJson(plan.answer.setup);
    json["answer"] = trainingOptionJson(plan.answer);
    json["answer"]["split"] = parallelSplitJson(plan.answer.setup.split);
    json["answer"]["memory"] = gpuMemoryJson(plan.answer.memory);
    json["band"] = {{"low", trainingBandJson(plan.low)}, {"high", trainingBandJson(plan.high)}};
    json["evidence"] = evidenceJson(plan.evidence);
    json["decides"] = wordsOf(plan.shares.front().term).name;
    for (const TrainingShare& each : plan.shares) json["shares"][wordsOf(each.term).name] = each.share;
    json["assumptions"] = TrainingJson::array();
    for (const TrainingSensitivity& each : plan.sensitivities)
        json["assumptions"].push_back(
            {{"name", wordsOf(each.lever).name}, {"better", valueOrNull(each.better)}, {"worse", valueOrNull(each.worse)}});
    json["sparesNeeded"] = plan.sparesNeeded;
    json["spares"] = TrainingJson::array();
    for (const SpareRow& row : plan.spareRows)
        json["spares"].push_back(
            {{"spares", row.spares}, {"waiting", row.waiting}, {"goodput", row.goodput}, {"time", row.time}, {"cost", row.cost}});
    json["frontier"] = trainingFrontierJson(plan);
    json["command"] = command;
    if (check) json["check"] = {{"time", check->time}, {"tolerance", check->tolerance}, {"holds", check->holds}};
    return json;
}

}  // namespace loom
