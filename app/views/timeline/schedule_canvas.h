// A time canvas that shows the schedule of a view state's run, with its baseline; or the rows that a feature has for that run.
#pragma once

#include <memory>
#include <vector>

#include "app/state/catch_up.h"
#include "app/views/timecanvas/time_canvas.h"
#include "core/base/function.h"
#include "core/results/causes/cause.h"
#include "core/results/trace/explain/task_reasons.h"

namespace loom {

class GanttModel;
class ScheduleSource;
class TimelineRows;

// GUI thread. Reads long runs in slices between events. The option `rows-of=nodes` of its figure declines the rows of a feature.
class ScheduleCanvas : public TimeCanvas {
    Q_OBJECT

public:
    explicit ScheduleCanvas(ViewState* state, QWidget* parent = nullptr);
    ~ScheduleCanvas() override;

    [[nodiscard]] const GanttModel* model() const;  // null without a run, and while it shows a feature's rows
    // Of the selected task; null while they are not known.
    void setReasons(TaskReasonsPtr reasons);
    // Marks why the run on show is worse than another, until the run changes.
    void setCause(const GapCause& cause);
    // See ScheduleSource::showGraph().
    void showGraph();
    // Gives the strips of the queues one scale, so that their heights can be compared.
    static void shareQueueScale(std::span<ScheduleCanvas* const> canvases);
    using TimeCanvas::position;
    // The node must have cores.
    [[nodiscard]] QPointF position(NodeId node, std::uint32_t lane, Time time) const;
    [[nodiscard]] bool reading() const;
    // Blocks until both runs are read; for pictures and tests.
    void finishRendering();
    // The number of records read between two events, which takes a few milliseconds.
    static constexpr std::size_t kSlice = std::size_t{1} << 15;

    // Null while the rows are nodes.
    [[nodiscard]] TimelineRows* shownRows() const { return wantsNodes_ ? nullptr : suitingRows(); }
    // Whether a feature is reading its rows in the background.
    [[nodiscard]] bool readingRows() const;
    // Adds a checkable menu entry. Toggling it reads the runs again.
    void addChoice(QMenu& menu, const char* name, const QString& text, bool chosen, const Function<void(bool)>& choose);

    [[nodiscard]] FigureOptions figureOptions() const override;
    void setFigureOptions(const FigureOptions& options) override;

signals:
    // Emitted when a feature has read its rows.
    void rowsRead();
    // The user has dragged a task to a node and a time. Tasks can be dragged only once this signal is connected.
    void taskMoved(loom::TaskId task, loom::NodeId node, loom::Time time);

protected:
    void paintCanvas(QPainter& painter) override;
    bool pressed(const CanvasPointer& pointer) override;
    void dragMoved(const CanvasPointer& pointer) override;
    void dragEnded(const CanvasPointer& pointer) override;
    void dragCancelled() override;
    // A click on the name of the stage band collapses it; a double-click on a stage zooms to it.
    void clicked(const CanvasPointer& pointer) override;
    void doubleClicked(const CanvasPointer& pointer) override;
    void fillMenu(QMenu& menu, QPointF position, bool byMouse) override;
    [[nodiscard]] FaultRequest faultTargetAt(QPointF position) const override;

private:
    [[nodiscard]] bool isOnStages(QPointF position) const;
    void toggleStages();
    ScheduleCanvas(ViewState* state, std::unique_ptr<ScheduleSource> source, QWidget* parent);
    void followRuns();
    void followJob();
    [[nodiscard]] TimelineRows* suitingRows() const;

    std::unique_ptr<ScheduleSource> schedule_;
    TaskReasonsPtr reasons_;
    GapCause cause_;
    std::weak_ptr<const Run> runOfCause_;
    CatchUp reading_;
    std::vector<std::unique_ptr<TimelineRows>> featureRows_;
    TaskId dragged_;
    std::optional<QLineF> drag_;  // of that task, once the mouse has moved
    bool wantsNodes_ = false;     // the user chose nodes instead of a feature's rows
};

}  // namespace loom
