// Faults that people put into a run, and the run that it is shown against.
#include <algorithm>
#include <utility>

#include <QFileInfo>

#include "app/session/studio/studio.h"
#include "app/words/run_words.h"
#include "app/words/scheduler_text.h"
#include "app/words/text.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {

namespace {

constexpr double kSlowDownFactor = 4;

// The sliders may have dropped crashes of the document's file; `index` counts those that are left.
std::optional<std::size_t> crashInFile(const Document& document, std::size_t index) {
    if (document.empty()) return std::nullopt;
    const auto& shown = document.effective()->failures.crashes;
    const auto& written = document.model().file->failures.crashes;
    if (index >= shown.size()) return std::nullopt;
    if (shown.size() == written.size()) return index;
    const auto found = std::ranges::find(written, shown[index]);
    return found == written.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - written.begin()));
}

}  // namespace

void Studio::forkPlan(Time at, const QString& what, const FailurePlan& plan) {
    const RunEntry* parent = runs_.bySerial(runs_.current());
    if (parent == nullptr) return;
    draft_ = {};
    draft_.title = tr("fork of %1 at %2").arg(parent->label, what);
    draft_.forkedAt = at;
    draft_.baseline = document_.model();
    playOn_ = true;
    document_.editFile(draft_.title, [&](ScenarioFile& file) { file.failures = plan; });
}

void Studio::injectFault(const FaultRequest& request) {
    using Kind = FaultRequest::Kind;
    const RunPtr run = view_.run();
    if (!run || !request.node.valid() || request.node.index() >= run->scenario->platform->nodeCount()) return;
    if (run->world == WorldKind::real) return injectRealFault(request);
    const std::string& node = run->scenario->platform->node(request.node).name;
    const Time duration = Time::fromNanoseconds(std::max<std::int64_t>(1, view_.end().nanoseconds() / 10));
    const QString at = momentText(request.at), name = toQString(node);
    FailurePlan plan = document_.model().file->failures;
    const auto holds = [&](const NodeCrash& crash) {
        return crash.node == node && crash.at <= request.at && request.at - crash.at < crash.repair;
    };
    if (std::ranges::any_of(plan.crashes, holds)) {
        emit notice(tr("%1 is already down at %2.").arg(name, at));
    } else if (request.kind == Kind::slowDown) {
        plan.slowdowns.push_back({node, request.at, Time::never(), kSlowDownFactor});
        forkPlan(request.at, tr("%1: %2 is %3 times slower").arg(at, name, QString::number(kSlowDownFactor)), plan);
    } else if (request.kind == Kind::pause) {
        plan.slowdowns.push_back({node, request.at, duration, kPauseFactor});
        forkPlan(request.at, tr("%1: %2 pauses for %3").arg(at, name, momentText(duration)), plan);
    } else {
        plan.crashes.push_back({node, request.at, request.kind == Kind::crash ? Time::never() : duration});
        forkPlan(request.at, tr("%1: %2 crashes").arg(at, name), plan);
    }
}

// The document without these crashes. Where a run has the same inputs its model is returned, so nothing is computed twice.
Model Studio::withoutCrashes(std::size_t first, std::size_t count) const {
    auto file = std::make_shared<ScenarioFile>(*document_.model().file);
    const auto begin = file->failures.crashes.begin() + static_cast<std::ptrdiff_t>(first);
    file->failures.crashes.erase(begin, begin + static_cast<std::ptrdiff_t>(count));
    // A script may have changed between two runs of equal files.
    if (std::ranges::any_of(schedulersInUse(*file), namesScript)) return {std::move(file), document_.model().whatIf};
    for (const RunEntry& entry : runs_.entries()) {
        const Model& known = entry.model;
        if (known.whatIf == document_.model().whatIf && known.file->failures == file->failures && *known.file == *file)
            return known;
    }
    return {std::move(file), document_.model().whatIf};
}

void Studio::moveCrash(std::size_t index, Time to, bool dropped) {
    const std::optional<std::size_t> place = crashInFile(document_, index);
    if (!place || to.isNever()) return;
    if (!crashDrag_ || crashDrag_->index != index || crashDrag_->last != document_.model())
        crashDrag_ = CrashDrag{index, newDrag(), withoutCrashes(*place, 1), document_.model()};
    to = std::max(to, Time::zero());
    if (document_.model().file->failures.crashes[*place].at != to) {
        auto file = std::make_shared<ScenarioFile>(*document_.model().file);
        NodeCrash& crash = file->failures.crashes[*place];
        crash.at = to;
        const QString title = tr("%1: %2 crashes").arg(momentText(to), toQString(crash.node));
        draft_ = {};
        draft_.title = title;
        draft_.mergeKey = crashDrag_->mergeKey;
        draft_.baseline = crashDrag_->baseline;
        crashDrag_->last = {std::move(file), document_.model().whatIf};
        document_.edit(crashDrag_->last, title, crashDrag_->mergeKey);
    }
    if (dropped) crashDrag_.reset();
}

void Studio::removeCrash(std::size_t index) {
    const std::optional<std::size_t> place = crashInFile(document_, index);
    if (!place) return;
    const QString node = toQString(document_.model().file->failures.crashes[*place].node);
    draft_ = {};
    document_.edit(withoutCrashes(*place, 1), tr("without the crash of %1").arg(node));
}

void Studio::tryScheduler(const QString& text) {
    if (document_.empty()) return;
    if (QString error; !setScheduler(text, &error)) emit failed(error);
}

void Studio::compareWith(int serial) {
    const RunEntry* entry = runs_.bySerial(serial);
    if (entry != nullptr && !entry->run) return computeGhost(entry->model, entry->title);
    awaitedGhost_.parent = -1;
    const bool shown = entry != nullptr && entry->run != view_.run();
    ghostDigest_ = shown ? entry->digest : nullptr;
    view_.setGhost(shown ? entry->run : nullptr);
    emit digestChanged();
}

void Studio::compareWithFile(const QString& path) {
    open({path});
    if (!document_.empty()) compareLoadRequest_ = loadRequest_;
}

void Studio::takeForComparison(const OpenedFiles& files) {
    if (!files.run) {
        emit failed(tr("%1 is not a saved run.").arg(loading_));
        return;
    }
    RunEntry entry;
    entry.title = QFileInfo(files.path).fileName();
    entry.model = {files.file, {}};
    entry.run = files.run;
    entry.digest = files.digest;
    const int serial = runs_.addBeside(std::move(entry));
    compareWith(serial);
    if (comparison_.active()) comparison_.add(serial);
}

void Studio::computeGhost(const Model& model, const QString& title) {
    awaitedGhost_.parent = runs_.current();
    if (ghostRequest_ != 0 && awaitedGhost_.model == model) return;
    awaitedGhost_.title = title;
    awaitedGhost_.model = model;
    ghostRequest_ = engine_.simulateGhost(Document::effectiveOf(model));
}

void Studio::ghostFinished(quint64 request, int, const RunPtr& run, const DigestPtr& digest) {
    if (request != ghostRequest_) return;
    ghostRequest_ = 0;
    RunEntry entry = std::exchange(awaitedGhost_, {});
    if (!run) return;
    const RunEntry* shown = runs_.byRun(view_.run());
    const bool wanted = shown != nullptr && entry.parent == shown->serial;
    entry.run = run;
    entry.digest = digest;
    const RunEntry* remade = runs_.byModel(entry.model);  // a restored run may have arrived meanwhile
    const int serial = remade != nullptr ? remade->serial : runs_.addBeside(std::move(entry));
    if (wanted) compareWith(serial);
}

void Studio::showAgainstBaseline(const RunEntry& entry, const RunEntry* otherwise) {
    // A measurement has other workers and task times than the scenario: the two are compared only on request.
    if (entry.real || (otherwise != nullptr && otherwise->real)) otherwise = nullptr;
    if (!entry.baseline.file) return show(entry, otherwise);
    const RunEntry* known = runs_.byModel(entry.baseline);
    show(entry, known);
    if (known == nullptr) computeGhost(entry.baseline, tr("%1 without the failure").arg(runTitle(*entry.baseline.file)));
}

}  // namespace loom
