#include "app/state/view_state.h"

#include <algorithm>
#include <utility>

#include "app/common/picture/failure_history.h"
#include "app/common/picture/pace.h"
#include "core/base/stable_sort.h"
#include "core/model/process/program.h"
#include "core/results/trace/limiting_path.h"
#include "core/results/trace/metrics/job_times.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

namespace {

bool hasLastRecord(const Trace& trace) { return !trace.empty() && trace[trace.size() - 1].kind == RecordKind::runEnd; }

}  // namespace

ViewState::ViewState(QObject* parent)
    : QObject(parent), journey_(kSlice, [this](std::size_t records) {
          travel(records);
          emit cursorChanged();
          return !arrived_;  // as it is now: a listener may have sent the cursor elsewhere
      }) {}
ViewState::~ViewState() = default;

void ViewState::setRun(RunPtr run) {
    // The tasks of a service are its replicas, and its requests stay when their number changes.
    const bool sameGraph = run_ && run &&
                           (run_->scenario->graph->taskCount() == run->scenario->graph->taskCount() ||
                            (!replicasOf(*run_->scenario).empty() && !replicasOf(*run->scenario).empty()));
    selection_ = run_ && run ? counterpartOf(selection_, *run_->scenario, *run->scenario) : Selection();
    hovered_ = {};
    const Time journeyEnd = cursorTravels() && !wantedRecord_ ? wantedTime_ : Time::zero();
    journey_.stop();
    run_ = std::move(run);
    replay_.reset();
    failures_.reset();
    pace_.reset();
    path_.reset();
    hasEnded_ = run_ && hasLastRecord(*run_->trace);
    if (run_ == next_) replay_ = std::move(nextReplay_);
    if (run_ && !replay_) replay_ = std::make_unique<Replay>(*run_);
    wantedTime_ = sameGraph ? std::min(std::max(cursor_, journeyEnd), end()) : Time::zero();
    wantedRecord_.reset();
    visited_ = 0;
    cursor_ = Time::zero();
    arrived_ = true;
    if (replay_) travel(kSlice);
    rangeBegin_ = Time::zero();
    rangeEnd_ = knownEnd_ = end();
    emit runChanged();
    emit rangeChanged();
    emit selectionChanged();
    if (!sameGraph) setInterval(std::nullopt);
    emit cursorChanged();
    if (!arrived_) journey_.start();
}

void ViewState::readAhead(const RunPtr& next) {
    if (next != next_) nextReplay_ = next ? std::make_unique<Replay>(*next) : nullptr;
    next_ = next;
    if (nextReplay_) nextReplay_->seekRecord(std::min(next->trace->upperBound(cursor_), nextReplay_->position() + kSlice / 8));
    emit nextRunGrew(next);
}

const FailureHistory& ViewState::failures() const {
    if (!failures_) failures_ = std::make_shared<FailureHistory>(run_);
    failures_->readUntil(replay_->position());
    return *failures_;
}

const PlaybackPace& ViewState::pace() const {
    if (!pace_ || pace_->records() != run_->trace->size()) pace_ = std::make_shared<const PlaybackPace>(*run_->trace);
    return *pace_;
}

std::shared_ptr<const LimitingPath> ViewState::path() const {
    constexpr std::size_t kMostRecords = std::size_t{1} << 21;  // more would stall the window noticeably
    if (!showsPath_ || !hasEnded_ || run_->scenario->graph->edgeCount() == 0 || run_->trace->size() > kMostRecords)
        return nullptr;
    if (!path_) {
        LimitingPath found = limitingPathOf(*run_);
        // The path of a stream of requests is only that of the last one.
        if (2 * found.total.beforeRelease > run_->trace->end().seconds() && run_->scenario->work.arrives) found = {};
        path_ = std::make_shared<const LimitingPath>(std::move(found));
    }
    return path_->chain.empty() ? nullptr : path_;
}

void ViewState::setPathShown(bool shown) {
    if (std::exchange(showsPath_, shown) != shown) emit pathChanged();
}

void ViewState::setGhost(RunPtr ghost) {
    if (ghost_ == ghost) return;
    ghost_ = std::move(ghost);
    emit ghostChanged();
}

void ViewState::setRecorded(RunPtr recorded) {
    if (recorded_ == recorded) return;
    recorded_ = std::move(recorded);
    emit recordedChanged();
    followEnd();
    if (cursor_ > end()) setCursor(end());
}

void ViewState::announceGrowth() {
    followEnd();
    emit runGrew();
    if (run_ && !hasEnded_ && hasLastRecord(*run_->trace)) {
        hasEnded_ = true;
        emit pathChanged();
    }
}

void ViewState::setAliases(picture::Aliases aliases) {
    if (aliases_ == aliases) return;
    aliases_ = std::move(aliases);
    if (run_) emit runChanged();
}

void ViewState::followEnd() {
    if (showsAll())
        fitRange();
    else
        knownEnd_ = end();
}

void ViewState::setCursor(Time time) {
    time = std::clamp(time, Time::zero(), end());
    if (!replay_) return;
    wantedTime_ = time;
    wantedRecord_.reset();
    journey_.restart();
}

void ViewState::setCursorRecord(std::size_t count) {
    if (!replay_) return;
    wantedRecord_ = count;
    journey_.restart();
}

// One stretch of the way.
void ViewState::travel(std::size_t records) {
    const std::size_t reach = std::max(visited_, replay_->position()) + records;
    const std::size_t count =
        wantedRecord_ ? std::min(*wantedRecord_, run_->trace->size()) : run_->trace->upperBound(wantedTime_);
    arrived_ = count <= reach;
    replay_->seekRecord(std::min(count, reach));
    if (arrived_ && !wantedRecord_) replay_->seekTime(wantedTime_);
    cursor_ = replay_->time();
    visited_ = std::max(visited_, replay_->position());
}

Time ViewState::end() const {
    const Time run = run_ ? run_->trace->end() : Time::zero();
    return std::max({run, horizon_, recorded_ ? recorded_->trace->end() : Time::zero()});
}

void ViewState::setHorizon(Time horizon) {
    if (horizon_ == horizon) return;
    horizon_ = horizon;
    followEnd();
}

void ViewState::setRange(Time begin, Time end) {
    if (end <= begin || (begin == rangeBegin_ && end == rangeEnd_)) return;
    rangeBegin_ = begin;
    rangeEnd_ = end;
    emit rangeChanged();
}

void ViewState::fitRange() {
    knownEnd_ = end();
    setRange(Time::zero(), knownEnd_);
}

void ViewState::setInterval(std::optional<TimeInterval> interval) {
    if (interval_ == interval) return;
    interval_ = interval;
    emit intervalChanged();
}

void ViewState::setBookmarks(std::vector<Bookmark> bookmarks) {
    stableSort(bookmarks, {}, &Bookmark::at);
    if (bookmarks_ == bookmarks) return;
    bookmarks_ = std::move(bookmarks);
    emit bookmarksChanged();
}

void ViewState::select(const Selection& selection) {
    if (selection_ == selection) return;
    selection_ = selection;
    emit selectionChanged();
}

void ViewState::hover(const Selection& selection) {
    if (hovered_ == selection) return;
    hovered_ = selection;
    emit hoverChanged();
}

NodeId ViewState::nodeOf(const Selection& selection) const {
    if (!run_) return NodeId::none();
    if (selection.task().valid()) return replay_->tasks()[selection.task().index()].node;
    if (selection.process().valid()) return run_->scenario->population->processes[selection.process().index()].node;
    return selection.node();
}

}  // namespace loom
