#include "app/session/studio/document_runner.h"

#include <cassert>
#include <utility>

#include "app/session/studio/failure_variants.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"

namespace loom {

namespace {
constexpr int kSliderPause = 100;   // ms for which a run of a drag may go on before a newer edit replaces it
constexpr int kReadAheadPause = 3;  // ms from one slice of that run to the next
}  // namespace

DocumentRunner::DocumentRunner(Document& document, RunList& runs, ViewState& view, Playback& playback, Engine& engine,
                               ScriptFile& script, RunDisplay& display)
    : document_(document), runs_(runs), view_(view), playback_(playback), engine_(engine), script_(script), display_(display) {
    throttle_.setSingleShot(true);
    throttle_.setInterval(kSliderPause);
    connect(&throttle_, &QTimer::timeout, this, [this] {
        if (throttled_) requestRun();
    });
    connect(&readingAhead_, &QTimer::timeout, this, &DocumentRunner::readAhead);
    connect(&engine_, &Engine::runStarted, this, &DocumentRunner::runStarted);
    connect(&engine_, &Engine::runFinished, this, &DocumentRunner::runFinished);
    connect(&engine_, &Engine::repeated, this, [this](quint64 request, int index, const RunPtr& run, const DigestPtr& digest) {
        if (request != repeatRequest_ || !run) return;
        assert(static_cast<std::size_t>(index) < repeating_.size());
        runs_.fill(repeating_[static_cast<std::size_t>(index)], run, digest);
    });
}

void DocumentRunner::reset(bool fresh) {
    fresh_ = fresh;
    draft_ = {};
    throttled_ = false;
    playNext_ = false;
    repeatRequest_ = 0;
    resumeAt_.reset();
}

void DocumentRunner::edit(Model after, const QString& what, RunEntry draft) {
    assert(after.file && !draft.run);
    draft_ = std::move(draft);
    document_.edit(std::move(after), what, draft_.mergeKey);
}

void DocumentRunner::followDocument() {
    if (document_.empty()) return;
    runs_.followQuestion(document_.model());
    if (const RunEntry* known = runs_.byModel(document_.model())) {
        // The same inputs give the same run: nothing to compute.
        draft_ = {};
        throttled_ = false;
        forgetRequest();  // a run still in progress has outdated inputs
        // Undo brings back the baseline from before the edit, and not the undone run.
        const bool isUndone = document_.undoStack().canUndo() && document_.lastEdit().isEmpty();
        display_.showAgainstBaseline(RunEntry(*known), runs_.bySerial(isUndone ? known->parent : runs_.current()));
        return;
    }
    if (draft_.title.isEmpty()) draft_.title = defaultTitle();
    draft_.parent = runs_.current();
    draft_.model = document_.model();
    if (const std::size_t crashes = draft_.model.file->failures.crashes.size(); fresh_ && crashes > 0)
        draft_.baseline = modelWithoutCrashes(draft_.model, 0, crashes, runs_);
    requestRun();
}

QString DocumentRunner::defaultTitle() const {
    QString title = runTitle(*document_.model().file);
    const QString& last = document_.lastEdit();
    return last.isEmpty() || last.contains(title) ? title : title + QStringLiteral(" · ") + last;
}

void DocumentRunner::requestRun() {
    throttled_ = draft_.mergeKey >= 0 && throttle_.isActive();
    if (throttled_) return;
    if (draft_.mergeKey >= 0) throttle_.start();
    next_ = nullptr;
    sent_ = std::exchange(draft_, {});
    request_ = engine_.simulate(document_.effective(), sent_.mergeKey);
    emit answersChanged();
}

// A first run is watched as it grows. A later one appears when it is whole, so that the displayed one stays useful.
void DocumentRunner::runStarted(quint64 request, const RunPtr& run) {
    if (request != request_) return;
    if (!fresh_) {
        next_ = sent_.mergeKey >= 0 ? run : nullptr;
        return readingAhead_.start(kReadAheadPause);
    }
    view_.setRun(run);
    view_.setCursor(Time::zero());
    playback_.autoPlay();
    playback_.watch();
}

// The views index the run of a drag while it is simulated, because this thread would otherwise only wait.
void DocumentRunner::readAhead() {
    if (request_ == 0 || !engine_.busy()) next_ = nullptr;
    if (!next_) readingAhead_.stop();
    view_.readAhead(next_);
}

// The displayed run becomes the baseline of the next. During a drag the baseline stays the run from before it.
std::optional<RunEntry> DocumentRunner::baselineOf(const RunEntry& entry) const {
    const RunEntry* baseline = runs_.bySerial(runs_.current());
    if (baseline != nullptr && entry.mergeKey >= 0 && baseline->mergeKey == entry.mergeKey)
        baseline = runs_.bySerial(baseline->parent);
    return baseline != nullptr ? std::optional(*baseline) : std::nullopt;
}

void DocumentRunner::runFinished(quint64 request, const RunPtr& run, const DigestPtr& digest) {
    if (request != request_) return;
    assert(run);
    request_ = 0;
    RunEntry entry = sent_;
    const std::optional<RunEntry> baseline = baselineOf(entry);
    const bool first = std::exchange(fresh_, false);
    entry.run = run;
    entry.digest = digest;
    const int serial = runs_.add(entry);
    // The simulation beside a real run that was opened is its baseline.
    if (baseline && baseline->run->world == WorldKind::real && baseline->model == entry.model)
        return display_.show(*baseline, run->outcome == Outcome::failed ? nullptr : runs_.bySerial(serial));
    display_.showAgainstBaseline(RunEntry(*runs_.bySerial(serial)), baseline ? &*baseline : nullptr);
    if (entry.forkedAt) view_.setCursor(*entry.forkedAt);  // the fault takes effect there
    if (const std::optional<Time> cursor = std::exchange(resumeAt_, std::nullopt)) {
        view_.setCursor(*cursor);
        repeatRestoredRuns();
    }
    if (first) playback_.watch();
    if (std::exchange(playNext_, false)) playback_.autoPlay();
    if (!run->complete()) {
        script_.takeFailure(toQString(run->failure.english()));
        emit notice(messageText(run->failure));
    }
    throttle_.stop();
    if (throttled_) requestRun();
}

bool DocumentRunner::handleFailure(quint64 request, const Error& error) {
    if (request != request_) return true;
    request_ = 0;
    if (sent_.model != document_.model()) return false;
    document_.setProblem(error);
    playNext_ = false;
    if (runs_.current() < 0) view_.setRun(nullptr);  // the displayed run belongs to the previous document
    if (std::exchange(resumeAt_, std::nullopt)) repeatRestoredRuns();
    return true;
}

void DocumentRunner::repeatRestoredRuns() {
    std::vector<FilePtr> files;
    repeating_.clear();
    for (const RunEntry& entry : runs_.entries()) {
        if (entry.run) continue;
        files.push_back(Document::effectiveOf(entry.model));
        repeating_.push_back(entry.serial);
    }
    if (!files.empty()) repeatRequest_ = engine_.repeat(std::move(files));
}

}  // namespace loom
