#include "app/features/panels/run_table_model.h"

#include <cmath>
#include <numeric>

#include "app/features/panels/job_table.h"
#include "app/models/record_text.h"
#include "app/models/table_text.h"
#include "app/text/job_messages.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/results/bill/bill_text.h"

namespace loom {

namespace {

constexpr std::size_t kCancelEvery = 4096;  // rows between two looks at whether it is cancelled

class TableReader final : public RowSink {
public:
    TableReader(RunTable& table, std::size_t most, const Progress* progress) : table_(table), most_(most), progress_(progress) {
        table_.columns.resize(table_.def->columns.size());
    }

    void integer(std::int64_t value) override { next().numbers.push_back(static_cast<double>(value)); }
    void real(double value) override { next().numbers.push_back(value); }
    void text(std::string_view value) override { next().texts.emplace_back(value); }
    void null() override {
        if (table_.def->columns[column_].type == CellType::text)
            next().texts.emplace_back();
        else
            next().numbers.push_back(std::nan(""));
    }
    Status endRow() override {
        column_ = 0;
        ++table_.rows;
        table_.cut = table_.rows == most_;
        const bool stop = table_.cut || (table_.rows % kCancelEvery == 0 && progress_ != nullptr && progress_->cancelled());
        return stop ? Status(failure("enough was read")) : Status(Done{});
    }

private:
    RunTable::Column& next() { return table_.columns[column_++]; }
    RunTable& table_;
    std::size_t most_;
    const Progress* progress_;
    std::size_t column_ = 0;
};

Dimension dimensionOf(std::string_view unit) {
    if (unit == "s") return Dimension::time;
    if (unit == "B") return Dimension::bytes;
    if (unit == "B/s") return Dimension::bandwidth;
    if (unit == "flop") return Dimension::work;
    return unit == "flop/s" ? Dimension::speed : Dimension::number;
}

}  // namespace

RunTablePtr readRunTable(RunPtr run, const RunTableDef& def, std::size_t most, const Progress* progress) {
    auto table = std::make_shared<RunTable>();
    table->run = std::move(run);
    table->def = &def;
    TableReader reader(*table, most, progress);
    (void)def.write(*table->run, reader);  // it fails only where the reader has enough
    if (progress != nullptr && progress->cancelled()) return nullptr;
    return table;
}

void RunTableModel::setTable(RunTablePtr table) {
    beginResetModel();
    if (table && table->def != std::exchange(def_, table->def)) sortedBy_ = -1;
    table_ = std::move(table);
    order_.resize(table_ ? table_->rows : 0);
    arrange();
    endResetModel();
}

void RunTableModel::sort(int column, Qt::SortOrder order) {
    emit layoutAboutToBeChanged({}, VerticalSortHint);
    sortedBy_ = column;
    direction_ = order;
    arrange();
    // What was selected is another row now: nothing is, until somebody chooses again.
    changePersistentIndexList(persistentIndexList(), QModelIndexList(persistentIndexList().size()));
    emit layoutChanged({}, VerticalSortHint);
}

void RunTableModel::arrange() {
    std::iota(order_.begin(), order_.end(), 0u);
    if (!table_ || sortedBy_ < 0 || sortedBy_ >= columnCount()) return;
    const RunTable::Column& column = table_->columns[static_cast<std::size_t>(sortedBy_)];
    const bool up = direction_ == Qt::AscendingOrder;
    if (column.numbers.empty()) {
        const auto& texts = column.texts;
        stableSort(order_,
                   [&](std::uint32_t a, std::uint32_t b) { return up ? texts[a] < texts[b] : texts[b] < texts[a]; });
        return;
    }
    const auto& numbers = column.numbers;
    stableSort(order_, [&](std::uint32_t a, std::uint32_t b) {
        if (std::isnan(numbers[a]) || std::isnan(numbers[b])) return !std::isnan(numbers[a]) && std::isnan(numbers[b]);
        return up ? numbers[a] < numbers[b] : numbers[b] < numbers[a];
    });
}

std::optional<double> RunTableModel::number(int row, std::string_view column) const {
    const auto columns = table_->def->columns;
    const auto at = ranges::find_if(columns, [&](const RunColumn& each) { return each.name == column; });
    if (at == columns.end()) return {};
    const double value =
        table_->columns[static_cast<std::size_t>(at - columns.begin())].numbers[order_[static_cast<std::size_t>(row)]];
    return std::isnan(value) ? std::optional<double>() : value;
}

int RunTableModel::rowOf(std::size_t place) const {
    const auto at = ranges::find(order_, place);
    return at == order_.end() ? -1 : static_cast<int>(at - order_.begin());
}

int RunTableModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : static_cast<int>(order_.size()); }
int RunTableModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() || !table_ ? 0 : static_cast<int>(table_->columns.size());
}

QString RunTableModel::text(std::size_t place, std::size_t column) const {
    const RunColumn& def = table_->def->columns[column];
    const std::string_view name = def.name;
    const RunTable::Column& cells = table_->columns[column];
    if (def.type == CellType::text) {
        const bool word = name == "state" || name == "outcome" || name == "sharing" || name == "payer";
        return word ? registryText(cells.texts[place]) : toQString(cells.texts[place]);
    }
    const double value = cells.numbers[place];
    if (std::isnan(value)) return QStringLiteral("–");
    const Scenario& scenario = *table_->run->scenario;
    if (def.type == CellType::real) {
        if (name == "utilisation" || name == "share") return tr("%1 %").arg(value * 100, 0, 'f', 1);
        if (name == "submit" && table_->def == &jobTable()) return clockText(Time::fromSeconds(value), scenario.begins());
        if (name == "cost") return toQString(formatMoney(value, currencyOf(scenario)));
        if (name == "energy") return toQString(formatEnergy(value));
        if (name == "carbon") return toQString(formatCarbon(value));
        const Dimension dimension = dimensionOf(def.unit);
        return dimension == Dimension::time ? secondsText(value) : quantityText(value, dimension);
    }
    if (name == "example") return value != 0 ? QStringLiteral("✓") : QStringLiteral("–");
    const auto id = static_cast<std::uint32_t>(value);
    if (name == "task" || name.ends_with("_task")) return RecordText::task(TaskId(id), *scenario.graph);
    if (name == "node" || name == "from_node" || name == "to_node") return RecordText::node(NodeId(id), *scenario.platform);
    return countText(static_cast<qulonglong>(value));
}

QVariant RunTableModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const std::size_t place = order_[static_cast<std::size_t>(index.row())];
    const auto column = static_cast<std::size_t>(index.column());
    const bool words = table_->def->columns[column].type == CellType::text;
    if (role == Qt::TextAlignmentRole) return QVariant((words ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter);
    // No other table says which job a number is.
    if (role == kBareRole && table_->def == &jobTable() && column == 0) return text(place, column);
    if (role == kBareRole && !words) return table_->columns[column].numbers[place];
    if (role == Qt::ToolTipRole && dimensionOf(table_->def->columns[column].unit) == Dimension::time)
        if (const double exact = table_->columns[column].numbers[place]; std::isfinite(exact)) return toQString(formatNumber(exact, 12) + " s");
    if (role == Qt::ToolTipRole) return plainTip(text(place, column));
    if (role == Qt::DisplayRole || role == kBareRole) return text(place, column);
    return {};
}

QVariant RunTableModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || !table_ || section < 0 || section >= columnCount()) return {};
    const RunColumn& def = table_->def->columns[static_cast<std::size_t>(section)];
    const QString name = QString(QLatin1String(def.name)).replace(QLatin1Char('_'), QLatin1Char(' '));
    if (role == kBareRole) return *def.unit == '\0' ? name : QStringLiteral("%1 [%2]").arg(name, QLatin1String(def.unit));
    if (role != Qt::DisplayRole) return {};
    QString said = registryText(name.toStdString());
    if (!said.isEmpty()) said[0] = said[0].toUpper();
    return said;
}

}  // namespace loom
