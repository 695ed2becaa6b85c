#include "app/pages/watch/failure_actions.h"

#include <QAction>

#include "app/pages/watch/watch_page.h"
#include "app/session/studio/studio.h"

namespace loom {

FailureActions::FailureActions(WatchPage& page, QObject* parent) : QObject(parent), page_(page) {
    undoCrash_ = page.addSentenceAction("undoCrash", tr("Undo the crash"), [this] {
        if (const auto crash = lastCrash()) page_.studio().faults().removeCrash(*crash);
    });
    undoFailure_ =
        page.addSentenceAction("undoFailure", tr("Undo the failure"), [this] { page_.studio().document().undoStack().undo(); });
    moveCrash_ = page.addSentenceAction("moveCrash", tr("Move it to the cursor"), [this] { moveLastCrashToCursor(); });
    connect(&page, &WatchPage::sentenceShown, this, &FailureActions::refresh);
}

std::optional<std::size_t> FailureActions::lastCrash() const {
    const Document& document = page_.studio().document();
    if (document.empty() || document.model().file->failures.crashes.empty()) return std::nullopt;
    return document.model().file->failures.crashes.size() - 1;
}

void FailureActions::moveLastCrashToCursor() {
    Studio& studio = page_.studio();
    if (const auto crash = lastCrash()) studio.faults().moveCrash(*crash, studio.view().cursor(), true);
}

void FailureActions::refresh() {
    Studio& studio = page_.studio();
    // `forked` means that the last edit added a fault other than a crash.
    const RunEntry* shown = studio.runs().byRun(studio.view().run());
    const bool forked = shown != nullptr && shown->forkedAt && shown->title == studio.document().lastEdit() &&
                        shown->baseline.file && shown->baseline.file->failures.crashes == shown->model.file->failures.crashes;
    undoFailure_->setVisible(forked && !page_.sceneHasOwnSentence());
    const bool crashed = lastCrash() && !undoFailure_->isVisible();
    undoCrash_->setVisible(crashed);
    moveCrash_->setVisible(crashed && !page_.compact());
}

}  // namespace loom
