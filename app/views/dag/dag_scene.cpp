#include "app/views/dag/dag_scene.h"

#include <algorithm>
#include <cmath>

#include "core/model/graph/graph_measures.h"

namespace loom {

namespace {

std::vector<TaskId> longestChain(const TaskGraph& graph) {
    const auto seconds = [&graph](TaskId task) { return referenceSeconds(graph, task); };
    return criticalPath(graph, seconds, [](EdgeId) { return 0.0; }).tasks;
}

// A flat layout whose boxes hold the longest name. Widths are estimated, so that the layout does not depend on the font.
LayoutOptions optionsForNames(const DagScene& scene) {
    constexpr std::size_t kLongestName = 64;
    constexpr double kLetterWidth = 0.64 * kNamePixelSize, kGlyphRoom = 20;
    std::size_t letters = 2;
    for (std::size_t task = 0; task < scene.graph->taskCount(); ++task) letters = std::max(letters, scene.labelOf(TaskId(task)).size());
    LayoutOptions options;
    options.nodeWidth = static_cast<float>(kGlyphRoom + kLetterWidth * static_cast<double>(std::min(letters, kLongestName)));
    options.rowStep = kNodeHeight + 5;
    options.columnStep = options.nodeWidth + 8;
    options.layerGap = options.nodeWidth + 28;
    if (scene.blocks.empty()) options.aspect = 4;
    return options;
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
    TaskId found;
    grid.query(QRectF(world, QSizeF(0, 0)), [&](TaskId task, float x, float y) {
        const bool inside = std::abs(world.x() - x) <= layout.nodeWidth / 2 && std::abs(world.y() - y) <= kNodeHeight / 2;
        if (inside) found = task;
    });
    return found;
}

bool DagScene::sameShape(const TaskGraph& other) const {
    if (graph.get() == &other) return true;
    if (graph->taskCount() != other.taskCount() || graph->edgeCount() != other.edgeCount()) return false;
    for (std::size_t e = 0; e < edgeSource.size(); ++e) {
        if (other.source(EdgeId(e)).value != edgeSource[e] || other.target(EdgeId(e)).value != edgeTarget[e]) return false;
    }
    for (const TaskId task : other.topologicalOrder())
        if (other.name(task) != graph->name(task) || other.kindName(other.kind(task)) != graph->kindName(graph->kind(task))) return false;
    return true;
}

DagScenePtr DagScene::reweighted(std::shared_ptr<const TaskGraph> other) const {
    auto scene = std::make_shared<DagScene>(*this);
    scene->criticalPath = longestChain(*other);
    scene->graph = std::move(other);
    return scene;
}

GroupBy DagScene::suitedGrouping() const {
    constexpr std::size_t kFewStages = 16, kMostKinds = 60;
    const std::size_t stages = grouping(GroupBy::stage).groups.size(), kinds = grouping(GroupBy::kind).groups.size();
    if (stages <= kFewStages) return GroupBy::stage;
    if (kinds > 1 && kinds <= kMostKinds) return GroupBy::kind;
    return blocks.empty() ? GroupBy::level : GroupBy::stage;
}

std::string DagScene::labelOf(TaskId task) const {
    const std::string name = aliases.nameOf(graph->name(task));
    return blocks.empty() ? name : name.substr(name.rfind('/') + 1);
}

DagScenePtr buildScene(std::shared_ptr<const TaskGraph> graph, const Progress* progress, std::vector<TaskBlock> blocks,
                       picture::Aliases aliases) {
    auto scene = std::make_shared<DagScene>();
    scene->graph = std::move(graph);
    scene->aliases = std::move(aliases);
    scene->blocks = std::move(blocks);
    const TaskGraph& tasks = *scene->graph;
    const LayoutOptions options = scene->isSmall() ? optionsForNames(*scene) : LayoutOptions();
    scene->layout = scene->blocks.empty() ? layOut(tasks, options, progress) : layOutBlocks(tasks, scene->blocks, scene->frames, options, progress);
    if (scene->layout.cancelled) return nullptr;
    scene->grid.build(scene->layout);
    scene->edgeSource.resize(tasks.edgeCount());
    scene->edgeTarget.resize(tasks.edgeCount());
    for (std::size_t e = 0; e < tasks.edgeCount(); ++e) {
        scene->edgeSource[e] = tasks.source(EdgeId(e)).value;
        scene->edgeTarget[e] = tasks.target(EdgeId(e)).value;
    }
    scene->criticalPath = longestChain(tasks);
    auto groupings = std::make_shared<std::array<Grouping, 3>>();
    for (const GroupBy by : {GroupBy::stage, GroupBy::kind, GroupBy::level}) {
        if (progress != nullptr && progress->cancelled()) return nullptr;
        (*groupings)[static_cast<std::size_t>(by)] = groupTasks(tasks, scene->blocks, by);
    }
    scene->groupings = std::move(groupings);
    return scene;
}

}  // namespace loom
