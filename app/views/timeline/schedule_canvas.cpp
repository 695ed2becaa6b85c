#include "app/views/timeline/schedule_canvas.h"

#include <utility>

#include "app/views/timeline/schedule_source.h"

namespace loom {

ScheduleCanvas::ScheduleCanvas(ViewState* state, QWidget* parent)
    : ScheduleCanvas(state, std::make_unique<ScheduleSource>(), parent) {}

ScheduleCanvas::ScheduleCanvas(ViewState* state, std::unique_ptr<ScheduleSource> source, QWidget* parent)
    : TimeCanvas(state, source.get(), parent), schedule_(std::move(source)), reading_(kSlice, [this](std::size_t records) {
          refresh();
          return schedule_->update(records);
      }) {
    setObjectName(QStringLiteral("scheduleCanvas"));
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(tr("One row for each node, one lane for each core, one bar for each attempt of a task"));
    connect(state, &ViewState::runChanged, this, &ScheduleCanvas::followRuns);
    connect(state, &ViewState::ghostChanged, this, &ScheduleCanvas::followRuns);
    connect(state, &ViewState::runGrew, this, [this] { reading_.start(); });
    connect(state, &ViewState::selectionChanged, this, &ScheduleCanvas::followJob);
    connect(state, &ViewState::cursorChanged, this, &ScheduleCanvas::followJob);
    followRuns();
}

ScheduleCanvas::~ScheduleCanvas() = default;

void ScheduleCanvas::followRuns() {
    setEmptyText(tr("What each node does, and when, appears here once a run has begun."));
    schedule_->setRuns(state()->run(), state()->ghost());
    reading_.restart();
    followJob();
}

void ScheduleCanvas::setReasons(TaskReasonsPtr reasons) {
    reasons_ = std::move(reasons);
    followJob();
}

void ScheduleCanvas::followJob() {
    if (schedule_->showJob(state()->selection().task(), reasons_.get(), state()->cursor())) refresh();
}

const GanttModel* ScheduleCanvas::model() const { return schedule_->model(); }

QPointF ScheduleCanvas::position(NodeId node, std::uint32_t lane, Time time) const {
    return position(schedule_->rowOf(node), time, lane);
}

}  // namespace loom
