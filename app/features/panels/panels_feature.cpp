// The collapsible panels of Watch that analyse or vary a run of any kind.
#include <QAbstractButton>

#include "app/features/panels/bill_panel.h"
#include "app/features/panels/charts_panel.h"
#include "app/features/panels/costs_panel.h"
#include "app/features/panels/log_panel.h"
#include "app/features/panels/scenario_panel.h"
#include "app/features/panels/tables_panel.h"
#include "app/features/panels/whatif_panel.h"
#include "app/frame/view_hooks.h"
#include "app/pages/general/general_rows.h"
#include "app/pages/watch/watch_page.h"
#include "app/session/studio/studio.h"
#include "app/text/job_traits.h"

namespace loom {

namespace {

QWidget* makeCostsPanel(Studio& studio) {
    auto* panel = new CostsPanel(&studio);
    return ViewHooks::attach(panel, {.finish = [panel] { panel->finishReading(); }});
}

QWidget* makeScenarioPanel(Studio& studio) {
    auto* panel = new ScenarioPanel(&studio);
    QObject::connect(panel, &ScenarioPanel::editRequested, &studio, &Studio::viewWanted);
    return panel;
}

// The status line of the picture says at which event the cursor stands.
void poseEventLog(Page& page, Studio& /*studio*/) {
    page.window()->findChild<QAbstractButton*>("statusDetails")->setChecked(true);
}

void addFoldedFigures(Feature& feature) {
    constexpr ViewKind figure = ViewKind::figure;
    constexpr ViewSlot fold = ViewSlot::fold;
    feature.addParts("watch",
                     {
                         {.key = "charts",
                          .english = QT_TRANSLATE_NOOP("Views", "Charts"),
                          .kind = figure,
                          .slot = fold,
                          .make = makeWithStudio<ChartsPanel>,
                          .isRelevant = [](Studio&, const Scenario& scenario) { return jobTraitsOf(scenario).hasThroughput; },
                          .shortcut = "Alt+6",
                          .after = "inspector"},
                         {.key = "bill",
                          .english = QT_TRANSLATE_NOOP("Views", "Bill"),
                          .kind = figure,
                          .slot = fold,
                          .make = makeWithStudio<BillPanel>,
                          .isRelevant = [](Studio& studio, const Scenario&) { return studio.digest() && studio.digest()->bill; },
                          .manual = "explanations/cost-and-energy.md",
                          .after = "inspector"},
                         {.key = "costs",
                          .english = QT_TRANSLATE_NOOP("Views", "What failures cost"),
                          .kind = figure,
                          .slot = fold,
                          .make = makeCostsPanel,
                          .isRelevant =
                              [](Studio& studio, const Scenario& scenario) {
                                  return isJudgedByTasks(studio, scenario) && !scenario.file.failures.empty();
                              },
                          .manual = "explanations/recovery.md",
                          .after = "inspector"},
                     });
}

}  // namespace

// This feature is the last with views in features.txt, so that its panels follow those of the others.
Feature panelsFeature() {
    Feature feature;
    addFoldedFigures(feature);
    constexpr ViewSlot fold = ViewSlot::fold;
    feature.addParts(
        "watch",
        {
            {.key = "tables",
             .english = QT_TRANSLATE_NOOP("Views", "Numbers"),
             .slot = fold,
             .make = [](Studio& studio) -> QWidget* { return new TablesPanel(&studio.view()); },
             .isRelevant = [](Studio& studio,
                              const Scenario& scenario) { return isJudgedByTasks(studio, scenario) || scenario.hasStore; },
             .shortcut = "Alt+7",
             .offersFaults = true},
            {.key = "log",
             .english = QT_TRANSLATE_NOOP("Views", "Event log"),
             .slot = fold,
             .make = [](Studio& studio) -> QWidget* { return new LogPanel(&studio.view()); },
             .pose = poseEventLog,
             .shortcut = "Alt+8",
             .offersFaults = true},
            {.key = "what-if",
             .english = QT_TRANSLATE_NOOP("Views", "What if"),
             .slot = fold,
             .make = makeWithStudio<WhatIfPanel>,
             .shortcut = "Alt+9"},
            {.key = "summary",
             .english = QT_TRANSLATE_NOOP("Views", "Scenario"),
             .slot = fold,
             .make = makeScenarioPanel,
             .after = "runs"},
        });
    return feature;
}

}  // namespace loom
