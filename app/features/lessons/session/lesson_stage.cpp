#include "app/features/lessons/session/lesson_stage.h"

#include <algorithm>
#include <utility>

#include "app/style/theme.h"
#include "core/base/ranges.h"

namespace loom {

namespace {
constexpr double kAxisMargin = 1.22;  // room for "done at", and for a crash after the end
constexpr double kCurtainMargin = 1.35;
constexpr double kFarthestGuess = 3;  // times the longest run
constexpr int kWatchGear = 1, kUnveilGear = 2;
}  // namespace

LessonStage::LessonStage() {
    connect(&studio_.view(), &ViewState::cursorChanged, this, &LessonStage::followCursor);
    connect(&studio_, &Studio::digestChanged, this, &LessonStage::followEdit);
    connect(&studio_.playback(), &Playback::playingChanged, this, [this](bool playing) {
        if (playing && studio_.view().cursor() >= latest_) studio_.view().setCursor(Time::zero());
    });
}

// NOLINTNEXTLINE(bugprone-exception-escape): without views, setViews() only disconnects
LessonStage::~LessonStage() { link_.setViews({}); }

void LessonStage::show(std::vector<StagedRun> runs, bool editable, std::optional<Time> at) {
    emit aboutToChange();
    runs_ = std::move(runs);
    const auto any = [&](RunSight sight) { return ranges::count(runs_, sight, &StagedRun::sight) > 0; };
    const auto rank = [](const StagedRun& run) {
        if (!run.run) return 0;
        return run.sight == RunSight::fresh ? 4 : run.opened ? 3 : run.sight == RunSight::seen ? 2 : 1;
    };
    latest_ = reach_ = Time::zero();
    for (const StagedRun& run : runs_)
        if (run.run) latest_ = std::max(latest_, run.sight == RunSight::hidden ? run.cut : run.run->trace->end());
    const bool fromStart = any(RunSight::fresh) || (editable && any(RunSight::hidden));
    uncovered_ = fromStart ? Time::zero() : latest_;
    studio_.document().setLocked(!editable || any(RunSight::hidden));
    studio_.playback().setGear(kWatchGear);
    const auto focus = static_cast<std::size_t>(std::ranges::max_element(runs_, {}, rank) - runs_.begin());
    arrange(focus, fromStart || runs_.size() > 1 ? uncovered_ : at.value_or(latest_));
}

void LessonStage::setFocus(std::size_t run) {
    if (run >= runs_.size() || !runs_[run].run) return;
    finish();
    emit aboutToChange();
    arrange(run, latest_);
}

void LessonStage::arrange(std::size_t focus, Time cursor) {
    arranging_ = true;
    focus_ = focus;
    link_.setViews({});
    states_.clear();
    studio_.playback().setPlaying(false);
    studio_.engine().cancel();
    studio_.view().setRun(nullptr);
    studio_.view().setGhost(nullptr);
    std::vector<ViewState*> linked{&studio_.view()};
    for (std::size_t i = 0; i < runs_.size(); ++i) {
        const RunPtr& run = runs_[i].run;
        states_.push_back(std::make_unique<ViewState>());
        if (!run) continue;
        // The studio would put a simulation beside a real run.
        if (i == focus && run->world == WorldKind::simulated)
            studio_.adoptRun(FilePtr(run->scenario, &run->scenario->file), run, runs_[i].digest);
        else
            stateOf(i).setRun(run);
        if (i != focus) linked.push_back(&stateOf(i));
    }
    fitAxis();
    studio_.view().setCursor(cursor);
    link_.setViews(linked);
    arranging_ = false;
    emit changed();
}

void LessonStage::reach(Time guess) {
    if (std::exchange(reach_, guess) != guess) fitAxis();
}

void LessonStage::fitAxis() {
    const bool hides = ranges::count(runs_, RunSight::hidden, &StagedRun::sight) > 0;
    const RunPtr& baseline = studio_.view().ghost();
    const double known = std::max(latest_, baseline ? baseline->trace->end() : Time::zero()).seconds();
    const double guess = hides || reach_.seconds() <= known * kFarthestGuess ? reach_.seconds() : 0;
    const double seconds = std::max(known, guess) * (hides ? kCurtainMargin : kAxisMargin);
    for (std::size_t i = 0; i < runs_.size(); ++i) stateOf(i).setHorizon(Time::fromSeconds(seconds > 0 ? seconds : 1));
    for (std::size_t i = 0; i < runs_.size(); ++i) stateOf(i).fitRange();
}

Time LessonStage::curtainOf(std::size_t run) const {
    if (runs_[run].sight == RunSight::hidden || !runs_[run].run) return std::min(runs_[run].cut, uncovered_);
    return runs_[run].sight == RunSight::fresh && !watched() ? uncovered_ : Time::never();
}

void LessonStage::followCursor() {
    if (arranging_) return;
    const Time cursor = studio_.view().cursor();
    if (cursor >= latest_ && studio_.playback().playing()) return finish();
    // Only a request needs moments after the end, to put a crash there.
    if (cursor > latest_ && studio_.document().locked()) {
        for (std::size_t i = 0; i < runs_.size(); ++i) stateOf(i).setCursor(latest_);
        return;
    }
    const bool before = watched();
    uncovered_ = std::max(uncovered_, cursor);
    if (watched() && !before) emit watchedToEnd();
}

void LessonStage::unveil() {
    if (watched()) return;
    if (Theme::instance().reducedMotion()) return finish();
    studio_.playback().setGear(kUnveilGear);
    studio_.playback().setPlaying(true);
}

void LessonStage::finish() {
    studio_.playback().setPlaying(false);
    studio_.view().setCursor(latest_);
}

void LessonStage::followEdit() {
    const RunPtr& run = studio_.view().run();
    if (arranging_ || !run || runs_.empty() || run == runs_[focus_].run) return;
    runs_[focus_] = {.run = run, .repeat = runs_[focus_].repeat};
    uncovered_ = latest_ = run->trace->end();
    fitAxis();
    finish();
    emit edited();
}

void LessonStage::select(const std::string& name) {
    for (std::size_t i = 0; i < runs_.size() && !name.empty(); ++i) {
        if (!runs_[i].run) continue;
        const Scenario& scenario = *runs_[i].run->scenario;
        if (const std::optional<TaskId> task = scenario.graph->find(name)) return stateOf(i).select(*task);
        if (const NodeId node = scenario.platform->find(name); node.valid()) return stateOf(i).select(node);
    }
}

std::string LessonStage::selectedName() {
    const ViewState& view = studio_.view();
    if (const TaskId task = view.selection().task(); task.valid()) return std::string(view.run()->scenario->graph->name(task));
    const NodeId node = view.nodeOf(view.selection());
    return node.valid() ? view.run()->scenario->platform->node(node).name : std::string();
}

}  // namespace loom
