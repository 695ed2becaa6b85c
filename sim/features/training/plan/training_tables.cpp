#include "sim/features/training/plan/training_tables.h"

#include <cmath>
#include <string>
#include <utility>

#include "sim/features/training/plan/training_levers.h"
#include "sim/features/training/plan/training_messages.h"

namespace loom {

namespace {

std::string gigabytesText(double bytes) { return formatNumber(bytes / 1e9, 3) + " GB"; }

std::string wattHoursText(double joules) {
    for (const auto& [size, unit] : {std::pair(3.6e12, " GWh"), {3.6e9, " MWh"}, {3.6e6, " kWh"}})
        if (joules >= size) return formatNumber(joules / size, 3) + unit;
    return formatNumber(joules / 3600, 3) + " Wh";
}

ReportCell trainingTimeCell(double time) { return {time, trainingTimeText(time)}; }
ReportCell trainingShareCell(double share) { return {share, trainingShareText(share)}; }
ReportCell trainingCostCell(const TrainingPlan& plan, double cost) { return {cost, trainingCostText(plan.question, cost)}; }

Message transformerFact(const Transformer& model) {
    Message text("%1 layers, width %2, %3 heads, feed-forward %4", {model.layers, model.width, model.heads, model.feedForward});
    if (model.experts > 1) text += Message(", %1 of %2 experts", {model.expertsPerToken, model.experts});
    if (model.sharedExperts > 0) text += Message(Text(" and %1 shared", "experts"), {model.sharedExperts});
    if (model.keyValueRank > 0) text += Text(", latent attention");
    return text += Message(", vocabulary %1", {model.vocabulary});
}

Message gpuMemoryFact(const GpuMemory& memory) {
    return Message(
        "%1%select{| of %3}2 on the fullest GPU: weights %4, gradients %5, optimiser %6, activations %7",
        {gigabytesText(memory.total()), memory.capacity > 0, gigabytesText(memory.capacity), gigabytesText(memory.weights),
         gigabytesText(memory.gradients), gigabytesText(memory.optimiser), gigabytesText(memory.activations)});
}

Message trainingSpeedFact(const TrainingQuestion& question, const TrainingOption& option) {
    const StepModel& step = option.step;
    const auto rate = [](double flops) { return formatNumber(flops / 1e12, 3) + " Tflop/s"; };
    return Message(
        "%1 a GPU (MFU %2)%select{|, %4 with recomputation}3; products at %5 of the peak%select{|, fitted to the measurement}6",
        {rate(step.modelRate), trainingShareText(step.mfu), step.hfu > step.mfu, rate(step.hardwareRate),
         trainingShareText(option.setup.productEfficiency()), question.measured.has_value()});
}

Message trainingStopsFact(const InterruptionModel& stops, const TrainingOption& option) {
    const Goodput& goodput = option.goodput;
    const Message saving = std::isinf(goodput.interval) ? Text("no checkpoints")
                           : goodput.interval == 0      ? Text("checkpoints that cost nothing")
                                                        : Message("a checkpoint of %1 after every %2",
                                                                  {trainingTimeText(stops.save), trainingTimeText(goodput.interval)});
    if (stops.serverMttf == 0) return {Text("none; %1", "stops"), {saving}};
    return Message("about %1, one in %2; %3; %4 to restart, %5 to repair",
                   {formatNumber(option.stops, 2), trainingTimeText(goodput.mtbf), saving, trainingTimeText(stops.restart),
                    trainingTimeText(stops.repair)});
}

}  // namespace

ReportSection describeTraining(const TrainingPlan& plan, const TrainingOption& option) {
    ReportSection section;
    if (option.gpus() == plan.answer.gpus())
        section.lines(
            {trainingSentence(plan), trainingBandSentence(plan), decidingTermSentence(option), cheaperSizeSentence(plan)});
    else
        section.lines({trainingOptionSentence(plan, option), decidingTermSentence(option)});
    section.details(plan.evidence.sentences());
    return section;
}

ReportTable trainingFactsTable(const TrainingPlan& plan, const TrainingOption& option) {
    const TrainingQuestion& question = plan.question;
    const TransformerSetup& setup = option.setup;
    ReportTable table = ReportTable::ofFacts(Text("part", "training"), Text("as planned"));
    table.add({Text("model", "training"), transformerFact(setup.model)});
    table.add({Text("cluster", "training"),
               Message("%1 %plural{server|servers}1 of %2 GPUs and %3 spare; %4/s inside, %5 x %6 between them",
                       {option.servers, setup.cluster.gpus, option.spares, gigabytesText(setup.cluster.gpu.inside),
                        setup.cluster.ports, formatQuantity(setup.cluster.gpu.port, Dimension::bandwidth)})});
    table.add({Text("split", "training"), splitText(setup.split)});
    table.add({Text("memory", "training"), gpuMemoryFact(option.memory)});
    table.add({Text("steps"), Message("%1 of %2 x %3 tokens, %4 each",
                                      {option.steps, setup.split.batch, setup.model.sequence, seconds(option.step.time)})});
    table.add({Text("speed"), trainingSpeedFact(question, option)});
    table.add({Text("interruptions"), trainingStopsFact(question.stops, option)});
    const Message price(", at %1 %2%select{| (assumed)}3",
                        {formatNumber(question.price), question.currency, question.assumesPrice});
    table.add({Text("cost"), Message("%1 GPU-hours with the spares%2; the GPUs use %3",
                                     {largeNumberText(option.gpuHours), question.countsMoney() ? price : Message(),
                                      wattHoursText(option.energy)})});
    return table;
}

ReportTable trainingSharesTable(const TrainingOption& option) {
    ReportTable table(
        {{.title = Text("where the time goes", "training")}, {.title = Text("share")}, {.title = Text("time"), .unit = "s"}});
    for (const TrainingShare& each : trainingSharesOf(option))
        table.add({wordsOf(each.term).title, trainingShareCell(each.share), trainingTimeCell(each.share * option.time)});
    return table;
}

ReportTable trainingLeversTable(const TrainingPlan& plan) {
    const NumberFormat change = [](double ratio) { return percentDifference(ratio, 1); };
    ReportTable table({{"name", Text("assumption")},
                       {.title = Text("if"), .released = {"Better"}},
                       {"better", Text("time"), change},
                       {.title = Text("if"), .released = {"Worse"}},
                       {"worse", Text("time"), change}});
    table.caption = Text("What would change the time on these GPUs, with the parallelism chosen again:");
    for (const auto& [lever, better, worse] : plan.sensitivities)
        table.add({ReportCell(wordsOf(lever).name, Message(wordsOf(lever).title)), betterWords(lever), better, worseWords(lever),
                   worse});
    return table;
}

ReportTable trainingSparesTable(const TrainingPlan& plan) {
    ReportTable table({{.key = "spares", .title = Text("spares", "training"), .released = {"Spare servers"}},
                       {.key = "waiting", .title = Text("waiting"), .released = {"Waiting for one"}},
                       {"goodput", Text("goodput")},
                       {.key = "time", .title = Text("time"), .unit = "s"},
                       {"cost", Text("cost")}});
    table.caption = Message("Spare servers: %1 keep the waiting for a server below %2 of the time%select{; %4 cost least|}3.",
                            {plan.sparesNeeded, trainingShareText(plan.question.waiting), plan.question.stops.spares.has_value(),
                             plan.answer.spares});
    for (const SpareRow& row : plan.spareRows) {
        if (row.spares == plan.answer.spares) table.markedRow = table.size();
        table.add({row.spares, trainingShareCell(row.waiting), trainingShareCell(row.goodput), trainingTimeCell(row.time),
                   trainingCostCell(plan, row.cost)});
    }
    return table;
}

std::vector<TrainingOption> sizesNearAnswer(const TrainingPlan& plan, double fewer, double more) {
    std::vector<TrainingOption> sizes;
    for (const TrainingOption& option : plan.frontier)
        if (fewer * option.gpus() >= plan.answer.gpus() && option.gpus() <= more * plan.answer.gpus()) sizes.push_back(option);
    return sizes;
}

ReportTable trainingSizesTable(const TrainingPlan& plan, const std::vector<TrainingOption>& sizes) {
    ReportTable table({{.title = Text("GPUs"), .released = {.place = 1}},
                       {.title = Text("time"), .unit = "s", .released = {.place = 2}},
                       {.title = Text("cost"), .released = {.place = 3}},
                       {.title = Message::verbatim("MFU")},
                       {.title = Text("goodput")},
                       {.title = Text("step", "training"), .format = seconds, .unit = "s", .released = {.place = 5}},
                       {.title = Text("memory", "training"), .format = gigabytesText, .unit = "B"},
                       {.title = Text("spares", "training"), .released = {"Spare servers"}},
                       {.title = Text("split", "training"), .released = {.place = 4}}});
    table.caption = Text("Other sizes%hint{ (--csv has all)}:");
    for (const TrainingOption& option : sizes) {
        Message split = splitText(option.setup.split);
        if (option.gpus() == plan.answer.gpus()) {
            table.markedRow = table.size();
            split += Text("%hint{  <- the answer}");
        }
        table.add({option.gpus(), trainingTimeCell(option.time),
                   ReportCell(shownTrainingCost(plan.question, option.cost), trainingCostText(plan.question, option.cost)),
                   trainingShareCell(option.step.mfu), trainingShareCell(option.goodput.useful), option.step.time,
                   option.memory.total(), option.spares, split});
    }
    return table;
}

}  // namespace loom
