// Sentences one below another, each with fields in place of its numbers and names.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include <QWidget>

#include "app/features/editor/build/editable_sentence.h"

class QLabel;
class QBoxLayout;
class QLineEdit;
class QPushButton;

namespace loom {

class Studio;

// A field's object name is the path of its number, or the sentence's key with "/" and the number of the blank. The
// buttons are called KEY/more and KEY/remove.
class SentenceList : public QWidget {
    Q_OBJECT

public:
    explicit SentenceList(Studio* studio, QWidget* parent = nullptr);

    // Rows whose key stays keep their fields, and so the keyboard.
    void setSentences(std::vector<EditableSentence> sentences, const ScenarioFile& file);
    // Shows the document's problem, or why an edit was refused, below the sentence it lies in.
    void showProblem(const std::optional<Error>& refusal = {});
    // The first field of a sentence; null when it is not shown.
    [[nodiscard]] QWidget* firstField(const std::string& key) const;

signals:
    void edited(const QString& what, const loom::ScenarioChange& change);

private:
    struct Row {
        EditableSentence sentence{};
        QWidget* widget = nullptr;
        std::vector<QLabel*> words{}, marks{};  // a mark is the punctuation behind a field
        std::vector<QWidget*> fields{};         // in reading order
        QLabel *note = nullptr, *wrong = nullptr;
        QPushButton *more = nullptr, *remove = nullptr;
        SentenceList* details = nullptr;
        std::vector<QPushButton*> adders{};
    };
    Row makeRow(const EditableSentence& sentence);
    void addDetails(Row& row, QBoxLayout* line, QBoxLayout* column);
    void addAdders(Row& row, QBoxLayout* column);
    [[nodiscard]] const Row* rowOf(const std::string& key) const;
    void showDetails(const Row& row, const ScenarioFile& file);
    void showWrong(const Row& row, const std::optional<Error>& refusal = {});
    QWidget* makeField(const SentenceBlank& blank);
    void offerNames(QLineEdit* field, NameKind kind);
    static void fill(const Row& row, const ScenarioFile& file);
    void collectControls(std::vector<QWidget*>& controls) const;
    void chainFocus();

    Studio* studio_;
    SentenceList* outermost_ = this;
    std::vector<Row> rows_;
    std::set<std::string> opened_;  // the keys of the sentences that show all their details
};

// The document resolved, or else the scenario of the current run: where names are looked up. May be null.
ScenarioPtr scenarioForNames(Studio& studio);

}  // namespace loom
