#include "app/features/systems/system_charts.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <string_view>

#include <QCoreApplication>

#include "app/models/table_text.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "app/views/canvas/task_groups.h"
#include "app/views/timeline/phase_looks.h"
#include "core/base/ranges.h"
#include "core/features/formats/system_series.h"
#include "core/io/report/report.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

constexpr std::size_t kChartSteps = 4096;
constexpr std::size_t kUsualCharts = 5;      // as many as fit a small window
constexpr double kLeastChartedShare = 1e-3;  // traffic below this share of all bytes gets no chart

struct SystemChartPhrases {
    Q_DECLARE_TR_FUNCTIONS(SystemCharts)
};

// The first three charts are those of figure 3 of Dean and Ghemawat, "MapReduce", OSDI 2004.
constexpr std::array kRateChartTitles{
    QT_TRANSLATE_NOOP("SystemCharts", "data read"), QT_TRANSLATE_NOOP("SystemCharts", "data exchanged"),
    QT_TRANSLATE_NOOP("SystemCharts", "data written"), QT_TRANSLATE_NOOP("SystemCharts", "local disks")};

struct ChartedPurpose {
    FlowPurpose purpose = FlowPurpose::input;
    std::size_t chart = 0;
    AttemptPhase ink = AttemptPhase::reading;  // the phase whose colour the curve takes
};

constexpr std::array<ChartedPurpose, kFlowPurposes> kChartedPurposes{{
    {FlowPurpose::input, 0, AttemptPhase::reading},       {FlowPurpose::cache, 0, AttemptPhase::combining},
    {FlowPurpose::restore, 0, AttemptPhase::loading},     {FlowPurpose::shuffle, 1, AttemptPhase::fetching},
    {FlowPurpose::object, 1, AttemptPhase::fetching},     {FlowPurpose::messages, 1, AttemptPhase::sending},
    {FlowPurpose::broadcast, 1, AttemptPhase::waiting},   {FlowPurpose::collective, 1, AttemptPhase::collective},
    {FlowPurpose::gradients, 1, AttemptPhase::backward},  {FlowPurpose::weights, 1, AttemptPhase::updating},
    {FlowPurpose::activations, 1, AttemptPhase::forward}, {FlowPurpose::output, 2, AttemptPhase::storing},
    {FlowPurpose::replica, 2, AttemptPhase::writing},     {FlowPurpose::result, 2, AttemptPhase::starting},
    {FlowPurpose::checkpoint, 2, AttemptPhase::saving},   {FlowPurpose::mapOutput, 3, AttemptPhase::writing},
    {FlowPurpose::spill, 3, AttemptPhase::spilling},      {FlowPurpose::unspill, 3, AttemptPhase::merging},
    {FlowPurpose::messageLog, 3, AttemptPhase::saving},
}};

std::uint8_t strongInkOf(AttemptPhase phase) { return static_cast<std::uint8_t>(kFirstStrongInk + static_cast<int>(phase)); }

double sumOfSteps(const std::vector<double>& values) { return std::accumulate(values.begin(), values.end(), 0.0); }

void addPublishedPoints(const ReportTable& table, FlowPurpose purpose, SystemChart& chart) {
    for (std::size_t row = 0; row < table.size(); ++row) {
        const SystemChart::Point point{table.number(row, "time"), table.number(row, flowPurposeText(purpose).name)};
        if (std::isfinite(point.seconds) && std::isfinite(point.value)) chart.published.push_back(point);
    }
    chart.publishedBy = messageText(table.title);
}

void addRateCharts(const Run& run, SystemSeries& series, std::vector<SystemChart>& charts) {
    const SystemPlan& plan = *run.scenario->system;
    const std::vector<ReportTable> tables = plan.tables(systemTotals(plan, *run.trace));
    const auto published = ranges::find(tables, "published", &ReportTable::name);
    std::array<SystemChart, kRateChartTitles.size()> rates;
    std::array<double, kRateChartTitles.size()> sums{};
    for (const auto& [purpose, chart, ink] : kChartedPurposes) {
        std::vector<double>& values = series.rates[static_cast<std::size_t>(purpose)];
        const double sum = sumOfSteps(values);
        if (!(sum > 0)) continue;
        sums[chart] += sum;
        rates[chart].curves.push_back({purposeText(purpose), strongInkOf(ink), std::move(values), false,
                                       releasedHeading(flowPurposeText(purpose).released)});
        if (published != tables.end()) addPublishedPoints(*published, purpose, rates[chart]);
    }
    const double all = std::accumulate(sums.begin(), sums.end(), 0.0);
    for (std::size_t i = 0; i < rates.size(); ++i) {
        if (sums[i] <= kLeastChartedShare * all) continue;
        rates[i].key = QString::fromLatin1(kRateChartTitles[i]).section(u' ', -1);
        rates[i].title = SystemChartPhrases::tr(kRateChartTitles[i]);
        rates[i].dimension = Dimension::bandwidth;
        charts.push_back(std::move(rates[i]));
    }
}

// Raises each step to the greatest value that the gauge has within it.
void raiseToGauge(const std::vector<GaugePoint>& points, double step, std::vector<double>& peaks) {
    const auto stepAt = [&](Time time) { return std::min(static_cast<double>(peaks.size()), time.seconds() / step); };
    for (std::size_t i = 0; i < points.size(); ++i) {
        const double end = i + 1 < points.size() ? std::ceil(stepAt(points[i + 1].time)) : static_cast<double>(peaks.size());
        for (auto at = static_cast<std::size_t>(stepAt(points[i].time)); at < static_cast<std::size_t>(end); ++at)
            peaks[at] = std::max(peaks[at], points[i].value);
    }
}

// The gauges of a replica are those of its first node.
QString nodeOrItsReplica(const Scenario& scenario, NodeId node) {
    for (const std::vector<NodeId>& replica : scenario.system->replicas)
        if (replica.front() == node) return replicaText(*scenario.platform, replica);
    return toQString(scenario.platform->node(node).name);
}

// A line for each node if they are few; otherwise their mean and maximum.
std::vector<SystemCurve> curvesByNode(const Run& run, std::uint16_t gauge, SystemSeries& series) {
    const std::vector<std::vector<GaugePoint>> byNode = gaugeSeries(*run.scenario->system, *run.trace, gauge);
    const auto nodes = ranges::count_if(byNode, [](const std::vector<GaugePoint>& points) { return !points.empty(); });
    const bool areFew = nodes <= kGroupColors;
    std::vector<SystemCurve> curves;
    if (!areFew) {
        for (double& value : series.gauges[gauge]) value /= static_cast<double>(nodes);
        curves = {{SystemChartPhrases::tr("mean of the nodes"), static_cast<std::uint8_t>(AttemptPhase::fetching),
                   std::move(series.gauges[gauge])},
                  {SystemChartPhrases::tr("most on one node"), kFirstNodeInk, std::vector<double>(series.steps), true}};
    }
    for (std::size_t node = 0; node < byNode.size(); ++node) {
        if (byNode[node].empty()) continue;
        if (areFew)
            curves.push_back({nodeOrItsReplica(*run.scenario, NodeId(node)),
                              static_cast<std::uint8_t>(kFirstNodeInk + curves.size()), std::vector<double>(series.steps), true,
                              toQString(run.scenario->platform->node(NodeId(node)).name)});
        raiseToGauge(byNode[node], series.step, curves.back().values);
    }
    return curves;
}

void addGaugeCharts(const Run& run, SystemSeries& series, std::vector<SystemChart>& charts) {
    const std::vector<GaugeText>& gauges = run.scenario->system->system->words.gauges;
    // Memory gauges come first.
    std::vector<std::size_t> order(std::min(gauges.size(), series.gauges.size()));
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::stable_partition(order.begin(), order.end(), [&](std::size_t gauge) {
        return gauges[gauge].byNode && gauges[gauge].dimension == Dimension::bytes && *gauges[gauge].peak.name != 0;
    });
    for (const std::size_t gauge : order) {
        if (!(sumOfSteps(series.gauges[gauge]) > 0)) continue;
        SystemChart chart{QString::fromUtf8(gauges[gauge].words.name), messageText(gauges[gauge].words.title),
                          gauges[gauge].dimension};
        chart.isUsual = charts.size() + 1 < kUsualCharts;
        if (gauges[gauge].byNode)
            chart.curves = curvesByNode(run, static_cast<std::uint16_t>(gauge), series);
        else
            chart.curves = {{{},
                             strongInkOf(AttemptPhase::loading),
                             std::move(series.gauges[gauge]),
                             false,
                             releasedHeading(gauges[gauge].words.released)}};
        charts.push_back(std::move(chart));
    }
}

SystemChart attemptsChart(SystemSeries& series) {
    SystemChart chart{QStringLiteral("attempts"), SystemChartPhrases::tr("running attempts")};
    for (const AttemptPhase phase : kPhasesStacked)
        if (std::vector<double>& values = series.attempts[static_cast<std::size_t>(phase)]; sumOfSteps(values) > 0)
            chart.curves.push_back({phaseText(phase), static_cast<std::uint8_t>(phase), std::move(values)});
    return chart;
}

}  // namespace

SystemChartsPtr readSystemCharts(const RunPtr& run) {
    SystemSeries series = systemSeries(*run->scenario->system, *run->trace, kChartSteps);
    auto read = std::make_shared<SystemCharts>(SystemCharts{run, series.step, series.steps});
    if (!(series.step > 0) || series.steps == 0) return read;
    addRateCharts(*run, series, read->charts);
    addGaugeCharts(*run, series, read->charts);
    read->charts.push_back(attemptsChart(series));
    return read;
}

}  // namespace loom
