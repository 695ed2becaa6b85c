// A part of the scenario as a sentence whose numbers and names can be changed.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <QStringList>

#include "core/base/function.h"
#include "core/scenario/scenario.h"

namespace loom {

using ScenarioChange = Function<void(ScenarioFile&)>;

enum class NameKind : std::uint8_t {
    none,
    node,
    place,  // a node, a group, a label or a fault domain
    link,
    process,
    task  // or a kind of tasks
};

// A number if it has a path, a choice if it has choices, else text.
struct SentenceBlank {
    std::string path{};   // the path of a ScenarioNumber
    QString unsetWord{};  // shown while the number is unset; empty if it is required
    QString title{};      // names a choice or a text field
    QString text{};
    Function<void(ScenarioFile&, const QString&)> set{};
    NameKind names = NameKind::none;  // the names that are offered for completion
    QStringList choices{};
    Function<QString(const QString&)> check{};  // validates the text, as in FieldEdit::setCheck
    bool stated = false;                        // the value differs from its default
};

// A button that appends an entry to a list.
struct SentenceAdder {
    std::string name{};  // the object name
    QString text{};
    ScenarioChange change{};
};

struct EditableSentence {
    std::string key{};  // the scenario path that it edits: "failures.crashes.0"
    QString pattern{};  // %1 to %9 stand for the blanks, each once
    std::vector<SentenceBlank> blanks{};
    ScenarioChange remove{};  // empty if the sentence cannot be removed
    QString removal{};        // the undo text of `remove`, unless it removes a failure
    QString note{};           // shown below the sentence
    std::vector<EditableSentence> details{};
    std::vector<SentenceAdder> adders{};

    // Whether a blank differs from its default. Such details are always shown, others only under "More".
    [[nodiscard]] bool stated() const;
};

// A pattern in reading order: words[0], blank order[0], words[1], ... words.last().
struct SentencePieces {
    QStringList words{};
    std::vector<std::size_t> order{};
};
SentencePieces piecesOf(const EditableSentence& sentence);

// The sentence with its blanks filled in, followed by its non-default details.
QString sentenceText(const EditableSentence& sentence, const ScenarioFile& file);

// Calls `visit` with every name of the kind until it returns false. Programs count as processes.
void forEachName(const Scenario& scenario, NameKind kind, const Function<bool(const std::string&)>& visit);

}  // namespace loom
