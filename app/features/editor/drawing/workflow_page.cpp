#include "app/features/editor/drawing/workflow_page.h"

#include <utility>

#include <QAction>
#include <QComboBox>
#include <QFileInfo>

#include "app/features/editor/drawing/workflow_draft.h"
#include "app/features/editor/drawing/workload_panel.h"
#include "app/features/editor/editor_hooks.h"
#include "app/features/editor/edits/workflow_edits.h"
#include "app/frame/feature.h"
#include "app/frame/panel_bar.h"
#include "app/session/studio/studio.h"
#include "app/text/file_filters.h"
#include "app/text/text.h"
#include "core/scenario/own_system.h"
#include "core/workloads/registry.h"

namespace loom {

namespace {

EditResult addTaskAt(ScenarioFile& file, const Draft& draft, QPointF centre, const std::string& predecessor) {
    WorkflowEdits edits(file, draft.workload);
    EditResult made = edits.addTask(predecessor);
    const QPointF corner = cornerAround(draft, centre, taskBoxSize({}));
    if (made && (draft.diagram.movable || draft.items.empty())) edits.place({made->vertices.front(), corner.x(), corner.y()});
    return made;
}

// Puts each of `tasks` at `offset` from the box of its counterpart in `origins`.
void placeTasksBeside(WorkflowEdits& edits, const Draft& draft, const NameList& tasks, const ItemList& origins, QPointF offset) {
    for (std::size_t i = 0; draft.diagram.movable && i < origins.size(); ++i) {
        const QPointF corner = draft.diagram.boxes[draft.items[origins[i]].box].rect.topLeft() + offset;
        edits.place({tasks[i], corner.x(), corner.y()});
    }
}

}  // namespace

EditorSetup WorkflowPage::setup() {
    return {
        "workflow-drawing",
        "tasks",
        "workflow-changes",
        {{"select", tr("Select"), DiagramCanvas::Mode::select},
         {"task", tr("Task")},
         {"edge", tr("Edge"), DiagramCanvas::Mode::connect}},
        {{tr("Chain"), {"chain", {}}},
         {tr("Fork and join"), {"fork-join", {}}},
         {tr("Map and reduce"), {"map-reduce", {}}},
         {tr("Random layers"), {"layered", {}}},
         {tr("Montage"), {"montage", {}}}},
        tr("Double-click empty space: a task. Drag from a task's border to another: an edge; to empty space: a task that waits "
           "for it."),
        [](const FilePtr& source, std::size_t workload) -> DraftPtr { return std::make_shared<WorkflowDraft>(source, workload); },
        Document::blank(),
        "edges"};
}

WorkflowPage::WorkflowPage(Studio* studio)
    : EditorPage(studio, setup()),
      workloads_(new QComboBox),
      workloadField_(addToolField(tr("Workload"), workloads_)),
      nudges_(studio->newDrag()) {
    workloads_->setObjectName("editedWorkload");
    workloads_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    workloadField_->setVisible(false);
    addTool("tidyUpTasks", tr("Tidy up"), [this] { tidyUp(); });
    connect(canvas(), &DiagramCanvas::dropRequested, this, [this](QPointF offset) { moveTasks(offset, -1); });
    connect(canvas(), &DiagramCanvas::nudgeRequested, this, [this](QPointF offset) { moveTasks(offset, nudges_); });
    connect(canvas(), &DiagramCanvas::selectionChanged, this, [this, studio] { nudges_ = studio->newDrag(); });
    addPanel("templates", [this] { return makeTemplates(); });
    addWorkloadPanels();
    connect(workloads_, &QComboBox::activated, this, [this](int index) {
        flushParameters();
        canvas()->fitNextDiagram();
        queue().setWorkload(static_cast<std::size_t>(index));
    });
}

QWidget* WorkflowPage::makeTemplates() {
    std::vector<NamedSpec> presets = setup().starts;
    presets.insert(presets.end(), {{tr("Sort (a dataflow)"), {"sort", {}}},
                                   {tr("Word count (a dataflow)"), {"word-count", {}}},
                                   {tr("Join (a dataflow)"), {"join", {}}},
                                   {tr("Iterations on cached data (a dataflow)"), {"iterate", {}}},
                                   {tr("PageRank (a vertex job)"), {"pagerank", {}}},
                                   {tr("Breadth-first search (a vertex job)"), {"bfs", {}}},
                                   {tr("A collective (MPI)"), {"collective", {}}},
                                   {tr("Training of a transformer"), {"transformer", {}}},
                                   {tr("Data-parallel training"), {"training", {}}},
                                   {tr("Items for people to label"), {"labelling", {}}},
                                   {tr("Digits for a model and people"), {"digits", {}}}});
    templates_ = new SourcePanel(workloadRegistry(), tr("Template"), std::move(presets));
    connect(templates_, &SourcePanel::chosen, this, &WorkflowPage::startFrom);
    connect(templates_, &SourcePanel::fileRequested, this, [this] {
        chooseFile(openFilters(),
                   [this](const QString& path) { useWorkload(QFileInfo(path).fileName(), FileReference{path.toStdString()}); });
    });
    if (draft()) showSource();
    return templates_;
}

void WorkflowPage::addWorkloadPanels() {
    for (const EditorHooks& hooks : typedHooks<EditorHooks, features>()) {
        for (const WorkloadPanelInfo& info : hooks.workloadPanels) {
            addPanel(info.key, [this, make = info.make]() -> QWidget* {
                WorkloadPanel* panel = panels_.emplace_back(make(studio()));
                if (draft()) panel->showWorkload(*draft()->source, draft()->problem);
                return panel;
            });
            panelBar()->offer(info.key, false);
        }
    }
}

// A job with a system of its own has little to draw, so the page opens with what can be changed of it.
void WorkflowPage::showWorkloadPanels() {
    const ScenarioFile& shown = *draft()->source;
    const char* best = "templates";
    for (const EditorHooks& hooks : typedHooks<EditorHooks, features>()) {
        for (const WorkloadPanelInfo& info : hooks.workloadPanels) {
            const bool suits = info.suits(shown);
            if (suits) best = info.key;
            panelBar()->offer(info.key, suits || panelBar()->opened() == info.key);
        }
    }
    for (WorkloadPanel* panel : panels_) panel->showWorkload(shown, draft()->problem);
    const bool needsSystem = ownSystemOf(shown.workload) != nullptr;
    if (!std::exchange(neededSystem_, needsSystem) && needsSystem && panelBar()->opened().isEmpty()) panelBar()->open(best);
}

bool WorkflowPage::applyEdits() {
    for (WorkloadPanel* panel : panels_) panel->apply();
    return EditorPage::applyEdits();
}

void WorkflowPage::showSource() {
    showWorkloadPanels();
    const ScenarioFile& shown = *draft()->source;
    workloads_->clear();
    for (const WorkloadSpec& workload : shown.workloads) workloads_->addItem(shortName(workload.name));
    workloads_->setCurrentIndex(static_cast<int>(draft()->workload));
    workloadField_->setVisible(shown.workloads.size() > 1);
    if (templates_ == nullptr) return;
    const WorkloadSource& source = workloadSourceOf(shown, draft()->workload);
    const auto* spec = std::get_if<Spec>(&source);
    templates_->showSource(
        spec != nullptr ? std::optional(*spec) : std::nullopt,
        !draft()->whyFixed.isEmpty() ? draft()->whyFixed : SourcePanel::sentenceOf(spec, std::get_if<FileReference>(&source)));
}

void WorkflowPage::startFrom(const NamedSpec& start) { useWorkload(start.title, start.spec); }

void WorkflowPage::useWorkload(const QString& title, const WorkloadSource& source) {
    const auto change = [source](ScenarioFile& edited, const Draft& now, const NamedParts&) {
        const ScenarioFile before = edited;
        replaceWorkload(edited, now.workload, source);
        followWorkload(edited, before);
        return NamedParts{};
    };
    canvas()->select({});
    canvas()->fitNextDiagram();
    submit({.what = tr("workflow %1").arg(title), .change = change, .direct = false});
}

void WorkflowPage::place(const QString&, QPointF at, const ItemList&) {
    submit({tr("add a task"), {}, [at](ScenarioFile& edited, const Draft& now, const NamedParts&) {
                return addTaskAt(edited, now, at, {});
            }});
}

void WorkflowPage::connectItems(const ItemList& ends, QPointF at) {
    const QString from = draft()->titleOf({ends[0]});
    const QString what =
        ends.size() == 2 ? tr("connect %1 to %2").arg(from, draft()->titleOf({ends[1]})) : tr("add a task after %1").arg(from);
    submit({what, ends, [at](ScenarioFile& edited, const Draft& now, const NamedParts& parts) {
                return parts.vertices.size() == 2
                           ? WorkflowEdits(edited, now.workload).addEdge(parts.vertices[0], parts.vertices[1])
                           : addTaskAt(edited, now, at, parts.vertices[0]);
            }});
}

void WorkflowPage::moveTasks(QPointF offset, int mergeKey) {
    const auto change = [offset](ScenarioFile& edited, const Draft& now, const NamedParts& parts) {
        WorkflowEdits edits(edited, now.workload);
        placeTasksBeside(edits, now, parts.vertices, now.itemsNamed(parts), offset);
        return NamedParts{};
    };
    const ItemList tasks = selected(false);
    submit({.what = tr("move %1").arg(draft()->titleOf(tasks)), .subjects = tasks, .change = change, .mergeKey = mergeKey});
}

void WorkflowPage::tidyUp() {
    const auto change = [](ScenarioFile& edited, const Draft& now, const NamedParts&) {
        edited = withoutTaskPositions(std::move(edited), now.workload);
        return NamedParts{};
    };
    canvas()->fitNextDiagram();
    submit({.what = tr("tidy up"), .change = change, .direct = false});
}

DraftEdit::Change WorkflowPage::duplicating() const {
    return [](ScenarioFile& edited, const Draft& now, const NamedParts& parts) {
        WorkflowEdits edits(edited, now.workload);
        EditResult copies = edits.copy(parts.vertices);
        if (!copies || !now.diagram.movable) return copies;
        const ItemList originals = now.itemsNamed(parts);
        QRectF bounds;
        for (const std::uint32_t item : originals) bounds |= now.diagram.boxes[now.items[item].box].rect;
        const QPointF corner = now.diagram.freePlace(bounds.translated(0, bounds.height() + 2 * kDiagramGrid));
        placeTasksBeside(edits, now, copies->vertices, originals, corner - bounds.topLeft());
        return copies;
    };
}

DraftEdit::Change WorkflowPage::pasting(const CopiedParts& copied) const {
    return [copied](ScenarioFile& edited, const Draft& now, const NamedParts&) {
        const QRectF bounds = copied.bounds();
        return WorkflowEdits(edited, now.workload)
            .insert(copied.from->file, copied.from->workload, copied.parts.vertices,
                    now.diagram.freePlace(bounds) - bounds.topLeft());
    };
}

DraftEdit::Change WorkflowPage::deleting() const {
    return [](ScenarioFile& edited, const Draft& now, const NamedParts& parts) {
        return WorkflowEdits(edited, now.workload).remove(parts);
    };
}

}  // namespace loom
