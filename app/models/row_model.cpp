#include "app/models/row_model.h"
#include <cassert>
#include <utility>
#include "app/models/table_text.h"

namespace loom {

void RowModel::endReset(std::size_t rows) {
    rows_ = static_cast<int>(rows);
    cachedIndex_ = -1;
    endResetModel();
}

QVariant RowModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    if (std::exchange(cachedIndex_, index.row()) != index.row()) cached_ = rowAt(static_cast<std::size_t>(index.row()));
    assert(cached_.cells.size() == columns_);
    const Cell& cell = cached_.cells.at(index.column());
    if (role == Qt::DisplayRole) return cell.text;
    if (role == kBareRole) return cell.bare;
    if (role == Qt::ToolTipRole) return cached_.tip;
    if (role == Qt::TextAlignmentRole)
        return static_cast<int>((cell.bare.typeId() == QMetaType::QString ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter);
    return {};
}

QVariant RowModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) return {};
    if (role == Qt::TextAlignmentRole) return index(0, section).data(role);
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole && role != kBareRole) return {};
    const Heading heading = headings().value(section);
    if (role == Qt::ToolTipRole) return heading.tip;
    return role == kBareRole ? exportHeading(heading.title, heading.exportTitle, heading.unit) : heading.title;
}

}  // namespace loom
