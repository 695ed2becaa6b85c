#include "sim/features/studies/study/sweep_table.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <limits>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/statistics.h"
#include "core/base/units.h"
#include "core/results/bill/bill_report.h"
#include "core/results/measures/measures.h"
#include "core/results/trace/metrics/recorded_waits.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"
#include "sim/features/studies/study/sweep_rows.h"

namespace loom {

namespace {

struct VariedQuantity {
    double value = 0;
    const char* unit = "";
};

// Units are unambiguous across dimensions, so the first that reads the text gives it; only "Gb" of memory are bytes.
std::optional<VariedQuantity> variedQuantity(const Setting& setting) {
    for (const auto& [dimension, unit] : {std::pair(Dimension::memory, "B"),
                                          {Dimension::number, ""},
                                          {Dimension::time, "s"},
                                          {Dimension::bytes, "B"},
                                          {Dimension::bandwidth, "B/s"},
                                          {Dimension::speed, "flop/s"},
                                          {Dimension::work, "flop"}}) {
        if (dimension == Dimension::memory && !setting.path.ends_with("memory")) continue;
        if (const Result<double> value = parseQuantity(setting.value, dimension)) return VariedQuantity{*value, unit};
    }
    return std::nullopt;
}

// A quantity becomes a number in its base unit.
ReportValue variedValue(const Setting& setting) {
    if (setting.value == "true" || setting.value == "false") return setting.value == "true";
    const std::optional<VariedQuantity> quantity = variedQuantity(setting);
    if (!quantity) return setting.value;
    const double value = quantity->value;
    const bool isWhole = !setting.path.ends_with("memory") && value >= 0 && value < 9e15 && value == std::floor(value);
    return isWhole ? ReportValue(static_cast<std::uint64_t>(value)) : ReportValue(value);
}

bool shareSweptColumn(const ShapeFigure& a, const ShapeFigure& b) { return a.key == b.key; }
bool shareSweptColumn(const SweptMeasure& a, const SweptMeasure& b) { return a.name == b.name; }
bool shareSweptColumn(const ProgramFigure& a, const ProgramFigure& b) {
    return a.program == b.program && a.figure.name == b.figure.name;
}

template <class Item>
auto findInSweptColumn(const std::vector<Item>& items, const Item& column) {
    return ranges::find_if(items, [&](const Item& item) { return shareSweptColumn(item, column); });
}

// What is varied may switch a column on, so the columns are those of all rows. A new one goes before the one that follows it in
// its row, which keeps the order of each row's keys.
template <class Item>
std::vector<Item> columnsOfSweptRows(const SweepResult& result, std::vector<Item> SweepRow::*list) {
    std::vector<Item> all;
    for (const SweepRow& row : result.rows) {
        const std::vector<Item>& own = row.*list;
        auto next = all.cend();
        for (auto item = own.rbegin(); item != own.rend(); ++item) {
            if (&*findInSweptColumn(own, *item) != &*item) continue;  // a metric may have been asked for twice
            const auto known = findInSweptColumn(all, *item);
            next = known != all.cend() ? known : all.insert(next, *item);
        }
    }
    return all;
}

// The columns of a sweep in groups. Each group has a function for its columns and one for its cells, which keep the same order.
class SweepLayout {
public:
    SweepLayout(const SweepPlan& plan, const SweepResult& result, const SweepTableOptions& options)
        : rows_(&result.rows),
          options_(options),
          shapes_(columnsOfSweptRows(result, &SweepRow::shapes)),
          figures_(columnsOfSweptRows(result, &SweepRow::figures)),
          measures_(columnsOfSweptRows(result, &SweepRow::measures)),
          recorded_(recordedWaitsOf(*plan.base)) {
        // The run of a service lasts as long as its load, so a shorter one is no better.
        ranksByMakespan_ = plan.rankBy == "makespan" && !(plan.base->system && plan.base->system->system->runsContinuously);
        someKeepsConstraints_ =
            ranges::any_of(result.rows, [](const SweepRow& row) { return row.failure.empty() && keepsConstraints(row); });
        for (const SweepRow& row : result.rows) {
            if (row.failure.empty() && isRanked(row)) best_ = std::min(best_, mean(row.makespans));
            usual_ = std::max(usual_, mean(row.makespans));
        }
        // A comparison's first sentence has the unit of the shortest makespan. So has the table, if that suits the longest.
        if (std::isfinite(best_) && formatDuration(usual_, 4, best_) == timeUnitFor(best_).text(usual_, 4)) usual_ = best_;
        const Scenario& base = *plan.base;
        showsMakespan_ = !options.deadline && !hasNoTasks(base.file);
        showsPrograms_ = !options.deadline && hasNoTasks(base.file);
        // Ranks have no task graph to compare with, and the messages of repeated steps are no transfers. Key metrics take their
        // place.
        showsTasks_ = showsMakespan_ && (base.system == nullptr || (base.system->graphShowsJob && !hasKeyMeasures(base)));
    }

    [[nodiscard]] std::vector<ReportColumn> columns(const SweepPlan& plan) const {
        std::vector<ReportColumn> all = sweptPointColumns(plan);
        addMetricColumns(all);
        addFigureColumns(*plan.base, all);
        addRunColumns(all);
        for (ReportColumn& column : all)
            if (describesOnlyWorkers(*plan.base, column.key)) column.key.clear();
        addMeasureColumns(all);
        if (options_.deadline) addDeadlineColumns(*options_.deadline, all);
        return all;
    }

    ReportRow operator()(std::size_t index) const {
        const SweepRow& row = (*rows_)[index];
        ReportRow cells = sweptPointCells(row);
        addMetricCells(row, cells);
        addFigureCells(row, cells);
        addRunCells(row, cells);
        addMeasureCells(row, cells);
        if (options_.deadline) addDeadlineCells(row, *options_.deadline, cells);
        return cells;
    }

private:
    static bool keepsConstraints(const SweepRow& row) { return ranges::count(constraintsMetBySeed(row), 0.0) == 0; }
    [[nodiscard]] bool isRanked(const SweepRow& row) const { return !someKeepsConstraints_ || keepsConstraints(row); }
    static ReportCell cellIf(bool present, const ReportValue& value) { return present ? value : ReportCell::absent(); }
    // People see no figures of a point that never finished.
    static ReportCell ofFinished(const SweepRow& row, double value) {
        return row.makespans.empty() ? ReportCell(value, kNoFigure) : ReportCell(value);
    }

    void addMetricColumns(std::vector<ReportColumn>& all) const {
        all.insert(all.end(), {{"makespan", titleIf(showsMakespan_, Text("makespan")), nullptr, "s"},
                               {"ci95", titleIf(showsMakespan_, Text("± 95 %")), nullptr, "s"},
                               {"", titleIf(showsMakespan_ && ranksByMakespan_, Text("vs best"))},
                               {"repeats"},
                               {"speedup", titleIf(showsTasks_, Text("speed-up"))},
                               {"efficiency", titleIf(showsTasks_, Text("efficiency"))},
                               {"slr", titleIf(showsTasks_, Text("SLR"))},
                               {"utilisation", titleIf(showsTasks_, Text("utilisation")), percentOf},
                               {"throughput", {}, nullptr, "1/s"},
                               {"bytesMoved", titleIf(showsTasks_, Text("moved")), bytesText, "B"},
                               {"tasks"},
                               {"attempts"},
                               {"failedAttempts"}});
    }
    [[nodiscard]] std::string timeText(double time) const {
        return time < Time::never().seconds() ? formatDuration(time, 4, usual_) : kNoFigure;
    }
    void addMetricCells(const SweepRow& row, ReportRow& cells) const {
        const Metrics& metrics = row.metrics;
        const bool ended = !row.makespans.empty();
        const double makespan = mean(row.makespans), half = halfWidth95(row.makespans);
        cells.insert(cells.end(), {ended ? ReportCell(makespan, timeText(makespan)) : ReportCell(),
                                   ReportCell(half, row.makespans.size() > 1 ? secondsBeside(half, usual_) : kNoFigure),
                                   !ended || !row.failure.empty() ? ReportCell(Text("failed"))
                                   : isRanked(row)                ? ReportCell(percentDifference(makespan, best_))
                                                                  : Text("does not count"),
                                   row.makespans.size(), ofFinished(row, metrics.speedup), ofFinished(row, metrics.efficiency),
                                   ofFinished(row, metrics.slr), ofFinished(row, metrics.utilisation), metrics.throughput,
                                   ofFinished(row, metrics.bytesMoved), metrics.tasks, metrics.attempts, metrics.failedAttempts});
    }

    // A metric has two columns: where a row lacks it, programs get no key, but people see that it is missing.
    void addFigureColumns(const Scenario& base, std::vector<ReportColumn>& all) const {
        for (const ShapeFigure& shape : shapes_)
            all.insert(all.end(), {{shape.key, {}, nullptr, shape.isSeconds ? "s" : ""},
                                   {"", titleIf(showsMakespan_ && !shape.title.empty(), Message::verbatim(shape.title)),
                                    shape.isSeconds ? seconds : +[](double value) { return figure(value, 6); }}});
        for (const ProgramFigure& each : figures_) {
            const std::string title = (base.file.programs.size() > 1 ? each.program + ": " : "") + each.figure.name;
            all.insert(all.end(),
                       {{each.program + "." + figureKey(each.figure.name)},
                        {"", titleIf(showsPrograms_, Message::verbatim(title)), each.unit == "s" ? seconds : nullptr}});
        }
    }
    void addFigureCells(const SweepRow& row, ReportRow& cells) const {
        for (const ShapeFigure& shape : shapes_) {
            const auto own = findInSweptColumn(row.shapes, shape);
            const double value = own != row.shapes.end() ? own->value : SweepRow::kNone;
            cells.insert(cells.end(), {cellIf(own != row.shapes.end(), value), ofFinished(row, value)});
        }
        for (const ProgramFigure& each : figures_) {
            const auto own = findInSweptColumn(row.figures, each);
            const double value = own != row.figures.end() ? own->figure.value : SweepRow::kNone;
            cells.insert(cells.end(),
                         {cellIf(own != row.figures.end(), value), row.failure.empty() ? ReportCell(value) : Text("failed")});
        }
    }

    void addRunColumns(std::vector<ReportColumn>& all) const {
        all.insert(all.end(), {{"records"}, {"fingerprint"}, {"cpu"}, {"failure"}});
        for (const TimeColumn& time : kTimeColumns) {
            const bool some = ranges::any_of(*rows_, [&](const SweepRow& row) { return !std::isnan(row.*time.value); });
            all.push_back({time.key, titleIf(showsTasks_ && some, time.title), seconds, "s"});
        }
    }
    void addRunCells(const SweepRow& row, ReportRow& cells) const {
        cells.insert(cells.end(), {row.records, row.fingerprint, cellIf(options_.times, row.cpuSeconds),
                                   cellIf(!row.failure.empty(), row.failure)});
        for (const TimeColumn& column : kTimeColumns) {
            const double value = row.*column.value;
            const bool sharesUnit = !row.makespans.empty() && 10 * value > usual_;
            cells.push_back(sharesUnit ? ReportCell(value, timeText(value)) : ofFinished(row, value));
        }
    }

    // Only a row that has a value of a metric knows its unit. A column with several currencies has none.
    [[nodiscard]] std::string unitOfMeasure(const std::string& name) const {
        std::optional<std::string> common;
        for (const SweepRow& row : *rows_) {
            const SweptMeasure* own = sweptMeasure(row, name);
            if (own == nullptr || !own->lack.empty()) continue;
            if (own->unit != MeasureUnit::money) return unitSymbol(own->unit);
            if (common && common != own->currency) return {};
            common = own->currency;
        }
        return common.value_or("");
    }
    void addMeasureColumns(std::vector<ReportColumn>& all) const {
        for (const SweptMeasure& measure : measures_) {
            const std::string unit = unitOfMeasure(measure.name);
            all.insert(all.end(), {{measure.name, {}, nullptr, unit}, {measure.name + ".ci95", {}, nullptr, unit}});
        }
        all.insert(all.end(), {{"currency"}, {"example"}});
        if (recorded_) all.insert(all.end(), {{"recordedMeanWait", {}, nullptr, "s"}, {"recordedP95Wait", {}, nullptr, "s"}});
    }
    void addMeasureCells(const SweepRow& row, ReportRow& cells) const {
        for (const SweptMeasure& measure : measures_) {
            if (const SweptMeasure* own = sweptMeasure(row, measure.name))
                cells.insert(cells.end(), {own->mean, std::isnan(own->mean) ? own->mean : own->half95});
            else
                cells.insert(cells.end(), 2, ReportCell::absent());
        }
        const bool hasPrices = !row.currency.empty();
        cells.insert(cells.end(),
                     {cellIf(hasPrices, row.currency), cellIf(hasPrices || sweptMeasure(row, "energy") != nullptr, row.example)});
        if (recorded_) cells.insert(cells.end(), {ReportCell(recorded_->mean), ReportCell(recorded_->p95)});
    }

    static void addDeadlineColumns(const DeadlineTerms& terms, std::vector<ReportColumn>& all) {
        all.insert(all.end(), {{"median", Text("median"), nullptr, "s"},
                               {"p95", Text("95 % done by"), nullptr, "s"},
                               {"inTime", Message("within %1", {seconds(terms.deadline)})},
                               {"", Text("late")}});
        if (terms.price) all.push_back({"cost", Text("cost of a run")});
    }
    void addDeadlineCells(const SweepRow& row, const DeadlineTerms& terms, ReportRow& cells) const {
        const DeadlineFigures figures = deadlineFiguresOf(row, terms);
        for (const double time : {figures.median(), figures.done.back()})
            cells.emplace_back(time, std::isfinite(time) ? Message::verbatim(timeText(time)) : Text("never"));
        const double percent = std::floor(figures.share() * 1000 + 1e-9) / 10;  // never rounded up
        cells.emplace_back(figures.share(), formatNumber(percent) + " %");
        cells.emplace_back(Message("%1 of %2", {figures.nights - figures.inTime, figures.nights}));
        if (terms.price) cells.emplace_back(figures.cost);
    }

    const std::vector<SweepRow>* rows_;
    SweepTableOptions options_;
    // One for each column; their values are those of some row.
    std::vector<ShapeFigure> shapes_;
    std::vector<ProgramFigure> figures_;
    std::vector<SweptMeasure> measures_;
    std::optional<RecordedWaits> recorded_;
    double best_ = std::numeric_limits<double>::infinity();  // s, the shortest makespan
    double usual_ = 0;                                       // s; it gives the times their unit
    bool ranksByMakespan_ = true, showsMakespan_ = false, showsTasks_ = false, showsPrograms_ = false;
    bool someKeepsConstraints_ = false;
};

}  // namespace

std::vector<ReportColumn> sweptPointColumns(const SweepPlan& plan) {
    std::vector<ReportColumn> columns;
    for (const Axis& axis : plan.axes) {
        assert(!axis.values.empty());
        columns.push_back({axis.path, Message::verbatim(axis.path), nullptr,
                           variedQuantity({axis.path, axis.values.back()}).value_or(VariedQuantity{}).unit});
    }
    columns.push_back({"scheduler"});
    if (!plan.schedulers.empty()) columns.back().title = Text("scheduler");
    columns.push_back({"network"});
    if (plan.networks.size() > 1) columns.back().title = Text("network");
    return columns;
}

ReportRow sweptPointCells(const SweepRow& row) {
    ReportRow cells;
    cells.reserve(row.settings.size() + 2);
    for (const Setting& setting : row.settings) cells.emplace_back(variedValue(setting), setting.value);
    cells.insert(cells.end(), {row.schedulers, row.network.text()});
    return cells;
}

ReportTable sweepTable(const SweepPlan& plan, const SweepResult& result, const SweepTableOptions& options) {
    const SweepLayout layout(plan, result, options);
    return {layout.columns(plan), result.rows.size(), layout};
}

ReportSection sweepSection(const SweepPlan& plan, const SweepResult& result, const SweepTableOptions& options) {
    const ScenarioFile& file = plan.base->file;
    ReportTable table = sweepTable(plan, result, options);
    ReportSection section;
    section.data = ReportValue::object({{"scenario", file.name}, {"seed", file.seed}, {"points", result.points}});
    section.data.merge(billOriginData(plan.base->tariff.get()));
    section.data["rows"] = table.data();
    // Stored data have metrics alone, which people get in a table of their own.
    if (options.deadline || !hasNoTasks(file) || !file.programs.empty()) section.table(std::move(table));
    return section;
}

}  // namespace loom
