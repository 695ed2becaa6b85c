#include "app/views/search/search_model.h"

#include <algorithm>
#include <tuple>

#include "app/models/record_text.h"
#include "app/text/text.h"
#include "app/views/manual/manual.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

char folded(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }

// Bytes above ASCII are parts of letters, too.
bool isLetter(char c) {
    return (folded(c) >= 'a' && folded(c) <= 'z') || (c >= '0' && c <= '9') || static_cast<signed char>(c) < 0;
}

// 0 the name itself, 1 its beginning, 2 the beginning of a word in it, 3 anywhere.
int rankOf(std::string_view name, const std::string& word) {
    const auto same = [](char a, char b) { return folded(a) == b; };
    int best = kNoMatch;
    for (auto from = name.begin();;) {
        const auto at = std::search(from, name.end(), word.begin(), word.end(), same);
        if (at == name.end()) return best;
        if (at == name.begin()) return name.size() == word.size() ? 0 : 1;
        if (!isLetter(*(at - 1))) return 2;
        best = 3;
        from = at + 1;
    }
}

}  // namespace

int matchRank(std::string_view name, const std::vector<std::string>& words) {
    int worst = 0;
    for (const std::string& word : words) worst = std::max(worst, rankOf(name, word));
    return worst;
}

std::vector<std::string> foldedWords(const QString& typed) {
    std::vector<std::string> words;
    for (const QString& part : typed.split(QLatin1Char(' '), Qt::SkipEmptyParts)) {
        std::string word = part.toStdString();
        std::transform(word.begin(), word.end(), word.begin(), folded);
        words.push_back(std::move(word));
    }
    return words;
}

SearchModel::SearchModel(std::vector<SearchCommand> commands, RunPtr run, const Manual* manual)
    : commands_(std::move(commands)), run_(std::move(run)), manual_(manual) {
    names_.reserve(commands_.size());
    for (const SearchCommand& command : commands_)
        names_.push_back((command.text + QLatin1Char(' ') + command.hint + QLatin1Char(' ') + command.alsoKnown).toStdString());
}

void SearchModel::search(const QString& typed) {
    beginResetModel();
    rows_.clear();
    matches_ = searched_ = 0;
    QString text = typed.trimmed();
    const auto only = [&](const char* prefix) {
        if (!text.startsWith(QLatin1String(prefix), Qt::CaseInsensitive)) return false;
        text = text.mid(static_cast<qsizetype>(qstrlen(prefix)));
        return true;
    };
    const bool onlyTasks = only("t:"), onlyNodes = !onlyTasks && only("n:"), onlyCommands = !onlyTasks && !onlyNodes && only(">");
    const bool onlyMoment = only("@"), all = !onlyTasks && !onlyNodes && !onlyCommands && !onlyMoment;
    words_ = foldedWords(text);
    if (run_ && (onlyMoment || all)) searchMoment(text, onlyMoment);
    if (onlyCommands || all) searchCommands(text);
    if (all && manual_ != nullptr) {
        constexpr std::size_t kMaxSections = 6;
        sections_ = manual_->search(text, kMaxSections);
        for (std::size_t i = 0; i < sections_.size(); ++i) take(FoundKind::manual, i, kNoMatch - 1);
    }
    // An empty line offers what can be done, not every name there is.
    if (run_ && (onlyNodes || (all && !words_.empty()))) {
        const Platform& platform = *run_->scenario->platform;
        for (std::size_t i = 0; i < platform.nodeCount(); ++i)
            take(FoundKind::node, i, matchRank(platform.node(NodeId(i)).name, words_));
    }
    tasks_ = run_ && (onlyTasks || (all && !words_.empty()));
    arrange();
    endResetModel();
}

bool SearchModel::continueSearch(std::size_t names) {
    if (!tasks_) return false;
    const TaskGraph& graph = *run_->scenario->graph;
    const std::size_t until = std::min(graph.taskCount(), searched_ + names), before = matches_;
    beginResetModel();
    for (; searched_ < until; ++searched_) take(FoundKind::task, searched_, matchRank(graph.name(TaskId(searched_)), words_));
    if (matches_ > before) arrange();
    endResetModel();
    return searched_ < graph.taskCount();
}

void SearchModel::searchCommands(const QString& typed) {
    const QList<QStringList> synonyms = manual_ != nullptr ? manual_->expand(typed) : QList<QStringList>();
    for (std::size_t i = 0; i < commands_.size(); ++i) {
        if (words_.empty() && !commands_[i].isListed) continue;
        int rank = !words_.empty() && foldedWords(commands_[i].alsoKnown) == words_ ? 0 : matchRank(names_[i], words_);
        const QString name = toQString(names_[i]).toLower(), title = commands_[i].text.section(" › ", -1).toLower();
        for (const QStringList& phrases : synonyms)
            if (ranges::all_of(phrases, [&](const QString& phrase) { return countMentions(name, phrase) > 0; }))
                rank = std::min(rank, kNoMatch - (title == phrases.join(u' ') ? 2 : 1));
        take(FoundKind::command, i, rank);
    }
}

// A bare number is rather a part of a name than a moment, unless it is asked for.
void SearchModel::searchMoment(const QString& typed, bool asked) {
    const Result<double> seconds = parseQuantity(typed.trimmed().toStdString(), Dimension::time);
    if (!seconds || *seconds < 0) return;
    moment_ = Time::fromSeconds(*seconds);
    const bool bare = ranges::all_of(typed, [](QChar c) { return !c.isLetter(); });
    if (!moment_.isNever()) take(FoundKind::moment, 0, bare && !asked ? kNoMatch - 1 : 0);
}

void SearchModel::take(FoundKind kind, std::size_t index, int rank) {
    if (rank == kNoMatch) return;
    ++matches_;
    // Of a million alike only the first are kept; arranging cuts the rest.
    if (rows_.size() >= 4 * kMostRows) arrange();
    rows_.push_back({kind, static_cast<std::uint32_t>(index), rank});
}

void SearchModel::arrange() {
    const auto order = [this](const Found& row) {
        return std::tuple(row.rank, row.kind, row.kind == FoundKind::command && !commands_[row.index].whyNot.isEmpty());
    };
    stableSort(rows_, [&](const Found& a, const Found& b) { return order(a) < order(b); });
    if (rows_.size() > kMostRows) rows_.resize(kMostRows);
}

int SearchModel::rowCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : static_cast<int>(rows_.size()); }
int SearchModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : columns; }

QString SearchModel::text(const Found& found) const {
    switch (found.kind) {
        case FoundKind::moment:
            return tr("Go to %1").arg(quantityText(moment_.seconds(), Dimension::time));
        case FoundKind::command:
            if (const SearchCommand& each = commands_[found.index]; !each.whyNot.isEmpty())
                return each.text.section(" › ", -1) + QStringLiteral(" — ") + each.whyNot;
            return commands_[found.index].text;
        case FoundKind::node:
            return RecordText::node(NodeId(found.index), *run_->scenario->platform);
        case FoundKind::task:
            return RecordText::task(TaskId(found.index), *run_->scenario->graph);
        case FoundKind::manual:
            return section(found).title;
    }
    return {};
}

QString SearchModel::hint(const Found& found) const {
    switch (found.kind) {
        case FoundKind::moment:
            return tr("time");
        case FoundKind::command:
            return commands_[found.index].hint;
        case FoundKind::node:
            return tr("node");
        case FoundKind::task:
            return tr("task");
        case FoundKind::manual:
            return tr("Manual");
    }
    return {};
}

QVariant SearchModel::data(const QModelIndex& index, int role) const {
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) return {};
    const Found& row = found(index.row());
    if (role == Qt::TextAlignmentRole && index.column() == hintColumn) return QVariant(Qt::AlignRight | Qt::AlignVCenter);
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) return {};
    return index.column() == textColumn ? text(row) : hint(row);
}

}  // namespace loom
