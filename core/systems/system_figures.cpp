#include "core/systems/system_figures.h"

#include <cassert>
#include <limits>
#include <string>

#include "core/base/ranges.h"
#include "core/systems/system_text.h"

namespace loom {

namespace {

constexpr double kEmptyCell = std::numeric_limits<double>::quiet_NaN();

const MeasureDef* ownSystemMetric(const SystemTexts& words, const std::string& name) {
    for (const MeasureDef& metric : words.figures)
        if (name == metric.name) return &metric;
    for (const RuleText& rule : words.rules)
        if (name == rule.counted.name) return &rule.counted;
    for (const GaugeText& gauge : words.gauges)
        if (name == gauge.peak.name) return &gauge.peak;
    return nullptr;
}

void addToFigure(std::vector<Figure>& figures, const char* name, double value) {
    const auto found = ranges::find(figures, name, &Figure::name);
    if (found == figures.end())
        figures.push_back({name, value});
    else
        found->value += value;
}

std::string secondsName(std::size_t phase) {
    return attemptPhaseText(static_cast<AttemptPhase>(phase)).name + std::string("Seconds");
}
std::string bytesName(std::size_t purpose) {
    return flowPurposeText(static_cast<FlowPurpose>(purpose)).name + std::string("Bytes");
}

double cellOf(Time time) { return time.isNever() ? kEmptyCell : time.seconds(); }
double cellBetween(Time begin, Time end) { return begin.isNever() || end.isNever() ? kEmptyCell : (end - begin).seconds(); }

ReportTable stageTable(const SystemPlan& plan, const SystemTotals& totals) {
    ReportTable table = namedTable({"stages", Text("Stages")}, {"stage", plan.system->words.stage});
    table.addColumns({quantityColumn({"begin", Text("begin")}, Dimension::time),
                      quantityColumn({"duration", Text("duration")}, Dimension::time), quantityColumn({"commits", Text("done")}),
                      quantityColumn({"attempts", Text("attempts", "systems")}),
                      quantityColumn({"meanTask", Text("mean task")}, Dimension::time),
                      quantityColumn({"longestTask", Text("longest task")}, Dimension::time)});
    std::vector<std::size_t> purposes;
    for (std::size_t purpose = 0; purpose < kFlowPurposes; ++purpose) {
        if (totals.all.bytes[purpose] == 0) continue;
        purposes.push_back(purpose);
        table.columns.push_back(quantityColumn(flowPurposeText(static_cast<FlowPurpose>(purpose)), Dimension::bytes));
    }
    for (std::size_t kind = 0; kind < totals.stages.size(); ++kind) {
        const StageTotals& stage = totals.stages[kind];
        const auto commits = static_cast<double>(stage.commits);
        table.addNamed(std::string(plan.graph->kindName(KindId(kind))),
                       {cellOf(stage.firstBegin), cellBetween(stage.firstBegin, stage.lastCommit), commits,
                        static_cast<double>(stage.attempts), commits > 0 ? stage.busySeconds / commits : kEmptyCell,
                        commits > 0 ? stage.longestSeconds : kEmptyCell});
        for (const std::size_t purpose : purposes) table.extendRow({stage.bytes[purpose]});
    }
    return table;
}

ReportTable jobTable(const SystemPlan& plan, const SystemTotals& totals) {
    ReportTable table = namedTable({"jobs", Text("Jobs")}, {"job", Text("job")});
    table.addColumns({quantityColumn({"submitted", Text("submitted", "systems")}, Dimension::time),
                      quantityColumn({"duration", Text("duration")}, Dimension::time)});
    for (std::size_t j = 0; j < plan.jobs.size(); ++j) {
        const StageTotals& job = totals.jobs[j];
        table.addNamed(plan.jobs[j], {cellOf(job.submitted), cellBetween(job.submitted, job.ended)});
    }
    return table;
}

}  // namespace

SystemTotals systemTotals(const SystemPlan& plan, const Trace& trace) {
    SystemTally tally(plan);
    for (std::size_t i = 0, count = trace.size(); i < count; ++i) tally.read(trace[i]);
    SystemTotals totals = tally.totals();
    plan.amend(totals);
    return totals;
}

bool SystemTotals::wants(const std::string& name) const {
    return wantedMetrics == nullptr || ranges::count(*wantedMetrics, "system." + name) > 0;
}

std::vector<Figure> systemFigures(const SystemPlan& plan, const SystemTotals& totals) {
    std::vector<Figure> figures = plan.figures(totals);
    const SystemTexts& words = plan.system->words;
    for (std::size_t rule = 0; rule < words.rules.size(); ++rule)
        if (const char* name = words.rules[rule].counted.name; *name != 0)
            addToFigure(figures, name, static_cast<double>(totals.applied[rule]));
    for (std::size_t gauge = 0; gauge < words.gauges.size(); ++gauge)
        if (const GaugeText& each = words.gauges[gauge]; *each.peak.name != 0)
            figures.push_back({each.peak.name, totals.peaks[gauge]});
    if (!plan.system->hasPhases) return figures;
    for (std::size_t phase = 0; phase < kSystemPhases; ++phase)
        figures.push_back({secondsName(phase), totals.all.phaseSeconds[phase]});
    for (std::size_t purpose = 0; purpose < kFlowPurposes; ++purpose)
        figures.push_back({bytesName(purpose), totals.all.bytes[purpose]});
    return figures;
}

std::optional<MeasureDef> findSystemMetric(const System& system, const std::string& name) {
    if (const MeasureDef* metric = ownSystemMetric(system.words, name)) return *metric;
    bool isTime = name == "makespan", isTraffic = false;
    for (std::size_t phase = 0; phase < kSystemPhases; ++phase) isTime = isTime || name == secondsName(phase);
    for (std::size_t purpose = 0; purpose < kFlowPurposes; ++purpose) isTraffic = isTraffic || name == bytesName(purpose);
    if (!isTime && !isTraffic) return std::nullopt;
    return MeasureDef{name.c_str(), {}, isTime ? MeasureUnit::seconds : MeasureUnit::bytes, Better::less};
}

MeasureDef systemMetric(const SystemPlan& plan, const Figure& figure) {
    const std::optional<MeasureDef> metric = findSystemMetric(*plan.system, figure.name);
    assert(metric && "a metric is computed but not declared");
    if (metric && (metric->unit != MeasureUnit::money || !plan.currency.empty())) return *metric;
    return {figure.name.c_str(), {}, MeasureUnit::number, Better::less};
}

Message systemFigureTitle(const System& system, const std::string& name) {
    if (name == "makespan") return Text("makespan");
    if (const MeasureDef* metric = ownSystemMetric(system.words, name)) return metric->title;
    for (std::size_t phase = 0; phase < kSystemPhases; ++phase)
        if (name == secondsName(phase))
            return Message("task time: %1", {attemptPhaseText(static_cast<AttemptPhase>(phase)).title});
    for (std::size_t purpose = 0; purpose < kFlowPurposes; ++purpose)
        if (name == bytesName(purpose)) return Message("bytes: %1", {flowPurposeText(static_cast<FlowPurpose>(purpose)).title});
    return Message::verbatim(name);
}

std::vector<ReportTable> systemTables(const SystemPlan& plan, const SystemTotals& totals) {
    std::vector<ReportTable> tables;
    if (plan.hasStages && !plan.system->runsContinuously) tables.push_back(stageTable(plan, totals));
    if (plan.jobs.size() > 1) tables.push_back(jobTable(plan, totals));
    for (ReportTable& own : plan.tables(totals)) tables.push_back(std::move(own));
    return tables;
}

LOOM_DEFINE_SPECIAL_MEMBERS(SystemTotals);

}  // namespace loom
