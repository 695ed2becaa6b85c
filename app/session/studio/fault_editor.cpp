#include "app/session/studio/fault_editor.h"

#include <algorithm>
#include <cassert>
#include <optional>
#include <utility>

#include <QString>

#include "app/common/picture/fault_edit.h"
#include "app/session/studio/failure_variants.h"
#include "app/state/view_state.h"
#include "app/text/marks.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

// The sliders may have dropped crashes of the document's file; `index` counts those that are left.
std::optional<std::size_t> crashInFile(const Document& document, std::size_t index) {
    if (document.empty()) return std::nullopt;
    const auto& shown = document.effective()->failures.crashes;
    const auto& written = document.model().file->failures.crashes;
    if (index >= shown.size()) return std::nullopt;
    if (shown.size() == written.size()) return index;
    const auto found = ranges::find(written, shown[index]);
    return found == written.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - written.begin()));
}

}  // namespace

FaultEditor::FaultEditor(const Document& document, const RunList& runs, const ViewState& view, DocumentRunner& runner,
                         RunDisplay& display)
    : document_(document), runs_(runs), view_(view), runner_(runner), display_(display) {}

void FaultEditor::inject(const FaultRequest& request) {
    const RunPtr run = view_.run();
    assert(run && run->world != WorldKind::real);
    const FaultEdit change = faultEditOf(request, *run, document_.model().file->failures, view_.end());
    if (change.plan)
        fork(change.at, labelled(momentText(change.at), messageText(change.text)), *change.plan);
    else if (!change.text.empty())
        emit notice(messageText(change.text));
}

void FaultEditor::fork(Time at, const QString& what, const FailurePlan& plan) {
    const RunEntry* parent = runs_.bySerial(runs_.current());
    if (parent == nullptr) return;
    auto file = std::make_shared<ScenarioFile>(*document_.model().file);
    file->failures = plan;
    RunEntry draft;
    draft.title = tr("%1 (added to run %2)").arg(what, parent->label);
    draft.forkedAt = at;
    draft.baseline = document_.model();
    runner_.playNext();
    runner_.edit({std::move(file), document_.model().whatIf}, draft.title, draft);
}

void FaultEditor::moveCrash(std::size_t index, Time to, bool dropped) {
    const std::optional<std::size_t> place = crashInFile(document_, index);
    if (!place || to.isNever()) return;
    const Model now = document_.model();
    if (!drag_ || drag_->index != index || drag_->last != now)
        drag_ = std::make_unique<CrashDrag>(CrashDrag{index, runner_.newDrag(), modelWithoutCrashes(now, *place, 1, runs_), now});
    CrashDrag& drag = *drag_;
    to = std::max(to, Time::zero());
    if (now.file->failures.crashes[*place].at != to) {
        auto file = std::make_shared<ScenarioFile>(*now.file);
        NodeCrash& crash = file->failures.crashes[*place];
        crash.at = to;
        crash.moment.clock.clear();
        RunEntry draft;
        draft.title = tr("%1: %2 crashes").arg(momentText(to), toQString(crash.node));
        draft.mergeKey = drag.mergeKey;
        draft.baseline = drag.baseline;
        drag.last = {std::move(file), now.whatIf};
        runner_.edit(drag.last, draft.title, draft);
    }
    if (dropped) endDrag();
}

void FaultEditor::removeCrash(std::size_t index) {
    const std::optional<std::size_t> place = crashInFile(document_, index);
    if (!place) return;
    const QString node = toQString(document_.model().file->failures.crashes[*place].node);
    runner_.edit(modelWithoutCrashes(document_.model(), *place, 1, runs_), tr("without the crash of %1").arg(node), {});
}

void FaultEditor::compareWithoutFailures() {
    if (document_.empty() || document_.effective()->failures.empty()) return;
    Model calm = modelWithFailures(document_.model(), {}, runs_);
    calm.whatIf.meanTimeToFailure = 0;
    if (const RunEntry* known = runs_.byModel(calm)) return display_.compareWith(known->serial);
    display_.computeBaseline(calm, tr("%1 without failures").arg(runTitle(*calm.file)));
}

}  // namespace loom
