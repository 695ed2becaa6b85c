#include "app/views/dag/task_diagram.h"

#include <algorithm>
#include <cmath>

#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/model/graph/graph_measures.h"

namespace loom {

QString shortName(std::string_view name) {
    constexpr qsizetype kHalf = 32;
    const QString text = toQString(name).simplified();
    return text.size() <= 2 * kHalf ? text : text.left(kHalf) + QStringLiteral("…") + text.right(kHalf);
}

DiagramBox taskBox(const TaskGraph& graph, TaskId task) {
    const std::string_view name = graph.name(task), kind = graph.kindName(graph.kind(task));
    const QString cost = graph.runtimes(task).empty() ? quantityText(graph.work(task), Dimension::work)
                                                      : secondsText(referenceSeconds(graph, task));
    DiagramBox box{.title = shortName(name), .details = {cost}, .items = {task.value}};
    if (name.find(kind) == std::string_view::npos) box.details.prepend(shortName(kind));
    box.rect.setSize(taskBoxSize(box));
    return box;
}

QSizeF taskBoxSize(const DiagramBox& box) { return {boxWidthFor(box), box.details.size() > 1 ? 64.0 : 48.0}; }

DiagramLine edgeArrow(const TaskGraph& graph, EdgeId edge) {
    const QString size = quantityText(graph.edgeBytes(edge), Dimension::bytes);
    return {DiagramLine::Look::arrow, graph.source(edge).index(), graph.target(edge).index(),
            graph.edgeBytes(edge) > 0 ? size : QString(), size};
}

std::vector<QPointF> drawnCorners(const Scenario& scenario) {
    const auto* drawn = std::get_if<InlineWorkload>(&scenario.file.workload);
    const TaskGraph& graph = *scenario.graph;
    if (drawn == nullptr || !scenario.members.empty() || drawn->positions.size() < graph.taskCount()) return {};
    std::vector<QPointF> corners(graph.taskCount());
    std::vector<bool> isStated(corners.size());
    for (const InlinePosition& position : drawn->positions)
        if (const std::optional<TaskId> task = graph.find(position.id)) {
            corners[task->index()] = {position.x, position.y};
            isStated[task->index()] = true;
        }
    return ranges::count(isStated, false) == 0 ? corners : std::vector<QPointF>();
}

Diagram drawnDiagram(const TaskGraph& graph, const std::vector<QPointF>& corners, double aspect) {
    constexpr double kMostStretch = 1.5, kLeastGapBeside = 64, kLeastGapAbove = 20;  // the gap beside a box holds a label
    Diagram diagram;
    for (std::size_t task = 0; task < corners.size(); ++task)
        diagram.boxes.emplace_back(taskBox(graph, TaskId(task))).rect.moveTopLeft(corners[task]);
    QPointF least(0.7, 0.5);  // the factors at which no boxes come too near
    for (const DiagramBox& a : diagram.boxes)
        for (const DiagramBox& b : diagram.boxes) {
            const QPointF apart = b.rect.topLeft() - a.rect.topLeft();
            if (apart.x() > 0 && std::abs(apart.y()) < std::max(a.rect.height(), b.rect.height()))
                least.rx() = std::max(least.x(), (a.rect.width() + kLeastGapBeside) / apart.x());
            if (apart.y() > 0 && std::abs(apart.x()) < std::max(a.rect.width(), b.rect.width()))
                least.ry() = std::max(least.y(), (a.rect.height() + kLeastGapAbove) / apart.y());
        }
    const double wider = aspect * diagram.bounds().height() / diagram.bounds().width();
    const double ofY = std::min(1.0, std::max(least.y(), 1 / wider)),
                 ofX = std::clamp(wider * ofY, std::min(1.0, least.x()), kMostStretch);
    for (DiagramBox& box : diagram.boxes) box.rect.moveTo(box.rect.x() * ofX, box.rect.y() * ofY);
    for (std::size_t edge = 0; edge < graph.edgeCount(); ++edge) diagram.lines.push_back(edgeArrow(graph, EdgeId(edge)));
    diagram.routeLines();
    return diagram;
}

}  // namespace loom
