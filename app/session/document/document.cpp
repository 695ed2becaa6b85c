#include "app/session/document/document.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include <QDir>
#include <QFileInfo>
#include <QUndoCommand>

#include "app/session/document/file_place.h"
#include "app/session/document/moved_path.h"
#include "app/session/document/scenario_numbers.h"
#include "app/state/view_extensions.h"
#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/workload/job_sources.h"

namespace loom {

namespace {

// `path` is the workload of the file, or the graph of its job.
bool isMadeAround(const ScenarioFile& file, const QString& path) {
    const QString named = toQString(workloadPathOf(file.workload));
    return isWorkloadAlone(file, path.toStdString()) ||
           (!named.isEmpty() && QFileInfo(QDir(toQString(file.baseFolder)), named) == QFileInfo(path));
}

}  // namespace

class ModelCommand : public QUndoCommand {
public:
    ModelCommand(Document* document, Model after, const QString& text, int mergeKey)
        : QUndoCommand(text), document_(document), before_(document->model()), after_(std::move(after)), mergeKey_(mergeKey) {}

    void undo() override { moveTo(before_, {}); }
    void redo() override { moveTo(after_, text()); }
    [[nodiscard]] DocumentChange change(int index) const { return {index, text(), before_, after_}; }
    [[nodiscard]] std::array<Model*, 2> models() { return {&before_, &after_}; }
    [[nodiscard]] int id() const override { return mergeKey_; }
    bool mergeWith(const QUndoCommand* other) override {
        const auto* next = dynamic_cast<const ModelCommand*>(other);
        if (next == nullptr || next->mergeKey_ != mergeKey_) return false;
        if (firstAnswer(viewExtensions(), &ViewExtensions::isOwnUndoStep, *after_.file, *next->after_.file)) return false;
        after_ = next->after_;
        removedSliders_.insert(removedSliders_.end(), next->removedSliders_.begin(), next->removedSliders_.end());
        setText(next->text());
        return true;
    }

private:
    // Sliders follow their entries. One whose entry goes waits here for the opposite step.
    void moveTo(const Model& model, const QString& edit) {
        const FilePtr left = document_->effective();
        const bool sameFile = model.file == document_->model().file;
        document_->set(model, edit);
        if (!left) return;
        const ScenarioFile& now = *document_->effective();
        const std::vector<ChosenSlider> returning = std::exchange(removedSliders_, {});
        std::vector<ChosenSlider> sliders;
        const auto keep = [&](const ChosenSlider& slider) {
            if (ranges::count(sliders, slider.key, &ChosenSlider::key) == 0) sliders.push_back(slider);
        };
        for (const ChosenSlider& slider : document_->sliders()) {
            if (const std::string key = movedPath(slider.key, *left, now); !key.empty())
                keep({key, slider.origin});
            else if (sameFile && !findNumber(now, slider.key))
                keep(slider);  // hidden by another slider, which may bring it back
            else
                removedSliders_.push_back(slider);
        }
        std::ranges::for_each(returning, keep);
        if (std::exchange(document_->sliders_, sliders) != sliders) emit document_->slidersChanged();
    }

    std::vector<ChosenSlider> removedSliders_;
    Document* document_;
    Model before_, after_;
    int mergeKey_;
};

std::vector<ChosenSlider> suggestedSliders() {
    std::vector<ChosenSlider> sliders;
    sliders.reserve(kOverlaySliders.size());
    for (const std::string_view key : kOverlaySliders) sliders.push_back({std::string(key)});
    return sliders;
}

Document::Document(QObject* parent) : QObject(parent) {
    connect(&undo_, &QUndoStack::indexChanged, this, &Document::historyChanged);
}

Document::~Document() {
    // The stack reports as it is emptied; by then nobody of ours may be called.
    undo_.disconnect(this);
}

void Document::reset(FilePtr file, const QString& path, const QString& source, const QByteArray& mark) {
    DocumentState state;
    state.model.file = state.saved.file = std::move(file);
    state.path = path;
    const bool foreign = source.isEmpty() && !path.isEmpty() && isMadeAround(*state.model.file, path);
    state.source = foreign ? path : source;
    state.mark = mark;
    if (state.model.file && state.model.file->question) state.sliders.clear();  // the question brings its own
    restore(state);
}

void Document::restore(const DocumentState& state) {
    undo_.clear();
    path_ = state.path;
    source_ = state.source;
    mark_ = state.mark;
    emit pathChanged();
    saved_ = state.saved;
    typed_ = state.typed;
    sliders_ = state.sliders;
    set(state.model, {});
    emit slidersChanged();
}

QString Document::title() const {
    const QString name = model_.file ? nameOf(*model_.file) : QString();
    if (!name.isEmpty()) return name;
    return path_.isEmpty() ? tr("Untitled") : QFileInfo(path_).completeBaseName();
}

void Document::edit(Model after, const QString& text, int mergeKey) {
    if (after == model_) return;
    if (locked_)
        emit editRefused();
    else
        undo_.push(new ModelCommand(this, std::move(after), text, mergeKey));
}

void Document::renewFiles(FilePtr copy) {
    std::map<FilePtr, FilePtr> copies{{nullptr, nullptr}, {model_.file, std::move(copy)}};
    const auto renew = [&](Model* model) {
        const auto [known, isNew] = copies.try_emplace(model->file);
        if (isNew) known->second = std::make_shared<const ScenarioFile>(*model->file);
        model->file = known->second;
    };
    for (int i = 0; i < undo_.count(); ++i)
        if (const auto* command = dynamic_cast<const ModelCommand*>(undo_.command(i)))
            std::ranges::for_each(const_cast<ModelCommand*>(command)->models(), renew);  // the stack lends them as const only
    renew(&saved_);
    renew(&model_);
    set(model_, {});
}

std::vector<DocumentChange> Document::changes() const {
    std::vector<DocumentChange> all;
    for (int i = 0; i < undo_.index(); ++i)
        if (const auto* command = dynamic_cast<const ModelCommand*>(undo_.command(i))) all.push_back(command->change(i));
    return all;
}

void Document::goBackTo(int index) {
    {
        const QSignalBlocker quiet(this);
        undo_.setIndex(index);
    }
    set(model_, {});
    emit slidersChanged();
    emit historyChanged();
}

void Document::setTyped(std::optional<TypedScenario> typed) {
    typed_ = std::move(typed);
    emit modifiedChanged(modified());
}

void Document::addSlider(const std::string& key) {
    if (empty() || ranges::count(sliders_, key, &ChosenSlider::key) > 0) return;
    const std::optional<ScenarioNumber> number = findNumber(*effective_, key);
    if (!number && ranges::count(kOverlaySliders, key) == 0) return;
    sliders_.push_back({key, number ? number->value : std::nullopt});
    emit slidersChanged();
}

void Document::removeSlider(const std::string& key) {
    if (ranges::erase_if(sliders_, [&](const ChosenSlider& slider) { return slider.key == key; }) > 0) emit slidersChanged();
}

const FilePtr& Document::blank() {
    static const FilePtr file = [] {
        auto made = std::make_shared<ScenarioFile>();
        made->workload = InlineWorkload{};
        return made;
    }();
    return file;
}

bool Document::canSaveInPlace() const {
    if (path_.isEmpty() || empty() || path_ == source_) return false;
    return saved_.file && model_.file->name == saved_.file->name;  // else another scenario has taken its place
}

bool Document::changedOutside() const { return QFileInfo::exists(path_) && contentMark(path_) != mark_; }

bool Document::save(const QString& path, QString* error) {
    if (typed_) {
        *error =
            tr("Not saved: the text of the scenario has changes that are not applied. Correct or discard them in Build > Text.");
        return false;
    }
    if (const Status saved = saveScenarioFile(*effective_, path.toStdString()); !saved) {
        *error = errorText(saved.error());
        return false;
    }
    mark_ = contentMark(path);
    if (path == source_) source_.clear();
    if (path_ != path) {
        path_ = path;
        emit pathChanged();
    }
    saved_ = model_;
    emit modifiedChanged(false);
    return true;
}

FilePtr Document::effectiveOf(const Model& model) {
    return model.whatIf.neutral() ? model.file : std::make_shared<const ScenarioFile>(applyWhatIf(*model.file, model.whatIf));
}

void Document::set(const Model& model, const QString& edit) {
    model_ = model;
    problem_.reset();
    lastEdit_ = edit;
    effective_ = effectiveOf(model);
    emit modelChanged();
    emit modifiedChanged(modified());
}

}  // namespace loom
