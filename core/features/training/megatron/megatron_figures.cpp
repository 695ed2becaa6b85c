// The metrics, tables and formulas of a run under `megatron`. Rates are of the mean step; terms are of the first one, on the
// first GPU, which begins first and as a rule ends last.
#include <algorithm>
#include <array>
#include <limits>
#include <string>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/ranks/gang/gang_tally.h"
#include "core/features/training/megatron/megatron_messages.h"
#include "core/features/training/megatron/megatron_plan.h"
#include "core/features/training/model/gpu_memory.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

constexpr double kTera = 1e12, kSecondsOfHour = 3600;

class MegatronTally final : public GangTally {
public:
    explicit MegatronTally(const MegatronPlan& plan)
        : GangTally(plan), mostHeld(plan.shape.stages), megatron_(plan), held_(plan.ranks()) {}

    void read(std::size_t index, const Record& record) override {
        GangTally::read(index, record);
        if (record.kind != RecordKind::ruleApplied) return;
        if (record.extra == static_cast<std::uint16_t>(GangRule::sampleBegins)) std::ranges::fill(held_, 0);
        if (record.subject >= held_.size()) return;
        double &held = held_[record.subject], &most = mostHeld[megatron_.stageOf(record.subject)];
        if (record.extra == static_cast<std::uint16_t>(MegatronRule::backwardPass)) --held;
        if (record.extra == static_cast<std::uint16_t>(MegatronRule::forwardPass)) most = std::max(most, ++held);
    }

    std::vector<double> mostHeld;  // by stage: forward passes whose backward pass is still to come

private:
    const MegatronPlan& megatron_;
    std::vector<double> held_;
};

struct MegatronTerm {
    const char* name;
    Text title;
    double StepTerms::*seconds;
};
constexpr std::array<MegatronTerm, 11> kMegatronTerms{{{"products", Text("matrix products"), &StepTerms::products},
                                                       {"attention", Text("attention"), &StepTerms::attention},
                                                       {"elementwise", Text("elementwise work"), &StepTerms::elementwise},
                                                       {"recomputed", Text("recomputation"), &StepTerms::recomputed},
                                                       {"tensor", Text("tensor all-reduces"), &StepTerms::tensor},
                                                       {"context", Text("context ring"), &StepTerms::context},
                                                       {"expert", Text("expert all-to-alls"), &StepTerms::expert},
                                                       {"bubble", Text("pipeline bubble"), &StepTerms::bubble},
                                                       {"borders", Text("between stages"), &StepTerms::borders},
                                                       {"gradients", Text("gradients", "systems"), &StepTerms::gradients},
                                                       {"optimiser", Text("optimiser"), &StepTerms::optimiser}}};
constexpr std::size_t kTermsOfPasses = 7;  // the terms of the passes come first

double secondsIn(const PhaseSeconds& phases, AttemptPhase phase) { return phases[static_cast<std::size_t>(phase)]; }

double secondsOfPasses(const StepTerms& terms) {
    double seconds = 0;
    for (std::size_t term = 0; term < kTermsOfPasses; ++term) seconds += terms.*kMegatronTerms[term].seconds;
    return seconds;
}

// A pass is one phase: its time is shared among its terms as in the formula. So is the time of waiting for other stages, of which
// the bubble is the part that free messages would leave.
StepTerms simulatedTerms(const MegatronPlan& plan, const PhaseSeconds& phases) {
    StepTerms terms = plan.step.terms;
    const double planned = secondsOfPasses(terms);
    const double passes = secondsIn(phases, AttemptPhase::forward) + secondsIn(phases, AttemptPhase::backward);
    for (std::size_t term = 0; term < kTermsOfPasses && planned > 0; ++term)
        terms.*kMegatronTerms[term].seconds *= passes / planned;
    const double waiting = secondsIn(phases, AttemptPhase::waiting);
    const double ofBorders =
        std::clamp(waiting - terms.bubble, 0.0, std::max(0.0, terms.borders - secondsIn(phases, AttemptPhase::receiving)));
    terms.bubble = waiting - ofBorders;
    terms.borders = secondsIn(phases, AttemptPhase::receiving) + ofBorders;
    terms.gradients = secondsIn(phases, AttemptPhase::collective);
    terms.optimiser = secondsIn(phases, AttemptPhase::updating);
    return terms;
}

// What follows from the time of a step and its terms, simulated or by formula.
std::vector<Figure> megatronRates(const MegatronPlan& plan, double seconds, const StepTerms& terms) {
    if (!(seconds > 0)) return {};
    const StepModel& step = plan.step;
    const double faster = step.time / seconds, busy = secondsOfPasses(terms);
    std::vector<Figure> figures{{"samplesPerSecond", plan.split.batch / seconds}};
    if (plan.transformer)
        figures = {{"tokensPerSecond", step.tokens / seconds},
                   {"modelTflops", step.modelRate * faster / kTera},
                   {"hardwareTflops", step.hardwareRate * faster / kTera},
                   {"mfu", step.mfu * faster},
                   {"hfu", step.hfu * faster}};
    figures.push_back({"bubble", busy > 0 ? terms.bubble / busy : 0});
    figures.push_back({"exposedSeconds", terms.communication()});
    return figures;
}

Text megatronFormulaOf(const std::string& figure) {
    static constexpr std::array<std::pair<const char*, Text>, 8> kFormulas{
        {{"samplesPerSecond", Text("B / T")},
         {"tokensPerSecond", Text("B s / T")},
         {"modelTflops", Text("(6P + attention) B s / (N T)")},
         {"hardwareTflops", Text("the same with recomputation")},
         {"mfu", Text("model flop/s / peak")},
         {"hfu", Text("hardware flop/s / peak")},
         {"bubble", Text("(p − 1) / (v m)")},
         {"exposedSeconds", Text("in passes + borders + gradients")}}};
    return ranges::find_if(kFormulas, [&](const auto& row) { return figure == row.first; })->second;
}

void addMegatronSplit(const MegatronPlan& plan, std::vector<Figure>& figures) {
    const ParallelSplit& split = plan.split;
    const std::pair<const char*, std::uint32_t> parts[]{{"gpus", split.gpus()},
                                                        {"tensor", split.tensor},
                                                        {"context", split.context},
                                                        {"pipeline", split.pipeline},
                                                        {"data", split.data},
                                                        {"expert", split.expert},
                                                        {"chunks", split.chunks},
                                                        {"zero", split.zero},
                                                        {"batch", split.batch},
                                                        {"microBatch", split.microBatch},
                                                        {"microBatches", split.microBatches()}};
    for (const auto& [name, value] : parts) figures.push_back({name, static_cast<double>(value)});
    figures.push_back({"weights", plan.weights});
}

ReportTable megatronStepTable(const MegatronPlan& plan, const GangSample& sample) {
    ReportTable table = namedTable({"step", Text("Time of a step")}, {"term", Text("term", "of a sum")});
    table.addColumns({quantityColumn({"simulated", Text("simulated")}, Dimension::time),
                      quantityColumn({"formula", Text("formula")}, Dimension::time)});
    const StepTerms simulated = simulatedTerms(plan, sample.phases.front());
    for (const auto& [name, title, seconds] : kMegatronTerms) {
        if (simulated.*seconds == 0 && plan.step.terms.*seconds == 0) continue;
        table.addNamed(name, {simulated.*seconds, plan.step.terms.*seconds}, title);
    }
    return table;
}

ReportTable megatronPipelineTable(const MegatronPlan& plan, const GangSample& sample, const std::vector<double>& mostHeld) {
    ReportTable table =
        namedTable({"pipeline", Text("Stages of the pipeline, in one step")}, {"stage", Text("stage", "megatron")});
    constexpr std::array kPhases{AttemptPhase::forward,   AttemptPhase::backward,   AttemptPhase::waiting,
                                 AttemptPhase::receiving, AttemptPhase::collective, AttemptPhase::updating};
    table.addColumns({quantityColumn({"held", Text("most activations held")})});
    for (const AttemptPhase phase : kPhases) table.columns.push_back(quantityColumn(attemptPhaseText(phase), Dimension::time));
    for (std::uint32_t stage = 0; stage < plan.shape.stages; ++stage) {
        table.addNamed(std::to_string(stage), {mostHeld[stage]});
        for (const AttemptPhase phase : kPhases)
            table.extendRow({secondsIn(sample.phases[std::size_t{stage} * plan.stageSize()], phase)});
    }
    return table;
}

ReportTable megatronMemoryTable(const GpuMemory& memory) {
    ReportTable table = namedTable({"memory", Text("Memory of the fullest GPU")}, {"term", Text("term", "of a sum")});
    table.addColumns(
        {quantityColumn({"bytes", Text("bytes")}, Dimension::bytes), shareColumn({"share", Text("share of the GPU")})});
    const auto add = [&](const char* name, Text term, double bytes) {
        table.addNamed(name, {bytes, memory.capacity > 0 ? bytes / memory.capacity : std::numeric_limits<double>::quiet_NaN()},
                       term);
    };
    add("weights", Text("weights", "systems"), memory.weights);
    add("gradients", Text("gradients", "systems"), memory.gradients);
    add("optimiser", Text("optimiser"), memory.optimiser);
    add("activations", Text("activations"), memory.activations);
    return table;
}

}  // namespace

std::shared_ptr<RecordSink> makeMegatronTally(const MegatronPlan& plan) { return std::make_shared<MegatronTally>(plan); }

std::vector<Figure> megatronFigures(const MegatronPlan& plan, const SystemTotals& totals) {
    const auto& tallied = static_cast<const MegatronTally&>(*totals.own);
    const GangTotals run = tallied.totals();
    std::vector<Figure> figures = plan.GangPlan::figures(totals);
    if (!run.first.phases.empty())
        for (Figure& rate : megatronRates(plan, run.stepSeconds / (run.simulatedSteps + run.repeatedSteps),
                                          simulatedTerms(plan, run.first.phases.front())))
            figures.push_back(std::move(rate));
    figures.push_back({"gpuHours", plan.ranks() * run.ledger.taken() / kSecondsOfHour});
    figures.push_back({"mostHeld", std::ranges::max(tallied.mostHeld)});
    addMegatronSplit(plan, figures);
    if (!plan.transformer) return figures;
    const GpuMemory memory = gpuMemoryOf(*plan.transformer);
    figures.insert(figures.end(), {{"tokens", run.progress * plan.step.tokens},
                                   {"memoryBytes", memory.total()},
                                   {"stateBytes", memory.states()},
                                   {"layerActivationBytes", memory.layerActivations},
                                   {"gpuMemoryBytes", memory.capacity}});
    return figures;
}

std::vector<ReportTable> megatronTables(const MegatronPlan& plan, const SystemTotals& totals) {
    const auto& tallied = static_cast<const MegatronTally&>(*totals.own);
    std::vector<ReportTable> tables;
    if (const GangSample sample = tallied.totals().first; !sample.phases.empty())
        tables = {megatronStepTable(plan, sample), megatronPipelineTable(plan, sample, tallied.mostHeld)};
    if (plan.transformer) tables.push_back(megatronMemoryTable(gpuMemoryOf(*plan.transformer)));
    for (ReportTable& table : plan.GangPlan::tables(totals)) tables.push_back(std::move(table));
    return tables;
}

std::vector<ExpectedFigure> megatronLaws(const MegatronPlan& plan) {
    const char* source = "Narayanan et al., SC 2021";
    const double seconds = plan.step.time + plan.straggledShare() * (plan.stragglerFactor - 1) * plan.computing();
    std::vector<ExpectedFigure> laws =
        plan.gangLaws({{"makespan", static_cast<double>(plan.steps) * seconds}, Message("steps · T"), source, Message()});
    laws.push_back(
        {{"gpuHours", plan.ranks() * laws.front().figure.value / kSecondsOfHour}, Message("N · makespan"), source, Message()});
    laws.push_back(
        {{"stepSeconds", seconds}, Message("T = (v m + p − 1)(tf + tb) + borders + gradients + optimiser"), source, Message()});
    for (const Figure& rate : megatronRates(plan, seconds, plan.step.terms))
        laws.push_back({rate, megatronFormulaOf(rate.name), source, Message()});
    const Message held = plan.shape.schedule == PipelineSchedule::gpipe ? Message("v m")
                         : plan.shape.chunks == 1                       ? Message("min(m, p)")
                                                                        : Message("min(v m, 2(p − 1) + (v − 1)p + 1)");
    laws.push_back({{"mostHeld", static_cast<double>(maxChunksHeld(plan.shape, 0))}, held, source, Message()});
    return laws;
}

}  // namespace loom
