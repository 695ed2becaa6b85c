#include "app/features/studies/compare/comparison_rows.h"

#include <algorithm>
#include <cassert>
#include <optional>

#include <QMenu>

#include "app/features/formats/export_hooks.h"
#include "app/features/formats/figure_inputs.h"
#include "app/features/studies/adversary_dialog.h"
#include "app/features/studies/compare/compare_view.h"
#include "app/frame/view_hooks.h"
#include "app/pages/general/general_rows.h"
#include "app/pages/watch/scenes.h"
#include "app/pages/watch/watch_page.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/window/main_window.h"
#include "app/window/picture.h"
#include "app/window/window_menus.h"

namespace loom {

namespace {

CompareView* compareViewOf(Page& watch) {
    auto* view = qobject_cast<CompareView*>(watch.view("compare"));
    assert(view != nullptr);
    return view;
}

QWidget* makeCompareView(Studio& studio) {
    auto* view = new CompareView(&studio);
    return ViewHooks::attach(view, {.isBusy = [&studio] { return !studio.part<Comparison>().idle(); },
                                    .finish = [view] { view->finishRendering(); },
                                    .fit = [view] { view->fit(); }});
}

// The picture shows the first decision in which the two runs part.
void poseComparison(Page& page, Studio& studio) {
    if (!studio.view().run()->scenario->system) compareViewOf(page)->step(1);
}

void extendWatchForComparison(WatchPage& page, QObject* owner) {
    CompareView* view = compareViewOf(page);
    Comparison* comparison = &page.studio().part<Comparison>();
    page.setSceneTexts("compare", [view] { return view->headline(); });
    QObject::connect(&page, &WatchPage::sceneChanged, owner,
                     [&page, comparison] { comparison->setActive(page.showsScene("compare")); });
    QObject::connect(comparison, &Comparison::sidesRestored, owner, [&page] { emit page.viewRequested("compare"); });
    QObject::connect(view, &CompareView::headlineChanged, owner, [&page] { page.showSentence(); });
    QObject::connect(view, &CompareView::message, &page, &Page::message);
    QObject::connect(view, &CompareView::panesChanged, owner, [&page] { page.followCanvases(); });
    QObject::connect(view, &CompareView::runOpened, owner,
                     [&page] { page.reveal(openingScene(page.studio().view().run().get()).key); });
}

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
    const auto sideBySide = [this] {
        CompareView* view = compareViewOf(navigator_.watch());
        if (!view->isVisible()) navigator_.showView("compare");
        return view;
    };
    menus.watch().addWatchAction(menu, "showCompare", WatchCommands::tr("Schedulers &side by side"), {}, sideBySide);
    QAction* link = menus.watch().addWatchAction(menu, "linkPanes", WatchCommands::tr("&Link the panes"), {Qt::Key_L},
                                                 [comparison] { comparison->setLinked(!comparison->linked()); });
    checkBy(menu, link, [comparison] { return comparison->linked(); });
    menus.watch().addWatchAction(menu, "nextParting", WatchCommands::tr("&Next divergent decision"), {Qt::Key_N},
                                 [sideBySide] { sideBySide()->step(1); });
    menus.watch().addWatchAction(menu, "previousParting", WatchCommands::tr("&Previous divergent decision"),
                                 {Qt::SHIFT | Qt::Key_N}, [sideBySide] { sideBySide()->step(-1); });
    menus.watch().addWatchAction(menu, "ratios", WatchCommands::tr("&Ratios over many seeds"), {},
                                 [sideBySide] { sideBySide()->showRatios(); });
    menus.watch().addWatchAction(menu, "adversary", WatchCommands::tr("&Worst instance for a scheduler…"),
                                 {Qt::CTRL | Qt::SHIFT | Qt::Key_A}, [this] { showAdversary(); });
}

bool describeComparedPanes(Studio& studio, FigureOrder& order, FigureFiles& beside) {
    if (order.key != "compare") return false;
    const Comparison& comparison = studio.part<Comparison>();
    for (const auto& side : comparison.sides()) {
        const QString letter = Comparison::letterOf(static_cast<std::size_t>(order.panes.size()));
        order.panes << (side->serial >= 0 ? FigurePane{comparison.nameOf(*side), beside.addRun(letter, side->run)}
                                          : FigurePane{toQString(withSchedulerName(comparison.nameOf(*side))), {}});
    }
    return true;
}

std::optional<Error> showOrderedPanes(MainWindow& window, const FigureOrder& order) {
    static_assert(FigureOrder::kMostPanes == Comparison::kMost);
    if (order.key != "compare") return std::nullopt;
    Studio& studio = window.studio();
    Comparison& comparison = studio.part<Comparison>();
    if (!order.panes.isEmpty() && comparison.sides().empty()) return failure("--compare needs a scenario");
    for (std::size_t side = 0; const FigurePane& pane : order.panes) {
        if (side == comparison.sides().size()) comparison.add();
        if (pane.file.isEmpty()) {
            if (QString error; !comparison.setScheduler(side, pane.name, &error))
                return failure("--compare: %1", {error.toStdString()});
        } else {
            const Result<int> serial = addSavedRun(studio, pane.file);
            if (!serial) return serial.error();
            comparison.sides()[side]->name = pane.name;
            comparison.setRun(side, *serial);
        }
        ++side;
    }
    // Under a system there are more panes to begin with.
    const std::size_t wanted = std::max(static_cast<std::size_t>(order.panes.size()), Comparison::kFewest);
    while (!order.panes.isEmpty() && comparison.sides().size() > wanted) comparison.remove(wanted);
    awaitPage(window);
    for (const auto& side : comparison.sides())
        if (!side->run && !side->wrong.isEmpty() && !side->isRefused())
            return failure("--compare: %1", {side->wrong.toStdString()});
    return std::nullopt;
}

}  // namespace

void addComparisonRows(Feature& feature) {
    feature.addParts("watch", {{.key = "compare",
                                .english = QT_TRANSLATE_NOOP("Views", "Comparison"),
                                .kind = ViewKind::figure,
                                .make = makeCompareView,
                                .isRelevant = isJudgedByTasks,
                                .pose = poseComparison,
                                .shortcut = "Alt+4",
                                .manual = "tutorials/compare-schedulers.md",
                                .after = "network"}});
    feature.scenes = {{.key = "compare",
                       .english = QT_TRANSLATE_NOOP("Views", "Side by side"),
                       .main = {{"compare"}},
                       .side = usualSideColumn(),
                       .foldsSide = true,
                       .showsSeveralRuns = true,
                       .after = "network"}};
    feature.extendWindow = [](WindowParts& parts) { new CompareCommands(parts.navigator); };
    feature.extendWatch = extendWatchForComparison;
    feature.of<ExportHooks>().describePanes = describeComparedPanes;
    feature.of<ExportHooks>().showPanes = showOrderedPanes;
}

}  // namespace loom
