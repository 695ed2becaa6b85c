#include "app/views/compare/compared_runs_model.h"

#include <iterator>

#include <QLocale>

#include "app/models/table_text.h"
#include "app/session/engine/digest.h"
#include "app/words/marks.h"
#include "app/words/run_words.h"
#include "app/words/text.h"

namespace loom {

QString ComparedRunsModel::columnTitle(int column) {
    return QStringList{tr("Run"), tr("Makespan"), tr("Against best"), tr("Utilisation"), tr("Data moved")}.value(column);
}

QString ComparedRunsModel::cellText(const Comparison& comparison, const CompareSide& side, int column) {
    if (column == nameColumn) return comparison.nameOf(side);
    if (side.seconds() <= 0) {
        if (column != makespanColumn || (side.run && side.run->complete())) return QStringLiteral("–");
        return side.run || !side.wrong.isEmpty() ? tr("does not end") : tr("simulating …");
    }
    switch (column) {
        case makespanColumn:
            return briefSeconds(side.seconds(), comparison.best());
        case ratioColumn:
            if (side.seconds() == comparison.best()) return tr("✓ shortest");
            return QStringLiteral("× ") + QLocale().toString(side.seconds() / comparison.best(), 'f', 3);
        case utilisationColumn:
            return percentText(side.digest->metrics.utilisation * 100, 0);
        default:
            return quantityText(side.digest->metrics.bytesMoved, Dimension::bytes);
    }
}

void ComparedRunsModel::refresh() {
    if (const auto rows = static_cast<int>(comparison_->sides().size()); rows != rows_) {
        beginResetModel();
        rows_ = rows;
        endResetModel();
    } else if (rows > 0) {
        emit dataChanged(index(0, 0), index(rows - 1, columns - 1));
    }
}

QVariant ComparedRunsModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= std::ssize(comparison_->sides())) return {};
    const CompareSide& side = *comparison_->sides()[static_cast<std::size_t>(index.row())];
    const bool name = index.column() == nameColumn;
    if (role == Qt::TextAlignmentRole) return QVariant((name ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter);
    if (role == Qt::DisplayRole || (role == kBareRole && name)) return cellText(*comparison_, side, index.column());
    if (role != kBareRole || side.seconds() <= 0) return {};
    const Metrics& metrics = side.digest->metrics;
    const double numbers[]{side.seconds(), side.seconds() / comparison_->best(), metrics.utilisation, metrics.bytesMoved};
    return numbers[index.column() - makespanColumn];
}

QVariant ComparedRunsModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || (role != Qt::DisplayRole && role != kBareRole)) return {};
    QString name = columnTitle(section);
    if (role == kBareRole && section == makespanColumn) name += QStringLiteral(" [s]");
    if (role == kBareRole && section == movedColumn) name += QStringLiteral(" [B]");
    return name;
}

}  // namespace loom
