#include "app/models/table_text.h"

#include <cassert>
#include <cmath>
#include <numeric>
#include <utility>

#include "app/models/event_log_model.h"
#include "app/text/text.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/io/text/text_escape.h"

namespace loom {

namespace {

constexpr std::size_t kLookUp = 4096;  // rows between two looks at the progress

bool isNumber(const QVariant& value) {
    switch (value.typeId()) {
        case QMetaType::Double:
        case QMetaType::Int:
        case QMetaType::UInt:
        case QMetaType::LongLong:
        case QMetaType::ULongLong:
            return true;
        default:
            return false;
    }
}

std::string numberText(const QVariant& value) {
    return value.typeId() == QMetaType::Double ? exactNumber(value.toDouble()) : value.toString().toStdString();
}

bool isNothing(const QVariant& value) { return !value.isValid() || (isNumber(value) && !std::isfinite(value.toDouble())); }

std::string csvCell(const QVariant& value) {
    if (isNothing(value)) return {};
    return isNumber(value) ? numberText(value) : csvText(value.toString().toStdString());
}

std::string jsonCell(const QVariant& value) {
    if (isNothing(value)) return "null";
    return isNumber(value) ? numberText(value) : jsonText(value.toString().toStdString());
}

}  // namespace

QString releasedHeading(const QString& english) { return windowLanguage() == Language::english ? english : QString(); }

QString exportHeading(const QString& title, const QString& exportTitle, const QString& unit) {
    const QString& name = exportTitle.isEmpty() ? title : exportTitle;
    return unit.isEmpty() ? name : QStringLiteral("%1 [%2]").arg(name, unit);
}

ModelReader::ModelReader(QAbstractItemModel* model) : model_(model) {
    const auto forget = [this] { rows_.clear(); };
    connect(model, &QAbstractItemModel::modelReset, this, forget);
    connect(model, &QAbstractItemModel::layoutChanged, this, forget);
    connect(model, &QAbstractItemModel::rowsInserted, this, forget);
    connect(model, &QAbstractItemModel::rowsRemoved, this, forget);
    connect(model, &QAbstractItemModel::dataChanged, this, forget);
}

int ModelReader::roleOf(int column) const {
    return model_->headerData(column, Qt::Horizontal, kBareRole).isValid() ? kBareRole : int{Qt::DisplayRole};
}

bool ModelReader::read(QDeadlineTimer deadline) {
    if (auto* log = qobject_cast<EventLogModel*>(model_)) {
        while (log->filtering() && !deadline.hasExpired()) log->continueFilter(kLookUp);
        return !log->filtering();
    }
    QList<int> roles;
    for (int c = 0; c < model_->columnCount(); ++c) roles << roleOf(c);
    for (int r = static_cast<int>(rows_.size()), count = model_->rowCount(); r < count; ++r) {
        QVariantList row(roles.size());
        for (int c = 0; c < roles.size(); ++c) row[c] = model_->index(r, c).data(roles[c]);
        rows_.push_back(std::move(row));
        if (deadline.hasExpired()) return false;
    }
    return true;
}

TableSnapshot ModelReader::snapshot() {
    TableSnapshot table;
    const auto header = [this](int column, int role) { return model_->headerData(column, Qt::Horizontal, role); };
    std::vector<int> order(model_->columnCount());
    std::iota(order.begin(), order.end(), 0);
    stableSort(order, {}, [&](int column) {
        const int place = header(column, kExportPlaceRole).toInt();
        assert(place >= 0);
        return std::pair(place == 0, place);
    });
    for (const int c : order) table.columns << exportHeading(header(c, roleOf(c)).toString(), header(c, kExportHeadingRole).toString(), {});
    table.rows = static_cast<std::size_t>(model_->rowCount());
    if (auto* log = qobject_cast<EventLogModel*>(model_)) {
        table.cell = log->frozen();
        return table;
    }
    const auto rows = std::make_shared<const std::deque<QVariantList>>(std::move(rows_));
    table.cell = [rows, order](std::size_t row, int column) { return (*rows)[row].value(order[column]); };
    return table;
}

Result<std::string> tableText(const TableSnapshot& table, TableFormat format, Progress& progress) {
    const bool json = format == TableFormat::json;
    std::vector<std::string> names;
    for (const QString& column : table.columns) names.push_back(json ? jsonText(column.toStdString()) : csvText(column.toStdString()));
    std::string text = json ? "[" : "";
    if (!json)
        for (std::size_t c = 0; c < names.size(); ++c) text += names[c] + (c + 1 < names.size() ? "," : "\r\n");
    progress.begin(table.rows);
    for (std::size_t r = 0; r < table.rows; ++r) {
        if (r % kLookUp == 0) {
            if (progress.cancelled()) return failure("not written: it was cancelled");
            progress.advanceTo(r);
        }
        if (json) text += r == 0 ? "\n{" : ",\n{";
        for (std::size_t c = 0; c < names.size(); ++c) {
            const QVariant cell = table.cell(r, static_cast<int>(c));
            if (c > 0) text += json ? ", " : ",";
            text += json ? names[c] + ": " + jsonCell(cell) : csvCell(cell);
        }
        text += json ? "}" : "\r\n";
    }
    if (json) text += "\n]\n";
    return text;
}

}  // namespace loom
