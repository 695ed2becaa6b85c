// The curves, metrics and tables of any system.
#include "app/features/lessons/lesson_hooks.h"
#include "app/features/lessons/session/lesson_player.h"
#include "app/features/lessons/session/lesson_stage.h"
#include "app/features/systems/stage_rows.h"
#include "app/features/systems/system_curves.h"
#include "app/features/systems/system_figures_panel.h"
#include "app/features/systems/system_tables_panel.h"
#include "app/frame/feature.h"
#include "app/frame/view_hooks.h"
#include "app/pages/watch/watch_page.h"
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

QWidget* makeSystemTables(Studio& studio) {
    auto* panel = new SystemTablesPanel(&studio);
    return ViewHooks::attach(panel, {.finish = [panel] { panel->finishReading(); }});
}

void extendWatchForSystems(WatchPage& page, QObject* /*owner*/) {
    qobject_cast<SystemCurves*>(page.view("system"))->standAbove(page.timeline()->canvas());
}

std::unique_ptr<StageBand> makeStageRows(const ScheduleIndex& index, bool isOpen, std::uint8_t firstLook, TimeOutline& outline) {
    return std::make_unique<StageRows>(index, isOpen, firstLook, outline);
}

}  // namespace

Feature systemsFeature() {
    Feature feature;
    feature.extendWatch = extendWatchForSystems;
    feature.makeStageBand = makeStageRows;
    feature.addParts("watch", {
                                  {.key = "system",
                                   .english = QT_TRANSLATE_NOOP("Views", "Curves of the system"),
                                   .kind = ViewKind::figure,
                                   .make = makeSystemCurves,
                                   .manual = "how-to/run-a-system.md"},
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
    };
    feature.of<LessonHooks>().views = {
        {.key = "system", .sight = LessonSight::begun, .height = 5, .make = makeSystemCurvesInLesson},
    };
    return feature;
}

}  // namespace loom
