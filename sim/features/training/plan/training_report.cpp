// The report of a plan for training. Its data has a flat object for each size under "frontier"; costs are in the currency.
#include <utility>

#include "sim/features/planning/words/plan_data.h"
#include "sim/features/training/plan/training_messages.h"
#include "sim/features/training/plan/training_study.h"
#include "sim/features/training/plan/training_tables.h"

namespace loom {

namespace {

ReportValue trainedModelData(const TransformerSetup& setup) {
    const Transformer& model = setup.model;
    return ReportValue::object({{"weights", totalWeights(model)},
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
                                {"headWidth", model.queryWidth() / model.heads}});
}

ReportValue parallelSplitData(const ParallelSplit& split) {
    return ReportValue::object({{"tensor", split.tensor},
                                {"context", split.context},
                                {"pipeline", split.pipeline},
                                {"chunks", split.chunks},
                                {"data", split.data},
                                {"expert", split.expert},
                                {"microBatch", split.microBatch},
                                {"batch", split.batch},
                                {"zero", split.zero},
                                {"recompute", recomputationWord(split.recomputation)}});
}

ReportValue gpuMemoryData(const GpuMemory& memory) {
    return ReportValue::object({{"total", memory.total()},
                                {"capacity", memory.capacity},
                                {"weights", memory.weights},
                                {"gradients", memory.gradients},
                                {"optimiser", memory.optimiser},
                                {"activations", memory.activations},
                                {"layerActivations", memory.layerActivations}});
}

ReportValue trainingOptionData(const TrainingOption& option) {
    const StepModel& step = option.step;
    return ReportValue::object({{"gpus", option.gpus()},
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
                                {"saveInterval", option.goodput.interval}});
}

ReportValue trainingBandData(const TrainingBandEnd& end) {
    return ReportValue::object(
        {{"factor", end.factor}, {"time", end.time}, {"gpuHours", end.gpuHours}, {"cost", end.cost}, {"gpus", end.gpus}});
}

ReportValue trainingAnswerData(const TrainingPlan& plan) {
    constexpr const char* kLimitKeys[]{"", "gpus", "batch", "stops", "size", "budget", "conflict"};
    const TrainingQuestion& question = plan.question;
    ReportValue answer = trainingOptionData(plan.answer), shares;
    answer["split"] = parallelSplitData(plan.answer.setup.split);
    answer["memory"] = gpuMemoryData(plan.answer.memory);
    for (const TrainingShare& each : plan.shares) shares[wordsOf(each.term).name] = each.share;
    return ReportValue::object(
        {{"sentence", trainingSentence(plan)},
         {"enough", plan.meetsGoals()},
         {"limit", plan.meetsGoals() ? ReportValue() : kLimitKeys[static_cast<std::size_t>(plan.limit)]},
         {"question", ReportValue::object({{"deadline", question.deadline},
                                           {"budget", question.budget},
                                           {"gpus", question.gpus},
                                           {"gpu", question.cluster.gpu.name},
                                           {"price", question.price},
                                           {"assumesPrice", question.assumesPrice},
                                           {"currency", question.currency},
                                           {"efficiency", plan.answer.setup.productEfficiency()}})},
         {"model", trainedModelData(plan.answer.setup)},
         {"answer", answer},
         {"band", ReportValue::object({{"low", trainingBandData(plan.low)}, {"high", trainingBandData(plan.high)}})},
         {"evidence", planEvidenceData(plan.evidence)},
         {"decides", wordsOf(plan.shares.front().term).name},
         {"shares", shares}});
}

ReportValue trainingFrontierData(const TrainingPlan& plan) {
    ReportValue rows = ReportValue::list();
    for (const TrainingOption& option : plan.frontier) {
        ReportValue row = trainingOptionData(option);
        row.merge(parallelSplitData(option.setup.split));
        row["memory"] = option.memory.total();
        rows.add(std::move(row));
    }
    return rows;
}

}  // namespace

Report trainingPlanReport(const TrainingPlan& plan, const std::string& command, bool brief) {
    constexpr double kShownFactor = 5;
    ReportSection answer = describeTraining(plan, plan.answer), tables;
    answer.data = trainingAnswerData(plan);
    const ReportTable levers = trainingLeversTable(plan), spares = trainingSparesTable(plan);
    tables.table(trainingFactsTable(plan, plan.answer));
    tables.table(trainingSharesTable(plan.answer));
    if (!brief) tables.table(levers);
    tables.table(spares);
    if (plan.frontier.size() > 1) tables.table(trainingSizesTable(plan, sizesNearAnswer(plan, kShownFactor, kShownFactor)));
    tables.paragraph(Text("These numbers come from formulas. This simulates the answer%hint{, as --check does}:"));
    tables.command(command);
    tables.data = ReportValue::object({{"assumptions", levers.data()},
                                       {"sparesNeeded", plan.sparesNeeded},
                                       {"spares", spares.data()},
                                       {"frontier", trainingFrontierData(plan)},
                                       {"command", command}});
    return {answer, tables};
}

ReportSection trainingCheckSection(const TrainingPlan& plan, const TrainingCheck& check) {
    ReportSection section;
    section.line(
        Message("The check %select{fails|holds}1: the simulated run takes %2, %3 against the formula; up to %4 is expected.",
                {check.holds, trainingTimeText(check.time), percentDifference(check.time, plan.answer.time),
                 trainingShareText(check.tolerance)}));
    section.data["check"] = ReportValue::object({{"time", check.time}, {"tolerance", check.tolerance}, {"holds", check.holds}});
    return section;
}

}  // namespace loom
