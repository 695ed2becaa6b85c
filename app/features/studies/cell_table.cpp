#include "app/features/studies/cell_table.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <memory>
#include <numeric>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QScopedValueRollback>

#include "app/models/table_text.h"
#include "app/style/theme.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/views/study/figure_text.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr int kMeasuredRows = 200, kCellPadding = 16;

Qt::Alignment columnAlignment(int column) { return (column == 0 ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter; }

// Each column gets the width of its texts plus an equal share of the rest of `width`.
std::vector<int> columnWidths(const QFont& font, const CellTable& table, int width) {
    QFont bold = font;
    bold.setBold(true);
    const QFontMetrics metrics(font), boldMetrics(bold);
    std::vector<int> widths;
    for (const TwinColumn& column : table.columns) widths.push_back(metrics.horizontalAdvance(column.title) + kCellPadding);
    for (int r = 0; r < std::min(table.rows, kMeasuredRows); ++r) {
        const QList<TwinCell> cells = table.row(r);
        const QFontMetrics& ofRow = table.isBold && table.isBold(r) ? boldMetrics : metrics;
        for (int c = 0; c < cells.size(); ++c)
            widths[c] = std::max(widths[c], ofRow.horizontalAdvance(cells[c].text) + kCellPadding);
    }
    const int spare = std::max(0, width - std::reduce(widths.begin(), widths.end()));
    for (int& each : widths) each += spare / static_cast<int>(widths.size());
    return widths;
}

QString capitalisedColumnTitle(const Message& title) {
    QString text = messageText(title);
    if (!text.isEmpty() && title.isPattern()) text[0] = text[0].toUpper();  // a name stays as it is
    return text;
}

TwinColumn twinOfReportColumn(const ReportColumn& column) {
    assert(column.title);
    TwinColumn twin{capitalisedColumnTitle(*column.title), toQString(column.unit),
                    releasedHeading(toQString(column.released.heading))};
    if (twin.exportTitle.isEmpty() && column.exportTitle) twin.exportTitle = capitalisedColumnTitle(*column.exportTitle);
    if (windowLanguage() == Language::english) twin.exportPlace = column.released.place;
    return twin;
}

TwinCell twinOfReportCell(const ReportCell& cell, const ReportColumn& column) {
    const Locale locale = windowLocale();
    const std::string text = cell.text(column, locale);
    TwinCell twin{text == kNoFigure ? QStringLiteral("–") : toQString(text)};
    const ReportValue& value = cell.value();
    if (value.kind() == ReportValue::Kind::text) {
        // A mark before a name, as in "✗ cat", is not exported. Nor is the title of a scheduler.
        const QString name = toQString(value.text(locale));
        if (!name.isEmpty() && twin.text.endsWith(' ' + name)) twin.bare = name;
        if (twin.text != name && twin.text == withSchedulerTitles(value.text(locale))) twin.bare = name;
        if (name == kNoFigure && column.unit.empty()) twin.bare = name;
    } else if (value.kind() == ReportValue::Kind::message) {
        if (const std::string exported = value.text(locale); exported != text) twin.bare = toQString(exported);
    } else if (value.kind() != ReportValue::Kind::boolean && std::isfinite(value.number())) {
        twin.bare = value.number();
        // Digits are grouped, except those of a date.
        static const QRegularExpression wholePart(R"(^\d{4,19}(?=$|[ .]))");
        if (const QString digits = wholePart.match(twin.text).captured(); !digits.isEmpty())
            twin.text.replace(0, digits.size(), countText(digits.toULongLong()));
        if (locale.language == Language::chinese) twin.text.replace(" %", "%");
    }
    return twin;
}

// Numbers come first, then texts, and last the cells without a value.
void sortCellRows(std::vector<int>& rows, const CellTable& table, int column, bool descending) {
    struct Key {
        double number = NAN;
        std::string text;
        [[nodiscard]] int group() const { return !std::isnan(number) ? 0 : text.empty() ? 2 : 1; }
    };
    const Locale locale{windowLanguage(), false};
    std::vector<Key> keys(rows.size());
    for (int row = 0; Key & key : keys) {
        const ReportValue value = table.sortKey(row++, column);
        key.number = value.number();
        if (std::isnan(key.number)) key.text = value.text(locale);
    }
    stableSort(rows, [&](int first, int second) {
        const Key *a = &keys[static_cast<std::size_t>(first)], *b = &keys[static_cast<std::size_t>(second)];
        if (a->group() != b->group()) return a->group() < b->group();
        if (descending) std::swap(a, b);
        return a->group() == 0 ? a->number < b->number : namedBefore(a->text, b->text);
    });
}

}  // namespace

class CellTableModel : public QAbstractTableModel {
public:
    using QAbstractTableModel::QAbstractTableModel;

    [[nodiscard]] const CellTable& table() const { return table_; }
    void setTable(CellTable table) {
        const bool reshaped =
            table.rows != table_.rows || table.columns.size() != table_.columns.size() || table.rows == 0 || !order_.empty();
        if (reshaped) beginResetModel();
        table_ = std::move(table);
        order_.clear();
        cachedRow_ = sortedColumn_ = -1;
        if (reshaped) return endResetModel();
        emit headerDataChanged(Qt::Horizontal, 0, columnCount({}) - 1);
        emit dataChanged(index(0, 0), index(std::min(table_.rows, kMeasuredRows) - 1, columnCount({}) - 1));
    }
    // Equal rows keep the order that they have.
    void sortBy(int column) {
        assert(table_.sortKey);
        beginResetModel();
        descending_ = std::exchange(sortedColumn_, column) == column && !descending_;
        if (order_.empty()) {
            order_.resize(static_cast<std::size_t>(table_.rows));
            std::iota(order_.begin(), order_.end(), 0);
        }
        sortCellRows(order_, table_, column, descending_);
        cachedRow_ = -1;
        endResetModel();
    }
    [[nodiscard]] int tableRow(int shownRow) const {
        return order_.empty() ? shownRow : order_[static_cast<std::size_t>(shownRow)];
    }
    // The table as it is sorted. It is valid until the model changes.
    [[nodiscard]] CellTable shown() const {
        CellTable sorted{table_.columns, table_.rows, [this](int row) { return table_.row(tableRow(row)); }};
        if (sortedColumn_ >= 0)
            sorted.columns[sortedColumn_].title = headerData(sortedColumn_, Qt::Horizontal, Qt::DisplayRole).toString();
        return sorted;
    }
    [[nodiscard]] int rowCount(const QModelIndex& parent) const override { return parent.isValid() ? 0 : table_.rows; }
    [[nodiscard]] int columnCount(const QModelIndex& parent) const override {
        return parent.isValid() ? 0 : static_cast<int>(table_.columns.size());
    }
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override {
        if (role == Qt::TextAlignmentRole) return static_cast<int>(columnAlignment(index.column()));
        if (role == Qt::FontRole && index.isValid() && table_.isBold && table_.isBold(tableRow(index.row()))) {
            QFont bold;
            bold.setBold(true);
            return bold;
        }
        if (!index.isValid() || (role != Qt::DisplayRole && role != kBareRole)) return {};
        if (std::exchange(cachedRow_, index.row()) != index.row()) cached_ = table_.row(tableRow(index.row()));
        const TwinCell cell = cached_.value(index.column());
        const bool bare =
            role == kBareRole && (cell.bare.isValid() || cell.text == u"–" || !table_.columns[index.column()].unit.isEmpty());
        return bare ? cell.bare : cell.text;
    }
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override {
        if (orientation != Qt::Horizontal) return {};
        const TwinColumn column = table_.columns.value(section);
        if (role == Qt::TextAlignmentRole) return static_cast<int>(columnAlignment(section));
        if (role == kBareRole) return exportHeading(column.title, column.exportTitle, column.unit);
        if (role == kExportPlaceRole) return column.exportPlace;
        if (role == Qt::DisplayRole && section == sortedColumn_) return QString(column.title + (descending_ ? " ▾" : " ▴"));
        return role == Qt::DisplayRole ? column.title : QVariant();
    }

private:
    CellTable table_;
    std::vector<int> order_;  // the sorted row indices; empty until the user sorts
    int sortedColumn_ = -1;
    bool descending_ = false;
    mutable int cachedRow_ = -1;
    mutable QList<TwinCell> cached_;
};

CellTable cellTableOf(ReportTable table) {
    CellTable cells{.rows = static_cast<int>(table.size()), .marked = table.markedRow ? static_cast<int>(*table.markedRow) : -1};
    std::vector<std::size_t> places;  // the indices of the visible columns
    for (std::size_t place = 0; place < table.columns.size(); ++place) {
        const ReportColumn& column = table.columns[place];
        if (!column.title) continue;
        places.push_back(place);
        cells.columns << twinOfReportColumn(column);
    }
    const auto shared = std::make_shared<const ReportTable>(std::move(table));
    cells.row = [shared, places](int index) {
        const ReportRow row = shared->row(static_cast<std::size_t>(index));
        QList<TwinCell> shown;
        for (const std::size_t place : places) shown << twinOfReportCell(row[place], shared->columns[place]);
        return shown;
    };
    cells.sortKey = [shared, places](int row, int column) {
        return shared->row(static_cast<std::size_t>(row))[places[static_cast<std::size_t>(column)]].value();
    };
    return cells;
}

bool namedBefore(std::string_view a, std::string_view b) {
    const auto key = [](std::string_view name) {
        return std::tuple(name.substr(0, name.find_last_not_of("0123456789") + 1), name.size(), name);
    };
    return key(a) < key(b);
}

TwinCell numberCell(const QString& text, double value) {
    return std::isfinite(value) ? TwinCell{text, value} : TwinCell{QStringLiteral("–")};
}

double cellTableWidth(const QFont& font, const CellTable& table) {
    const std::vector<int> widths = columnWidths(font, table, 0);
    return std::reduce(widths.begin(), widths.end());
}

double cellTableHeight(const QFont& font, const CellTable& table) {
    return (table.rows + 1) * (QFontMetricsF(font).height() + 6);
}

void paintCellTable(QPainter& painter, const QRectF& box, const CellTable& table) {
    const ThemeColors& colors = Theme::instance().colors();
    const std::vector<int> widths = columnWidths(painter.font(), table, static_cast<int>(box.width()));
    QRectF line(box.topLeft(), QSizeF(box.width(), cellTableHeight(painter.font(), {})));
    for (int r = -1; r < table.rows; ++r, line.translate(0, line.height())) {
        if (r < 0 || r == table.marked) painter.fillRect(line, r < 0 ? colors.window : tintOfPanel(colors.accent, 0.15));
        painter.setPen(colors.grid);
        painter.drawLine(line.bottomLeft(), line.bottomRight());
        double x = line.left();
        for (int c = 0; c < table.columns.size(); x += widths[c++])
            paintIfFits(painter, {x + 6, line.top(), widths[c] - 12.0, line.height()},
                        r < 0 ? table.columns[c].title : table.cell(r, c).text, r < 0 ? colors.mutedText : colors.text,
                        columnAlignment(c));
    }
}

CellTableView::CellTableView(const QString& name, const QString& title) : model_(new CellTableModel(this)) {
    setObjectName(name);
    setAccessibleName(title);
    QTableView::setModel(model_);
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setWordWrap(false);
    setHorizontalScrollMode(ScrollPerPixel);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setSectionsClickable(false);
    verticalHeader()->hide();
    verticalHeader()->setDefaultSectionSize(fontMetrics().height() + 11);
}

void CellTableView::allowSorting() {
    horizontalHeader()->setSectionsClickable(true);
    connect(horizontalHeader(), &QHeaderView::sectionClicked, this, &CellTableView::sortBy);
}

void CellTableView::sortBy(int column) {
    model_->sortBy(column);
    fitColumns();
    scrollToTop();
    selectionModel()->setCurrentIndex(model_->index(0, column),
                                      QItemSelectionModel::NoUpdate);  // so that S sorts this column again
}

void CellTableView::setTable(CellTable table) {
    const QScopedValueRollback guard(setting_, true);
    model_->setTable(std::move(table));
    if (horizontalHeader()->sectionsClickable()) {
        clearSelection();
        scrollToTop();
    }
    if (const int marked = model_->table().marked; marked >= 0)
        selectionModel()->setCurrentIndex(model_->index(marked, 0),
                                          QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    fitColumns();
    viewport()->update();
    updateGeometry();
}

QSize CellTableView::sizeHint() const {
    return {400, horizontalHeader()->sizeHint().height() +
                     std::clamp(model_->table().rows, 4, 17) * verticalHeader()->defaultSectionSize() + 2 * frameWidth()};
}

void CellTableView::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_S || !horizontalHeader()->sectionsClickable() || !currentIndex().isValid())
        return QTableView::keyPressEvent(event);
    sortBy(currentIndex().column());
}

void CellTableView::resizeEvent(QResizeEvent* event) {
    fitColumns();
    QTableView::resizeEvent(event);
}

void CellTableView::selectionChanged(const QItemSelection& selected, const QItemSelection& deselected) {
    QTableView::selectionChanged(selected, deselected);
    if (!setting_ && !selected.isEmpty()) emit rowSelected(model_->tableRow(selected.first().top()));
}

void CellTableView::fitColumns() {
    int column = 0;
    for (const int each : columnWidths(font(), model_->shown(), viewport()->width())) setColumnWidth(column++, each);
}

}  // namespace loom
