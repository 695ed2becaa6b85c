#include "app/session/studio/run_display.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include <QElapsedTimer>

#include "app/text/scheduler_text.h"

namespace loom {

namespace {
constexpr int kDigestPause = 250;    // ms, at least
constexpr int kPausePerDigest = 20;  // each digest reads the run from its start, so the pause is this many times as long as that
// Playback extends the time axis of a real run for as long as that goes on.
void dropLiveHorizon(ViewState& view) {
    if (view.run() && view.run()->world == WorldKind::real) view.setHorizon(Time::zero());
}

}  // namespace

RunDisplay::RunDisplay(ViewState& view, RunList& runs, Playback& playback, Engine& engine)
    : view_(view), runs_(runs), playback_(playback), engine_(engine) {
    digestPause_.setSingleShot(true);
    digestPause_.setInterval(kDigestPause);
    connect(&digestPause_, &QTimer::timeout, this, &RunDisplay::digestGrowingRun);
    connect(&view_, &ViewState::runChanged, this, [this] { digestPause_.setInterval(kDigestPause); });
    connect(&view_, &ViewState::runGrew, this, [this] {
        if (!digestPause_.isActive() && runs_.byRun(view_.run()) == nullptr) digestPause_.start();
    });
    connect(&view_, &ViewState::selectionChanged, this, &RunDisplay::explainSelection);
    connect(&view_, &ViewState::ghostChanged, this, &RunDisplay::explainSelection);
    connect(&engine_, &Engine::baselineSimulated, this, &RunDisplay::baselineSimulated);
}

void RunDisplay::clear() {
    dropLiveHorizon(view_);
    forgetRequest();
    view_.setGhost(nullptr);
    view_.setBookmarks({});
    digest_ = baselineDigest_ = nullptr;
}

void RunDisplay::show(const RunEntry& entry, const RunEntry* baseline) {
    assert(entry.run && runs_.bySerial(entry.serial) != &entry);
    dropLiveHorizon(view_);
    const bool hasBaseline = baseline != nullptr && baseline->run != entry.run;
    baselineDigest_ = hasBaseline ? baseline->digest : nullptr;
    view_.setGhost(hasBaseline ? baseline->run : nullptr);
    digest_ = entry.digest;
    runs_.setCurrent(entry.serial);
    if (view_.run() == entry.run) {
        view_.announceGrowth();
        explainSelection();
    } else {
        view_.setRun(entry.run);
    }
    playback_.watch();
    emit digestChanged();
    emit answersChanged();
}

void RunDisplay::showAgainstBaseline(const RunEntry& entry, const RunEntry* otherwise) {
    // A measurement has other workers and task times than the scenario: the two are compared only on request.
    if (entry.real || (otherwise != nullptr && otherwise->real)) otherwise = nullptr;
    if (!entry.baseline.file) return show(entry, otherwise);
    const RunEntry* known = runs_.byModel(entry.baseline);
    show(entry, known);
    if (known == nullptr) computeBaseline(entry.baseline, tr("%1 without the failure").arg(runTitle(*entry.baseline.file)));
}

void RunDisplay::showLive(const RunPtr& run) {
    assert(run && runs_.byRun(run) == nullptr);
    digest_ = baselineDigest_ = nullptr;
    runs_.setCurrent(-1);
    view_.setGhost(nullptr);
    view_.setHorizon(Time::zero());
    view_.setRun(run);
    view_.setCursor(view_.end());
    playback_.setGear(0);
    playback_.setPlaying(true);
    emit digestChanged();
}

void RunDisplay::compareWith(int serial) {
    const RunEntry* entry = runs_.bySerial(serial);
    if (entry != nullptr && !entry->run) return computeBaseline(entry->model, entry->title);
    awaitedBaseline_.parent = -1;
    const bool shown = entry != nullptr && entry->run != view_.run();
    baselineDigest_ = shown ? entry->digest : nullptr;
    view_.setGhost(shown ? entry->run : nullptr);
    emit digestChanged();
}

void RunDisplay::computeBaseline(const Model& model, const QString& title) {
    assert(model.file);
    awaitedBaseline_.parent = runs_.current();
    if (baselineRequest_ != 0 && awaitedBaseline_.model == model) return;
    awaitedBaseline_.title = title;
    awaitedBaseline_.model = model;
    baselineRequest_ = engine_.simulateBaseline(Document::effectiveOf(model));
}

void RunDisplay::baselineSimulated(quint64 request, int, const RunPtr& run, const DigestPtr& digest) {
    if (request != baselineRequest_) return;
    baselineRequest_ = 0;
    RunEntry entry = std::exchange(awaitedBaseline_, {});
    assert(entry.model.file);
    if (!run) return;
    const RunEntry* shown = runs_.byRun(view_.run());
    const bool wanted = shown != nullptr && entry.parent == shown->serial;
    entry.run = run;
    entry.digest = digest;
    const RunEntry* remade = runs_.byModel(entry.model);  // a restored run may have arrived meanwhile
    const int serial = remade != nullptr ? remade->serial : runs_.addBeside(std::move(entry));
    if (wanted) compareWith(serial);
}

void RunDisplay::digestGrowingRun() {
    if (!view_.run() || runs_.byRun(view_.run()) != nullptr || digestJob_.busy()) return;
    digestJob_.compute([this, run = view_.run()](RunControl&, const BackgroundJob::Post&) {
        QElapsedTimer clock;
        clock.start();
        const DigestPtr made = makeDigest(*run, WithFormulas::no);
        return [this, run, made, took = static_cast<int>(clock.elapsed())] {
            if (run != view_.run() || runs_.byRun(run) != nullptr) return;
            digestPause_.setInterval(std::max(kDigestPause, kPausePerDigest * took));
            digest_ = made;
            emit digestChanged();
        };
    });
}

void RunDisplay::explainSelection() {
    explainJob_.cancel();
    reasons_.reset();
    if (const TaskId task = view_.selection().task(); task.valid() && view_.run())
        explainJob_.compute(
            [this, task, run = view_.run(), other = view_.ghost()](RunControl& control, const BackgroundJob::Post&) {
                // The simulation cancels itself once it has the decisions, so a cancelled control means nothing here.
                Result<TaskReasons> found = explainTask(*run, task, control);
                const TaskId same = other ? counterpartOf(task, *run->scenario, *other->scenario).task() : TaskId::none();
                if (found && same.valid()) found->otherHistory = taskHistory(*other, same);
                return [this, made = found ? std::make_shared<const TaskReasons>(std::move(*found)) : nullptr] {
                    reasons_ = made;
                    emit reasonsChanged();
                };
            });
    emit reasonsChanged();
}

}  // namespace loom
