#include "app/pages/start/miniature.h"

#include <algorithm>
#include <cmath>

#include <QPainter>
#include <QPainterPath>

#include "app/frame/feature.h"
#include "app/style/theme.h"
#include "app/views/canvas/state_glyph.h"
#include "app/views/dag/layered_layout.h"

namespace loom {

Miniature::Miniature(RunPtr run, Kind kind)
    : run_(std::move(run)),
      kind_(kind),
      end_(run_->trace->end()),
      replay_(*run_),
      drawing_(askFeatures(&Feature::makeMiniature, *run_)) {
    if (drawing_) return;
    const Scenario& scenario = *run_->scenario;
    if (scenario.graph->taskCount() == 0) kind_ = Kind::schedule;
    if (kind_ == Kind::network && scenario.platform->topology().empty()) kind_ = Kind::schedule;
    if (kind_ == Kind::graph || kind_ == Kind::unplayedGraph) placeTasks();
    if (kind_ == Kind::schedule) readSchedule();
}

void Miniature::placeTasks() {
    const TaskGraph& graph = *run_->scenario->graph;
    std::uint32_t count = 0;
    const std::vector<std::uint32_t> layerOf = assignLayers(graph, count);
    const std::vector<std::vector<TaskId>> layers = orderLayers(graph, layerOf, count, LayoutOptions().sweeps, nullptr);
    std::size_t widest = 1;
    for (const std::vector<TaskId>& layer : layers) widest = std::max(widest, layer.size());
    cell_ = {1.0 / count, 1 / static_cast<double>(widest)};
    places_.resize(graph.taskCount());
    for (const std::vector<TaskId>& layer : layers) {
        double y = 0.5 - (static_cast<double>(layer.size()) - 1) / 2 * cell_.height();
        for (const TaskId task : layer) {
            places_[task.index()] = {(layerOf[task.index()] + 0.5) * cell_.width(), y};
            y += cell_.height();
        }
    }
}

void Miniature::readSchedule() {
    const Platform& platform = *run_->scenario->platform;
    Timeline timeline(*run_->scenario->graph, platform, *run_->trace, TransferBars::no);
    timeline.update();
    bars_ = timeline.bars();
    firstRow_ = {0};
    for (std::size_t node = 0; node < platform.nodeCount(); ++node)
        firstRow_.push_back(firstRow_.back() + platform.lanes(NodeId(node)));
}

namespace {

QPointF pointIn(const QRectF& area, QPointF unit) {
    return area.topLeft() + QPointF(unit.x() * area.width(), unit.y() * area.height());
}

QRectF boxAround(QPointF centre, double width, double height) {
    return {centre.x() - width / 2, centre.y() - height / 2, width, height};
}

QBrush miniatureBrush(const Bar& bar, Time now) {
    const Theme& theme = Theme::instance();
    if (bar.kind == BarKind::down && isByAutoscaler(bar.down)) return theme.colors().grid;
    if (bar.kind == BarKind::down) return {theme.colors().down.fill, Qt::BDiagPattern};
    if (bar.begin > now) return theme.colors().grid;
    if (bar.kind == BarKind::held) return theme.style(TaskState::transfer).fill;
    if (bar.end > now) return theme.style(TaskState::running).fill;
    if (bar.kind == BarKind::lost || bar.kind == BarKind::stopped) return theme.style(TaskState::failed).fill;
    return theme.style(bar.attempt > 0 ? TaskState::retry : TaskState::done).fill;
}

}  // namespace

void Miniature::paint(QPainter& painter, const QRectF& area, double fraction) {
    if (!drawing_ && kind_ == Kind::unplayedGraph) return paintGraph(painter, area);
    replay_.seekTime(Time::fromSeconds(end_.seconds() * fraction));
    const MiniatureFrame frame{area, replay_.time(), end_};
    if (drawing_) return drawing_->paint(painter, frame);
    if (kind_ == Kind::graph) return paintGraph(painter, area);
    if (kind_ == Kind::network) return paintNetwork(painter, area);
    paintSchedule(painter, frame);
}

double MiniatureFrame::x(Time time) const { return area.left() + area.width() * time.seconds() / std::max(1e-9, end.seconds()); }

void MiniatureFrame::paintCursor(QPainter& painter) const {
    painter.fillRect(QRectF(x(now) - 1, area.top() - 3, 2, area.height() + 6), Theme::instance().colors().accent);
}

void Miniature::paintGraph(QPainter& painter, const QRectF& area) const {
    const Theme& theme = Theme::instance();
    const TaskGraph& graph = *run_->scenario->graph;
    const double height = std::clamp(cell_.height() * area.height() * 0.78, 3.0, 22.0);
    const double width = std::min(cell_.width() * area.width() * 0.65, height * 1.4 + 3);
    QColor edge = theme.colors().edge;
    edge.setAlpha(graph.edgeCount() > 60 ? 80 : 220);
    painter.setPen(QPen(edge, 0));
    for (const TaskId task : graph.topologicalOrder()) {
        const QPointF from = pointIn(area, places_[task.index()]);
        for (const TaskId successor : graph.successors(task)) {
            const QPointF to = pointIn(area, places_[successor.index()]), bend((to.x() - from.x()) / 2, 0);
            QPainterPath curve(from);
            curve.cubicTo(from + bend, to - bend, to);
            painter.drawPath(curve);
        }
    }
    for (std::size_t task = 0; task < places_.size(); ++task) {
        const TaskState state = replay_.tasks()[task].state;
        const QRectF box = boxAround(pointIn(area, places_[task]), width, height);
        if (height < 8)
            painter.fillRect(box, theme.style(state).fill);
        else
            paintState(painter, box, theme.style(state), state, theme.colors().panel, height >= 14);
    }
}

void Miniature::paintSchedule(QPainter& painter, const MiniatureFrame& frame) const {
    const QRectF& area = frame.area;
    const double pitch = std::min(40.0, area.height() / firstRow_.back());
    for (const Bar& bar : bars_) {
        const bool wholeNode = bar.lane == Record::kNone;
        const std::uint32_t row = firstRow_[bar.node.index()] + (wholeNode ? 0 : bar.lane);
        const std::uint32_t rows = wholeNode ? run_->scenario->platform->lanes(bar.node) : bar.lanes;
        const double left = frame.x(bar.begin), inset = pitch * (bar.kind == BarKind::held ? 0.42 : 0.1);
        const QRectF box(left, area.top() + row * pitch + inset, std::max(0.5, frame.x(bar.end) - left - 1),
                         rows * pitch - 2 * inset);
        painter.fillRect(box, miniatureBrush(bar, frame.now));
    }
    frame.paintCursor(painter);
}

void Miniature::paintNetwork(QPainter& painter, const QRectF& area) const {
    const Theme& theme = Theme::instance();
    const Platform& platform = *run_->scenario->platform;
    const Topology& topology = platform.topology();
    const auto place = [&](std::size_t vertex) {
        return pointIn(area.adjusted(4, 6, -4, -6), {topology.vertices[vertex].x, topology.vertices[vertex].y});
    };
    std::vector<LinkId> crossed;
    for (const ActiveTransfer& transfer : replay_.transfers()) platform.route(transfer.from, transfer.to, crossed);
    std::vector<double> transfers(topology.ends.size());
    double most = 1;
    for (const LinkId link : crossed) most = std::max(most, ++transfers[link.index()]);
    painter.setPen(theme.colors().border);
    for (const Topology::Ends& ends : topology.ends) painter.drawLine(place(ends.from), place(ends.to));
    for (std::size_t link = 0; link < transfers.size(); ++link) {
        const double share = transfers[link] / most;
        if (share == 0) continue;
        painter.setPen(QPen(share > 0.6 ? theme.colors().warning : theme.style(TaskState::transfer).fill, 1 + 5 * share));
        painter.drawLine(place(topology.ends[link].from), place(topology.ends[link].to));
    }
    const double side = std::min(18.0, 0.7 * area.width() / static_cast<double>(platform.nodeCount()));
    for (std::size_t vertex = 0; vertex < topology.vertices.size(); ++vertex) {
        const bool node = vertex < platform.nodeCount();
        TaskState state = TaskState::waiting;
        if (node && replay_.nodes()[vertex].queued > 0) state = TaskState::transfer;
        if (node && replay_.nodes()[vertex].busyCores > 0) state = TaskState::running;
        paintState(painter, boxAround(place(vertex), node ? side : 40, 16), theme.style(state), state, theme.colors().panel,
                   false);
    }
}

}  // namespace loom
