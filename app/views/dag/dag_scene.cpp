#include "app/views/dag/dag_scene.h"

#include <algorithm>
#include <cmath>

#include "app/text/system_text.h"
#include "app/views/canvas/task_groups.h"
#include "core/results/trace/limiting_path.h"

namespace loom {

namespace {

// A flat layout whose boxes hold the longest name. Widths are estimated, so that the layout does not depend on the font.
LayoutOptions optionsForNames(const DagScene& scene) {
    constexpr std::size_t kLongestName = 24;
    constexpr double kLetterWidth = 0.64 * kNamePixelSize, kGlyphRoom = 20;
    std::size_t letters = 2;
    for (std::size_t task = 0; task < scene.graph->taskCount(); ++task) letters = std::max(letters, scene.labelOf(TaskId(task)).size());
    LayoutOptions options;
    options.nodeWidth = static_cast<float>(kGlyphRoom + kLetterWidth * static_cast<double>(std::min(letters, kLongestName)));
    // An edge that skips a layer needs room between the boxes.
    std::uint32_t layers = 0;
    const std::vector<std::uint32_t> layer = assignLayers(*scene.graph, layers);
    bool skips = false;
    for (std::size_t e = 0; e < scene.graph->edgeCount(); ++e)
        skips = skips || layer[scene.graph->target(EdgeId(e)).index()] > layer[scene.graph->source(EdgeId(e)).index()] + 1;
    options.rowStep = kNodeHeight + (skips ? 6 : 2);
    options.columnStep = options.nodeWidth + 8;
    options.layerGap = options.nodeWidth + 28;
    if (scene.blocks.empty()) options.aspect = scene.aspect;
    return options;
}

// Gives the graph its diagram, in the user's drawing or else in the scene's layout, and makes the layout agree with it.
// Routing the edges takes time in proportion to tasks times edges, so very large graphs get none.
void addDiagram(DagScene& scene) {
    constexpr std::size_t kMostTasks = 1000, kMostEdges = 4000;
    const TaskGraph& graph = *scene.graph;
    if (graph.taskCount() > kMostTasks || graph.edgeCount() > kMostEdges) return;
    LayeredLayout& layout = scene.layout;
    scene.diagram = {};
    Diagram diagram = scene.isAsDrawn() ? drawnDiagram(graph, scene.corners, scene.aspect) : Diagram();
    if (!scene.isAsDrawn()) {
        for (std::size_t task = 0; task < graph.taskCount(); ++task)
            diagram.boxes.push_back({.rect = scene.boxOf(TaskId(task)), .title = QString::fromStdString(scene.labelOf(TaskId(task)))});
        for (std::size_t e = 0; e < graph.edgeCount(); ++e)
            diagram.lines.push_back({DiagramLine::Look::arrow, graph.source(EdgeId(e)).index(), graph.target(EdgeId(e)).index(), {}, {}, 1});
        diagram.routeLines();
    }
    for (std::size_t task = 0; task < graph.taskCount(); ++task) {
        layout.x[task] = static_cast<float>(diagram.boxes[task].rect.center().x());
        layout.y[task] = static_cast<float>(diagram.boxes[task].rect.center().y());
    }
    const QRectF all = diagram.bounds();
    layout.left = static_cast<float>(all.left());
    layout.top = static_cast<float>(all.top());
    layout.right = static_cast<float>(all.right());
    layout.bottom = static_cast<float>(all.bottom());
    scene.diagram = std::move(diagram);
}

}  // namespace

void NodeGrid::build(const LayeredLayout& layout) {
    const std::size_t n = layout.x.size();
    nodeWidth_ = layout.nodeWidth;
    left_ = layout.left;
    top_ = layout.top;
    const double width = std::max(1.0, static_cast<double>(layout.right) - layout.left);
    const double height = std::max(1.0, static_cast<double>(layout.bottom) - layout.top);
    // About two nodes a cell where they lie evenly; the grid itself stays smaller than the nodes.
    const double side = std::sqrt(width * height / std::max(1.0, static_cast<double>(n) / 2));
    columns_ = static_cast<int>(std::clamp(std::ceil(width / side), 1.0, 4096.0));
    rows_ = static_cast<int>(std::clamp(std::ceil(height / side), 1.0, 4096.0));
    cellWidth_ = width / columns_;
    cellHeight_ = height / rows_;
    start_.assign(static_cast<std::size_t>(columns_) * static_cast<std::size_t>(rows_) + 1, 0);
    const auto cell = [&](std::size_t i) {
        return static_cast<std::size_t>(rowOf(layout.y[i]) * columns_ + column(layout.x[i]));
    };
    for (std::size_t i = 0; i < n; ++i) ++start_[cell(i) + 1];
    for (std::size_t i = 1; i < start_.size(); ++i) start_[i] += start_[i - 1];
    std::vector<std::uint32_t> next(start_.begin(), start_.end() - 1);
    nodes_.resize(n);
    for (std::size_t i = 0; i < n; ++i) nodes_[next[cell(i)]++] = {layout.x[i], layout.y[i], static_cast<std::uint32_t>(i)};
}

int NodeGrid::column(double x) const {
    return static_cast<int>(std::clamp(std::floor((x - left_) / cellWidth_), 0.0, static_cast<double>(columns_ - 1)));
}

int NodeGrid::rowOf(double y) const {
    return static_cast<int>(std::clamp(std::floor((y - top_) / cellHeight_), 0.0, static_cast<double>(rows_ - 1)));
}

TaskId DagScene::taskAt(QPointF world) const {
    for (std::size_t task = 0; task < diagram.boxes.size(); ++task)
        if (diagram.boxes[task].rect.contains(world)) return TaskId(task);
    TaskId found;
    if (diagram.boxes.empty()) grid.query(QRectF(world, QSizeF(0, 0)), [&](TaskId task, float x, float y) {
        const bool inside = std::abs(world.x() - x) <= layout.nodeWidth / 2 && std::abs(world.y() - y) <= kNodeHeight / 2;
        if (inside) found = task;
    });
    return found;
}

bool DagScene::sameShape(const TaskGraph& other) const {
    if (graph.get() == &other) return true;
    if (graph->kindCount() != other.kindCount()) return false;
    if (graph->taskCount() != other.taskCount() || graph->edgeCount() != other.edgeCount()) return false;
    for (std::size_t e = 0; e < edgeSource.size(); ++e) {
        if (other.source(EdgeId(e)).value != edgeSource[e] || other.target(EdgeId(e)).value != edgeTarget[e]) return false;
    }
    for (const TaskId task : other.topologicalOrder())
        if (other.name(task) != graph->name(task) || other.kind(task) != graph->kind(task) ||
            other.kindName(other.kind(task)) != graph->kindName(graph->kind(task))) return false;
    return true;
}

DagScenePtr DagScene::reweighted(std::shared_ptr<const TaskGraph> other) const {
    auto scene = std::make_shared<DagScene>(*this);
    scene->workOfKind = workOfKinds(*other);
    scene->graph = std::move(other);
    if (isAsDrawn()) addDiagram(*scene);
    return scene;
}

DagScenePtr DagScene::fittedTo(QSizeF area) const {
    auto scene = std::make_shared<DagScene>(*this);
    if (!blocks.empty() || area.isEmpty()) return scene;
    scene->aspect = area.width() / area.height();
    scene->layout = layOut(*graph, optionsForNames(*scene));
    addDiagram(*scene);
    scene->grid.build(scene->layout);
    return scene;
}

Camera DagScene::wholeIn(const QRectF& area) const {
    constexpr double kLargestFit = 2.4, kLargestDrawing = 1.5, kPieceNameHeight = 18;  // the names of workloads and additions stand above their frames
    const QRectF room = blocks.empty() ? area : area.adjusted(6, kPieceNameHeight, -6, -6);
    Camera camera;
    camera.fit(bounds(), room.size().toSize(), 0, isAsDrawn() ? kLargestDrawing : kLargestFit);
    camera.pan(room.topLeft());
    return camera;
}

std::string DagScene::labelOf(KindId kind) const {
    const std::span<const TaskId> tasks = kinds->tasksOf(kind);
    std::string name = names.of(taskKindText(aliases.nameOf(kindTitleOf(*graph, tasks.front()))).toStdString()), first = labelOf(tasks.front());
    return name.empty() || (tasks.size() == 1 && first.find(name) == std::string::npos) ? first : name;
}

DagScenePtr buildScene(std::shared_ptr<const TaskGraph> graph, const Progress* progress, std::vector<TaskBlock> blocks,
                       picture::Aliases aliases, std::vector<QPointF> corners) {
    auto scene = std::make_shared<DagScene>();
    scene->graph = std::move(graph);
    scene->aliases = std::move(aliases);
    scene->blocks = std::move(blocks);
    scene->corners = std::move(corners);
    scene->names = picture::ShortNames(*scene->graph);
    const TaskGraph& tasks = *scene->graph;
    const LayoutOptions options = scene->isSmall() ? optionsForNames(*scene) : LayoutOptions();
    scene->layout = scene->blocks.empty() ? layOut(tasks, options, progress) : layOutBlocks(tasks, scene->blocks, scene->frames, options, progress);
    if (scene->layout.cancelled) return nullptr;
    addDiagram(*scene);
    scene->grid.build(scene->layout);
    scene->edgeSource.resize(tasks.edgeCount());
    scene->edgeTarget.resize(tasks.edgeCount());
    for (std::size_t e = 0; e < tasks.edgeCount(); ++e) {
        scene->edgeSource[e] = tasks.source(EdgeId(e)).value;
        scene->edgeTarget[e] = tasks.target(EdgeId(e)).value;
    }
    scene->kinds = std::make_shared<const KindGraph>(tasks);
    scene->workOfKind = workOfKinds(tasks);
    return scene;
}

}  // namespace loom
