#include "app/views/dag/graph_viewport.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <tuple>
#include <utility>

#include "app/text/marks.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/dag/group_text.h"

namespace loom {

namespace {

constexpr double kNumberedScale = (NodePainter::kLabelWidth + 1) / kNodeWidth;  // the smallest scale at which tasks are labelled

// In the order of GraphMode.
QStringList graphModeNames() { return {"automatic", "tasks", "stages", "kinds", "levels"}; }

}  // namespace

void GraphViewport::setScene(ScenarioPtr scenario, DagScenePtr scene) {
    assert(!scene || scene->graph == scenario->graph);
    if (!scene_ || !scene || scene_->groupings != scene->groupings) opened_.clear();
    scenario_ = std::move(scenario);
    scene_ = std::move(scene);
    map_.setScene(scene_);
}

void GraphViewport::reset(GraphMode mode) {
    mode_ = mode;
    opened_.clear();
    map_.fit();
}

void GraphViewport::layOut() {
    assert(opened_.empty() || scope().end <= grouping().all().end);
    const QRectF area = areaIn(widget_.size());
    map_.setViewport(widget_.size(), area, widget_.devicePixelRatioF());
    groups_ = scene_ && !showsTasksIn(area) ? layOutGroups(scenario(), scene_->aliases, grouping(), scope(), area, widget_.font())
                                            : GroupLayout();
}

void GraphViewport::leaveDetail() {
    assert(inDetail());
    if (!map_.fitted()) return map_.fit();
    opened_.pop_back();
}

const Grouping& GraphViewport::grouping() const {
    switch (mode_) {
        case GraphMode::stages:
            return scene_->grouping(GroupBy::stage);
        case GraphMode::kinds:
            return scene_->grouping(GroupBy::kind);
        case GraphMode::levels:
            return scene_->grouping(GroupBy::level);
        default:
            return suitedGrouping();
    }
}

// Under a system, the kinds of task are its stages, supersteps or actors.
const Grouping& GraphViewport::suitedGrouping() const {
    return scene_->grouping(scenario().system ? GroupBy::kind : scene_->suitedGrouping());
}

int GraphViewport::gutterWidth() const { return widget_.fontMetrics().height() * 11 / 2 + 2 * kStripMargin; }

int GraphViewport::legendHeight(int height) const {
    return height >= 10 * widget_.fontMetrics().height() ? widget_.fontMetrics().height() + kStripMargin : 0;
}

bool GraphViewport::isStrip(QSize size) const { return legendHeight(size.height()) == 0 || size.width() > 3 * size.height(); }

QRectF GraphViewport::areaIn(QSize size) const {
    return QRectF(QPointF(), size)
        .adjusted(isStrip(size) ? gutterWidth() : 1.5 * kStripMargin, kStripMargin, -1.5 * kStripMargin,
                  -kStripMargin - legendHeight(size.height()));
}

bool GraphViewport::namesFit(const QRectF& area) const {
    return scene_->isSmall() && scene_->graph->edgeCount() <= 4 * scene_->graph->taskCount() &&
           map_.wholeIn(area).scale * kNamePixelSize >= detailFontOf(widget_.font()).pixelSize();
}

bool GraphViewport::showsTasksIn(const QRectF& area) const {
    return mode_ == GraphMode::tasks || !map_.fitted() || (mode_ == GraphMode::automatic && opened_.empty() && namesFit(area));
}

int GraphViewport::suitedHeight(int width) const {
    constexpr int kStep = 30;
    for (int height = kLowestStrip; height <= kHighestStrip; height += kStep)
        if (namesFit(areaIn({width, height}))) return std::min(height + kStep, kHighestStrip);
    const Grouping& suited = suitedGrouping();
    int best = kLowestStrip;
    std::pair least(true, suited.order.size());
    for (int height = kLowestStrip; height <= kHighestStrip && least.second > 0; height += kStep) {
        const GroupLayout tried =
            layOutGroups(scenario(), scene_->aliases, suited, suited.all(), areaIn({width, height}), widget_.font());
        // A greater height is only taken if it shows every group, or the numbers of most tasks.
        const std::pair hidden(tried.regrouped,
                               2 * tried.tasksInCards() < suited.order.size() ? tried.tasksInCards() : suited.order.size());
        if (hidden >= least) continue;
        least = hidden;
        best = height;
    }
    return best;
}

QRectF GraphViewport::boxOf(TaskId task) const {
    if (!grouped()) return map_.boxOf(task);
    const std::uint32_t place = grouping().place[task.index()];
    return scope().has(place) ? box(groups_.boxWith(place)).boxOf(place) : QRectF();
}

Selection GraphViewport::at(QPointF position) const {
    if (map_.minimap().contains(position)) return {};
    if (!grouped()) return map_.taskAt(position);
    const int index = groups_.boxAt(position);
    if (index < 0 || (box(index).isCard() && box(index).range.size() > 1)) return {};
    for (std::uint32_t place = box(index).range.begin; place < box(index).range.end; ++place)
        if (box(index).boxOf(place).contains(position)) return grouping().order[place];
    return {};
}

void GraphViewport::zoomAt(QPointF position, double factor) {
    if (grouped()) {
        const int index = groups_.boxAt(position);
        const PlaceRange range = index >= 0 ? box(index).range : scope();
        const TaskId task = at(position).task();
        map_.lookAt(task.valid() ? task : grouping().order[range.begin + range.size() / 2], position,
                    std::max(kNumberedScale, map_.camera().scale * factor));
    } else {
        map_.zoomAt(position, factor);
    }
}

void GraphViewport::centreOn(TaskId task) {
    if (!grouped()) {
        const QRectF area = areaIn(widget_.size());
        const QPointF position = boxOf(task).center();
        if (!area.contains(position) || map_.minimap().contains(position)) map_.pan(area.center() - position);
        return;
    }
    const std::uint32_t place = grouping().place[task.index()];
    while (!scope().has(place)) opened_.pop_back();
    layOut();
    while (grouped() && box(groups_.boxWith(place)).isCard() && open(groups_.boxWith(place))) layOut();
}

bool GraphViewport::open(int index) {
    if (index < 0 || box(index).range == scope()) return false;
    opened_.push_back(box(index).range);
    return true;
}

// The next task of the same layer, in the order in which they are drawn.
TaskId GraphViewport::nextInLayer(TaskId task, int direction) const {
    const LayeredLayout& places = scene_->layout;
    const auto precedes = [&](std::size_t a, std::size_t b) {
        if (direction < 0) std::swap(a, b);
        return grouped() ? a < b : std::tie(places.y[a], places.x[a]) < std::tie(places.y[b], places.x[b]);
    };
    TaskId best;
    for (std::size_t other = 0; other < places.layer.size(); ++other)
        if (places.layer[other] == places.layer[task.index()] && precedes(task.index(), other) &&
            (!best.valid() || precedes(other, best.index())))
            best = TaskId(other);
    return best;
}

QString GraphViewport::notice() const {
    QStringList parts;
    const EdgeLayer& edges = map_.edges();
    if (scene_ && !grouped() && !scene_->isSmall() && edges.quality == EdgeQuality::sampled)
        parts << tr("showing %L1 of %L2 edges").arg(edges.drawn).arg(edges.visible);
    if (grouped() && !opened_.empty())
        parts << tr("showing only %1").arg(GroupText(scenario(), scene_->aliases, grouping()).name(scope()));
    if (const std::size_t tasks = groups_.tasksInCards(); tasks > 0)
        parts << tr("%Ln task(s) shown as groups", nullptr, static_cast<int>(tasks));
    if (groups_.linksLeftOut > 0)
        parts << tr("%Ln line(s) between groups left out", nullptr, static_cast<int>(groups_.linksLeftOut));
    return listed(parts);
}

FigureOptions GraphViewport::figureOptions() const {
    FigureOptions options;
    if (mode_ != GraphMode::automatic) options["show"] = graphModeNames().at(static_cast<int>(mode_));
    if (!opened_.empty()) options["group"] = QStringLiteral("%1,%2").arg(scope().begin).arg(scope().end);
    if (!map_.fitted()) {
        QStringList numbers;
        const QRectF part = map_.figurePart();
        for (const double number : {part.x(), part.y(), part.width(), part.height()}) numbers << QString::number(number, 'g', 12);
        options["part"] = numbers.join(',');
    }
    return options;
}

void GraphViewport::setFigureOptions(const FigureOptions& options) {
    reset(static_cast<GraphMode>(std::max<qsizetype>(0, graphModeNames().indexOf(options["show"]))));
    const PlaceRange group{options["group"].section(',', 0, 0).toUInt(), options["group"].section(',', 1).toUInt()};
    if (group.begin < group.end && group.end <= grouping().all().end) opened_.push_back(group);
    const auto number = [&](int index) {
        const double value = options["part"].section(',', index, index).toDouble();
        return std::abs(value) < 1e8 ? value : 0;
    };
    if (number(2) >= 0.01 && number(3) >= 0.01) map_.setFigurePart({number(0), number(1), number(2), number(3)});
}

}  // namespace loom
