// The task graph at the cursor: task by task where the names can be read, else by kind.
#pragma once

#include <optional>

#include "app/views/canvas/run_canvas.h"
#include "app/views/dag/dag_text.h"

class QToolButton;

namespace loom {

// GUI thread; the scene is built by a pool thread. Keys besides those of RunCanvas: V changes the mode, C shows the critical
// path, [ and ] and Alt with the arrows walk the graph. Zooming into a kind shows the single tasks there.
// The twin has a row for each box of kinds on show, then one for each task.
class DagView : public RunCanvas {
    Q_OBJECT

public:
    explicit DagView(ViewState* state, QWidget* parent = nullptr);

    // Of the run on show; null while it is being built, and for a run without tasks.
    [[nodiscard]] const DagScenePtr& scene() const { return view_.scene(); }
    [[nodiscard]] const TaskMap& map() const { return view_.map(); }
    // These two are empty while something else is shown.
    [[nodiscard]] const KindLayout& kinds() const { return view_.kinds(); }
    [[nodiscard]] const TaskBoard& board() const { return view_.board(); }
    // The centre of a task's box, or of that of its kind.
    [[nodiscard]] QPointF taskPosition(TaskId task) const { return ready() ? view_.boxOf(task).center() : QPointF(); }

    [[nodiscard]] GraphMode mode() const { return view_.mode(); }
    void setMode(GraphMode mode);
    // Pans, or opens its kind, until the task itself is visible.
    void centreOn(TaskId task);
    // A run is on its way: an empty canvas says so.
    void setAwaited(bool awaited);
    // Where tasks have the colours of their nodes, all but those of the critical path are pale.
    void stressPath() { stressesPath_ = true; }
    // Blocks until scene and edges are exact; for pictures and tests.
    void finishRendering();

    // The least height, from 110 to 290 pixels, that shows this graph well at the present width.
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {320, 90}; }
    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int width) const override;
    [[nodiscard]] FigureOptions figureOptions() const override;
    void setFigureOptions(const FigureOptions& options) override;

    void fit() override { setMode(mode()); }
    void zoomAt(QPointF position, double factor) override;
    void pan(QPointF pixels) override;
    [[nodiscard]] Selection at(QPointF position) const override { return ready() ? view_.at(position) : Selection(); }

    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QString summary() const override;
    [[nodiscard]] QList<TwinColumn> twinColumns() const override { return DagText::twinColumns(); }
    [[nodiscard]] int twinRowCount() const override;
    [[nodiscard]] TwinCell twinCell(int row, int column) const override { return texts().twinCell(row, column); }
    [[nodiscard]] QRectF twinRect(int row) const override;
    [[nodiscard]] Selection twinThing(int row) const override { return texts().twinThing(row); }
    [[nodiscard]] int selectedTwinRow() const override;
    void selectTwinRow(int row) override;

signals:
    // Another graph is laid out; sizeHint() may have changed.
    void sceneChanged();

protected:
    void paintCanvas(QPainter& painter) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;

    bool pressed(const CanvasPointer& pointer) override;
    void dragMoved(const CanvasPointer& pointer) override;
    void clicked(const CanvasPointer& pointer) override;
    void doubleClicked(const CanvasPointer& pointer) override;
    Qt::CursorShape pointedAt(QPointF position) override;
    bool openSelected() override;
    bool goBack() override;
    void fillMenu(QMenu& menu, QPointF position, bool byMouse) override;
    [[nodiscard]] bool keepsKey(const QKeyEvent& event) const override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void followRun();
    void takeScene(DagScenePtr built);
    // Chooses between tasks and kinds and lays them out.
    void arrange();
    [[nodiscard]] const Scenario& scenario() const { return *run_->scenario; }
    // False between a change of the run and followRun(), which other listeners may precede.
    [[nodiscard]] bool ready() const { return view_.scene() && run_ == state()->run(); }
    [[nodiscard]] DagText texts() const { return {view_, *state()->replay()}; }
    [[nodiscard]] bool onMinimap(QPointF position) const;
    void setCurrentBox(int index);
    bool openBox(int index);
    bool leaveDetail();
    void addModeActions(QMenu& menu);
    void step(bool alongEdge, bool forward);
    [[nodiscard]] GraphFrame frame();
    void paintLegend(QPainter& painter, const GraphFrame& now, const KindLayout& layout, const QRectF& line);

    RunPtr run_;
    LatestJob<DagScenePtr> sceneJob_;
    GraphViewport view_;
    int currentBox_ = -1;  // a kind is no Selection: it exists in this view only
    GroupsOnShow colors_;
    bool awaited_ = false, stressesPath_ = false;
    bool clickHasOpened_ = false;  // so the second click of a double click selects nothing
    mutable std::optional<QSize> hint_;
    QToolButton *modeButton_, *backButton_;
};

}  // namespace loom
