// A table whose cells are made when they are asked for.
#pragma once

#include <string_view>

#include <QTableView>

#include "app/views/canvas/canvas.h"
#include "core/base/function.h"
#include "core/io/report/report.h"

namespace loom {

struct CellTable {
    QList<TwinColumn> columns{};
    int rows = 0;
    Function<QList<TwinCell>(int row)> row{};  // must own the data that it reads
    int marked = -1;
    Function<ReportValue(int row, int column)> sortKey{};  // cellTableOf() sets it; cheaper than the text
    Function<bool(int row)> isBold{};                      // may be empty
    [[nodiscard]] TwinCell cell(int at, int column) const { return at >= 0 && at < rows ? row(at).value(column) : TwinCell{}; }
};

// The columns of a report that people see, in the language of the window.
CellTable cellTableOf(ReportTable table);

// Orders names alphabetically, but a trailing number by value: "w9" comes before "w10".
bool namedBefore(std::string_view a, std::string_view b);

// A number that is not finite has no bare value.
TwinCell numberCell(const QString& text, double value);

double cellTableWidth(const QFont& font, const CellTable& table);
double cellTableHeight(const QFont& font, const CellTable& table);
void paintCellTable(QPainter& painter, const QRectF& box, const CellTable& table);

class CellTableModel;

class CellTableView : public QTableView {
    Q_OBJECT

public:
    CellTableView(const QString& name, const QString& title);

    // A click on a title sorts by that column, and so does S in a cell; a second one reverses the order. Cells without a value
    // come last both ways. The tables need a sortKey.
    void allowSorting();
    // Shows the rows in their own order, and selects the marked one, if there is one.
    void setTable(CellTable table);
    [[nodiscard]] QSize sizeHint() const override;

signals:
    // Emitted only for the user's selections. The row is that of the unsorted table.
    void rowSelected(int row);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void selectionChanged(const QItemSelection& selected, const QItemSelection& deselected) override;

private:
    void sortBy(int column);
    void fitColumns();

    CellTableModel* model_;
    bool setting_ = false;
};

}  // namespace loom
