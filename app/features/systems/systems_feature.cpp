// The curves, metrics and tables of any system, and the graph of a vertex job.
#include "app/features/list.h"
#include "app/features/pregel/frontier_view.h"
#include "app/features/systems/system_curves.h"
#include "app/features/systems/system_figures_panel.h"
#include "app/features/systems/system_tables_panel.h"
#include "app/frame/view_hooks.h"
#include "app/pages/watch/watch_page.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/session/studio/studio.h"
#include "app/views/timeline/timeline_view.h"

namespace loom {

namespace {

QWidget* makeSystemCurves(Studio& studio) {
    auto* view = new SystemCurves(&studio);
    return ViewHooks::attach(view, {.isBusy = [view] { return view->reading(); }, .finish = [view] { view->finishRendering(); }});
}

QWidget* makeSystemCurvesInLesson(LessonPlayer& player) {
    auto* curves = static_cast<SystemCurves*>(makeSystemCurves(player.stage().studio()));
    FigureOptions options;
    options["curves"] = player.stop()->curves.join(u',');
    curves->setFigureOptions(options);
    return curves;
}

QWidget* makeFrontierView(Studio& studio) {
    auto* view = new FrontierView(&studio.view());
    return ViewHooks::attach(view, {.finish = [view] { view->finishRendering(); }, .fit = [view] { view->fit(); }});
}

QWidget* makeSystemTables(Studio& studio) {
    auto* panel = new SystemTablesPanel(&studio);
    return ViewHooks::attach(panel, {.finish = [panel] { panel->finishReading(); }});
}

void extendWatchForSystems(WatchPage& page, QObject* /*owner*/) {
    qobject_cast<SystemCurves*>(page.view("system"))->standAbove(page.timeline()->canvas());
}

}  // namespace

Feature systemsFeature() {
    Feature feature{.extendWatch = extendWatchForSystems};
    feature.addParts("watch", {
                                  {.key = "system",
                                   .english = QT_TRANSLATE_NOOP("Views", "Curves of the system"),
                                   .kind = ViewKind::figure,
                                   .make = makeSystemCurves,
                                   .manual = "how-to/run-a-system.md"},
                                  {.key = "frontier",
                                   .english = QT_TRANSLATE_NOOP("Views", "Graph and frontier"),
                                   .kind = ViewKind::figure,
                                   .make = makeFrontierView,
                                   .manual = "explanations/pregel.md"},
                                  {.key = "system-figures",
                                   .english = QT_TRANSLATE_NOOP("Views", "System metrics"),
                                   .make = makeWithStudio<SystemFiguresPanel>},
                                  {.key = "system-tables",
                                   .english = QT_TRANSLATE_NOOP("Views", "Stages and tables"),
                                   .slot = ViewSlot::fold,
                                   .make = makeSystemTables},
                              });
    constexpr WhenFolded yields = WhenFolded::yieldsToInspector;
    feature.scenes = {
        {.key = "system",
         .english = QT_TRANSLATE_NOOP("Views", "System"),
         .main = {{"system", 5400}, {"timeline"}},
         .side = {{"frontier", 5000, yields}, {"system-figures", 4500, yields}, {"inspector"}, {"cluster"}},
         .opensWith = [](const Scenario& scenario) { return scenario.system != nullptr; },
         .focus = "timeline"},
        {.key = "frontier",
         .english = QT_TRANSLATE_NOOP("Views", "Graph"),
         .main = {{"frontier", 8000}, {"timeline"}},
         .side = {{"inspector"}, {"cluster"}}},
    };
    feature.lessonViews = {
        {.key = "system", .sight = LessonSight::begun, .height = 5, .make = makeSystemCurvesInLesson},
        {.key = "frontier", .height = 5},
    };
    return feature;
}

}  // namespace loom
