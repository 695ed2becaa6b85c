// Which part of the task graph is shown, as single tasks or as kinds, and where.
#pragma once

#include <QCoreApplication>
#include <QWidget>

#include "app/common/picture/selection.h"
#include "app/views/canvas/drawing_painter.h"
#include "app/views/canvas/vector_paintable.h"
#include "app/views/dag/kind_picture.h"
#include "app/views/dag/task_board.h"
#include "app/views/dag/task_map.h"
#include "core/base/function.h"

namespace loom {

enum class GraphMode : std::uint8_t { automatic, tasks, kinds };

// It shows one of three things: the map of all tasks, the kinds, or the tasks of an opened box. Call layOut() after any change.
// Whatever concerns tasks or kinds needs a scene.
class GraphViewport {
    Q_DECLARE_TR_FUNCTIONS(GraphViewport)

public:
    static constexpr int kLowestStrip = 110, kHighestStrip = 290, kStripMargin = 8;

    // `widget` gives size and font.
    GraphViewport(const QWidget& widget, Function<void()> edgesArrived) : widget_(widget), map_(std::move(edgesArrived)) {}

    // An opened box stays open in a scene of the same shape.
    void setScene(ScenarioPtr scenario, DagScenePtr scene);
    // Shows the whole graph.
    void reset(GraphMode mode);
    void zoomAt(QPointF position, double factor);
    void centreOn(TaskId task);
    // Shows only the tasks of one box.
    void open(int index);
    void leaveDetail();
    // `path` may be null.
    void layOut(const LimitingPath* path);
    void setFigureOptions(const FigureOptions& options);
    [[nodiscard]] FigureOptions figureOptions() const;

    void paint(QPainter& painter, const GraphFrame& frame);
    // Lays the same part out anew for the area, and paints it as shapes. Returns the layout of the kinds, if it shows them.
    KindLayout paintFigure(QPainter& painter, const GraphFrame& frame, const QRectF& area);
    void paintKindLegend(QPainter& painter, const KindLayout& layout, const QRectF& line);

    [[nodiscard]] const Scenario& scenario() const { return *scenario_; }
    [[nodiscard]] const DagScenePtr& scene() const { return scene_; }
    [[nodiscard]] TaskMap& map() { return map_; }
    [[nodiscard]] const TaskMap& map() const { return map_; }
    [[nodiscard]] GraphMode mode() const { return mode_; }
    [[nodiscard]] bool inDetail() const { return opened_.has_value() || !map_.fitted(); }
    [[nodiscard]] bool showsMap() const { return kinds_.boxes.empty() && board_.tasks().empty(); }
    // These two are empty while something else is shown.
    [[nodiscard]] const KindLayout& kinds() const { return kinds_; }
    [[nodiscard]] const TaskBoard& board() const { return board_; }
    [[nodiscard]] int boxCount() const { return static_cast<int>(kinds_.boxes.size()); }
    [[nodiscard]] const KindBox& box(int index) const { return kinds_.boxes[static_cast<std::size_t>(index)]; }
    // The box of the task or of its kind; empty if it has none.
    [[nodiscard]] QRectF boxOf(TaskId task) const;
    [[nodiscard]] Selection at(QPointF position) const;
    [[nodiscard]] TaskId nextInLayer(TaskId task, int direction) const;
    [[nodiscard]] QString notice() const;

    // The buttons stand beside the legend, or in a gutter on the left if the view is too low for one.
    [[nodiscard]] int gutterWidth() const;
    [[nodiscard]] int legendHeight(int height) const;
    [[nodiscard]] QRectF areaIn(QSize size) const;
    [[nodiscard]] int suitedHeight(int width) const;

private:
    [[nodiscard]] bool namesFit(const QRectF& area) const;
    [[nodiscard]] bool suitsMap(const QRectF& area) const;
    [[nodiscard]] picture::Typeface typeface(const QRectF& area);
    [[nodiscard]] QRectF boardArea(const QRectF& area) const;
    void paintBoxes(QPainter& painter, const GraphFrame& frame, const KindLayout& kinds, const TaskBoard& board,
                    const QRectF& area);

    const QWidget& widget_;
    ScenarioPtr scenario_;
    DagScenePtr scene_;
    TaskMap map_;
    GraphMode mode_ = GraphMode::automatic;
    std::optional<KindBox> opened_;
    KindLayout kinds_;
    TaskBoard board_;
    DrawingPainter shapes_;
};

}  // namespace loom
