// The pages of the tab Build, and the editor of a scheduler.
#include <QMenu>

#include "app/features/editor/build/failures_page.h"
#include "app/features/editor/build/operation_page.h"
#include "app/features/editor/build/scheduler_page.h"
#include "app/features/editor/build/text_page.h"
#include "app/features/editor/drawing/cluster_page.h"
#include "app/features/editor/drawing/diagram_canvas.h"
#include "app/features/editor/drawing/workflow_page.h"
#include "app/features/editor/editor_commands.h"
#include "app/features/editor/script/scheduler_editor.h"
#include "app/frame/feature.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/studio/studio.h"
#include "app/views/canvas/fault_menu.h"
#include "app/window/window_parts.h"

namespace loom {

namespace {

// Adds a menu of faults to an editor's drawing. A fault is injected at Watch's cursor, and Watch shows the forked run.
QWidget* withFaultsInDrawing(Page* page, Studio* studio, bool ofTasks) {
    auto* drawing = page->findChild<DiagramCanvas*>();
    QObject::connect(drawing, &DiagramCanvas::menuFilled, page, [page, studio, ofTasks](QMenu* menu, const QStringList& names) {
        ViewState& view = studio->view();
        if (!view.run() || studio->simulated() == nullptr || (ofTasks && names.size() > 1)) return;
        const TaskId task = view.run()->scenario->graph->find(names.front().toStdString()).value_or(TaskId::none());
        auto* faults = new QMenu(WatchPage::tr("Break…"), menu);
        addFaultActions(*faults, view, ofTasks ? faultTargetOf(view, task) : faultTargetNamed(view, names));
        if (!faults->isEmpty()) menu->addMenu(faults);
        QObject::connect(faults, &QMenu::triggered, page, [page] { emit page->viewRequested("watch"); });
    });
    return page;
}

QWidget* makeClusterPage(Studio& studio) { return withFaultsInDrawing(new ClusterPage(&studio), &studio, false); }
QWidget* makeWorkflowPage(Studio& studio) { return withFaultsInDrawing(new WorkflowPage(&studio), &studio, true); }

void poseScript(Page& /*page*/, Studio& studio) {
    if (studio.script().empty()) studio.script().start(ScriptFile::templateText(QStringLiteral("heft")), {});
}

void addBuildPages(Feature& feature) {
    feature.addPage(MainTab::build,
                    {.key = "build",
                     .english = QT_TRANSLATE_NOOP("Views", "Cluster"),
                     .make = makeClusterPage,
                     .shortcut = "Ctrl+P",
                     .manual = "how-to/draw-a-scenario.md"},
                    {figureRow("cluster-drawing", QT_TRANSLATE_NOOP("Views", "Drawing of the cluster")),
                     panelRow("nodes", QT_TRANSLATE_NOOP("Views", "Table of nodes")),
                     panelRow("cluster-changes", QT_TRANSLATE_NOOP("Views", "Changes")),
                     panelRow("shapes", QT_TRANSLATE_NOOP("Views", "Shape and parameters")),
                     panelRow("models", QT_TRANSLATE_NOOP("Views", "Network and compute model"))});
    feature.addPage(MainTab::build,
                    {.key = "workflow",
                     .english = QT_TRANSLATE_NOOP("Views", "Workflow"),
                     .make = makeWorkflowPage,
                     .manual = "how-to/draw-a-scenario.md"},
                    {figureRow("workflow-drawing", QT_TRANSLATE_NOOP("Views", "Drawing of the workflow")),
                     panelRow("tasks", QT_TRANSLATE_NOOP("Views", "Table of tasks")),
                     panelRow("edges", QT_TRANSLATE_NOOP("Views", "Table of edges")),
                     panelRow("workflow-changes", QT_TRANSLATE_NOOP("Views", "Changes")),
                     panelRow("templates", QT_TRANSLATE_NOOP("Views", "Template and parameters"))});
    feature.addPage(MainTab::build,
                    {.key = "failures",
                     .english = QT_TRANSLATE_NOOP("Views", "Failures"),
                     .make = makeWithStudio<FailuresPage>,
                     .manual = "how-to/inject-failures.md"},
                    {panelRow("safeguards", QT_TRANSLATE_NOOP("Views", "Retries, replication, checkpoints, detection")),
                     figureRow("failure-timeline", QT_TRANSLATE_NOOP("Views", "Effects of failures")),
                     panelRow("failure-changes", QT_TRANSLATE_NOOP("Views", "Changes"))});
    feature.addPage(MainTab::build,
                    {.key = "scheduler",
                     .english = QT_TRANSLATE_NOOP("Views", "Scheduler"),
                     .make = makeWithStudio<SchedulerPage>,
                     .shortcut = "Ctrl+H",
                     .manual = "explanations/scheduling.md"},
                    {panelRow("scheduler-changes", QT_TRANSLATE_NOOP("Views", "Changes"))});
    feature.addPage(MainTab::build,
                    {.key = "operation",
                     .english = QT_TRANSLATE_NOOP("Views", "Operation"),
                     .make = makeWithStudio<OperationPage>,
                     .manual = "explanations/autoscaling.md"},
                    {panelRow("operation-changes", QT_TRANSLATE_NOOP("Views", "Changes"))});
    feature.addPage(MainTab::build,
                    {.key = "text",
                     .english = QT_TRANSLATE_NOOP("Views", "Text"),
                     .make = makeWithStudio<TextPage>,
                     .manual = "how-to/write-a-scenario.md"},
                    {panelRow("text-changes", QT_TRANSLATE_NOOP("Views", "Changes"))});
}

}  // namespace

Feature editorFeature() {
    Feature feature;
    addBuildPages(feature);
    feature.addParts("comparison", {{.key = "script",
                                     .english = QT_TRANSLATE_NOOP("Views", "Scheduler script in Lua"),
                                     .make = makeWithStudio<SchedulerEditor>,
                                     .pose = poseScript,
                                     .manual = "how-to/write-a-scheduler.md"}});
    feature.addFiles = [](Listing<FeatureFiles>& files) { files.add("program", {{"script", EditorCommands::openFiles}}); };
    feature.extendWindow = [](WindowParts& parts) { new EditorCommands(parts.navigator, parts.saver, parts.opener); };
    feature.questions = {{.key = "script", .english = QT_TRANSLATE_NOOP("Views", "Write a scheduler"), .door = "compare"}};
    return feature;
}

}  // namespace loom
