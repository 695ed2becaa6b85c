#include "app/features/pregel/frontier_view.h"

#include <QActionGroup>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <algorithm>
#include <cmath>
#include <utility>

#include "app/style/theme.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

enum class VertexTwinColumn : std::uint8_t { vertex, value, state, partition, edges };

// Values of the figure's option, in the order of VertexColouring.
const QStringList& vertexColouringNames() {
    static const QStringList names{QStringLiteral("value"), QStringLiteral("state"), QStringLiteral("partition")};
    return names;
}

bool isVertexColouringKey(const QKeyEvent& event) { return event.key() == Qt::Key_C && event.modifiers() == Qt::NoModifier; }

}  // namespace

FrontierView::FrontierView(ViewState* state, QWidget* parent)
    : RunCanvas(state, parent), layout_([this](Picture picture) {
          if (!requested_ || picture->vertices.empty()) return;
          picture_ = std::move(picture);
          contentChanged();
      }) {
    setObjectName(QStringLiteral("frontierView"));
    setAccessibleName(tr("Graph and frontier"));
    setAccessibleDescription(
        tr("The vertices of the graph with their values, and which of them are active at the cursor's time"));
    setZoomable(true);
    connect(state, &ViewState::runChanged, this, &FrontierView::followRun);
    followRun();
}

bool FrontierView::canShow(const Scenario& scenario) {
    const auto plan = pregelPlanOf(scenario.system);
    return plan != nullptr && plan->job->graph != nullptr;
}

// The picture depends on the job alone, so it stays while the cluster or the failures change.
void FrontierView::followRun() {
    const RunPtr& run = state()->run();
    const auto before = std::exchange(plan_, run && canShow(*run->scenario) ? pregelPlanOf(run->scenario->system) : nullptr);
    changes_.clear();
    read_ = 0;
    if (!plan_ || !before || plan_->job != before->job) {
        if (!plan_ || !before || plan_->job->vertices != before->job->vertices) camera_ = {};
        picture_ = nullptr;
        requested_ = false;
        picked_ = -1;
    }
    if (isVisible()) requestPicture();
}

void FrontierView::requestPicture() {
    if (!plan_ || std::exchange(requested_, true)) return;
    const auto work = [plan = plan_](const Progress* progress) {
        return std::make_shared<const GraphPicture>(pictureOfGraph(*plan->job, plan->profile, progress));
    };
    layout_.request(work, true);
}

void FrontierView::finishRendering() {
    requestPicture();
    layout_.wait();
}

void FrontierView::showEvent(QShowEvent* event) {
    RunCanvas::showEvent(event);
    requestPicture();
}

void FrontierView::resizeEvent(QResizeEvent*) { pan({}); }

FrontierScene FrontierView::scene() const {
    const Trace& trace = *state()->run()->trace;
    const Replay& replay = *state()->replay();
    for (; read_ < replay.position(); ++read_)
        if (trace[read_].kind == RecordKind::stageChanged && trace[read_].subject < plan_->supersteps())
            changes_.push_back(read_);
    FrontierScene scene{*plan_, *picture_, colouring_};
    if (const auto next = ranges::lower_bound(changes_, replay.position()); next != changes_.begin()) {
        const Record& change = trace[*(next - 1)];
        scene.superstep = change.subject;
        scene.over = change.extra == static_cast<std::uint16_t>(StageChange::completed);
        scene.repeated = change.a > 0;
    }
    for (std::uint32_t worker = 0; worker < plan_->workers(); ++worker)
        scene.failedWorkers.push_back(!scene.over &&
                                      replay.tasks()[plan_->taskOf(scene.superstep, worker).index()].state == TaskState::failed);
    return scene;
}

FrontierFrame FrontierView::frame() const { return {*picture_, rect(), detailFontOf(font()), camera_}; }

QString FrontierView::emptyText() const {
    if (plan_) return tr("The graph is being laid out.");
    if (state()->run() && pregelPlanOf(state()->run()->scenario->system) != nullptr)
        return tr("This graph is only counted, so it has no vertices to draw.");
    return tr("The vertices of a graph appear here when it runs under the system pregel.");
}

void FrontierView::paintCanvas(QPainter& painter) {
    if (!isReady()) {
        setNotice({});
        return paintEmptyCanvas(painter, rect(), emptyText());
    }
    painter.fillRect(rect(), Theme::instance().colors().panel);
    painter.setFont(detailFontOf(font()));
    const FrontierScene now = scene();
    const FrontierFrame where = frame();
    paintFrontier(painter, now, where);
    if (const int row = selectedTwinRow(); row >= 0)
        paintEmphasis(painter, where.boxOf(static_cast<std::size_t>(row)), Emphasis::selected);
    setNotice(now.notice());
}

void FrontierView::paintVector(QPainter& painter, const QRect& target) {
    finishRendering();
    if (!isReady()) return paintEmptyCanvas(painter, target, emptyText());
    painter.save();
    painter.fillRect(target, Theme::instance().colors().panel);
    painter.setFont(detailFontOf(font()));
    paintFrontier(painter, scene(), {*picture_, target, painter.font(), {}});
    painter.restore();
}

void FrontierView::setColouring(VertexColouring colouring) {
    colouring_ = colouring;
    update();
}

FigureOptions FrontierView::figureOptions() const {
    if (colouring_ == VertexColouring::value) return {};
    return {{QStringLiteral("colour"), vertexColouringNames()[static_cast<int>(colouring_)]}};
}

void FrontierView::setFigureOptions(const FigureOptions& options) {
    setColouring(static_cast<VertexColouring>(
        std::max<qsizetype>(0, vertexColouringNames().indexOf(options.value(QStringLiteral("colour"))))));
}

void FrontierView::fit() {
    camera_ = {};
    update();
}

void FrontierView::zoomAt(QPointF position, double factor) {
    camera_.zoomAt(position, factor, 1, std::max(2.0, std::sqrt(twinRowCount())));
    pan({});
}

// The view never leaves the graph.
void FrontierView::pan(QPointF pixels) {
    camera_.pan(pixels);
    const double hidden = 1 - 1 / camera_.scale;
    camera_.x = std::clamp(camera_.x, 0.0, width() * hidden);
    camera_.y = std::clamp(camera_.y, 0.0, height() * hidden);
    update();
}

Selection FrontierView::at(QPointF position) const {
    const int row = isReady() ? frame().vertexAt(position) : -1;
    return row >= 0 ? twinThing(row) : Selection();
}

QString FrontierView::describeVertex(int row) const {
    const QList<TwinColumn> columns = twinColumns();
    QStringList lines{twinCell(row, 0).text};
    for (int column = 1; column < columns.size(); ++column) lines << labelled(columns[column].title, twinCell(row, column).text);
    return lines.join(QLatin1Char('\n'));
}

QString FrontierView::tipAt(QPointF position) const {
    const int row = isReady() ? frame().vertexAt(position) : -1;
    return row >= 0 ? describeVertex(row) : QString();
}

QString FrontierView::describe(const Selection& thing) const {
    const int row = thing == state()->selection() ? selectedTwinRow() : -1;
    return row >= 0 ? describeVertex(row) : RunCanvas::describe(thing);
}

QString FrontierView::summary() const {
    if (!isReady()) return emptyText();
    return labelled(scene().title(), scene().totals()) + QLatin1Char('\n') + RunCanvas::summary();
}

QList<TwinColumn> FrontierView::twinColumns() const {
    return {{tr("Vertex")}, {tr("Value")}, {tr("State")}, {tr("Partition")}, {tr("Out-edges")}};
}

TwinCell FrontierView::twinCell(int row, int column) const {
    const FrontierScene now = scene();
    const auto shown = static_cast<std::size_t>(row);
    const double value = picture_->at(shown, now.superstep).value;
    const std::uint32_t edges = plan_->job->graph->out.degree(picture_->vertices[shown]);
    switch (static_cast<VertexTwinColumn>(column)) {
        case VertexTwinColumn::vertex:
            return {now.idOf(shown)};
        case VertexTwinColumn::value:
            return {now.valueText(shown), std::isinf(value) || hasLabels(plan_->job->algorithm) ? QVariant() : QVariant(value)};
        case VertexTwinColumn::state:
            return {FrontierScene::stateText(now.stateOf(shown))};
        case VertexTwinColumn::partition:
            return {QString::number(now.partitionOf(shown)), now.partitionOf(shown)};
        case VertexTwinColumn::edges:
            return {countText(edges), edges};
    }
    return {};
}

// A task that was selected elsewhere stands for the first vertex of its worker.
int FrontierView::selectedTwinRow() const {
    const TaskId task = state()->selection().task();
    if (!isReady() || !task.valid()) return -1;
    if (state()->selection() == pickedThing_ && picked_ >= 0) return picked_;
    const auto first = ranges::find_if(picture_->vertices, [&](std::uint32_t vertex) {
        return plan_->profile.partitionOf[vertex] % plan_->workers() == plan_->workerOf(task);
    });
    return first != picture_->vertices.end() ? static_cast<int>(first - picture_->vertices.begin()) : -1;
}

void FrontierView::selectTwinRow(int row) {
    picked_ = row;
    pickedThing_ = row >= 0 ? twinThing(row) : Selection();
    state()->select(pickedThing_);
    if (row >= 0 && !twinRect(row).intersects(frame().graph)) pan(QRectF(frame().graph).center() - twinRect(row).center());
    contentChanged();
}

void FrontierView::fillMenu(QMenu& menu, QPointF position, bool byMouse) {
    RunCanvas::fillMenu(menu, position, byMouse);
    menu.addSeparator();
    auto* group = new QActionGroup(&menu);
    for (const QString& text : {tr("Colour by value"), tr("Colour by state"), tr("Colour by partition")}) {
        const auto colouring = static_cast<VertexColouring>(group->actions().size());
        QAction* action = group->addAction(menu.addAction(text, this, [this, colouring] { setColouring(colouring); }));
        action->setCheckable(true);
        action->setChecked(colouring == colouring_);
    }
}

bool FrontierView::keepsKey(const QKeyEvent& event) const { return isVertexColouringKey(event) || RunCanvas::keepsKey(event); }

void FrontierView::keyPressEvent(QKeyEvent* event) {
    if (!isVertexColouringKey(*event)) return RunCanvas::keyPressEvent(event);
    setColouring(static_cast<VertexColouring>((static_cast<int>(colouring_) + 1) % vertexColouringNames().size()));
}

}  // namespace loom
