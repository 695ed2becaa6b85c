// The editor of failures and fault tolerance, beside their effect on the run.
#pragma once

#include <vector>

#include "app/features/editor/build/build_page.h"
#include "app/features/editor/build/editable_sentence.h"
#include "core/base/function.h"
#include "core/features/sentences/typed_failure.h"

class QBoxLayout;
class QLabel;
class QLineEdit;
class QMenu;
class QPushButton;
class QStackedWidget;

namespace loom {

class FailureCounts;
class FailurePicture;
class Segments;
class SentenceList;
struct TypicalFailure;

class FailuresPage : public BuildPage {
    Q_OBJECT

public:
    explicit FailuresPage(Studio* studio, QWidget* parent = nullptr);

    void reveal(const QString& key) override;
    [[nodiscard]] bool idle() const override;
    void finishRendering() override;

    // For EditorHooks::addFailureForm. A form's key is that of its row in the view table.
    using Sentences = Function<std::vector<EditableSentence>(const ScenarioFile&)>;
    QBoxLayout* addForm(const char* key, const QString& title);
    SentenceList* addSection(QBoxLayout* column, const QString& heading, Sentences sentences);
    void addTypingLine(QBoxLayout* column, const QString& heading, QLineEdit* line, QLabel* answer, const Function<void()>& add);
    // The name of the first node that computes.
    [[nodiscard]] std::string exampleNode() const;
    // Refuses a change after which the file could not be opened again.
    bool change(const QString& what, const ScenarioChange& how);

protected:
    void showDocument() override;
    void showResult() override;

private:
    struct Section {
        QWidget* form;
        SentenceList* list;
        Sentences sentences;
    };
    QWidget* makeForms();
    void makeFailureForm(QBoxLayout* column);
    QWidget* makeEffects();
    QMenu* makeKindMenu();
    void showForm(int index);

    std::vector<EditableSentence> failuresOnShow();
    [[nodiscard]] Result<TypedFailure> readTyped() const;
    void showUnderstood();
    void addTyped();
    void addTypical(const TypicalFailure& kind);
    // Shows the failure that was added since `before`, and returns its first field.
    QWidget* showNew(const FailurePlan& before);

    Segments* switch_ = nullptr;
    QStackedWidget* forms_;
    QStringList formKeys_, formTitles_;  // the first key is the page's own
    std::vector<Section> sections_;
    QLineEdit* typed_;
    QLabel *understood_, *count_, *stale_;
    QPushButton *earlier_, *later_;
    SentenceList* failures_ = nullptr;
    FailurePicture* picture_;
    FailureCounts* counts_;
    std::size_t first_ = 0;  // index of the first failure shown
};

}  // namespace loom
