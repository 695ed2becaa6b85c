// What a person may be looking for while typing: commands, tasks, nodes, a moment and the manual, best matches first.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <QAbstractTableModel>
#include <QVariant>

#include "core/base/function.h"
#include "core/results/trace/run.h"

namespace loom {

class Manual;
struct ManualSection;

// How well a name answers what was typed; smaller is better, kNoMatch not at all. `words` are as `foldedWords` makes them; every
// one must be in the name, in any order. ASCII letters match in either case.
inline constexpr int kNoMatch = 4;
int matchRank(std::string_view name, const std::vector<std::string>& words);
std::vector<std::string> foldedWords(const QString& typed);

// Something that can be done.
struct SearchCommand {
    QString text;
    QString hint;       // its keys, or what it belongs to
    QString alsoKnown;  // other words that find it; not shown
    Function<void()> run;
    bool isListed = true;  // before anything is typed
    QString whyNot = {};   // it does not apply now, for this reason
};

enum class FoundKind { moment, command, node, task, manual };  // with a base type, lupdate 6.8 misses the class below
struct Found {
    FoundKind kind = FoundKind::command;
    std::uint32_t index = 0;  // of the command, node, task or section
    int rank = 0;
};

// GUI thread only. "t:" and "n:" look for tasks and nodes only, ">" for commands, "@" goes to a moment. Long graphs are searched
// in slices: `search` begins, `continueSearch` goes on.
class SearchModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column { textColumn, hintColumn, columns };
    static constexpr std::size_t kMostRows = 200;

    explicit SearchModel(std::vector<SearchCommand> commands, RunPtr run, const Manual* manual = nullptr);

    void search(const QString& typed);
    // Looks at `names` more task names at most; true while some are left.
    bool continueSearch(std::size_t names);

    [[nodiscard]] std::size_t matches() const { return matches_; }  // of which at most kMostRows are listed
    [[nodiscard]] const Found& found(int row) const { return rows_[static_cast<std::size_t>(row)]; }
    [[nodiscard]] const SearchCommand& command(const Found& found) const { return commands_[found.index]; }
    [[nodiscard]] const ManualSection& section(const Found& found) const { return *sections_[found.index]; }
    [[nodiscard]] Time moment() const { return moment_; }  // of the row that is one

    [[nodiscard]] int rowCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex& parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex& index, int role) const override;

private:
    void take(FoundKind kind, std::size_t index, int rank);
    void searchCommands(const QString& typed);
    void searchMoment(const QString& typed, bool asked);
    void arrange();
    [[nodiscard]] QString text(const Found& found) const;
    [[nodiscard]] QString hint(const Found& found) const;

    std::vector<SearchCommand> commands_;
    std::vector<std::string> names_;  // of the commands, as they are searched
    RunPtr run_;
    const Manual* manual_;  // also the source of synonyms; may be null
    std::vector<const ManualSection*> sections_;
    std::vector<std::string> words_;
    std::vector<Found> rows_;
    std::size_t matches_ = 0;
    std::size_t searched_ = 0;  // task names looked at
    bool tasks_ = false;        // are looked for
    Time moment_;
};

}  // namespace loom
