#include "app/features/editor/drawing/property_table.h"

#include <algorithm>
#include <utility>

#include <QAction>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QScopedValueRollback>
#include <QStyledItemDelegate>

#include "app/models/table_text.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

class PropertyModel : public QAbstractTableModel {
public:
    using QAbstractTableModel::QAbstractTableModel;

    [[nodiscard]] const DraftPtr& draft() const { return draft_; }
    [[nodiscard]] const DraftProperty& propertyAt(int column) const {
        return draft_->properties[static_cast<std::size_t>(column)];
    }
    [[nodiscard]] bool hasShapeOf(const Draft& other) const {
        return draft_ && draft_->tableRows == other.tableRows && draft_->workload == other.workload &&
               std::ranges::equal(draft_->properties, other.properties, {}, &DraftProperty::key, &DraftProperty::key);
    }
    void setDraft(DraftPtr draft) {
        const bool reset = !hasShapeOf(*draft);
        if (reset) beginResetModel();
        draft_ = std::move(draft);
        columns_ = static_cast<int>(ranges::count(draft_->properties, true, &DraftProperty::inTable));
        if (reset)
            endResetModel();
        else if (draft_->tableRows > 0)
            emit dataChanged(index(0, 0), index(rowCount({}) - 1, columns_ - 1));
    }

    [[nodiscard]] int rowCount(const QModelIndex& parent) const override {
        return draft_ && !parent.isValid() ? static_cast<int>(draft_->tableRows) : 0;
    }
    [[nodiscard]] int columnCount(const QModelIndex& parent) const override { return parent.isValid() ? 0 : columns_; }
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& cell) const override {
        return QAbstractTableModel::flags(cell) | Qt::ItemIsEditable;
    }
    [[nodiscard]] QVariant data(const QModelIndex& cell, int role) const override {
        if (role == Qt::TextAlignmentRole) return headerData(cell.column(), Qt::Horizontal, role);
        if (!cell.isValid() || (role != Qt::DisplayRole && role != Qt::EditRole && role != kBareRole)) return {};
        const QVariant value = propertyAt(cell.column()).get(draft_->items[static_cast<std::size_t>(cell.row())]);
        return role == kBareRole ? value : propertyAt(cell.column()).textOf(value);
    }
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override {
        if (orientation != Qt::Horizontal || section < 0 || section >= columns_) return {};
        const DraftProperty& column = propertyAt(section);
        if (role == Qt::TextAlignmentRole) return (Qt::AlignVCenter | (column.range ? Qt::AlignRight : Qt::AlignLeft)).toInt();
        constexpr std::array kUnits{" [s]", " [B]", " [B]", " [B/s]", " [flop/s]", " [flop]", ""};  // by Dimension
        if (role == kBareRole && column.range)
            return QString(column.title + kUnits[static_cast<std::size_t>(column.range->dimension)]);
        return role == Qt::DisplayRole ? column.title : QVariant();
    }

private:
    DraftPtr draft_;
    int columns_ = 0;
};

class PropertyDelegate : public QStyledItemDelegate {
public:
    explicit PropertyDelegate(PropertyTable* table) : QStyledItemDelegate(table), table_(table) {}

    QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem&, const QModelIndex& cell) const override {
        if (!cell.data(kBareRole).isValid()) return nullptr;
        marked_ = table_->markedItems();
        auto* line = new QLineEdit(parent);
        line->setAccessibleName(table_->model_->propertyAt(cell.column()).title);
        return line;
    }
    void setEditorData(QWidget* editor, const QModelIndex& cell) const override {
        auto* line = static_cast<QLineEdit*>(editor);
        if (line->isModified()) return;
        line->setText(cell.data().toString());
        line->selectAll();
    }
    void setModelData(QWidget* editor, QAbstractItemModel*, const QModelIndex& cell) const override {
        auto* line = static_cast<QLineEdit*>(editor);
        if (!line->isModified()) return;
        line->setModified(false);
        table_->send(cell, marked_, line->text().trimmed());
    }

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& cell) const override {
        QStyledItemDelegate::initStyleOption(option, cell);
        option->font.setBold(cell.column() == 0);
    }

private:
    PropertyTable* table_;
    mutable ItemList marked_;  // the selection when the editor opened; the closing key may move it
};

PropertyTable::PropertyTable(QWidget* parent) : QTableView(parent), model_(new PropertyModel(this)) {
    QTableView::setModel(model_);
    setItemDelegate(new PropertyDelegate(this));
    setSelectionBehavior(SelectRows);
    setEditTriggers(DoubleClicked | EditKeyPressed | AnyKeyPressed);
    setTabKeyNavigation(false);
    setTextElideMode(Qt::ElideNone);
    setWordWrap(false);
    setShowGrid(false);
    setAlternatingRowColors(true);
    setFrameShape(NoFrame);
    setHorizontalScrollMode(ScrollPerPixel);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    verticalHeader()->hide();
    verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 11);
    horizontalHeader()->setResizeContentsPrecision(20);
    horizontalHeader()->setSectionsClickable(false);
    // A header that shares the selection looks at every marked row whenever it paints.
    horizontalHeader()->setSelectionModel(new QItemSelectionModel(model_, this));
}

void PropertyTable::showDraft(DraftPtr draft) {
    const QScopedValueRollback guard(following_, true);
    if (!model_->hasShapeOf(*draft)) commitCell();
    model_->setDraft(std::move(draft));
    fitColumns();
}

void PropertyTable::fitColumns() {
    QList<int> widths;
    int spare = viewport()->width();
    for (int column = 0; column < model()->columnCount(); ++column) {
        widths << std::max(sizeHintForColumn(column), horizontalHeader()->sectionSizeHint(column)) + 12;
        spare -= widths.last();
    }
    for (int column = 0; column < widths.size(); ++column)
        setColumnWidth(column, widths[column] + std::max(0, spare) / static_cast<int>(widths.size()));
}

void PropertyTable::resizeEvent(QResizeEvent* event) {
    QTableView::resizeEvent(event);
    fitColumns();
}

ItemList PropertyTable::markedItems() const {
    ItemList items;
    std::vector<bool> seen(static_cast<std::size_t>(model()->rowCount()), false);
    for (const QItemSelectionRange& range : selectionModel()->selection())
        for (auto row = static_cast<std::uint32_t>(range.top()); std::cmp_less_equal(row, range.bottom()); ++row) {
            if (!seen[row]) items.push_back(row);
            seen[row] = true;
        }
    return items;
}

void PropertyTable::markItems(const ItemList& items) {
    if (items == markedItems()) return;
    const QScopedValueRollback guard(following_, true);
    std::vector<int> rows;
    for (const std::uint32_t item : items)
        if (item < model_->draft()->tableRows) rows.push_back(static_cast<int>(item));
    stableSort(rows);
    QItemSelection marks;
    for (std::size_t first = 0, last = 0; first < rows.size(); first = ++last) {
        while (last + 1 < rows.size() && rows[last + 1] == rows[last] + 1) ++last;
        marks.select(model_->index(rows[first], 0), model_->index(rows[last], model()->columnCount() - 1));
    }
    if (!rows.empty() && !std::ranges::binary_search(rows, currentIndex().row()))
        selectionModel()->setCurrentIndex(model_->index(rows.front(), std::max(0, currentIndex().column())),
                                          QItemSelectionModel::NoUpdate);
    clearSelection();  // else Qt compares every old range with every new one
    selectionModel()->select(marks, QItemSelectionModel::Select);
}

void PropertyTable::selectionChanged(const QItemSelection& selected, const QItemSelection& deselected) {
    if (following_) return viewport()->update();
    QTableView::selectionChanged(selected, deselected);
    emit rowsMarked(markedItems());
}

// The table's keys come before the window's shortcuts.
bool PropertyTable::event(QEvent* event) {
    if ((event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress) || state() == EditingState)
        return QTableView::event(event);
    const auto* key = static_cast<QKeyEvent*>(event);
    const QList<QAction*> own = actions();
    const auto action = ranges::find(own, QKeySequence(key->keyCombination()), &QAction::shortcut);
    if (event->type() == QEvent::ShortcutOverride) {
        const bool plain = !key->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier) && key->key() < Qt::Key_F1;
        event->setAccepted(action != own.end() || plain);
    } else if (action != own.end()) {
        (*action)->trigger();
    } else if (key->key() == Qt::Key_Left || key->key() == Qt::Key_Right) {  // the marks stay while the column is chosen
        selectionModel()->setCurrentIndex(moveCursor(key->key() == Qt::Key_Left ? MoveLeft : MoveRight, {}),
                                          QItemSelectionModel::NoUpdate);
    } else {
        return QTableView::event(event);
    }
    return true;
}

bool PropertyTable::commitCell() {
    readable_ = true;
    if (QWidget* editor = indexWidget(currentIndex()); editor != nullptr) commitData(editor);
    return readable_;
}

void PropertyTable::send(const QModelIndex& cell, const ItemList& marked, const QString& typed) {
    const DraftProperty& column = model_->propertyAt(cell.column());
    const bool none = !column.none.isEmpty() && (typed.isEmpty() || typed == column.none || (column.range && typed == "0"));
    QVariant value = none ? QString() : typed;
    if (column.range) {
        const Result<double> number = none ? Result<double>(0.0) : readField(typed, *column.range, cell.data().toString());
        readable_ = number.ok();
        if (!number) {
            emit refused(labelled(column.title, messageText(number.error().cause)));
            return;
        }
        value = *number;
    }
    const auto row = static_cast<std::uint32_t>(cell.row());
    emit edited(model_->draft(), column, column.unique || ranges::count(marked, row) == 0 ? ItemList{row} : marked, value);
}

}  // namespace loom
