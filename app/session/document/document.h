// The scenario being worked on: what it is, where it is saved, and every edit undoable.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <QByteArray>
#include <QObject>
#include <QString>
#include <QUndoStack>

#include "app/session/document/what_if.h"
#include "core/scenario/scenario.h"

namespace loom {

using FilePtr = std::shared_ptr<const ScenarioFile>;

// The scenario as opened or edited, and the sliders laid over it. Cheap to copy and to compare: undoing gives back the
// very same object, so a run made from it is found again.
struct Model {
    FilePtr file;
    WhatIf whatIf;
    friend bool operator==(const Model&, const Model&) = default;
};

// Text of the scenario that was typed and is not applied yet.
struct TypedScenario {
    QString text{};
    FilePtr base{};  // what the text said before
};

// A slider of the what-if panel.
struct ChosenSlider {
    std::string key{};                // one of kOverlaySliders, or the path of a ScenarioNumber
    std::optional<double> origin{};  // the number when it was chosen
    friend bool operator==(const ChosenSlider&, const ChosenSlider&) = default;
};
// One for each of kOverlaySliders.
std::vector<ChosenSlider> suggestedSliders();

struct DocumentChange {
    int index = 0;  // of the undo stack before it
    QString text{};
    Model before{}, after{};
};

// All that makes a document but its history.
struct DocumentState {
    Model model, saved;  // as it stands; as last opened or saved
    QString path;        // empty: never saved
    QString source;      // what it was made of where that is no scenario: a workflow, a saved run
    QByteArray mark;     // contentMark() of the file at `path` when it was read or written last
    std::optional<TypedScenario> typed{};
    std::vector<ChosenSlider> sliders = suggestedSliders();
};

// GUI thread only.
class Document : public QObject {
    Q_OBJECT

public:
    explicit Document(QObject* parent = nullptr);
    ~Document() override;

    // Replaces everything and forgets the undo history. `path` is empty for a scenario that was never saved, and else comes with the
    // mark of its content; a `source` that is no scenario is never written.
    void reset(FilePtr file, const QString& path, const QString& source = {}, const QByteArray& mark = {});
    [[nodiscard]] DocumentState state() const { return {model_, saved_, path_, source_, mark_, typed_, sliders_}; }
    void restore(const DocumentState& state);
    [[nodiscard]] bool empty() const { return model_.file == nullptr; }
    [[nodiscard]] const Model& model() const { return model_; }
    // What is simulated and saved: the file with the sliders applied.
    [[nodiscard]] FilePtr effective() const { return effective_; }
    [[nodiscard]] const QString& path() const { return path_; }
    [[nodiscard]] const QString& source() const { return source_; }
    // For people: the scenario's name, else the file's.
    [[nodiscard]] QString title() const;
    // It is another scenario than the one last opened or saved. Steps that are not edits of the scenario (the panes of the
    // comparison) stand in the same history and change nothing of this.
    [[nodiscard]] bool modified() const { return model_ != saved_ || typed_.has_value(); }
    [[nodiscard]] QUndoStack& undoStack() { return undo_; }

    // Why the scenario cannot run, once that is known. It stays the document all the same.
    [[nodiscard]] const std::optional<Error>& problem() const { return problem_; }
    void setProblem(const Error& problem) { problem_ = problem; }
    // While there is such text the document is modified and cannot be saved.
    [[nodiscard]] const std::optional<TypedScenario>& typed() const { return typed_; }
    void setTyped(std::optional<TypedScenario> typed);
    [[nodiscard]] const std::vector<ChosenSlider>& sliders() const { return sliders_; }
    // Nothing for a key that has a slider or names no number.
    void addSlider(const std::string& key);
    void removeSlider(const std::string& key);

    // A scenario without tasks, to begin with.
    [[nodiscard]] static const FilePtr& blank();
    // The file of a model with its sliders applied.
    [[nodiscard]] static FilePtr effectiveOf(const Model& model);

    // One undoable edit. Edits in a row with the same `mergeKey` (>= 0) are one step: a slider's drag.
    void edit(Model after, const QString& text, int mergeKey = -1);
    // After a file that the scenario names has changed: replaces every scenario of the history by an equal copy, the present one by
    // `copy`, so that no run of the former content is found again. This is no edit.
    void renewFiles(FilePtr copy);
    // A locked document answers every edit with `editRefused`.
    void setLocked(bool locked) { locked_ = locked; }
    [[nodiscard]] bool locked() const { return locked_; }
    // What the edit that made the model is called; empty after an undo.
    [[nodiscard]] const QString& lastEdit() const { return lastEdit_; }
    // The edits that led to the model, the oldest first.
    [[nodiscard]] std::vector<DocumentChange> changes() const;
    // Undoes all steps from `index` on; only the model that results is announced.
    void goBackTo(int index);
    // An edited copy of the file, the sliders kept.
    template <class Change>
    void editFile(const QString& text, Change change) {
        auto file = std::make_shared<ScenarioFile>(*model_.file);
        change(*file);
        edit({std::move(file), model_.whatIf}, text);
    }

    // False when there is no path yet, or it is the workflow the scenario was made of: that is not written over.
    [[nodiscard]] bool canSaveInPlace() const;
    // Another program has written the file since it was opened or saved.
    [[nodiscard]] bool changedOutside() const;
    // Atomic. On success the path is the document's and it is unmodified. On failure one sentence.
    bool save(const QString& path, QString* error);

signals:
    void modelChanged();
    void editRefused();
    void historyChanged();
    void slidersChanged();
    void pathChanged();
    void modifiedChanged(bool modified);

private:
    friend class ModelCommand;
    void set(const Model& model, const QString& edit);

    Model model_, saved_;
    QString lastEdit_;
    FilePtr effective_;
    QString path_, source_;
    QByteArray mark_;
    std::optional<Error> problem_;
    std::optional<TypedScenario> typed_;
    std::vector<ChosenSlider> sliders_ = suggestedSliders();
    bool locked_ = false;
    QUndoStack undo_;
};

}  // namespace loom
