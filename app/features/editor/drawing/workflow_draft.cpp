#include "app/features/editor/drawing/workflow_draft.h"

#include <algorithm>
#include <map>

#include "app/features/editor/drawing/workflow_properties.h"
#include "app/features/editor/drawing/workflow_stages.h"
#include "app/features/editor/edits/workflow_edits.h"
#include "app/text/marks.h"
#include "app/text/text.h"
#include "app/views/dag/layered_layout.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr std::size_t kMaxSingleTasks = 150;
constexpr std::size_t kMaxSingleEdges = 2000;
constexpr std::uint32_t kMaxSingleLevels = 10;
constexpr std::uint32_t kLevelBands = 5;    // columns of a deeper graph
constexpr std::size_t kMaxKindsApart = 16;  // with more kinds, a band becomes one group

}  // namespace

WorkflowDraft::WorkflowDraft(FilePtr from, std::size_t chosenWorkload) : Draft(std::move(from), chosenWorkload) {
    if (hasNoTasks(workloadSourceOf(file, workload)) && additionsOf(file, workload).empty()) return;
    if (file.system && drawJobStages(*this)) return;
    if (!scenario->graph) {
        problem = unresolved;
        return;
    }
    graph_ = scenario->members.empty() ? scenario->graph.get() : scenario->members[workload].graph.get();
    if (std::holds_alternative<DescribedJob>(workloadSourceOf(file, workload)))
        caveat = tr("A direct edit turns this job into plain tasks, which only schedulers, Dask and Ray can run.");
    drawWorkflow(file, *scenario, workload);
    if (scenario->recorded)
        caveat = tr("Once the imported workflow is edited directly, it is no longer compared with its recorded run.");
    for (const InlineWorkload* piece : workflowPieces(file, workload))
        for (const InlineTask& task : piece->tasks) {
            addItem(DraftKind::task, tasks_.size(), task.id);
            tasks_.push_back(&task);
        }
    tableRows = items.size();
    std::uint32_t layers = 0;
    const std::vector<std::uint32_t> layer = assignLayers(*graph_, layers);
    const bool folded = graph_->taskCount() > kMaxSingleTasks || graph_->edgeCount() > kMaxSingleEdges;
    layOutInColumns(diagram, folded ? drawGroups(layer, layers) : drawTasks(layer, layers));
    if (!folded) placeTasks();
    diagram.routeLines();
    addTotals(layers);
    properties = WorkflowProperties(*this, *graph_, tasks_).take();
}

std::pair<std::string, std::string> WorkflowDraft::endsOf(const DraftItem& connection) const {
    const EdgeId edge(connection.index);
    return {items[graph_->source(edge).index()].name, items[graph_->target(edge).index()].name};
}

bool WorkflowDraft::onlyMoves(const ScenarioFile& edited) const {
    return diagram.movable && withoutTaskPositions(edited, workload) == withoutTaskPositions(file, workload);
}

// Stated positions replace those of the layout. Every position then goes into `file`, so that an edit moves no other task.
void WorkflowDraft::placeTasks() {
    diagram.movable = true;
    const std::vector<InlineWorkload*> pieces = workflowPieces(file, workload);
    Diagram taken;
    std::vector<bool> isStated(tableRows);
    for (InlineWorkload* piece : pieces)
        for (const InlinePosition& position : std::exchange(piece->positions, {}))
            for (const std::uint32_t task : itemsNamed({{position.id}})) {
                DiagramBox& box = diagram.boxes[task];
                const QPointF corner(position.x, position.y);
                if (box.rect.topLeft() != corner)
                    ranges::erase_if(diagram.backdrops, [&](const DiagramBox& frame) { return frame.rect.intersects(box.rect); });
                box.rect = {corner, taskBoxSize(box)};
                isStated[task] = true;
                taken.boxes.push_back(box);
            }
    std::size_t next = 0;
    for (InlineWorkload* piece : pieces)
        for (const InlineTask& task : piece->tasks) {
            DiagramBox& box = diagram.boxes[next];
            if (!isStated[next++]) {
                box.rect.moveTopLeft(taken.freePlace(box.rect));
                taken.boxes.push_back(box);
            }
            piece->positions.push_back({task.id, box.rect.x(), box.rect.y()});
        }
}

BoxColumns WorkflowDraft::drawTasks(const std::vector<std::uint32_t>& layer, std::uint32_t layers) {
    for (std::size_t t = 0; t < tableRows; ++t) {
        diagram.boxes.push_back(taskBox(*graph_, TaskId(t)));
        items[t].box = t;
    }
    for (std::size_t e = 0; e < graph_->edgeCount(); ++e) {
        DiagramLine& line = diagram.lines.emplace_back(edgeArrow(*graph_, EdgeId(e)));
        line.items = {addItem(DraftKind::edge, e, edgeName(items[line.from].name, items[line.to].name))};
    }
    BoxColumns columns;
    for (const std::vector<TaskId>& tasks : orderLayers(*graph_, layer, layers, LayoutOptions().sweeps, nullptr)) {
        columns.emplace_back();
        for (const TaskId task : tasks) columns.back().push_back(task.index());
    }
    return columns;
}

BoxColumns WorkflowDraft::drawGroups(const std::vector<std::uint32_t>& layer, std::uint32_t layers) {
    const std::uint32_t depth = layers <= kMaxSingleLevels ? 1 : (layers + kLevelBands - 1) / kLevelBands;
    const bool byKind = graph_->kindCount() <= kMaxKindsApart;
    BoxColumns columns((layers + depth - 1) / depth);
    std::map<std::pair<std::uint32_t, std::size_t>, std::size_t> groups;
    std::vector<std::size_t> boxOf;
    for (std::uint32_t t = 0; t < tableRows; ++t) {
        const std::uint32_t band = layer[t] / depth;
        const KindId kind = graph_->kind(TaskId(t));
        const auto [group, isNew] = groups.try_emplace({band, byKind ? kind.index() : 0}, diagram.boxes.size());
        if (isNew) {
            const QString title = byKind ? shortName(graph_->kindName(kind)) : tr("from level %1").arg(band * depth + 1);
            diagram.boxes.push_back({.look = DiagramBox::Look::stack, .title = title});
            columns[band].push_back(group->second);
        }
        diagram.boxes[group->second].items.push_back(t);
        boxOf.push_back(group->second);
    }
    for (DiagramBox& box : diagram.boxes) {
        box.folded = box.items;
        box.details = {tr("%Ln task(s)", nullptr, static_cast<int>(box.items.size()))};
        if (box.items.size() == 1) box = taskBox(*graph_, TaskId(box.items.front()));
    }
    std::map<std::pair<std::size_t, std::size_t>, ItemList> bundles;
    for (std::size_t e = 0; e < graph_->edgeCount(); ++e) {
        const std::size_t from = graph_->source(EdgeId(e)).index(), to = graph_->target(EdgeId(e)).index();
        if (layer[from] / depth != layer[to] / depth)
            bundles[{boxOf[from], boxOf[to]}].push_back(addItem(DraftKind::edge, e, edgeName(items[from].name, items[to].name)));
    }
    for (auto& [ends, edges] : bundles) {
        const std::size_t count = edges.size();
        diagram.lines.push_back({DiagramLine::Look::arrow, ends.first, ends.second,
                                 count > 1 ? QStringLiteral("× ") + countText(count) : QString(),
                                 tr("%Ln edge(s)", nullptr, static_cast<int>(count)), 1.5, std::move(edges)});
    }
    diagram.omitted =
        depth == 1 ? tr("Tasks are grouped by level and kind; all are in the table.")
                   : tr("Each column groups %1 levels, without the edges among them; all tasks are in the table.").arg(depth);
    return columns;
}

void WorkflowDraft::addTotals(std::uint32_t layers) {
    double work = 0, seconds = 0, inputs = 0, outputs = 0;
    for (const InlineTask* task : tasks_) {
        if (task->runtimes.empty())
            work += task->work;
        else
            seconds += meanTaskRuntime(*task);
    }
    for (std::size_t d = 0; d < graph_->dataCount(); ++d)
        (graph_->producer(DataId(d)).valid() ? outputs : inputs) += graph_->dataBytes(DataId(d));
    diagram.title = listed({tr("%Ln task(s)", nullptr, static_cast<int>(tableRows)),
                            tr("%Ln edge(s)", nullptr, static_cast<int>(graph_->edgeCount()))});
    diagram.verdict = tr("no cycle; the longest chain has %n task(s)", nullptr, static_cast<int>(layers));
    if (work > 0) totals.emplace_back(tr("Work"), quantityText(work, Dimension::work));
    if (seconds > 0) totals.emplace_back(tr("Sum of mean runtimes"), secondsText(seconds));
    totals.emplace_back(tr("Inputs"), quantityText(inputs, Dimension::bytes));
    totals.emplace_back(tr("Written by tasks"), quantityText(outputs, Dimension::bytes));
}

}  // namespace loom
