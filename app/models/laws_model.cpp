#include "app/models/laws_model.h"

#include "app/models/table_text.h"

namespace loom {

void LawsModel::setRows(std::vector<LawRow> rows) {
    beginResetModel();
    rows_ = std::move(rows);
    endReset(rows_.size());
}

QList<RowModel::Heading> LawsModel::headings() const {
    return {{.title = tr("Formula or law"), .exportTitle = releasedHeading("Law")},
            {tr("Value")},
            {.title = tr("Not modelled"), .exportTitle = releasedHeading("What it leaves out")}};
}

RowModel::Row LawsModel::rowAt(std::size_t index) const {
    const LawRow& row = rows_[index];
    QString tip = QStringLiteral("<b>%1</b>").arg(row.name.toHtmlEscaped());
    for (const QString& line : {row.formula, row.inputs, row.note, row.assumptions, row.omits, row.source})
        if (!line.isEmpty()) tip += QStringLiteral("<br>") + line.toHtmlEscaped();
    // The rows' units differ, so each is exported with the name.
    const Cell name{row.name, row.unit.isEmpty() ? row.name : QStringLiteral("%1 [%2]").arg(row.name, row.unit)};
    return {{name, {row.value, row.number ? QVariant(*row.number) : QVariant()}, textCell(row.omits)}, tip};
}

}  // namespace loom
