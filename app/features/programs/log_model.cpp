#include "app/features/programs/log_model.h"

#include <algorithm>

#include <QPainter>

#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

std::optional<std::uint16_t> numberOf(const std::vector<std::string>& words, const char* word) {
    const auto found = ranges::find(words, word);
    if (found == words.end()) return std::nullopt;
    return static_cast<std::uint16_t>(found - words.begin());
}

}  // namespace

void LogModel::take() {
    beginResetModel();
    program_ = nullptr;
    servers_.clear();
    first_ = end_ = 0;
    endResetModel();
    if (records_->population() == nullptr) return;
    for (const ProgramInstance& program : records_->population()->programs) {
        if (program.program == nullptr || program.program->words.lists.empty()) continue;
        const ProgramLabels& words = program.program->words;
        program_ = &program;
        terms_ = numberOf(words.lists, "terms");
        commit_ = numberOf(words.values, "commit");
        shown_ = numberOf(words.lists, "commands").value_or(terms_ == std::uint16_t{0} && words.lists.size() > 1 ? 1 : 0);
        return;
    }
}

LogModel::Server LogModel::read(ProcessId process) const {
    const std::size_t moment = records_->moment();
    const ProcessHistory& history = records_->history();
    Server server{listed({records_->shortNameOf(process), records_->describe(process, history.stateAt(process, moment))}), {}};
    server.entries.resize(end_ - first_);
    for (const ProcessHistory::Item& item : history.itemsAt(process, shown_, moment, first_, end_)) {
        server.entries[item.index - first_].there = true;
        server.entries[item.index - first_].value = item.value;
    }
    if (!terms_) return server;
    for (const ProcessHistory::Item& item : history.itemsAt(process, *terms_, moment, first_, end_))
        server.entries[item.index - first_].term = item.value;
    return server;
}

// An entry counts as committed on every server that holds it, as soon as one server knows that it is.
void LogModel::commit(std::vector<Server>& servers, std::size_t moment) const {
    if (!commit_) return;
    std::uint64_t most = 0;
    std::size_t knows = 0;
    for (std::size_t i = 0; i < servers.size(); ++i) {
        const std::uint64_t value = records_->history().valueAt(program_->process(i), *commit_, moment).value_or(0);
        if (value <= most) continue;
        most = value;
        knows = i;
    }
    for (std::uint64_t index = first_; index < end_ && index <= most; ++index) {
        const Entry known = servers[knows].entries[index - first_];
        for (Server& server : servers) {
            Entry& entry = server.entries[index - first_];
            entry.committed = entry.there && known.there && entry.term == known.term && entry.value == known.value;
        }
    }
}

void LogModel::refresh() {
    if (program_ == nullptr) return;
    const std::size_t moment = records_->moment();
    const ProcessHistory& history = records_->history();
    constexpr std::uint32_t kMaxServers = 64;
    const std::uint32_t count = std::min(program_->count, kMaxServers);
    const std::uint64_t firstBefore = first_, endBefore = end_;
    end_ = 0;
    bool fromZero = false;  // most logs begin with entry 1
    for (std::uint32_t i = 0; i < count; ++i) {
        end_ = std::max(end_, history.lengthAt(program_->process(i), shown_, moment));
        fromZero = fromZero || !history.itemsAt(program_->process(i), shown_, moment, 0, 1).empty();
    }
    first_ = end_ > kMaxShownEntries ? end_ - kMaxShownEntries : fromZero || end_ == 0 ? 0 : 1;
    std::vector<Server> servers;
    for (std::uint32_t i = 0; i < count; ++i) servers.push_back(read(program_->process(i)));
    commit(servers, moment);
    const bool sameFrame = firstBefore == first_ && endBefore == end_ && servers.size() == servers_.size();
    if (sameFrame && servers == servers_) return;
    if (!sameFrame) beginResetModel();
    servers_ = std::move(servers);
    if (!sameFrame) return endResetModel();
    emit headerDataChanged(Qt::Vertical, 0, rowCount() - 1);
    if (columnCount() > 0) emit dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
}

int LogModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : static_cast<int>(servers_.size()); }
int LogModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() || servers_.empty() ? 0 : static_cast<int>(servers_.front().entries.size());
}

QString LogModel::textOf(const Entry& entry) const {
    const std::uint64_t word = entry.value;
    const auto tell = program_->program->tell;
    const QString said = tell == nullptr ? QString() : toQString(tell(kInput, Words(&word, 1)));
    return said.isEmpty() ? countText(word) : registryText(said.toStdString());
}

QVariant LogModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid()) return {};
    const Entry& entry = servers_[static_cast<std::size_t>(index.row())].entries[static_cast<std::size_t>(index.column())];
    if (!entry.there) return {};
    switch (role) {
        case Qt::DisplayRole:
            return textOf(entry);
        case Qt::ToolTipRole:
        case Qt::AccessibleDescriptionRole:
            return listed(
                {textOf(entry), tr("since term %1").arg(entry.term), entry.committed ? tr("committed") : tr("not committed")});
        case Qt::TextAlignmentRole:
            return Qt::AlignCenter;
        case termRole:
            return entry.term;
        case committedRole:
            return entry.committed;
        default:
            return {};
    }
}

QVariant LogModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (role != Qt::DisplayRole) return QAbstractTableModel::headerData(section, orientation, role);
    if (orientation == Qt::Horizontal) return tr("entry %1").arg(first_ + static_cast<std::uint64_t>(section));
    return servers_[static_cast<std::size_t>(section)].name;
}

void LogDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const QString text = index.data().toString();
    if (text.isEmpty()) return;
    const ThemeColors& colors = Theme::instance().colors();
    const bool committed = index.data(LogModel::committedRole).toBool();
    const QColor terms[] = {colors.accent, Theme::instance().style(TaskState::done).fill, colors.warning, colors.edge};
    const QColor color = terms[(index.data(LogModel::termRole).toUInt() + std::size(terms) - 1) % std::size(terms)];
    QColor ground = color;
    ground.setAlphaF(0.12f);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(QPen(color, committed ? 1.6 : 1.2, committed ? Qt::SolidLine : Qt::DashLine));
    painter->setBrush(ground);
    const QRectF box = QRectF(option.rect).adjusted(4, 2.5, -4, -2.5);
    painter->drawRoundedRect(box, 3, 3);
    painter->setPen(colors.text);
    QFont bold = option.font;
    bold.setBold(true);
    painter->setFont(bold);
    const QString whole = committed ? text + QStringLiteral(" \u2713") : text;
    painter->drawText(box.adjusted(3, 0, -3, 0), Qt::AlignCenter,
                      QFontMetrics(bold).elidedText(whole, Qt::ElideRight, static_cast<int>(box.width()) - 6));
    if ((option.state & QStyle::State_HasFocus) != 0) {
        painter->setPen(QPen(colors.selection, 1));
        painter->setBrush(Qt::NoBrush);
        painter->drawRect(QRectF(option.rect).adjusted(1, 1, -1, -1));
    }
    painter->restore();
}

}  // namespace loom
