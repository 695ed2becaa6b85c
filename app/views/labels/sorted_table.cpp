#include "app/views/labels/sorted_table.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <tuple>

#include <QHeaderView>
#include <QKeyEvent>

#include "core/base/stable_sort.h"

namespace loom {

bool namedBefore(std::string_view a, std::string_view b) {
    const auto key = [](std::string_view name) {
        return std::tuple(name.substr(0, name.find_last_not_of("0123456789") + 1), name.size(), name);
    };
    return key(a) < key(b);
}

SortedTableView::SortedTableView(const QString& name, const QString& title) : CellTableView(name, title) {
    horizontalHeader()->setSectionsClickable(true);
    connect(horizontalHeader(), &QHeaderView::sectionClicked, this, &SortedTableView::sortBy);
    connect(this, &CellTableView::rowSelected, this, [this](int row) { emit rowChosen(order_[static_cast<std::size_t>(row)]); });
}

void SortedTableView::setSortable(SortableTable table) {
    table_ = std::move(table);
    column_ = -1;
    order_.resize(static_cast<std::size_t>(table_.table.rows));
    std::iota(order_.begin(), order_.end(), 0);
    showSorted();
}

void SortedTableView::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_S || !currentIndex().isValid()) return CellTableView::keyPressEvent(event);
    sortBy(currentIndex().column());
}

void SortedTableView::sortBy(int column) {
    descending_ = std::exchange(column_, column) == column && !descending_;
    if (column == 0) {
        stableSort(order_, [&](int a, int b) {
            return descending_ ? namedBefore(table_.name(b), table_.name(a)) : namedBefore(table_.name(a), table_.name(b));
        });
    } else {
        std::vector<double> keys(order_.size());
        for (const int row : order_) {
            const double key = table_.key(row, column);
            keys[static_cast<std::size_t>(row)] = std::isnan(key) ? HUGE_VAL : descending_ ? -key : key;
        }
        stableSort(order_, {}, [&](int row) { return keys[static_cast<std::size_t>(row)]; });
    }
    showSorted();
}

void SortedTableView::showSorted() {
    CellTable sorted = table_.table;
    sorted.row = [row = table_.table.row, order = order_](int at) { return row(order[static_cast<std::size_t>(at)]); };
    if (column_ >= 0) sorted.columns[column_].title += descending_ ? " ▾" : " ▴";
    clearSelection();
    setTable(std::move(sorted));
    scrollToTop();
}

}  // namespace loom
