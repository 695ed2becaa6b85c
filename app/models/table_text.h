// A table as text for other programs: CSV (RFC 4180) or JSON.
#pragma once

#include <deque>
#include <memory>
#include <string>

#include <QAbstractItemModel>
#include <QDeadlineTimer>
#include <QPointer>
#include <QStringList>

#include "core/base/function.h"
#include "core/base/progress.h"
#include "core/base/result.h"

namespace loom {

// Models answer it with the bare number in SI base units, and their headers with the column's name and unit: "Makespan [s]".
// A column whose header has no answer is written as it is shown.
inline constexpr int kBareRole = Qt::UserRole + 100;
// Headers may answer these: the heading in exports of a column that is written as it is shown, and ReleasedColumn::place.
inline constexpr int kExportHeadingRole = kBareRole + 1, kExportPlaceRole = kBareRole + 2;

// The export title of a column that was released under another English title. Empty in other languages, which export the title.
QString releasedHeading(const QString& english);
// "Makespan [s]". The export title replaces the title unless it is empty.
QString exportHeading(const QString& title, const QString& exportTitle, const QString& unit);

enum class TableFormat : std::uint8_t { csv, json };

// A table as it stands; `cell` may be asked by one other thread. An invalid cell is no value.
struct TableSnapshot {
    QStringList columns;
    std::size_t rows = 0;
    Function<QVariant(std::size_t row, int column)> cell;
};

// Copies a model in slices between events, and begins again when its rows change meanwhile. An event log is not copied: it keeps
// its run and the numbers of its rows, once its filter has finished. GUI thread.
class ModelReader : public QObject {
public:
    explicit ModelReader(QAbstractItemModel* model);
    // Null once it is destroyed; then nothing else may be called.
    [[nodiscard]] QAbstractItemModel* model() const { return model_; }
    // True when all is read.
    bool read(QDeadlineTimer deadline);
    // Directly after that.
    [[nodiscard]] TableSnapshot snapshot();

private:
    [[nodiscard]] int roleOf(int column) const;

    QPointer<QAbstractItemModel> model_;
    std::deque<QVariantList> rows_;
};

// Rows are objects in JSON, lines after a header in CSV. Numbers read back exactly. A cancelled one fails. Any thread.
Result<std::string> tableText(const TableSnapshot& table, TableFormat format, Progress& progress);

}  // namespace loom
