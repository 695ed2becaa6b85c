#include "core/systems/system_text.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/systems/system_figures.h"

namespace loom {

namespace {

std::string systemQuantityText(double cell, Dimension dimension) {
    if (!std::isfinite(cell)) return "-";
    if (dimension == Dimension::bandwidth) return formatQuantity(cell, Dimension::bytes) + "/s";
    if (dimension != Dimension::number) return formatQuantity(cell, dimension);
    return formatNumber(cell, cell == std::floor(cell) ? 15 : 4);
}

std::string formulaDeviation(double formula, double simulated) {
    if (simulated == 0 || !std::isfinite(formula / simulated)) return "";
    const double perCent = std::round(1000 * (formula / simulated - 1)) / 10;
    return (perCent > 0 ? "+" : "") + formatNumber(perCent == 0 ? 0 : perCent) + " %";
}

template <Dimension dimension>
std::string systemCellFormat(double cell) {
    return systemQuantityText(cell, dimension);
}

struct DimensionInTables {
    const char* unit;
    NumberFormat format;
};

// By Dimension.
constexpr DimensionInTables kDimensionsInTables[]{
    {"s", systemCellFormat<Dimension::time>},       {"B", systemCellFormat<Dimension::bytes>},
    {"B", systemCellFormat<Dimension::memory>},     {"B/s", systemCellFormat<Dimension::bandwidth>},
    {"flop/s", systemCellFormat<Dimension::speed>}, {"flop", systemCellFormat<Dimension::work>},
    {"", systemCellFormat<Dimension::number>}};
static_assert(std::size(kDimensionsInTables) == static_cast<std::size_t>(Dimension::number) + 1);

bool readAlikeAfterTitle(const ReportTable& table, const ReportRow& a, const ReportRow& b) {
    for (std::size_t c = 1; c < table.columns.size(); ++c)
        if (a[c].text(table.columns[c], {}) != b[c].text(table.columns[c], {})) return false;
    return true;
}

}  // namespace

std::string systemShareText(double share) { return std::isfinite(share) ? formatNumber(100 * share, 4) + " %" : "-"; }

std::string systemFigureText(const SystemPlan& plan, const Figure& figure) {
    const MeasureDef metric = systemMetric(plan, figure);
    if (metric.unit == MeasureUnit::share) return systemShareText(figure.value);
    if (metric.unit == MeasureUnit::money) return std::isfinite(figure.value) ? formatMoney(figure.value, plan.currency) : "-";
    for (const DimensionInTables& dimension : kDimensionsInTables)
        if (metric.symbol() == dimension.unit) return dimension.format(figure.value);
    return systemQuantityText(figure.value, Dimension::number) + " " + metric.symbol();
}

std::vector<ExpectedFigure> applicableLaws(const SystemPlan& plan) {
    std::vector<ExpectedFigure> laws = plan.laws();
    ranges::erase_if(laws, [](const ExpectedFigure& law) { return std::isnan(law.figure.value); });
    return laws;
}

SystemFigureTable systemFigureTable(const SystemPlan& plan, double makespan, std::span<const Figure> figures, bool isReal) {
    const std::vector<ExpectedFigure> laws = applicableLaws(plan);
    std::vector<Figure> all{{"makespan", makespan}};
    all.insert(all.end(), figures.begin(), figures.end());
    const auto title = [&](const Figure& figure) { return plan.titleInTable(figure.name); };
    const auto text = [&](const Figure& figure) -> ReportCell {
        if (figure.name == "makespan" && figure.value == 0) return "-";  // no task has finished
        if (!std::isfinite(figure.value) || systemMetric(plan, figure).symbol() != "s") return plan.textInTable(figure);
        return {Message::verbatim(formatExportedDuration(figure.value)), formatDuration(figure.value, 4, makespan)};
    };
    SystemFigureTable made{ReportTable({{"", Message::verbatim(plan.system->entry.name)},
                                        {"", isReal ? Text("measured") : Text("simulated")},
                                        {"", Text("formula")},
                                        {"", Text("off by")},
                                        {"", Message()}})};
    for (const Figure& figure : all) {
        if (const ExpectedFigure* law = findExpected(laws, figure.name))
            made.table.add({title(figure), text(figure), text(law->figure), formulaDeviation(law->figure.value, figure.value),
                            law->formula});
        else if (plan.isInTable(figure, all))
            made.table.add({title(figure), text(figure)});
    }
    for (const ExpectedFigure& law : laws) {
        if (!figureValue(all, law.figure.name)) made.table.add({title(law.figure), "", text(law.figure), "", law.formula});
        if (!law.note.empty()) made.notes.push_back(Message("%1: %2", {title(law.figure), law.note}));
    }
    return made;
}

ReportTable namedTable(const TitledKey& words, const TitledKey& key) {
    ReportTable table({{key.name, key.title}});
    table.name = words.name;
    table.title = words.title;
    return table;
}

ReportColumn quantityColumn(const TitledKey& words, Dimension dimension) {
    const DimensionInTables& shown = kDimensionsInTables[static_cast<std::size_t>(dimension)];
    return {words.name, words.title, shown.format, shown.unit, {words.released}};
}

ReportColumn shareColumn(const TitledKey& words) { return {words.name, words.title, systemShareText, {}, {words.released}}; }

ReportColumn moneyColumn(const TitledKey& words, const std::string& currency) {
    ReportColumn column = quantityColumn(words);
    column.unit = currency;
    column.isMoney = !currency.empty();
    return column;
}

ReportColumn choiceColumn(const TitledKey& words, Messages choices) {
    ReportColumn column = quantityColumn(words);
    column.choices = std::move(choices);
    return column;
}

void showSystemTable(ReportSection& section, const ReportTable& all, std::size_t maxRows, bool isReal) {
    ReportTable shown(all.columns);
    shown.title = all.title;
    shown.caption = all.caption;
    shown.isFolded = all.isFolded;
    for (ReportColumn& column : shown.columns)
        if (isReal && column.key == "simulated") column.title = Text("measured");
    std::size_t covered = 0;
    while (covered < all.size() && shown.size() < maxRows) {
        ReportRow cells = all.row(covered);
        const std::size_t first = covered++;
        while (all.joinsEqualRows && covered < all.size() && readAlikeAfterTitle(all, cells, all.row(covered))) ++covered;
        if (covered > first + 1) cells[0] = cells[0].value().text({}) + "-" + all.row(covered - 1)[0].value().text({});
        shown.add(std::move(cells));
    }
    section.table(std::move(shown));
    if (covered < all.size())
        section.line(Message("(the first %1 of %2; 'run --table %3' has all)", {covered, all.size(), all.name}));
}

}  // namespace loom
