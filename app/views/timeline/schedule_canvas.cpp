#include "app/views/timeline/schedule_canvas.h"

#include <QMetaMethod>
#include <QPainter>
#include <algorithm>
#include <utility>

#include <QMenu>

#include "app/frame/feature.h"
#include "app/style/theme.h"
#include "app/views/timeline/schedule_source.h"
#include "app/views/timeline/timeline_rows.h"
#include "core/base/function.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

// A system's stages take the place of that row, and a measured run stands below another that has it.
bool hasPathRow(const ViewState& state) {
    const RunPtr& run = state.run();
    return run && run->world == WorldKind::simulated && !run->scenario->system && run->scenario->graph->edgeCount() > 0;
}

// Time goes on between the records of a real run. Zero for other runs, and once it has ended.
Time presentOf(const ViewState& state) {
    const RunPtr& run = state.run();
    const std::size_t records = run && run->world == WorldKind::real ? run->trace->size() : 0;
    return records > 0 && (*run->trace)[records - 1].kind != RecordKind::runEnd ? state.horizon() : Time::zero();
}

}  // namespace

ScheduleCanvas::ScheduleCanvas(ViewState* state, QWidget* parent)
    : ScheduleCanvas(state, std::make_unique<ScheduleSource>(), parent) {}

ScheduleCanvas::ScheduleCanvas(ViewState* state, std::unique_ptr<ScheduleSource> source, QWidget* parent)
    : TimeCanvas(state, source.get(), parent), schedule_(std::move(source)), reading_(kSlice, [this](std::size_t records) {
          refresh();
          return schedule_->update(records);
      }) {
    setObjectName(QStringLiteral("scheduleCanvas"));
    setAccessibleName(tr("Timeline"));
    for (const Feature& feature : features()) {
        if (feature.makeTimelineRows == nullptr) continue;
        featureRows_.emplace_back(feature.makeTimelineRows(*this));
        connect(featureRows_.back().get(), &TimelineRows::rowsRead, this, &ScheduleCanvas::rowsRead);
    }
    connect(state, &ViewState::runChanged, this, &ScheduleCanvas::followRuns);
    connect(state, &ViewState::ghostChanged, this, &ScheduleCanvas::followRuns);
    connect(state, &ViewState::pathChanged, this, &ScheduleCanvas::followRuns);
    connect(state, &ViewState::runGrew, this, [this] {
        if (shownRows() == nullptr) reading_.start();
    });
    connect(state, &ViewState::nextRunGrew, this, [this](const RunPtr& next) { schedule_->readAhead(next, kSlice); });
    connect(state, &ViewState::selectionChanged, this, &ScheduleCanvas::followJob);
    connect(state, &ViewState::cursorChanged, this, &ScheduleCanvas::followJob);
    connect(state, &ViewState::cursorChanged, this, [this, state] {
        if (schedule_->growTo(presentOf(*state))) refresh();
    });
    followRuns();
}

ScheduleCanvas::~ScheduleCanvas() = default;

TimelineRows* ScheduleCanvas::suitingRows() const {
    if (!state()->run()) return nullptr;
    for (const auto& rows : featureRows_)
        if (rows->suits(*state()->run()->scenario)) return rows.get();
    return nullptr;
}

void ScheduleCanvas::followRuns() {
    const TimelineRows* shown = shownRows();
    setAccessibleDescription(shown != nullptr
                                 ? shown->description()
                                 : tr("One row for each node, one lane for each core, one bar for each attempt of a task"));
    setEmptyText(shown != nullptr ? QString() : tr("What each node does, and when, appears here once a run has begun."));
    setSource(shown != nullptr ? &shown->source() : schedule_.get());
    schedule_->setRuns(shown != nullptr ? nullptr : state()->run(), state()->ghost(), state()->aliases(),
                       hasPathRow(*state()) ? state()->path() : nullptr);
    schedule_->growTo(presentOf(*state()));
    if (runOfCause_.lock() == state()->run()) schedule_->showCause(cause_);
    for (const auto& rows : featureRows_) rows->followRuns();
    reading_.restart();
    followJob();
}

bool ScheduleCanvas::readingRows() const {
    return ranges::any_of(featureRows_, [](const auto& rows) { return rows->reading(); });
}

bool ScheduleCanvas::reading() const { return reading_.behind() || readingRows(); }

void ScheduleCanvas::finishRendering() {
    reading_.finish();
    for (const auto& rows : featureRows_) rows->finishReading();
}

void ScheduleCanvas::setReasons(TaskReasonsPtr reasons) {
    reasons_ = std::move(reasons);
    followJob();
}

void ScheduleCanvas::setCause(const GapCause& cause) {
    if (cause.kind == GapCause::Kind::none && cause_.kind == cause.kind) return;
    cause_ = cause;
    runOfCause_ = state()->run();
    followRuns();
}

void ScheduleCanvas::shareQueueScale(std::span<ScheduleCanvas* const> canvases) {
    std::int64_t longest = 0;
    for (const ScheduleCanvas* each : canvases) longest = std::max(longest, each->schedule_->longestQueue());
    for (ScheduleCanvas* each : canvases)
        if (each->schedule_->widenQueueScale(longest)) each->refresh();
}

void ScheduleCanvas::showGraph() {
    schedule_->showGraph();
    followRuns();
}

void ScheduleCanvas::followJob() {
    if (schedule_->showJob(state()->selection().task(), reasons_.get(), state()->cursor())) refresh();
}

bool ScheduleCanvas::isOnStages(QPointF position) const {
    const TimeBand* band = schedule_->stages() != nullptr ? scene().layout.bandAt(position.y()) : nullptr;
    return band != nullptr && !band->isGroup && schedule_->stages()->has(band->index);
}

void ScheduleCanvas::toggleStages() {
    if (schedule_->toggleStages()) refresh();
}

void ScheduleCanvas::clicked(const CanvasPointer& pointer) {
    if (isOnStages(pointer.position) && pointer.position.x() < scene().layout.plot.left()) return toggleStages();
    TimeCanvas::clicked(pointer);
    if (TimelineRows* rows = shownRows()) rows->followClick();
}

void ScheduleCanvas::doubleClicked(const CanvasPointer& pointer) {
    const std::optional<TimeBar> stage = isOnStages(pointer.position) ? scene().barAt(pointer.position) : std::nullopt;
    if (!stage || stage->end <= stage->begin) {
        // The first click of the double click has already selected the task.
        const bool isOnSelectedTask = state()->selection().task().valid() && at(pointer.position) == state()->selection();
        TimeCanvas::doubleClicked(pointer);
        if (isOnSelectedTask) openSelected();
        return;
    }
    const Time margin = Time::fromNanoseconds((stage->end - stage->begin).nanoseconds() / 20);
    state()->setRange(stage->begin - std::min(margin, stage->begin), stage->end + margin);
}

void ScheduleCanvas::addChoice(QMenu& menu, const char* name, const QString& text, bool chosen,
                               const Function<void(bool)>& choose) {
    QAction* action = menu.addAction(text, this, [this, chosen, choose] {
        choose(!chosen);
        followRuns();
    });
    action->setObjectName(QLatin1String(name));
    action->setCheckable(true);
    action->setChecked(chosen);
}

void ScheduleCanvas::fillMenu(QMenu& menu, QPointF position, bool byMouse) {
    TimeCanvas::fillMenu(menu, position, byMouse);
    if (suitingRows() != nullptr) {
        menu.addSeparator();
        if (TimelineRows* rows = shownRows()) rows->fillMenu(menu);
        addChoice(menu, "rowsOfNodes", tr("A row for each node"), wantsNodes_, [this](bool chosen) { wantsNodes_ = chosen; });
    }
    if (schedule_->stages() == nullptr || !schedule_->stages()->folds()) return;
    menu.addAction(schedule_->stagesAreOpen() ? tr("Collapse the stages") : tr("Expand the stages"), this,
                   &ScheduleCanvas::toggleStages)
        ->setObjectName(QStringLiteral("foldStages"));
}

void ScheduleCanvas::paintCanvas(QPainter& painter) {
    TimeCanvas::paintCanvas(painter);
    if (!drag_) return;
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(Theme::instance().colors().text, 2));
    painter.drawLine(*drag_);
    painter.drawEllipse(drag_->p2(), 4, 4);
}

bool ScheduleCanvas::pressed(const CanvasPointer& pointer) {
    dragged_ = {};
    if (TimeCanvas::pressed(pointer)) return true;
    if (isSignalConnected(QMetaMethod::fromSignal(&ScheduleCanvas::taskMoved))) dragged_ = at(pointer.position).task();
    return dragged_.valid();
}

void ScheduleCanvas::dragMoved(const CanvasPointer& pointer) {
    if (!dragged_.valid()) return TimeCanvas::dragMoved(pointer);
    drag_.emplace(pointer.origin, pointer.position);
    update();
}

void ScheduleCanvas::dragEnded(const CanvasPointer& pointer) {
    if (!dragged_.valid()) return TimeCanvas::dragEnded(pointer);
    dragCancelled();
    if (const NodeId node = faultTargetAt(pointer.position).node; node.valid())
        emit taskMoved(dragged_, node, scene().layout.scale.time(std::max(pointer.position.x(), scene().layout.plot.left())));
}

void ScheduleCanvas::dragCancelled() {
    TimeCanvas::dragCancelled();
    drag_.reset();
    update();
}

FaultRequest ScheduleCanvas::faultTargetAt(QPointF position) const {
    FaultRequest target = TimeCanvas::faultTargetAt(position);
    const TimelineRows* rows = shownRows();
    if (const TimeBand* band = rows != nullptr ? scene().layout.bandAt(position.y()) : nullptr)
        rows->aimFault(target, *band, faultTimeAt(position));
    return target;
}

FigureOptions ScheduleCanvas::figureOptions() const {
    FigureOptions options = TimeCanvas::figureOptions();
    if (schedule_->stages() != nullptr && schedule_->stagesAreOpen()) options["stages"] = "open";
    if (hasPathRow(*state()) && !state()->showsPath()) options["critical-path"] = "off";
    if (const TimelineRows* rows = suitingRows()) {
        if (wantsNodes_) options["rows-of"] = "nodes";
        rows->addFigureOptions(options);
    }
    return options;
}

void ScheduleCanvas::setFigureOptions(const FigureOptions& options) {
    wantsNodes_ = options["rows-of"] == "nodes";
    if (options["critical-path"] == "off") state()->setPathShown(false);
    for (const auto& rows : featureRows_) rows->setFigureOptions(options);
    if (suitingRows() != nullptr) {
        followRuns();
        finishRendering();
    }
    TimeCanvas::setFigureOptions(options);
    if ((options["stages"] == "open") != schedule_->stagesAreOpen()) toggleStages();
}

const GanttModel* ScheduleCanvas::model() const { return schedule_->model(); }

QPointF ScheduleCanvas::position(NodeId node, std::uint32_t lane, Time time) const {
    return position(schedule_->rowOf(node), time, lane);
}

TimelineRows::TimelineRows(ScheduleCanvas& canvas) : QObject(&canvas), canvas_(canvas) {}

bool TimelineRows::isShown() const { return canvas_.shownRows() == this; }

}  // namespace loom
