#include "app/features/studies/compare/comparison_rows.h"

#include <algorithm>
#include <optional>

#include <QMenu>

#include "app/features/formats/export_hooks.h"
#include "app/features/formats/figure_inputs.h"
#include "app/features/studies/adversary_dialog.h"
#include "app/features/studies/compare/compare_page.h"
#include "app/features/studies/compare/comparison.h"
#include "app/features/studies/compare/gap_panel.h"
#include "app/features/studies/compare/suggested_schedulers.h"
#include "app/frame/page_stack.h"
#include "app/pages/watch/scenes.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/window/main_window.h"
#include "app/window/picture.h"
#include "app/window/window_menus.h"
#include "core/systems/system.h"
#include "sim/features/schedulers/lua_scheduler.h"

namespace loom {

namespace {

class CompareCommands : public WindowExtension {
public:
    using WindowExtension::WindowExtension;

    void addActions(MenuSection section, WindowMenus& menus, QMenu* menu) override {
        if (section == MenuSection::run) fillMenu(menus, menu->addMenu(WatchCommands::tr("C&ompare")));
    }

private:
    void fillMenu(WindowMenus& menus, QMenu* menu);
    void showAdversary() {
        if (raiseDialog<AdversaryDialog>()) return;
        auto* dialog = new AdversaryDialog(&studio_, navigator_.window());
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        dialog->show();
    }
};

void CompareCommands::fillMenu(WindowMenus& menus, QMenu* menu) {
    Comparison* comparison = &studio_.part<Comparison>();
    const auto page = [this] {
        if (&navigator_.pages().current() != findView("comparison")) navigator_.showView("compare");
        return qobject_cast<ComparePage*>(&navigator_.page());
    };
    QAction* link = menus.watch().addWatchAction(menu, "linkPanes", WatchCommands::tr("&Link the panes"), {Qt::Key_L},
                                                 [comparison] { comparison->setLinked(!comparison->linked()); });
    checkBy(menu, link, [comparison] { return comparison->linked(); });
    menus.watch().addWatchAction(menu, "nextParting", WatchCommands::tr("&Next reason for the difference"), {Qt::Key_N},
                                 [page] { page()->gap().step(1); });
    menus.watch().addWatchAction(menu, "previousParting", WatchCommands::tr("&Previous reason for the difference"),
                                 {Qt::SHIFT | Qt::Key_N}, [page] { page()->gap().step(-1); });
    menus.watch().addWatchAction(menu, "adversary", WatchCommands::tr("&Worst instance for a scheduler…"),
                                 {Qt::CTRL | Qt::SHIFT | Qt::Key_A}, [this] { showAdversary(); });
}

bool describeComparedPanes(Studio& studio, FigureOrder& order, FigureFiles& beside) {
    if (!order.key.startsWith("compare")) return false;
    const Comparison& comparison = studio.part<Comparison>();
    for (const auto& side : comparison.sides()) {
        const QString letter = Comparison::letterOf(static_cast<std::size_t>(order.panes.size()));
        if (side->isChoice())
            order.panes << FigurePane{toQString(side->scheduler.text()), {}};
        else if (side->run)
            order.panes << FigurePane{comparison.nameOf(*side), beside.addRun(letter, side->run)};
    }
    return true;
}

std::optional<Error> showOrderedPanes(MainWindow& window, const FigureOrder& order) {
    static_assert(FigureOrder::kMostPanes == Comparison::kMost);
    if (order.panes.isEmpty()) return std::nullopt;
    Studio& studio = window.studio();
    Comparison& comparison = studio.part<Comparison>();
    if (comparison.sides().empty()) return failure("--compare needs a scenario");
    std::vector<CompareEntrant> entrants;
    for (const FigurePane& pane : order.panes) {
        if (pane.file.isEmpty()) {
            const Result<Spec> choice = readChoice(pane.name.trimmed());
            if (!choice) return failure("--compare: %1", {choice.error().message()});
            entrants.push_back({*choice});
        } else {
            const Result<int> serial = addSavedRun(studio, pane.file);
            if (!serial) return serial.error();
            entrants.push_back({.serial = *serial, .name = pane.name});
        }
    }
    if (entrants.size() == 1 && comparison.sides().size() > 1)
        entrants.push_back(*comparison.sides()[comparison.placeOf(entrants[0].scheduler) == 1 ? 0 : 1]);
    comparison.showOnly(entrants);
    awaitPage(window);
    for (const auto& side : comparison.sides())
        if (!side->run && !side->wrong.isEmpty() && !side->isRefused())
            return failure("--compare: %1", {side->wrong.toStdString()});
    return std::nullopt;
}

}  // namespace

void addComparisonRows(Feature& feature) {
    feature.addPage(MainTab::compare,
                    {.key = "comparison",
                     .english = QT_TRANSLATE_NOOP("Views", "Compare"),
                     .make = makeWithStudio<ComparePage>,
                     .playsRun = true,
                     .manual = "tutorials/compare-schedulers.md"},
                    {{.key = "compare",
                      .english = QT_TRANSLATE_NOOP("Views", "Schedules"),
                      .kind = ViewKind::figure,
                      .pose = [](Page&, Studio& studio) { studio.view().select({}); },
                      .shortcut = "Alt+4"},
                     figureRow("compare-ranking", QT_TRANSLATE_NOOP("Views", "Ranking of schedulers")),
                     figureRow("compare-why", QT_TRANSLATE_NOOP("Views", "Why one scheduler loses")),
                     {.key = "compare-distribution",
                      .english = QT_TRANSLATE_NOOP("Views", "Distribution over the jobs"),
                      .kind = ViewKind::figure,
                      .isRelevant =
                          [](Studio&, const Scenario& scenario) {
                              return scenario.work.isQueue() || (scenario.system && !scenario.system->replicas.empty());
                          }},
                     figureRow("compare-curves", QT_TRANSLATE_NOOP("Views", "Curves or Pareto front")),
                     panelRow("compare-table", QT_TRANSLATE_NOOP("Views", "Table of the runs"))});
    feature.extendWatch = suggestSchedulers;
    feature.extendWindow = [](WindowParts& parts) {
        muteLuaSchedulers();  // the editor shows what they print
        new CompareCommands(parts.navigator);
    };
    feature.of<ExportHooks>().describePanes = describeComparedPanes;
    feature.of<ExportHooks>().showPanes = showOrderedPanes;
}

}  // namespace loom
