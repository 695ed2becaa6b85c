#include "app/features/studies/compare/compared_runs.h"

#include <iterator>
#include <optional>

#include "app/state/run_figure.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/results/bill/bill_text.h"
#include "core/systems/system.h"

namespace loom {

QList<int> ComparedRuns::columnsOf(const Comparison& comparison) {
    const auto anyHas = [&](int column) {
        return ranges::any_of(comparison.sides(),
                              [&](const auto& side) { return cell(comparison, *side, column).bare.isValid(); });
    };
    QList<int> columns{nameColumn, makespanColumn, ratioColumn, utilisationColumn, movedColumn};
    if (anyHas(meanWaitColumn)) columns = QList<int>{nameColumn, meanWaitColumn, p95WaitColumn} + columns.mid(1);
    if (anyHas(payColumn)) columns = {nameColumn, accuracyColumn, payColumn, makespanColumn, ratioColumn};
    if (!anyHas(accuracyColumn)) columns.removeOne(accuracyColumn);
    for (const int column : {costColumn, energyColumn, carbonColumn})
        if (anyHas(column)) columns << column;
    if (!comparison.metric().isMakespan()) columns << metricColumn;
    return columns;
}

TwinCell ComparedRuns::cell(const Comparison& comparison, const CompareSide& side, int column) {
    const QString none = QStringLiteral("–");
    if (column == nameColumn) return {comparison.nameOf(side)};
    if (side.seconds() <= 0) {
        if (column != makespanColumn || (side.run && side.run->complete())) return {none};
        if (side.isRefused()) return {tr("cannot run it")};
        return {side.run || !side.wrong.isEmpty() ? tr("no result") : tr("simulating …")};
    }
    const auto& digest = *side.digest;
    if (column == makespanColumn) return {briefSeconds(side.seconds()), side.seconds()};
    if (column == ratioColumn || column == metricColumn) {
        if (!side.value) return {none};
        const double value = *side.value, best = comparison.sides()[comparison.ranked().front()]->value.value_or(0);
        if (column == metricColumn) return {comparison.valueText(value), value};
        if (value == best) return {tr("✓ best"), 1.0};
        return best > 0 ? TwinCell{QStringLiteral("× %L1").arg(value / best, 0, 'f', 3), value / best} : TwinCell{none};
    }
    if (column == utilisationColumn) return {percentText(digest.metrics.utilisation * 100, 0), digest.metrics.utilisation};
    if (column == movedColumn) return {quantityText(digest.metrics.bytesMoved, Dimension::bytes), digest.metrics.bytesMoved};
    if (column == accuracyColumn || column == payColumn) {
        const std::optional<double> value = systemFigureOf(*side.run, column == payColumn ? "cost" : "accuracy");
        if (!value) return {none};
        return {column == payColumn ? toQString(formatMoney(*value, side.run->scenario->system->currency))
                                    : percentText(100 * *value),
                *value};
    }
    if (column == meanWaitColumn || column == p95WaitColumn) {
        if (!digest.jobs) return {none};
        const double wait = column == meanWaitColumn ? digest.jobs->meanWait : digest.jobs->p95Wait;
        return {briefSeconds(wait), wait};
    }
    if (!digest.bill) return {none};
    const std::optional<double> value = column == costColumn     ? digest.bill->cost
                                        : column == energyColumn ? digest.bill->energy
                                                                 : digest.bill->carbon;
    if (!value) return {none};
    const QString text = toQString(column == costColumn     ? formatMoney(*value, digest.currency)
                                   : column == energyColumn ? formatEnergy(*value)
                                                            : formatCarbon(*value));
    const bool example = column == costColumn ? digest.tariff->prices->origin.example : digest.tariff->power->origin.example;
    return {example ? tr("%1 (example)").arg(text) : text, *value};
}

CellTable ComparedRuns::table(const Comparison& comparison) {
    const TwinColumn all[]{{tr("Run")},
                           {tr("Makespan"), "s"},
                           {tr("Against best")},
                           {tr("Utilisation")},
                           {tr("Data moved"), "B"},
                           {tr("Accuracy")},
                           {tr("Cost")},
                           {tr("Mean wait"), "s"},
                           {tr("p95 wait"), "s"},
                           {tr("Cost")},
                           {tr("Energy"), "J"},
                           {tr("Carbon"), "g"},
                           {messageText(comparison.metric().title)}};
    QList<TwinColumn> columns;
    QList<QList<TwinCell>> rows(std::ssize(comparison.sides()));
    for (const int column : columnsOf(comparison)) {
        columns << all[column];
        for (int row = 0; const auto& side : comparison.sides()) rows[row++] << cell(comparison, *side, column);
    }
    return {columns, static_cast<int>(rows.size()), [rows](int row) { return rows[row]; }};
}

}  // namespace loom
