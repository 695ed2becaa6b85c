#include "app/features/ranks/rank_charts.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <string_view>
#include <utility>

#include "app/features/ranks/rank_ledger.h"
#include "app/session/studio/studio.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/io/report/report.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

// The plan's own tables and figures, by their names.
class RankTables {
public:
    explicit RankTables(const ChartedRun& run)
        : tables_(run.run->scenario->system->tables(*run.digest->system)),
          figures_(run.run->scenario->system->figures(*run.digest->system)) {}

    // Null if the table is missing or empty.
    [[nodiscard]] const ReportTable* table(std::string_view name) const {
        const auto found = ranges::find_if(tables_, [&](const ReportTable& each) { return name == each.name; });
        return found == tables_.end() || found->size() == 0 ? nullptr : &*found;
    }
    [[nodiscard]] double figure(std::string_view name) const { return figureValue(figures_, name).value_or(0); }

private:
    std::vector<ReportTable> tables_;
    std::vector<Figure> figures_;
};

BoardChart emptyChartOf(const ReportTable& table, Dimension dimension) {
    QString title = messageText(table.title);
    if (!title.isEmpty()) title[0] = title[0].toUpper();
    return {QString::fromStdString(table.name), {title}, dimension};
}

// Adds no chart if there is nothing to break down.
void addTermChart(const ReportTable* table, Dimension dimension, double capacity, std::vector<BoardChart>& charts) {
    if (table == nullptr) return;
    TermChart terms{{}, capacity};
    double sum = 0;
    for (std::size_t row = 0; row < table->size(); ++row) {
        const double value = table->number(row, 1);
        if (!(value > 0) || std::isinf(value)) continue;
        terms.terms.push_back({messageText(table->titleOf(row)), value});
        sum += value;
    }
    if (terms.terms.size() < 2) return;
    BoardChart& chart = charts.emplace_back(emptyChartOf(*table, dimension));
    chart.heading.note = chart.dimension == Dimension::time ? briefSeconds(sum) : systemAmountText(sum, chart.dimension);
    if (capacity > 0)
        chart.heading.note = RankCharts::tr("%1 of %2").arg(chart.heading.note, systemAmountText(capacity, chart.dimension));
    chart.content = std::move(terms);
}

void addLossChart(const std::vector<ChartedRun>& runs, const std::vector<RankTables>& tables, std::vector<BoardChart>& charts) {
    CurveChart loss;
    for (std::size_t i = 0; i < runs.size(); ++i) {
        const ReportTable* table = tables[i].table("loss");
        if (table == nullptr) continue;
        CurveChart::Curve curve{runs[i].name};
        for (std::size_t row = 0; row < table->size(); ++row)
            if (const QPointF point(table->number(row, "time"), table->number(row, "loss"));
                std::isfinite(point.x()) && std::isfinite(point.y()))
                curve.points.push_back(point);
        if (!curve.points.empty()) loss.curves.push_back(std::move(curve));
    }
    if (loss.curves.empty()) return;
    const QString last = systemAmountText(loss.curves.front().points.back().y(), Dimension::number);
    charts.push_back(
        {QStringLiteral("loss"),
         {RankCharts::tr("Loss over time"), loss.curves.size() > 1 ? QString() : RankCharts::tr("%1 at the end").arg(last)},
         Dimension::number,
         std::move(loss)});
}

void addStalenessChart(const ReportTable* table, std::vector<BoardChart>& charts) {
    if (table == nullptr || table->size() < 2) return;
    CountChart counts;
    for (std::size_t row = 0; row < table->size(); ++row)
        counts.columns.push_back({messageText(table->titleOf(row)), table->number(row, 1)});
    BoardChart& chart = charts.emplace_back(emptyChartOf(*table, Dimension::number));
    chart.heading.note = messageText(table->columns[1].title.value_or(Message()));
    chart.content = std::move(counts);
}

void addCollectivesChart(const ReportTable* table, std::vector<BoardChart>& charts) {
    constexpr std::size_t kMaxPairs = 12;
    if (table == nullptr) return;
    PairChart pairs{RankCharts::tr("simulation"), RankCharts::tr("formula")};
    for (std::size_t row = 0; row < std::min(kMaxPairs, table->size()); ++row)
        pairs.pairs.push_back(
            {listed({systemAmountText(table->number(row, "bytes"), Dimension::bytes), messageText(table->titleOf(row))}),
             table->number(row, "simulated"), table->number(row, "formula")});
    BoardChart& chart = charts.emplace_back(emptyChartOf(*table, Dimension::time));
    chart.content = std::move(pairs);
}

std::vector<BoardChart> chartsOfRanks(const std::vector<ChartedRun>& runs, RankCharts::Scope scope) {
    const std::vector<RankTables> tables(runs.begin(), runs.end());
    const RankTables& first = tables.front();
    std::vector<BoardChart> charts;
    addLossChart(runs, tables, charts);
    if (scope == RankCharts::Scope::loss) return charts;
    addStalenessChart(first.table("staleness"), charts);
    addTermChart(first.table("memory"), Dimension::bytes, first.figure("gpuMemoryBytes"), charts);
    addTermChart(first.table("step"), Dimension::time, 0, charts);
    addTermChart(first.table("goodput"), Dimension::time, 0, charts);
    addCollectivesChart(first.table("collectives"), charts);
    return charts;
}

}  // namespace

RankCharts::RankCharts(Scope scope, QWidget* parent)
    : ChartBoard(parent), scope_(scope), job_([this](std::vector<BoardChart> charts) {
          if (runs_.empty()) return;
          // A short chart of pairs gives its spare height to the timeline.
          const auto* pairs = charts.size() == 1 ? std::get_if<PairChart>(&charts.front().content) : nullptr;
          setMaximumHeight(pairs != nullptr ? static_cast<int>(pairs->pairs.size() + 4) * (fontMetrics().height() + 3)
                                            : QWIDGETSIZE_MAX);
          setCharts(std::move(charts));
      }) {
    setObjectName(scope == Scope::all ? QStringLiteral("rankCharts") : QStringLiteral("lossChart"));
    setAccessibleName(scope == Scope::all ? tr("Memory, step and loss") : tr("Loss over time"));
    setAccessibleDescription(tr("The tables of a run of ranks as charts"));
}

void RankCharts::setRuns(std::vector<ChartedRun> runs) {
    ranges::erase_if(runs, [](const ChartedRun& each) { return !each.run || rankLedgerIn(each.digest) == nullptr; });
    if (std::exchange(runs_, runs) == runs) return;
    if (runs.empty()) return setCharts({});
    job_.request([runs, scope = scope_](const Progress*) { return chartsOfRanks(runs, scope); }, true);
}

// The previous charts stay until the next run's digest is ready.
void RankCharts::follow(Studio* studio) {
    const auto show = [this, studio] {
        const auto charted = [studio](const RunPtr& run, const QString& otherwise) {
            const RunEntry* entry = studio->runs().byRun(run);
            return entry != nullptr ? ChartedRun{entry->labelledCaption(), run, entry->digest} : ChartedRun{otherwise};
        };
        const RunPtr& run = studio->view().run();
        const ChartedRun shown = charted(run, {});
        if (run && run->scenario->system && !shown.digest) return;
        ChartedRun baseline = charted(studio->view().ghost(), tr("the other run"));
        if (!baseline.run) baseline = {baseline.name, studio->view().ghost(), studio->display().baselineDigest()};
        setRuns(rankLedgerIn(shown.digest) != nullptr ? std::vector{shown, baseline} : std::vector<ChartedRun>());
    };
    connect(studio, &Studio::digestChanged, this, show, Qt::QueuedConnection);
    connect(&studio->view(), &ViewState::ghostChanged, this, show, Qt::QueuedConnection);
    show();
}

}  // namespace loom
