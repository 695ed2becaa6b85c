#include "app/features/editor/drawing/property_table.h"

#include <algorithm>
#include <utility>

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLineEdit>
#include <QScopedValueRollback>
#include <QStyledItemDelegate>

#include "app/features/editor/drawing/copied_parts.h"
#include "app/models/table_text.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/import/importer.h"

namespace loom {

class PropertyModel : public QAbstractTableModel {
public:
    PropertyModel(bool ofConnections, QObject* parent) : QAbstractTableModel(parent), ofConnections_(ofConnections) {}

    [[nodiscard]] const DraftPtr& draft() const { return draft_; }
    [[nodiscard]] const DraftProperty& propertyAt(int column) const { return columns_[static_cast<std::size_t>(column)]; }
    // The connections follow the vertices among a draft's items.
    [[nodiscard]] std::uint32_t firstItem() const { return ofConnections_ ? static_cast<std::uint32_t>(draft_->tableRows) : 0; }
    [[nodiscard]] std::uint32_t itemAt(int row) const { return firstItem() + static_cast<std::uint32_t>(row); }
    [[nodiscard]] std::size_t rowsOf(const Draft& draft) const {
        return ofConnections_ ? draft.items.size() - draft.tableRows : draft.tableRows;
    }
    [[nodiscard]] bool hasShapeOf(const Draft& other) const {
        return draft_ && rowsOf(*draft_) == rowsOf(other) && draft_->workload == other.workload &&
               std::ranges::equal(draft_->properties, other.properties, {}, &DraftProperty::key, &DraftProperty::key);
    }
    void setDraft(DraftPtr draft) {
        const bool reset = !hasShapeOf(*draft);
        if (reset) beginResetModel();
        draft_ = std::move(draft);
        columns_.clear();
        const auto ends = [shown = draft_](const DraftItem& item) {
            return shown->titleOf({static_cast<std::uint32_t>(&item - shown->items.data())});
        };
        if (ofConnections_) columns_.push_back({.title = PropertyTable::tr("Edge"), .get = ends});
        for (const DraftProperty& each : draft_->properties)
            if (ofConnections_ ? rowsOf(*draft_) > 0 && each.get(draft_->items.back()).isValid() : each.inTable)
                columns_.push_back(each);
        if (reset)
            endResetModel();
        else if (rowsOf(*draft_) > 0)
            emit dataChanged(index(0, 0), index(rowCount({}) - 1, columnCount({}) - 1));
    }

    [[nodiscard]] int rowCount(const QModelIndex& parent) const override {
        return draft_ && !parent.isValid() ? static_cast<int>(rowsOf(*draft_)) : 0;
    }
    [[nodiscard]] int columnCount(const QModelIndex& parent) const override {
        return parent.isValid() ? 0 : static_cast<int>(columns_.size());
    }
    [[nodiscard]] Qt::ItemFlags flags(const QModelIndex& cell) const override {
        return QAbstractTableModel::flags(cell) | Qt::ItemIsEditable;
    }
    [[nodiscard]] QVariant data(const QModelIndex& cell, int role) const override {
        if (role == Qt::TextAlignmentRole) return headerData(cell.column(), Qt::Horizontal, role);
        if (!cell.isValid() || (role != Qt::DisplayRole && role != Qt::EditRole && role != kBareRole)) return {};
        const QVariant value = propertyAt(cell.column()).get(draft_->items[itemAt(cell.row())]);
        return role == kBareRole ? value : propertyAt(cell.column()).textOf(value);
    }
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override {
        if (orientation != Qt::Horizontal || section < 0 || section >= columnCount({})) return {};
        const DraftProperty& column = propertyAt(section);
        if (role == Qt::TextAlignmentRole) return (Qt::AlignVCenter | (column.range ? Qt::AlignRight : Qt::AlignLeft)).toInt();
        constexpr std::array kUnits{" [s]", " [B]", " [B]", " [B/s]", " [flop/s]", " [flop]", ""};  // by Dimension
        if (role == kBareRole && column.range)
            return QString(column.title + kUnits[static_cast<std::size_t>(column.range->dimension)]);
        return role == Qt::DisplayRole ? column.title : QVariant();
    }

private:
    DraftPtr draft_;
    bool ofConnections_;
    std::vector<DraftProperty> columns_;
};

class PropertyDelegate : public QStyledItemDelegate {
public:
    explicit PropertyDelegate(PropertyTable* table) : QStyledItemDelegate(table), table_(table) {}

    QWidget* createEditor(QWidget* parent, const QStyleOptionViewItem&, const QModelIndex& cell) const override {
        if (!cell.data(kBareRole).isValid() || !table_->model_->propertyAt(cell.column()).set) return nullptr;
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

namespace {

// The clipboard's text if it consists of cells. Copied tasks, and a whole workflow under its headings, are the window's to paste.
QString cellsOnClipboard() {
    const QClipboard* clipboard = QGuiApplication::clipboard();
    QString text = clipboard->text().remove(u'\r');
    if (text.endsWith(u'\n')) text.chop(1);
    if (text.isEmpty() || dynamic_cast<const CopiedPartsData*>(clipboard->mimeData()) != nullptr) return {};
    return text.front().isDigit() || importerOf(text.toStdString()) == nullptr ? text : QString();
}

}  // namespace

PropertyTable::PropertyTable(bool ofConnections) : model_(new PropertyModel(ofConnections, this)) {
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
            if (!seen[row]) items.push_back(model_->firstItem() + row);
            seen[row] = true;
        }
    return items;
}

void PropertyTable::markItems(const ItemList& items) {
    if (items == markedItems()) return;
    const QScopedValueRollback guard(following_, true);
    std::vector<int> rows;
    for (const std::uint32_t item : items)
        if (item >= model_->firstItem() && item < model_->itemAt(model()->rowCount()))
            rows.push_back(static_cast<int>(item - model_->firstItem()));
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
    const QString cells = key->matches(QKeySequence::Paste) && currentIndex().isValid() ? cellsOnClipboard() : QString();
    if (event->type() == QEvent::ShortcutOverride) {
        const bool plain = !key->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier) && key->key() < Qt::Key_F1;
        event->setAccepted(action != own.end() || plain || !cells.isEmpty());
    } else if (!cells.isEmpty()) {
        pasteCells(cells);
    } else if (key->key() == Qt::Key_Return || key->key() == Qt::Key_Enter) {
        goDown();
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

// Enter goes on to the next row, unless the value is refused or went to several rows.
void PropertyTable::closeEditor(QWidget* editor, QAbstractItemDelegate::EndEditHint hint) {
    QTableView::closeEditor(editor, hint);
    if (hint == QAbstractItemDelegate::SubmitModelCache && std::exchange(readable_, true) && markedItems().size() < 2) goDown();
}

void PropertyTable::goDown() {
    if (const QModelIndex below = currentIndex().siblingAtRow(currentIndex().row() + 1); below.isValid())
        selectionModel()->setCurrentIndex(below, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
}

QVariant PropertyTable::valueOf(const QModelIndex& cell, const QString& typed, const QString& place) {
    const DraftProperty& column = model_->propertyAt(cell.column());
    const bool none = !column.none.isEmpty() && (typed.isEmpty() || typed == column.none || (column.range && typed == "0"));
    if (!column.range) return none ? QString() : typed;
    const Result<double> number = none ? Result<double>(0.0) : readField(typed, *column.range, cell.data().toString());
    if (number) return *number;
    emit refused(labelled(place, messageText(number.error().cause)));
    return {};
}

void PropertyTable::send(const QModelIndex& cell, const ItemList& marked, const QString& typed) {
    const DraftProperty& column = model_->propertyAt(cell.column());
    const QVariant value = valueOf(cell, typed, column.title);
    readable_ = value.isValid();
    const std::uint32_t item = model_->itemAt(cell.row());
    if (readable_)
        emit edited(model_->draft(), column, column.unique || ranges::count(marked, item) == 0 ? ItemList{item} : marked, value);
}

// The cells go down and right from the current one, and a single cell goes to every marked row. Bare numbers all take the unit of
// the first row.
void PropertyTable::pasteCells(const QString& text) {
    const QModelIndex corner = currentIndex();
    const QStringList lines = text.split(u'\n');
    if (lines.size() == 1 && !text.contains(u'\t') && model_->propertyAt(corner.column()).set)
        return send(corner, markedItems(), text.trimmed());
    if (const int left = model()->rowCount() - corner.row(); lines.size() > left)
        return emit refused(tr("The clipboard has %1 rows, and the table has %2 from this cell on.").arg(lines.size()).arg(left));
    struct Cell {
        std::size_t row;
        decltype(DraftProperty::set) set;
        QVariant value;
    };
    std::vector<Cell> cells;
    ItemList items;
    for (const QString& line : lines) {
        const int row = corner.row() + static_cast<int>(items.size());
        const QStringList typed = line.split(u'\t');
        // The name is in the first column and goes last, because the other cells find their item by its former name.
        for (auto i = static_cast<int>(typed.size()) - 1; i >= 0; --i) {
            const QModelIndex cell = model_->index(row, corner.column() + i);
            if (!cell.data(kBareRole).isValid() || !model_->propertyAt(cell.column()).set)
                return emit refused(tr("Row %1 of the clipboard has a cell that the table cannot take.").arg(items.size() + 1));
            const DraftProperty& column = model_->propertyAt(cell.column());
            const QVariant value = valueOf(cell.siblingAtRow(corner.row()), typed[i].trimmed(),
                                           tr("%1 in row %2 of the clipboard").arg(column.title).arg(items.size() + 1));
            if (!value.isValid()) return;
            cells.push_back({items.size(), column.set, value});
        }
        items.push_back(model_->itemAt(row));
    }
    const auto change = [cells](ScenarioFile& file, const Draft&, const NamedParts& parts) -> EditResult {
        for (const Cell& cell : cells) {
            const NamedParts own =
                parts.vertices.empty() ? NamedParts{{}, {parts.connections[cell.row]}} : NamedParts{{parts.vertices[cell.row]}};
            if (EditResult set = cell.set(file, own, cell.value); !set) return set;
        }
        return NamedParts{};
    };
    emit pasted(model_->draft(), {tr("paste into %1").arg(model_->draft()->titleOf(items)), items, change});
}

QString PropertyTable::textOf(const ItemList& items) const {
    QStringList lines;
    for (const std::uint32_t item : items) {
        QStringList cells;
        for (int column = 0; column < model()->columnCount(); ++column)
            cells << model_->index(static_cast<int>(item - model_->firstItem()), column).data().toString();
        lines << cells.join(u'\t');
    }
    return lines.join(u'\n');
}

}  // namespace loom
