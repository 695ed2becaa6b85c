#include "app/features/programs/variable_model.h"

#include <QFont>

#include "app/style/theme.h"
#include "core/base/ranges.h"

namespace loom {

void VariableModel::take() {
    beginResetModel();
    processes_.clear();
    names_.clear();
    values_.clear();
    const Population* population = records_->population();
    for (std::size_t index = 0; population != nullptr && index < population->processes.size(); ++index) {
        const ProcessId process(index);
        const Program* program = population->programOf(process).program;
        if (program == nullptr || !program->json || program->isFixture) continue;
        processes_.push_back(process);
        if (processes_.size() > 1) continue;  // all JSON programs of a run share their names
        const std::vector<std::string>& names = records_->labels(*program).values;
        for (std::size_t value = 0; value < names.size(); ++value) {
            if (names[value].starts_with("measure(")) continue;  // the samples of a metric
            names_ << records_->labelText(*program, names[value]);
            values_.push_back(static_cast<std::uint16_t>(value));
        }
    }
    if (names_.isEmpty()) processes_.clear();
    endResetModel();
}

void VariableModel::refresh() {
    if (rowCount() > 0) emit dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

QVariant VariableModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const ProcessId process = processOf(index.row());
    const std::uint16_t value = values_[static_cast<std::size_t>(index.column())];
    if (role == Qt::DisplayRole) return records_->valueOf(process, value, ProgramRecords::kBriefLength);
    if (role == Qt::ForegroundRole && !records_->history().stateAt(process, records_->moment()).up)
        return Theme::instance().colors().down.outline;
    if (role != Qt::FontRole) return {};
    const std::span<const std::uint32_t> changes = records_->history().changes(process, value);
    const auto change = ranges::lower_bound(changes, records_->momentBefore(records_->state().cursor()));
    QFont font;
    font.setBold(change != changes.end() && *change < records_->moment());
    return font;
}

QVariant VariableModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (role != Qt::DisplayRole) return {};
    if (orientation == Qt::Horizontal) return names_.value(section);
    return section >= 0 && section < rowCount() ? records_->shortNameOf(processOf(section)) : QString();
}

}  // namespace loom
