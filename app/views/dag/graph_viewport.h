// Which part of the task graph is shown, as single tasks or as groups, and where.
#pragma once

#include <QCoreApplication>
#include <QWidget>

#include "app/common/picture/selection.h"
#include "app/views/canvas/vector_paintable.h"
#include "app/views/dag/group_layout.h"
#include "app/views/dag/task_map.h"
#include "core/base/function.h"

namespace loom {

enum class GraphMode : std::uint8_t { automatic, tasks, stages, kinds, levels };

// Call layOut() after any change. Whatever concerns tasks or groups needs a scene.
class GraphViewport {
    Q_DECLARE_TR_FUNCTIONS(GraphViewport)

public:
    static constexpr int kLowestStrip = 110, kHighestStrip = 260, kStripMargin = 8;

    // `widget` gives size and font.
    GraphViewport(const QWidget& widget, Function<void()> edgesArrived) : widget_(widget), map_(std::move(edgesArrived)) {}

    // Opened groups stay open in a scene of the same shape.
    void setScene(ScenarioPtr scenario, DagScenePtr scene);
    // Shows the whole graph.
    void reset(GraphMode mode);
    void zoomAt(QPointF position, double factor);
    void centreOn(TaskId task);
    // Shows only the tasks of one box. Returns false if that changes nothing.
    bool open(int index);
    void leaveDetail();
    void layOut();
    void setFigureOptions(const FigureOptions& options);
    [[nodiscard]] FigureOptions figureOptions() const;

    [[nodiscard]] const Scenario& scenario() const { return *scenario_; }
    [[nodiscard]] const DagScenePtr& scene() const { return scene_; }
    [[nodiscard]] TaskMap& map() { return map_; }
    [[nodiscard]] const TaskMap& map() const { return map_; }
    [[nodiscard]] GraphMode mode() const { return mode_; }
    [[nodiscard]] bool inDetail() const { return !opened_.empty() || !map_.fitted(); }
    [[nodiscard]] const Grouping& grouping() const;
    [[nodiscard]] PlaceRange scope() const { return opened_.empty() ? grouping().all() : opened_.back(); }
    [[nodiscard]] const GroupLayout& groups() const { return groups_; }
    [[nodiscard]] bool grouped() const { return !groups_.boxes.empty(); }
    [[nodiscard]] int boxCount() const { return static_cast<int>(groups_.boxes.size()); }
    [[nodiscard]] const GroupBox& box(int index) const { return groups_.boxes[static_cast<std::size_t>(index)]; }
    // Empty for a task outside the opened group.
    [[nodiscard]] QRectF boxOf(TaskId task) const;
    [[nodiscard]] Selection at(QPointF position) const;
    [[nodiscard]] TaskId nextInLayer(TaskId task, int direction) const;
    [[nodiscard]] QString notice() const;

    // In a strip the buttons stand in a gutter on the left, and otherwise beside the legend.
    [[nodiscard]] bool isStrip(QSize size) const;
    [[nodiscard]] int gutterWidth() const;
    [[nodiscard]] int legendHeight(int height) const;
    [[nodiscard]] QRectF areaIn(QSize size) const;
    [[nodiscard]] bool showsTasksIn(const QRectF& area) const;
    [[nodiscard]] int suitedHeight(int width) const;

private:
    [[nodiscard]] const Grouping& suitedGrouping() const;
    [[nodiscard]] bool namesFit(const QRectF& area) const;

    const QWidget& widget_;
    ScenarioPtr scenario_;
    DagScenePtr scene_;
    TaskMap map_;
    GraphMode mode_ = GraphMode::automatic;
    std::vector<PlaceRange> opened_;  // the opened groups, outermost first
    GroupLayout groups_;
};

}  // namespace loom
