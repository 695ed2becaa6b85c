// The pages that every scenario has, with the parts that they make themselves.
#include <QCoreApplication>
#include <QMenu>

#include "app/features/list.h"
#include "app/pages/answers/answers_page.h"
#include "app/features/editor/build/failures_page.h"
#include "app/features/editor/build/operation_page.h"
#include "app/features/editor/build/scheduler_page.h"
#include "app/features/editor/build/text_page.h"
#include "app/features/editor/drawing/cluster_page.h"
#include "app/features/editor/drawing/workflow_page.h"
#include "app/features/lessons/page/lesson_page.h"
#include "app/features/planning/plan_page.h"
#include "app/features/lessons/page/course_page.h"
#include "app/pages/start/start_page.h"
#include "app/features/studies/tournament_page.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/studio/studio.h"
#include "app/views/canvas/fault_menu.h"
#include "app/features/editor/drawing/diagram_canvas.h"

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
                     panelRow("workflow-changes", QT_TRANSLATE_NOOP("Views", "Changes")),
                     panelRow("templates", QT_TRANSLATE_NOOP("Views", "Template and parameters"))});
    feature.addPage(MainTab::build,
                    {.key = "failures",
                     .english = QT_TRANSLATE_NOOP("Views", "Failures"),
                     .make = makeWithStudio<FailuresPage>,
                     .manual = "how-to/inject-failures.md"},
                    {panelRow("safeguards", QT_TRANSLATE_NOOP("Views", "Retries, replication, checkpoints, detection")),
                     panelRow("store", QT_TRANSLATE_NOOP("Views", "Data storage")),
                     figureRow("failure-timeline", QT_TRANSLATE_NOOP("Views", "Effects of failures")),
                     panelRow("failure-changes", QT_TRANSLATE_NOOP("Views", "Changes"))});
    feature.addPage(MainTab::build,
                    {.key = "scheduler",
                     .english = QT_TRANSLATE_NOOP("Views", "Scheduler"),
                     .make = makeWithStudio<SchedulerPage>,
                     .shortcut = "Ctrl+H",
                     .manual = "explanations/scheduling.md"},
                    {{.key = "script", .english = QT_TRANSLATE_NOOP("Views", "Scheduler script in Lua"), .pose = poseScript},
                     panelRow("scheduler-changes", QT_TRANSLATE_NOOP("Views", "Changes"))});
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

Feature generalPages() {
    Feature feature;
    feature.addPage(MainTab::start, {.key = "start",
                                     .english = QT_TRANSLATE_NOOP("Views", "Start"),
                                     .make = makeWithStudio<StartPage>,
                                     .needsDocument = false,
                                     .manual = "index.md"});
    feature.addPage(MainTab::start, {.key = "course",
                                     .english = QT_TRANSLATE_NOOP("Views", "All lessons"),
                                     .make = makeWithStudio<CoursePage>,
                                     .needsDocument = false,
                                     .manual = "how-to/give-a-lesson.md"});
    addBuildPages(feature);
    feature.addPage(MainTab::watch, {.key = "watch",
                                     .english = QT_TRANSLATE_NOOP("Views", "Watch"),
                                     .make = makeWithStudio<WatchPage>,
                                     .manual = "how-to/use-the-window.md"});
    feature.addPage(MainTab::watch,
                    {.key = "lesson",
                     .english = QT_TRANSLATE_NOOP("Views", "Lesson"),
                     .make = makeWithStudio<LessonPage>,
                     .needsDocument = false,
                     .manual = "how-to/give-a-lesson.md"},
                    {panelRow("lesson-text", QT_TRANSLATE_NOOP("Views", "Text of the lesson")),
                     panelRow("lesson-runs", QT_TRANSLATE_NOOP("Views", "Runs of the lesson"))});
    feature.addPage(MainTab::answers,
                    {.key = "answers",
                     .english = QT_TRANSLATE_NOOP("Views", "Three answers"),
                     .make = makeWithStudio<AnswersPage>,
                     .manual = "how-to/run-for-real.md"},
                    {figureRow("answer-bars", QT_TRANSLATE_NOOP("Views", "Formula, simulation and real run")),
                     figureRow("real-schedule", QT_TRANSLATE_NOOP("Views", "Schedule of the real run")),
                     figureRow("images", QT_TRANSLATE_NOOP("Views", "Recognised images")),
                     panelRow("same-job", QT_TRANSLATE_NOOP("Views", "Why the job is the same")),
                     panelRow("left-out", QT_TRANSLATE_NOOP("Views", "Limitations")),
                     panelRow("answer-numbers", QT_TRANSLATE_NOOP("Views", "Answers in numbers")),
                     panelRow("laws", QT_TRANSLATE_NOOP("Views", "Other formulas"))});
    feature.addPage(MainTab::answers,
                    {.key = "tournament",
                     .english = QT_TRANSLATE_NOOP("Views", "Best scheduler"),
                     .make = makeWithStudio<TournamentPage>,
                     .manual = "explanations/tournaments.md"},
                    {figureRow("tournament-ranks", QT_TRANSLATE_NOOP("Views", "Ranks of schedulers")),
                     figureRow("tournament-cases", QT_TRANSLATE_NOOP("Views", "Who wins where")),
                     panelRow("tournament-table", QT_TRANSLATE_NOOP("Views", "Table of ranks")),
                     panelRow("tournament-runs", QT_TRANSLATE_NOOP("Views", "All runs")),
                     panelRow("tournament-citation", QT_TRANSLATE_NOOP("Views", "Citation and method"))});
    feature.addPage(MainTab::plan,
                    {.key = "plan",
                     .english = QT_TRANSLATE_NOOP("Views", "How large a cluster?"),
                     .make = makeWithStudio<PlanPage>,
                     .manual = "how-to/plan-a-cluster.md"},
                    {figureRow("plan-chart", QT_TRANSLATE_NOOP("Views", "When the job is done")),
                     figureRow("plan-heat-map", QT_TRANSLATE_NOOP("Views", "Heat map")),
                     figureRow("plan-frontier", QT_TRANSLATE_NOOP("Views", "Cost against time")),
                     figureRow("plan-report", QT_TRANSLATE_NOOP("Views", "One-page summary")),
                     panelRow("plan-table", QT_TRANSLATE_NOOP("Views", "Table")),
                     panelRow("plan-assumptions", QT_TRANSLATE_NOOP("Views", "Sensitivity")),
                     panelRow("plan-rates", QT_TRANSLATE_NOOP("Views", "Other failure rates")),
                     panelRow("plan-links", QT_TRANSLATE_NOOP("Views", "Other links")),
                     panelRow("plan-command", QT_TRANSLATE_NOOP("Views", "Command line"))});
    return feature;
}

}  // namespace loom
