#include "app/features/systems/system_cells.h"

#include <algorithm>

#include <QRegularExpression>

#include "app/text/text.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"

namespace loom {

QString bareUnitOf(Dimension dimension) {
    if (dimension == Dimension::time) return QStringLiteral("s");
    if (dimension == Dimension::bytes || dimension == Dimension::memory) return QStringLiteral("B");
    return dimension == Dimension::bandwidth ? QStringLiteral("B/s") : QString();
}

CellTable systemCellTable(ReportTable table) {
    CellTable cells = cellTableOf(std::move(table));
    for (TwinColumn& column : cells.columns)
        if (column.exportTitle.isEmpty() && column.title.size() > 1 && !column.title[1].isUpper())
            column.exportTitle = column.title[0].toLower() + column.title.mid(1);
    return cells;
}

SystemFigureCells systemFigureCells(const Run& run, const Digest& digest) {
    if (!run.scenario->system || !digest.system) return {};
    const SystemPlan& plan = *run.scenario->system;
    SystemFigureTable figures = systemFigureTable(plan, digest.metrics.makespan, systemFigures(plan, *digest.system));
    figures.table.columns[figureLawColumn] = {.title = Text("expression"), .released = {"closed form"}};
    SystemFigureCells made{systemCellTable(figures.table)};
    QList<QList<TwinCell>> rows;
    for (int row = 0; row < made.table.rows; ++row) rows << made.table.row(row);
    static const QRegularExpression kLongNumber(QStringLiteral("^\\d{5,15}(?= |$)"));
    for (QList<TwinCell>& row : rows)
        for (TwinCell& cell : row) {
            const QString digits = kLongNumber.match(cell.text).captured();
            if (digits.isEmpty()) continue;
            if (!cell.bare.isValid()) cell.bare = cell.text;  // an export has no grouping
            cell.text.replace(0, digits.size(), countText(digits.toULongLong()));
        }
    std::stable_partition(rows.begin() + 1, rows.end(),
                          [](const QList<TwinCell>& row) { return !row[figureFormulaColumn].text.isEmpty(); });
    made.table.row = [rows](int row) { return rows[row]; };
    for (const Message& note : figures.notes) made.notes << messageText(note);
    return made;
}

}  // namespace loom
