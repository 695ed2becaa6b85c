#include "app/views/dag/graph_viewport.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <set>
#include <tuple>
#include <utility>

#include <QPainter>

#include "app/text/text.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/paint_helpers.h"
#include "app/views/dag/recovery_marks.h"

namespace loom {

namespace {

constexpr double kNumberedScale = (NodePainter::kLabelWidth + 1) / kNodeWidth;  // the smallest scale at which tasks are labelled

QRectF boxOfTaskIn(const DagScene& scene, const KindLayout& kinds, const TaskBoard& board, TaskId task) {
    return kinds.boxes.empty() ? board.boxOf(task) : toQt(kinds.boxes[kinds.boxOfKind[scene.graph->kind(task).index()]].rect);
}

}  // namespace

void GraphViewport::setScene(ScenarioPtr scenario, DagScenePtr scene) {
    assert(!scene || scene->graph == scenario->graph);
    if (!scene_ || !scene || scene_->kinds != scene->kinds) opened_.reset();
    scenario_ = std::move(scenario);
    scene_ = std::move(scene);
    map_.setScene(scene_);
}

void GraphViewport::reset(GraphMode mode) {
    mode_ = mode;
    opened_.reset();
    map_.fit();
}

// A large area gets larger letters.
picture::Typeface GraphViewport::typeface(const QRectF& area) {
    const int line = widget_.fontMetrics().height();
    const bool isLarge = area.height() >= 20 * line && area.width() >= 90 * line;
    return shapes_.useFont(isLarge ? pixelFont(widget_.font(), 1.2, false) : detailFontOf(widget_.font()), scene_->aliases);
}

// The first line holds the title.
QRectF GraphViewport::boardArea(const QRectF& area) const {
    return area.adjusted(0, widget_.fontMetrics().height() + kStripMargin, 0, 0);
}

void GraphViewport::layOut(const LimitingPath* path) {
    const QRectF area = areaIn(widget_.size());
    if (scene_ && scene_->isSmall() && map_.fitted()) setScene(scenario_, scene_->fittedTo(area.size()));
    map_.setViewport(widget_.size(), area, widget_.devicePixelRatioF());
    const bool hasBoxes = scene_ && !suitsMap(area);
    kinds_ = hasBoxes && !opened_ ? placeKinds(*scene_, path, fromQt(area), typeface(area)) : KindLayout();
    board_ = hasBoxes && opened_ ? TaskBoard(*scene_, opened_->kinds, boardArea(area), widget_.font()) : TaskBoard();
}

void GraphViewport::leaveDetail() {
    assert(inDetail());
    if (!map_.fitted()) return map_.fit();
    opened_.reset();
}

int GraphViewport::gutterWidth() const { return widget_.fontMetrics().height() * 11 / 2 + 2 * kStripMargin; }

int GraphViewport::legendHeight(int height) const {
    return height >= 10 * widget_.fontMetrics().height() ? widget_.fontMetrics().height() + kStripMargin : 0;
}

QRectF GraphViewport::areaIn(QSize size) const {
    const int legend = legendHeight(size.height());
    return QRectF(QPointF(), size)
        .adjusted(legend == 0 ? gutterWidth() : 1.5 * kStripMargin, kStripMargin / 2.0, -1.5 * kStripMargin,
                  -kStripMargin / 2.0 - legend);
}

// The boxes are wider than most names, so that they still hold them at a smaller scale.
bool GraphViewport::namesFit(const QRectF& area) const {
    const double leastScale = scene_->isAsDrawn() ? 0.45 : 0.78;  // the boxes of a drawing are larger than their names need
    if (!scene_->isSmall() || scene_->graph->edgeCount() > 4 * scene_->graph->taskCount()) return false;
    const DagScenePtr fitted = scene_->aspect == area.width() / area.height() ? scene_ : scene_->fittedTo(area.size());
    return fitted->wholeIn(area).scale * kNamePixelSize >= leastScale * detailFontOf(widget_.font()).pixelSize();
}

// Under a system, the kinds of task are its stages, supersteps or actors.
bool GraphViewport::suitsMap(const QRectF& area) const {
    if (mode_ == GraphMode::tasks || !map_.fitted()) return true;
    constexpr std::size_t kKnownByPlace = 40;  // users find so many tasks of their own drawing even where names are cut
    const bool isKnown = scene_->isAsDrawn() && scene_->graph->taskCount() <= kKnownByPlace;
    return mode_ == GraphMode::automatic && !opened_ &&
           (isKnown || namesFit(area) || !(scenario().system || scene_->kinds->isTelling()));
}

int GraphViewport::suitedHeight(int width) const {
    constexpr int kStep = 30, kFewKinds = 3, kHeightOfKinds = 200;
    for (int height = kLowestStrip; height <= kHighestStrip; height += kStep)
        if (namesFit(areaIn({width, height}))) return std::min(height + kStep, kHighestStrip);
    const bool showsEdgesOfTasks = !scenario().system && !scene_->kinds->isTelling() && scene_->graph->edgeCount() > 0;
    return scene_->kinds->order().size() <= kFewKinds && !showsEdgesOfTasks ? kLowestStrip : kHeightOfKinds;
}

QRectF GraphViewport::boxOf(TaskId task) const {
    return showsMap() ? map_.boxOf(task) : boxOfTaskIn(*scene_, kinds_, board_, task);
}

Selection GraphViewport::at(QPointF position) const {
    if (showsMap()) return map_.minimap().contains(position) ? TaskId() : map_.taskAt(position);
    const int index = kinds_.boxAt(fromQt(position));
    return index >= 0 && box(index).tasks == 1 ? scene_->kinds->tasksOf(box(index).kinds.front()).front()
                                               : board_.taskAt(position);
}

void GraphViewport::zoomAt(QPointF position, double factor) {
    if (showsMap()) return map_.zoomAt(position, factor);
    const KindBox& near = opened_ ? *opened_ : box(std::max(0, kinds_.boxAt(fromQt(position))));
    const std::span<const TaskId> tasks = scene_->kinds->tasksOf(near.kinds.front());
    const TaskId task = at(position).task();
    map_.lookAt(task.valid() ? task : tasks[tasks.size() / 2], position, std::max(kNumberedScale, map_.camera().scale * factor));
}

void GraphViewport::centreOn(TaskId task) {
    const QRectF area = areaIn(widget_.size());
    if (showsMap()) {
        const QPointF position = boxOf(task).center();
        if (!area.contains(position) || map_.minimap().contains(position)) map_.pan(area.center() - position);
    } else if (at(boxOf(task).center()).task() != task) {
        opened_ = KindBox{.kinds = {scene_->graph->kind(task)}};
        if (TaskBoard(*scene_, opened_->kinds, boardArea(area), widget_.font()).boxOf(task).isEmpty())
            map_.lookAt(task, area.center(), kNumberedScale);
    }
}

void GraphViewport::open(int index) { opened_ = box(index); }

// The next task of the same layer, in the order in which they are drawn.
TaskId GraphViewport::nextInLayer(TaskId task, int direction) const {
    const LayeredLayout& places = scene_->layout;
    const auto precedes = [&](std::size_t a, std::size_t b) {
        if (direction < 0) std::swap(a, b);
        return !showsMap() ? a < b : std::tie(places.y[a], places.x[a]) < std::tie(places.y[b], places.x[b]);
    };
    TaskId best;
    for (std::size_t other = 0; other < places.layer.size(); ++other)
        if (places.layer[other] == places.layer[task.index()] && precedes(task.index(), other) &&
            (!best.valid() || precedes(other, best.index())))
            best = TaskId(other);
    return best;
}

void GraphViewport::paintBoxes(QPainter& painter, const GraphFrame& frame, const KindLayout& kinds, const TaskBoard& board,
                               const QRectF& area) {
    picture::Drawing drawing(fromQt(area).inset(-kStripMargin, -kStripMargin / 2.0), typeface(area));
    if (!kinds.boxes.empty()) drawKinds(drawing, *scene_, kinds, frame);
    if (opened_) {
        const picture::Rect title{area.x(), area.y(), area.width(), drawing.lineHeight()};
        const QString name =
            opened_->kinds.size() == 1 ? toQString(scene_->labelOf(opened_->kinds.front())) : titleOfKindBox(*scene_, *opened_);
        drawing.text(title, name.toStdString(), {.bold = true});
        drawing.text(title,
                     board.chips() < board.tasks().size()
                         ? Message("the %1 longest of %2 tasks", {board.chips(), board.tasks().size()})
                         : Text("with the longest tasks first"),
                     {picture::Ink::muted, 1});
    }
    shapes_.paint(painter, drawing);
    painter.setRenderHint(QPainter::Antialiasing);
    board.paint(painter, frame);
    const auto placeOf = [&](TaskId task) { return task.valid() ? boxOfTaskIn(*scene_, kinds, board, task) : QRectF(); };
    paintRecoveryMarks(painter, frame, placeOf);
    for (const auto& [task, emphasis] : {std::pair(frame.hovered, Emphasis::hovered), {frame.selected, Emphasis::selected}})
        if (const QRectF place = placeOf(task); !place.isEmpty()) paintEmphasis(painter, place, emphasis);
}

void GraphViewport::paint(QPainter& painter, const GraphFrame& frame) {
    const QRectF area = areaIn(widget_.size());
    if (showsMap()) {
        map_.setViewport(widget_.size(), area, widget_.devicePixelRatioF());  // the window may have moved to another screen
        return map_.paint(painter, frame);
    }
    painter.fillRect(widget_.rect(), Theme::instance().colors().panel);
    paintBoxes(painter, frame, kinds_, board_, area);
}

KindLayout GraphViewport::paintFigure(QPainter& painter, const GraphFrame& frame, const QRectF& area) {
    if (suitsMap(area) && map_.paintFigure(painter, frame, area)) return {};
    KindLayout kinds = opened_ ? KindLayout() : placeKinds(*scene_, frame.path, fromQt(area), typeface(area));
    paintBoxes(painter, frame, kinds, opened_ ? TaskBoard(*scene_, opened_->kinds, boardArea(area), widget_.font()) : TaskBoard(),
               area);
    return kinds;
}

void GraphViewport::paintKindLegend(QPainter& painter, const KindLayout& layout, const QRectF& line) {
    picture::Drawing drawing(fromQt(line), typeface(line));
    drawKindLegend(drawing, fromQt(line), layout, &layout == &kinds_);
    shapes_.paint(painter, drawing);
}

QString GraphViewport::notice() const {
    const EdgeLayer& edges = map_.edges();
    const bool isSampled = scene_ && showsMap() && !scene_->isSmall() && edges.quality == EdgeQuality::sampled;
    return isSampled ? tr("showing %L1 of %L2 edges").arg(edges.drawn).arg(edges.visible) : QString();
}

// "group" has the begin and end of each opened kind among the tasks in the order of their kinds. "part" is a rectangle of the
// map, followed by the aspect to which a small graph is laid out.
FigureOptions GraphViewport::figureOptions() const {
    FigureOptions options;
    if (mode_ != GraphMode::automatic) options["show"] = mode_ == GraphMode::tasks ? "tasks" : "kinds";
    QStringList places, numbers;
    const std::set<KindId> opened = opened_ ? std::set(opened_->kinds.begin(), opened_->kinds.end()) : std::set<KindId>();
    if (opened_) {
        for (std::size_t place = 0; const KindId kind : scene_->kinds->order()) {
            const std::size_t first = std::exchange(place, place + scene_->kinds->tasksOf(kind).size());
            if (opened.contains(kind)) places << QString::number(first) << QString::number(place);
        }
        options["group"] = places.join(',');
    }
    if (!map_.fitted()) {
        const QRectF part = map_.figurePart();
        for (const double number : {part.x(), part.y(), part.width(), part.height()}) numbers << QString::number(number, 'g', 12);
        if (scene_->isSmall()) numbers << QString::number(scene_->aspect, 'g', 12);
        options["part"] = numbers.join(',');
    }
    return options;
}

// Commands of earlier releases may also show "stages" or "levels".
void GraphViewport::setFigureOptions(const FigureOptions& options) {
    const bool showsKinds = QStringList{"kinds", "stages", "levels"}.contains(options["show"]);
    reset(options["show"] == "tasks" ? GraphMode::tasks : showsKinds ? GraphMode::kinds : GraphMode::automatic);
    const QStringList places = options["group"].split(',');
    KindBox box;
    qsizetype pair = 0;
    for (std::size_t place = 0; const KindId kind : scene_->kinds->order()) {
        const std::size_t first = std::exchange(place, place + scene_->kinds->tasksOf(kind).size());
        while (pair + 1 < places.size() && places[pair + 1].toUInt() <= first) pair += 2;
        if (pair + 1 < places.size() && places[pair].toUInt() < place) box.kinds.push_back(kind);
    }
    if (!box.kinds.empty()) opened_ = std::move(box);
    const auto number = [&](int index) {
        const double value = options["part"].section(',', index, index).toDouble();
        return std::abs(value) < 1e8 ? value : 0;
    };
    if (number(2) < 0.01 || number(3) < 0.01) return;
    if (scene_->isSmall()) setScene(scenario_, scene_->fittedTo({number(4) >= 0.01 ? number(4) : DagScene::kUsualAspect, 1}));
    map_.setFigurePart({number(0), number(1), number(2), number(3)});
}

}  // namespace loom
