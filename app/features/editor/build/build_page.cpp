#include "app/features/editor/build/build_page.h"

#include <QAction>
#include <QFileInfo>
#include <QPointer>
#include <QToolBar>

#include "app/session/document/file_place.h"
#include "app/session/studio/studio.h"
#include "app/session/study/variant.h"
#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"
#include "app/views/form/field_edit.h"
#include "app/views/save/save_dialog.h"
#include "core/base/function.h"
#include "core/scenario/failures/failure_lists.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"

namespace loom {

namespace {
constexpr int kWidestChangeName = 280;  // px; a longer name stands in the tooltip and in the list of changes
constexpr int kLongestCause = 400;      // characters; a cause may quote names of any length
}  // namespace

BuildPage::BuildPage(Studio* studio, QWidget* parent)
    : Page(studio, parent),
      undo_(addTool("undoChange", tr("Undo"),
                    [this, studio] {
                        applyEdits();  // the latest edit may not be in the history yet
                        studio->document().undoStack().undo();
                    })),
      redo_(addTool("redoChange", tr("Redo"), [studio] { studio->document().undoStack().redo(); })),
      watch_(addSentenceAction("watchItRun", tr("Watch it run"),
                               [this, studio] {
                                   if (!applyEdits()) return;
                                   studio->view().setCursor(Time::zero());
                                   studio->playback().setPlaying(true);
                                   emit viewRequested("watch");
                               })),
      back_(addSentenceAction("leaveVariant", tr("Back to my scenario"), [studio] { leaveVariant(*studio); })) {
    setPrimary(watch_);
    const auto result = [this] {
        if (!isVisible()) return;
        showResult();
        showFrame();
    };
    Document* document = &studio->document();
    connect(document, &Document::modelChanged, this, [this] {
        if (isVisible()) showDocument();
    });
    connect(document, &Document::historyChanged, this, &BuildPage::showFrame);
    connect(studio, &Studio::answersChanged, this, result);
}

void BuildPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    if (saveCopy_ == nullptr) {  // added late, so that it follows the subclass's tools
        auto* gap = new QWidget;
        gap->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
        tools()->addWidget(gap);
        saveCopy_ = addTool("saveCopy", tr("Save a copy…"), [this] { saveCopy(); });
    }
    showDocument();
    showResult();
    showFrame();
}

// The document keeps its own file and its unsaved changes.
void BuildPage::saveCopy() {
    if (!applyEdits()) return;
    Document copy;
    copy.restore(studio().document().state());
    const QString folder = copy.path().isEmpty() ? QString() : QFileInfo(copy.path()).absolutePath();
    const QString start = freePlace(folder, suggestedName(copy.title()), "json");
    const QPointer<BuildPage> alive(this);
    const QString path = askWhereToSave(studio(), {tr("Save a copy"), start, tr("Scenario (*.json)"), {"json"}}, window());
    if (path.isEmpty()) return;
    QString error;
    const bool saved = copy.save(path, &error);
    if (alive) emit message(saved ? tr("A copy is saved as %1.").arg(path) : error);
}

const ScenarioFile& BuildPage::file() const {
    return studio().document().empty() ? *Document::blank() : *studio().document().effective();
}

void BuildPage::edit(const QString& what, const Function<void(ScenarioFile&)>& change, int mergeKey) {
    auto changed = std::make_shared<ScenarioFile>(file());
    change(*changed);
    if (*changed == file()) return;
    if (studio().document().empty()) studio().adopt(Document::blank(), {});
    studio().edit({std::move(changed), {}}, what, mergeKey);
}

bool BuildPage::applyEdits() {
    const QList<FieldEdit*> fields = findChildren<FieldEdit*>();
    // A commit may rebuild the form.
    for (const QPointer<FieldEdit>& field : QList<QPointer<FieldEdit>>(fields.begin(), fields.end())) {
        if (field.isNull() || !field->isVisibleTo(this) || !field->isEnabled() || field->commit()) continue;
        field->setFocus();
        emit message(labelled(field->accessibleName(), field->wrong()));
        return false;
    }
    return true;
}

void BuildPage::setObjection(const Headline& objection) {
    objection_ = objection;
    showFrame();
}

void BuildPage::showFrame() {
    if (!isVisible()) return;
    Document& document = studio().document();
    const QUndoStack& history = document.undoStack();
    const QString last = history.undoText();
    const bool named = !last.isEmpty() && fontMetrics().horizontalAdvance(last) <= kWidestChangeName;
    undo_->setText(named ? tr("Undo: %1").arg(last).replace('&', "&&") : tr("Undo"));
    undo_->setToolTip(plainTip(last));
    undo_->setEnabled(history.canUndo());
    redo_->setToolTip(plainTip(history.redoText()));
    redo_->setEnabled(history.canRedo());
    watch_->setVisible(!document.typed() || objection_.text.isEmpty());
    back_->setVisible(showsVariant(studio()));
    if (saveCopy_ != nullptr) saveCopy_->setEnabled(!document.empty());
    watch_->setEnabled(!document.empty() && !document.problem());
    setSentence(objection_.text.isEmpty() ? jobSentence() : objection_);
}

Headline BuildPage::jobSentence() const {
    if (const auto* cluster = std::get_if<InlinePlatform>(&file().platform); cluster != nullptr && cluster->nodes.empty())
        return {tr("The cluster has no nodes yet.")};
    if (hasNoTasks(file()) && file().programs.empty()) return {tr("The workflow has no tasks yet.")};
    if (const std::optional<Error>& problem = studio().document().problem())
        return {tr("This scenario cannot run yet. It can still be saved."), messageText(problem->message()).left(kLongestCause)};
    const RunEntry* now = studio().simulated();
    if (now == nullptr) return {studio().engine().busy() ? tr("Simulating…") : tr("This scenario has not been simulated.")};
    const Metrics& metrics = now->digest->metrics;
    if (!now->run->complete())
        return {now->digest->feature
                    ? tr("The run does not finish.")
                    : tr("The run stops with %1 of %2 tasks done.").arg(countText(metrics.committed), countText(metrics.tasks)),
                messageText(now->run->failure).left(kLongestCause)};
    if (metrics.tasks == 0)
        return {tr("Your programs handle %1 events on this cluster.").arg(countText(now->run->totals.events))};
    Headline said{makespanSentence(metrics.makespan)};
    if (const auto& system = now->run->scenario->system; system && system->system->runsContinuously)
        if (const Message own = system->summary(now->run->systemFigures, metrics.makespan); !own.empty())
            said = {messageText(own)};
    if (const auto& jobs = now->digest->jobs)
        said = {
            tr("The mean wait is %1, and 95 % start within %2.").arg(briefSeconds(jobs->meanWait), briefSeconds(jobs->p95Wait)),
            tr("All are done after %1.").arg(briefSeconds(metrics.makespan))};
    if (showsVariant(studio()))
        said.detail = tr("This is one run of a plan or a tournament. Editing or saving it makes it your scenario.");
    else if (drawsAtRandom(file().failures))
        said.detail =
            tr("This is one sample of the random failures, with seed %1. The Plan page simulates many.").arg(file().seed);
    return said;
}

// Compares with the latest scenario in the history whose run finished.
QString BuildPage::makespanSentence(double makespan) const {
    const QString takes = tr("Your job takes %1 on this cluster.");
    const std::vector<DocumentChange> changes = studio().document().changes();
    for (std::size_t back = 1; back <= changes.size(); ++back) {
        const DocumentChange& change = changes[changes.size() - back];
        const RunEntry* before = studio().runs().byModel(change.before);
        if (before == nullptr || !before->run->complete() || before->digest->metrics.tasks == 0) continue;
        const double earlier = before->digest->metrics.makespan;
        const QString time = briefSeconds(earlier, makespan);
        QString then = tr("Before “%1” it took %2.").arg(change.text, time);
        if (back > 1)
            then = tr("%n change(s) ago it took %1.", nullptr, static_cast<int>(back)).arg(time);
        else if (earlier == makespan)
            then = tr("The last change left that as it was.");
        else if (fontMetrics().horizontalAdvance(change.text) > kWidestChangeName)
            then = tr("Before the last change it took %1.").arg(time);
        return joinedSentences({takes.arg(briefSeconds(makespan, earlier)), then});
    }
    return takes.arg(briefSeconds(makespan));
}

}  // namespace loom
