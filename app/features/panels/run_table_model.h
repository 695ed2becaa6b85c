// Tasks, nodes, transfers ... of a run as sortable tables: what the canvases draw, for those who read or compute.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <QAbstractTableModel>

#include "core/base/progress.h"
#include "core/files/runfile/run_tables.h"

namespace loom {

// The rows of one table of a run that has ended, column by column. Immutable once read.
struct RunTable {
    struct Column {                   // one of the two, by row
        std::vector<double> numbers;  // NaN: nothing there
        std::vector<std::string> texts;
    };
    RunPtr run;
    const RunTableDef* def = nullptr;
    std::vector<Column> columns;
    std::size_t rows = 0;
    bool cut = false;  // there are more rows than were read
};
using RunTablePtr = std::shared_ptr<const RunTable>;

// Any thread. Null when cancelled.
RunTablePtr readRunTable(RunPtr run, const RunTableDef& def, std::size_t most, const Progress* progress);

// GUI thread only.
class RunTableModel : public QAbstractTableModel {
    Q_OBJECT

public:
    using QAbstractTableModel::QAbstractTableModel;

    void setTable(RunTablePtr table);  // null: none; the sorting stays
    [[nodiscard]] const RunTablePtr& table() const { return table_; }
    // The number in a column of the row shown at `row`; none where there is nothing.
    [[nodiscard]] std::optional<double> number(int row, std::string_view column) const;
    // The row that shows the table's row `place`; -1 if none.
    [[nodiscard]] int rowOf(std::size_t place) const;

    // By a column; -1 is the order of the run. Rows alike keep that order; those with nothing there come last.
    void sort(int column, Qt::SortOrder order = Qt::AscendingOrder) override;
    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    void arrange();
    [[nodiscard]] QString text(std::size_t place, std::size_t column) const;

    RunTablePtr table_;
    const RunTableDef* def_ = nullptr;  // of the last table, by which the sorting went
    std::vector<std::uint32_t> order_;
    int sortedBy_ = -1;
    Qt::SortOrder direction_ = Qt::AscendingOrder;
};

}  // namespace loom
