// The views and scenes of Watch that belong to no one kind of run.
#include "app/frame/view_hooks.h"
#include "app/pages/general/general_rows.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/document/examples.h"
#include "app/session/studio/studio.h"
#include "app/text/job_traits.h"
#include "app/views/cluster/cluster_view.h"
#include "app/views/cluster/network_view.h"
#include "app/views/dag/dag_view.h"
#include "app/views/inspector/inspector_panel.h"
#include "app/views/runs/runs_panel.h"
#include "app/views/scenario/example_hints.h"
#include "app/views/timeline/timeline_view.h"
#include "core/systems/system.h"

namespace loom {

namespace {

QWidget* makeTimelineView(Studio& studio) {
    auto* view = new TimelineView(&studio.view());
    QObject::connect(view, &TimelineView::crashMoved, &studio.faults(), &FaultEditor::moveCrash);
    QObject::connect(&studio.display(), &RunDisplay::reasonsChanged, view,
                     [view, &studio] { view->canvas()->setReasons(studio.display().reasons()); });
    return ViewHooks::attach(view, {.isBusy = [view] { return view->canvas()->readingRows(); },
                                    .finish = [view] { view->finishRendering(); },
                                    .fit = [view] { view->fit(); }});
}

QWidget* makeGraphView(Studio& studio) {
    auto* view = new DagView(&studio.view());
    return ViewHooks::attach(view, {.finish = [view] { view->finishRendering(); }, .fit = [view] { view->fit(); }});
}

template <class View>
QWidget* makeClusterView(Studio& studio) {
    return new View(&studio.view(), &studio.network());
}

bool runsTasks(Studio& /*studio*/, const Scenario& scenario) { return scenario.graph->taskCount() > 0; }

bool runsTasksOrStores(Studio& studio, const Scenario& scenario) { return runsTasks(studio, scenario) || scenario.hasStore; }

// The network view shows transfers of data. Messages of programs and answers of people load no link.
bool movesData(Studio& /*studio*/, const Scenario& scenario) {
    if (scenario.hasStore) return true;
    if (scenario.system) return jobTraitsOf(scenario).movesData;
    return scenario.graph->edgeCount() > 0 || scenario.graph->dataCount() > 0;
}

// Without edges the graph is still a board of the tasks' states, but jobs and systems have better views for that.
bool hasGraphToShow(Studio& /*studio*/, const Scenario& scenario) {
    return scenario.graph->edgeCount() > 0 || (!scenario.system && !isOfJobs(scenario));
}

void addViewsOfScenes(Feature& feature) {
    constexpr ViewKind figure = ViewKind::figure;
    feature.addParts("watch", {
                                  {.key = "timeline",
                                   .english = QT_TRANSLATE_NOOP("Views", "Timeline"),
                                   .kind = figure,
                                   .make = makeTimelineView,
                                   .isRelevant = runsTasksOrStores,
                                   .shortcut = "Alt+1"},
                                  {.key = "graph",
                                   .english = QT_TRANSLATE_NOOP("Views", "Task graph"),
                                   .kind = figure,
                                   .slot = ViewSlot::sceneOrFold,
                                   .make = makeGraphView,
                                   .isRelevant = hasGraphToShow,
                                   .shortcut = "Alt+2"},
                                  {.key = "cluster",
                                   .english = QT_TRANSLATE_NOOP("Views", "Cluster"),
                                   .kind = figure,
                                   .make = makeClusterView<ClusterView>},
                                  {.key = "network",
                                   .english = QT_TRANSLATE_NOOP("Views", "Network"),
                                   .kind = figure,
                                   .make = makeClusterView<NetworkView>,
                                   .isRelevant = movesData,
                                   .pose = [](Page& page, Studio&) { static_cast<WatchPage&>(page).selectBusiestLink(); },
                                   .shortcut = "Alt+3",
                                   .manual = "explanations/networks.md"},
                                  {.key = "inspector",
                                   .english = QT_TRANSLATE_NOOP("Views", "Inspector"),
                                   .make = makeWithStudio<InspectorPanel>,
                                   .shortcut = "Alt+5"},
                              });
}

QString refuseHints(Studio& studio) {
    return exampleHints(exampleOf(studio.document())).isEmpty()
               ? viewText(QT_TRANSLATE_NOOP("Views", "Only the examples come with hints."))
               : QString();
}

}  // namespace

bool isJudgedByTasks(Studio& studio, const Scenario& scenario) {
    return runsTasks(studio, scenario) && jobTraitsOf(scenario).isJudgedByTasks;
}

std::vector<ViewPlace> usualSideColumn() {
    return {{"inspector", 5000}, {"cluster", 2500}, {"queue", 2300, WhenFolded::joinsInspector}};
}

SceneInfo clusterScene(bool (*opensWith)(const Scenario&)) {
    const std::vector<ViewPlace> side = usualSideColumn();
    return {.key = "cluster",
            .english = QT_TRANSLATE_NOOP("Views", "Cluster"),
            .main = {{"cluster", 7000}, {"timeline"}},
            .side = {side.front(), side.back()},
            .opensWith = opensWith,
            .focus = opensWith != nullptr ? "timeline" : nullptr,
            .foldsSide = true};
}

Feature generalRunViews() {
    Feature feature;
    addViewsOfScenes(feature);
    const std::vector<ViewPlace> side = usualSideColumn();
    feature.scenes = {
        {.key = "timeline",
         .english = QT_TRANSLATE_NOOP("Views", "Schedule"),
         .main = {{"graph", 2400}, {"timeline", 6000}},
         .side = side,
         .opensWith = [](const Scenario&) { return true; }},
        clusterScene(),
        {.key = "network",
         .english = QT_TRANSLATE_NOOP("Views", "Network"),
         .main = {{"network", 8000}, {"timeline"}},
         .side = {side.front(), side.back()}},
    };
    return feature;
}

// These panels come last in the bar, after those of the features.
Feature generalRunPanels() {
    Feature feature;
    constexpr ViewSlot fold = ViewSlot::fold;
    feature.addParts("watch", {
                                  {.key = "runs",
                                   .english = QT_TRANSLATE_NOOP("Views", "Runs"),
                                   .slot = fold,
                                   .make = makeWithStudio<RunsPanel>,
                                   .shortcut = "Alt+0"},
                                  {.key = "hints",
                                   .english = QT_TRANSLATE_NOOP("Views", "Things to try"),
                                   .slot = fold,
                                   .make = [](Studio& studio) { return makeExampleHints(&studio.document()); },
                                   .refusal = refuseHints},
                              });
    return feature;
}

}  // namespace loom
