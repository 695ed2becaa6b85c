#include "app/views/dag/dag_view.h"

#include <utility>

#include <QActionGroup>
#include <QEvent>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QToolButton>

#include "app/style/theme.h"
#include "app/views/canvas/box_painting.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr int kGraphModes = static_cast<int>(GraphMode::kinds) + 1;

}  // namespace

DagView::DagView(ViewState* state, QWidget* parent)
    : RunCanvas(state, parent),
      sceneJob_([this](DagScenePtr built) {
          if (built && run_ && built->graph == scenario().graph && built->aliases == this->state()->aliases())
              takeScene(std::move(built));
      }),
      view_(*this, [this] {
          setNotice(view_.notice());
          update();
      }),
      modeButton_(new QToolButton(this)),
      backButton_(new QToolButton(this)) {
    setObjectName(QStringLiteral("dagView"));
    setAccessibleName(tr("Task graph"));
    setAccessibleDescription(tr("The tasks of the workflow and what each depends on, coloured by state at the cursor's time"));
    setZoomable(true);
    modeButton_->setObjectName(QStringLiteral("graphMode"));
    modeButton_->setAccessibleName(tr("Grouping of tasks"));
    modeButton_->setToolTip(tr("Show single tasks or their kinds (V)"));
    backButton_->setObjectName(QStringLiteral("graphBack"));
    backButton_->setText(tr("Back"));
    backButton_->setAccessibleName(tr("Back"));
    backButton_->setToolTip(tr("Back to the wider view (Esc)"));
    connect(modeButton_, &QToolButton::clicked, this, [this] {
        auto* menu = new QMenu(this);
        connect(menu, &QMenu::aboutToHide, menu, &QObject::deleteLater);
        addModeActions(*menu);
        menu->popup(mapToGlobal(modeButton_->geometry().bottomLeft()));
    });
    connect(backButton_, &QToolButton::clicked, this, [this] {
        setFocus();
        leaveDetail();
    });
    connect(state, &ViewState::runChanged, this, &DagView::followRun);
    connect(state, &ViewState::pathChanged, this, &DagView::arrange);
    connect(state, &ViewState::selectionChanged, this, [this] { currentBox_ = -1; });
    followRun();
}

void DagView::followRun() {
    run_ = state()->run();
    if (!run_ || scenario().graph->taskCount() == 0) return takeScene(nullptr);
    const auto graph = scenario().graph;
    const std::vector<TaskBlock> blocks = taskBlocks(scenario());
    const picture::Aliases& aliases = state()->aliases();
    const std::vector<QPointF> corners = blocks.empty() ? drawnCorners(scenario()) : std::vector<QPointF>();
    if (!scene() || scene()->blocks != blocks || scene()->corners != corners || scene()->aliases != aliases || !scene()->sameShape(*graph)) {
        takeScene(nullptr);
        return sceneJob_.request(
            [graph, blocks, aliases, corners](const Progress* progress) { return buildScene(graph, progress, blocks, aliases, corners); }, true);
    }
    view_.setScene(run_->scenario, scene()->graph == graph ? scene() : scene()->reweighted(graph));
    arrange();
}

void DagView::takeScene(DagScenePtr built) {
    view_.setScene(run_ ? run_->scenario : nullptr, std::move(built));
    arrange();
    if (!scene()) return;
    hint_.reset();
    updateGeometry();
    emit sceneChanged();
}

void DagView::arrange() {
    constexpr int kStripMargin = GraphViewport::kStripMargin;
    if (run_ != state()->run()) return;  // followRun() is still to come
    view_.layOut(scene() && isVisible() ? state()->path().get() : nullptr);  // a hidden view spares the search for the path
    currentBox_ = -1;
    modeButton_->setText((view_.showsMap() ? tr("Tasks") : tr("Kinds")) + QStringLiteral(" ▾"));
    const bool isStrip = view_.legendHeight(height()) == 0;
    const QSize button(std::max(modeButton_->sizeHint().width(), view_.gutterWidth() - 2 * kStripMargin),
                       isStrip ? modeButton_->sizeHint().height() : view_.legendHeight(height()) - 1);
    modeButton_->setGeometry({QPoint(kStripMargin - 2, isStrip ? kStripMargin : height() - button.height() - 2), button});
    backButton_->setGeometry(modeButton_->geometry().translated(isStrip ? QPoint(0, button.height() + 4) : QPoint(view_.gutterWidth(), 0)));
    modeButton_->setVisible(scene() != nullptr);
    backButton_->setVisible(view_.inDetail());
    setNotice(view_.notice());
    contentChanged();
}

QSize DagView::sizeHint() const {
    constexpr int kUsualWidth = 1200, kHintedWidth = 720;
    const int present = isVisible() ? width() : kUsualWidth;
    if (scene() && (!hint_ || hint_->width() != present)) {
        // Above a timeline of few rows there is room for taller boxes and the legend.
        const bool isRoomy = scene()->isSmall() && scenario().graph->taskCount() > 12 && scenario().platform->totalCores() <= 6;
        hint_ = QSize(present, std::max(isRoomy ? 200 : 0, view_.suitedHeight(present)));
    }
    return {kHintedWidth, hint_ ? hint_->height() : GraphViewport::kLowestStrip};
}

void DagView::resizeEvent(QResizeEvent*) { arrange(); }

void DagView::showEvent(QShowEvent*) { arrange(); }

void DagView::changeEvent(QEvent* event) {
    RunCanvas::changeEvent(event);
    if (event->type() != QEvent::FontChange) return;
    hint_.reset();
    arrange();
}

void DagView::finishRendering() {
    sceneJob_.wait();
    arrange();
    if (ready() && view_.showsMap()) view_.map().finishEdges(frame());
}

void DagView::setMode(GraphMode mode) {
    view_.reset(mode);
    arrange();
}

void DagView::zoomAt(QPointF position, double factor) {
    if (!ready() || (!view_.showsMap() && factor <= 1)) return;
    view_.zoomAt(position, factor);
    arrange();
}

void DagView::centreOn(TaskId task) {
    if (!ready() || !task.valid()) return;
    view_.centreOn(task);
    arrange();
}

void DagView::pan(QPointF pixels) {
    if (!ready() || !view_.showsMap()) return;
    view_.map().pan(pixels);
    arrange();
}

void DagView::setAwaited(bool awaited) {
    awaited_ = awaited;
    if (!scene()) update();
}

bool DagView::onMinimap(QPointF position) const { return ready() && view_.map().minimap().contains(position); }

bool DagView::pressed(const CanvasPointer& pointer) { return onMinimap(pointer.position); }

void DagView::dragMoved(const CanvasPointer& pointer) {
    if (ready()) view_.map().centreOnMinimap(pointer.position);
    update();
}

void DagView::clicked(const CanvasPointer& pointer) {
    if (onMinimap(pointer.position)) return dragMoved(pointer);
    clickHasOpened_ = at(pointer.position).empty() && openBox(kinds().boxAt(fromQt(pointer.position)));
    if (!clickHasOpened_) RunCanvas::clicked(pointer);
}

void DagView::doubleClicked(const CanvasPointer& pointer) {
    if (!clickHasOpened_) RunCanvas::doubleClicked(pointer);
}

Qt::CursorShape DagView::pointedAt(QPointF position) {
    const Qt::CursorShape shape = RunCanvas::pointedAt(position);
    return onMinimap(position) || kinds().boxAt(fromQt(position)) >= 0 ? Qt::PointingHandCursor : shape;
}

void DagView::setCurrentBox(int index) {
    state()->select({});
    currentBox_ = index < view_.boxCount() ? index : -1;
    contentChanged();
}

bool DagView::openBox(int index) {
    if (index < 0) return false;
    view_.open(index);
    arrange();
    return true;
}

bool DagView::leaveDetail() {
    if (!view_.inDetail()) return false;
    const TaskId left = board().tasks().empty() ? TaskId() : board().tasks().front();
    view_.leaveDetail();
    arrange();
    if (left.valid() && state()->selection().empty()) setCurrentBox(kinds().boxAt(fromQt(taskPosition(left))));
    return true;
}

bool DagView::openSelected() { return openBox(currentBox_) || RunCanvas::openSelected(); }

bool DagView::goBack() {
    if (leaveDetail()) return true;
    if (currentBox_ < 0) return RunCanvas::goBack();
    setCurrentBox(-1);
    return true;
}

void DagView::addModeActions(QMenu& menu) {
    const QStringList titles{tr("Group automatically"), tr("Single tasks"), tr("Group by kind")};
    auto* exclusive = new QActionGroup(&menu);
    for (int index = 0; index < kGraphModes; ++index) {
        const auto choice = static_cast<GraphMode>(index);
        QAction* action = exclusive->addAction(menu.addAction(titles[index], this, [this, choice] { setMode(choice); }));
        action->setCheckable(true);
        action->setChecked(choice == mode());
    }
}

void DagView::fillMenu(QMenu& menu, QPointF position, bool byMouse) {
    RunCanvas::fillMenu(menu, position, byMouse);
    if (byMouse && at(position).empty() && kinds().boxAt(fromQt(position)) >= 0) setCurrentBox(kinds().boxAt(fromQt(position)));
    if (currentBox_ >= 0) menu.addAction(tr("Show its tasks"), this, [this] { openBox(currentBox_); });
    menu.addSeparator();
    addModeActions(menu);
    menu.addSeparator();
    QAction* path = menu.addAction(tr("Critical path"), state(), &ViewState::setPathShown);
    path->setCheckable(true);
    path->setChecked(state()->showsPath());
}

// Along an edge it goes to the predecessor whose state changed last, or to the successor whose state changed first.
void DagView::step(bool alongEdge, bool forward) {
    const TaskId task = state()->selection().task();
    if (!ready() || !task.valid()) return;
    const auto since = [this](TaskId other) { return state()->replay()->tasks()[other.index()].since; };
    TaskId best = alongEdge ? TaskId() : view_.nextInLayer(task, forward ? 1 : -1);
    for (const TaskId other : forward ? scene()->graph->successors(task) : scene()->graph->predecessors(task))
        if (alongEdge && (!best.valid() || (forward ? since(other) < since(best) : since(other) > since(best)))) best = other;
    if (!best.valid()) return;
    state()->select(best);
    centreOn(best);
}

bool DagView::keepsKey(const QKeyEvent& event) const {
    const bool goesBack = event.key() == Qt::Key_Escape && view_.inDetail();
    return (event.modifiers() == Qt::NoModifier && (goesBack || event.key() == Qt::Key_V)) || RunCanvas::keepsKey(event);
}

void DagView::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    const bool alt = event->modifiers().testFlag(Qt::AltModifier), plain = event->modifiers() == Qt::NoModifier;
    if (key == Qt::Key_BracketLeft || (alt && key == Qt::Key_Left)) return step(true, false);
    if (key == Qt::Key_BracketRight || (alt && key == Qt::Key_Right)) return step(true, true);
    if (alt && (key == Qt::Key_Up || key == Qt::Key_Down)) return step(false, key == Qt::Key_Down);
    if (plain && key == Qt::Key_C) return state()->setPathShown(!state()->showsPath());
    if (plain && key == Qt::Key_V) return setMode(static_cast<GraphMode>((static_cast<int>(mode()) + 1) % kGraphModes));
    if (const TaskId task = state()->selection().task();
        plain && key == Qt::Key_Z && ready() && task.valid() && !view_.inDetail()) {
        view_.map().fitNeighboursOf(task);
        return arrange();
    }
    RunCanvas::keyPressEvent(event);
}

GraphFrame DagView::frame() {
    return {scenario(), *state()->replay(), colors_.of(scenario(), colorBy()), font(), state()->path().get(), &state()->failures(), stressesPath_ && colorBy() == ColorBy::node};
}

void DagView::paintCanvas(QPainter& painter) {
    if (!ready()) {
        QString text = tr("The task graph appears here.\nOpen a scenario or a workflow file (Ctrl+O), or drop one on the window.");
        if (awaited_) text = tr("Reading the file and scheduling\u2026\nThis takes a while for many tasks; Ctrl+. cancels it.");
        if (run_) text = scenario().graph->taskCount() > 0 ? tr("Arranging the tasks\u2026") : tr("This workflow has no tasks.");
        return paintEmptyCanvas(painter, rect(), text);
    }
    const QColor ground = Theme::instance().colors().panel;
    GraphFrame now = frame();
    now.selected = state()->selection().task();
    now.hovered = state()->hovered().task();
    now.flows = edgeFlows(*scenario().graph, now.replay, state()->end());
    view_.paint(painter, now);
    if (currentBox_ >= 0) paintEmphasis(painter, toQt(view_.box(currentBox_).rect), Emphasis::selected);
    const int legend = view_.legendHeight(height());
    if (legend == 0) return;
    const QRect line(0, height() - legend, width(), legend);
    painter.fillRect(line, ground);
    paintLegend(painter, now, kinds(), line.adjusted((view_.inDetail() ? 2 : 1) * view_.gutterWidth(), 0, -12, -2));
}

void DagView::paintLegend(QPainter& painter, const GraphFrame& now, const KindLayout& layout, const QRectF& line) {
    if (layout.boxes.empty()) return texts().paintLegend(painter, now, line);
    view_.paintKindLegend(painter, layout, line);
}

void DagView::paintVector(QPainter& painter, const QRect& target) {
    const QColor ground = Theme::instance().colors().panel;
    painter.fillRect(target, ground);
    sceneJob_.wait();
    if (!ready()) return;
    painter.save();
    // A figure as low as the strip has room for the graph only.
    const int line = view_.legendHeight(target.height());
    const QRect area = target.adjusted(12, line + 6, -12, -line - 6);
    const KindLayout layout = view_.paintFigure(painter, frame(), area);
    // Qt's SVG generator ignores clipping, so the lines of text get a ground of their own.
    const QRect top(target.left(), target.top(), target.width(), line), bottom = top.translated(0, target.height() - line);
    for (const QRect& strip : {top, bottom}) painter.fillRect(strip, ground);
    texts().paintTitle(painter, top.adjusted(12, 0, -12, 0), font(), *run_->trace);
    paintLegend(painter, frame(), layout, bottom.adjusted(12, 0, -12, 0));
    painter.restore();
}

QString DagView::tipAt(QPointF position) const {
    return ready() && at(position).empty() ? texts().tipAt(position) : RunCanvas::tipAt(position);
}

QString DagView::summary() const {
    return RunCanvas::summary() + (ready() && currentBox_ >= 0 ? u'\n' + texts().describeBox(currentBox_) : QString());
}

int DagView::twinRowCount() const {
    if (!ready()) return 0;
    return view_.boxCount() + static_cast<int>(board().tasks().empty() ? scene()->graph->taskCount() : board().tasks().size());
}

QRectF DagView::twinRect(int row) const {
    return row < view_.boxCount() ? toQt(view_.box(row).rect) : view_.boxOf(twinThing(row).task());
}

int DagView::selectedTwinRow() const {
    if (!ready()) return -1;
    const TaskId task = state()->selection().task();
    if (!task.valid()) return currentBox_;
    const std::vector<TaskId>& tasks = board().tasks();
    if (tasks.empty()) return view_.boxCount() + static_cast<int>(task.value);
    const auto place = ranges::find(tasks, task);
    return place == tasks.end() ? -1 : static_cast<int>(place - tasks.begin());
}

void DagView::selectTwinRow(int row) {
    if (row < view_.boxCount()) return setCurrentBox(row);
    RunCanvas::selectTwinRow(row);
    if (view_.showsMap()) centreOn(state()->selection().task());
}

int DagView::figureHeight(int width) const {
    const bool asStrip = ready() && mode() == GraphMode::automatic && !view_.inDetail();
    return asStrip ? view_.suitedHeight(width) + 5 * fontMetrics().height() : 0;
}

FigureOptions DagView::figureOptions() const {
    FigureOptions options = view_.figureOptions();
    options["critical-path"] = state()->showsPath() ? "on" : "off";
    return options;
}

void DagView::setFigureOptions(const FigureOptions& options) {
    if (!ready()) return;
    if (const QString path = options["critical-path"]; !path.isEmpty()) state()->setPathShown(path != "off");
    view_.setFigureOptions(options);
    arrange();
}

}  // namespace loom
