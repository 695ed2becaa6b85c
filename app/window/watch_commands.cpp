#include "app/window/watch_commands.h"

#include <QActionGroup>
#include <QMenu>

#include "app/frame/feature.h"
#include "app/pages/watch/play_controls.h"
#include "app/pages/watch/run_menus.h"
#include "app/pages/watch/watch_page.h"
#include "app/text/marks.h"
#include "app/views/canvas/fault_menu.h"
#include "app/views/canvas/task_groups.h"
#include "app/views/runs/runs_panel.h"
#include "app/views/timeline/recorded_pane.h"
#include "app/views/timeline/timeline_view.h"
#include "app/views/whatif/slider_model.h"
#include "core/base/function.h"

namespace loom {

WatchCommands::WatchCommands(const Navigator& navigator, ActionSet& actions)
    : navigator_(navigator), studio_(navigator.studio()), actions_(actions) {}

// Neither the window itself nor a closed menu ever has the focus, so WidgetShortcut switches the keys off.
void WatchCommands::followTab() {
    for (QAction* action : watchActions_)
        action->setShortcutContext(navigator_.pages().current().playsRun ? Qt::WindowShortcut : Qt::WidgetShortcut);
}

QAction* WatchCommands::addWatchAction(QMenu* menu, const QString& name, const QString& text, const QList<QKeySequence>& keys,
                                       const Function<void()>& action, const QString& icon) {
    const auto inWatch = [this, action] {
        if (!navigator_.pages().current().playsRun) navigator_.enterWatch();
        if (studio_.view().run()) action();
    };
    watchActions_ << actions_.tieToDocument(actions_.add(menu, name, text, keys, inWatch, icon));
    return watchActions_.last();
}

void WatchCommands::offerWithView(QMenu* menu, const char* key) {
    offerUnless(menu, watchActions_.last(), [this, key] {
        const ViewInfo* view = findView(key);
        return view != nullptr ? navigator_.pages().whyNotListed(*view) : Navigator::tr("This view has not been built yet.");
    });
}

void WatchCommands::fillPictureMenu(QMenu* menu) {
    addWatchAction(menu, "fit", tr("&Fit everything"), {Qt::Key_Z}, [this] { watch().fit(); });
    addWatchAction(menu, "busiestLink", tr("Select the &busiest link"), {Qt::SHIFT | Qt::Key_B},
                   [this] { watch().selectBusiestLink(); });
    offerWithView(menu, "network");
    QAction* critical = addWatchAction(menu, "criticalPath", tr("&Critical path"), {Qt::Key_C},
                                       [this] { studio_.view().setPathShown(!studio_.view().showsPath()); });
    offerWithView(menu, "graph");
    checkBy(menu, critical, [this] { return studio_.view().showsPath(); });
    QAction* recorded = addWatchAction(menu, "recordedRun", tr("Re&corded run"), {Qt::Key_R}, [this] {
        RecordedPane* pane = watch().timeline()->recorded();
        if (!pane->available()) return navigator_.say(tr("The workload file contains no recorded run."));
        pane->setWanted(!pane->wanted());
    });
    offerUnless(menu, recorded, [this] {
        const bool hasRecord = studio_.view().run() && studio_.view().run()->scenario->recorded;
        return hasRecord ? QString() : tr("The workload file contains no recorded run.");
    });
    checkBy(menu, recorded, [this] { return studio_.view().recorded() != nullptr; });
    fillColorMenu(menu->addMenu(tr("Colour tasks b&y")));
}

void WatchCommands::fillColorMenu(QMenu* menu) {
    actions_.tieToDocument(menu->menuAction());
    auto* group = new QActionGroup(&actions_);
    const auto add = [&](const QString& name, const QString& text, Qt::Key key, ColorBy by) {
        QAction* action = addWatchAction(menu, name, text, {key}, [by] { setColorBy(by); });
        checkBy(menu, group->addAction(action), [by] { return colorBy() == by; });
    };
    add("colorByState", tr("&State"), Qt::Key_1, ColorBy::state);
    add("colorByKind", tr("&Kind of task"), Qt::Key_2, ColorBy::kind);
    add("colorByNode", tr("&Node it runs on"), Qt::Key_3, ColorBy::node);
    add("colorByWorkload", tr("&Workload"), Qt::Key_4, ColorBy::workload);
    QAction* byWorkload = watchActions_.last();
    const auto enable = [byWorkload, view = &studio_.view()] {
        byWorkload->setEnabled(view->run() && view->run()->scenario->members.size() > 1);
    };
    connect(&studio_.view(), &ViewState::runChanged, this, enable);
    enable();
    add("colorByUser", tr("&User"), Qt::Key_5, ColorBy::user);
    offerWithView(menu, "queue");
    add("colorByQueue", tr("&Queue"), Qt::Key_6, ColorBy::queue);
    offerWithView(menu, "queue");
    add("colorByWait", tr("W&ait"), Qt::Key_7, ColorBy::wait);
}

void WatchCommands::fillRunMenu(QMenu* menu, const Function<void()>& addFeatureActions) {
    actions_.tieToDocument(menu->menuAction());
    Playback* playback = &studio_.playback();
    addWatchAction(
        menu, "play", tr("&Play or pause"), {Qt::Key_Space, Qt::Key_Period}, [playback] { playback->toggle(); }, "play");
    addWatchAction(menu, "slower", tr("S&lower"), {Qt::Key_Minus}, [playback] { playback->setGear(playback->gear() - 1); });
    addWatchAction(menu, "faster", tr("Fas&ter"), {Qt::Key_Plus, Qt::Key_Equal},
                   [playback] { playback->setGear(playback->gear() + 1); });
    fillStepMenu(menu->addMenu(tr("&Go")));
    addWatchAction(menu, "bookmark", tr("Set or remove a &bookmark"), {Qt::Key_B}, [playback] { playback->toggleBookmark(); });
    menu->addSeparator();

    addNodeCommand(menu, "addNode", 1, tr("Add a node"), tr("Add a node to each rack"));
    addNodeCommand(menu, "removeNode", -1, tr("Remove a node"), tr("Remove a node from each rack"));
    addWatchAction(
        menu, "crash", tr("&Crash the selected node here"), {Qt::Key_X}, [this] { crashSelected(); }, "crash");
    QMenu* faults = makeFaultsMenu(&studio_, menu->parentWidget());
    addWatchAction(menu, "fork", tr("Break a node, a rack, a link or a task…"), {Qt::Key_F},
                   [this, faults] { faults->popup(navigator_.window()->mapToGlobal(navigator_.window()->rect().center() / 2)); });
    addWatchAction(menu, "moveCrashHere", tr("Move the last crash to the cursor"), {Qt::SHIFT | Qt::Key_X},
                   [this] { watch().moveLastCrash(); });
    addFeatureActions();
    RunList* runs = &studio_.runs();
    addWatchAction(menu, "nameRun", tr("&Name this run…"), {Qt::Key_F2},
                   [this, runs] { askForRunName(&studio_, runs->current(), navigator_.window()); });
    const auto pinned = [runs] {
        const RunEntry* entry = runs->bySerial(runs->current());
        return entry != nullptr && entry->pinned;
    };
    const auto pin = [runs, pinned] { runs->setPinned(runs->current(), !pinned()); };
    checkBy(menu, addWatchAction(menu, "pinRun", tr("P&in this run"), {Qt::Key_P}, pin), pinned);
    menu->addSeparator();

    for (const Feature& feature : features())
        for (const ViewCommand& command : feature.commands)
            offerUnless(menu,
                        actions_.add(menu, command.name, viewText(command.english), {QKeySequence(command.shortcut)},
                                     [this, &command] { navigator_.showView(command.view); }),
                        [this, &command] { return navigator_.pages().whyNotListed(*findView(command.view)); });
    const auto measure = [this] {
        navigator_.showView("answers");
        studio_.real().start();
    };
    actions_.tieToDocument(actions_.add(menu, "real", tr("Run on &real threads"), {Qt::CTRL | Qt::Key_R}, measure, "real"));
    actions_.tieToDocument(actions_.add(
        menu, "cancel", tr("C&ancel"), {Qt::CTRL | Qt::Key_Period}, [this] { studio_.engine().cancel(); }, "cancel"));
}

void WatchCommands::addNodeCommand(QMenu* menu, const QString& name, int change, const QString& text,
                                   const QString& textForRacks) {
    const Document* document = &studio_.document();
    const auto slider = [document] { return document->empty() ? SliderState() : sliderState({.key = "nodes"}, *document, 0); };
    QAction* action = addWatchAction(menu, name, text, {}, [this, document, slider, change] {
        const SliderState nodes = slider();
        const double count = nodes.value + change;
        const bool hasEnded = studio_.view().cursor() >= studio_.view().end();  // otherwise a paused run stays paused
        studio_.edit(withSliderAt(*document, "nodes", count), labelled(nodes.name, QString::number(count)), -1);
        if (hasEnded) studio_.playback().autoPlay();
    });
    const auto follow = [=] {
        const SliderState nodes = slider();
        action->setEnabled(!nodes.stops.empty() && nodes.value + change >= 1 && nodes.value + change <= nodes.range.high);
        action->setText(!document->empty() && whatIfLimits(*document->model().file).perRack ? textForRacks : text);
    };
    connect(document, &Document::modelChanged, action, follow);
    follow();
}

void WatchCommands::fillStepMenu(QMenu* menu) {
    Playback* playback = &studio_.playback();
    addWatchAction(menu, "toStart", tr("To the &start"), {Qt::Key_Home}, [playback] { playback->toStart(); });
    addWatchAction(menu, "toEnd", tr("To the &end"), {Qt::Key_End}, [playback] { playback->toEnd(); });
    addWatchAction(menu, "goTo", tr("To a &time"), {Qt::Key_G}, [this] { watch().playControls()->editTime(); });
    const auto addPair = [&](const QString& name, bool (Playback::*step)(int), const QString& back, const QKeySequence& backKey,
                             const QString& forward, const QKeySequence& forwardKey, const char* view = nullptr) {
        menu->addSeparator();
        addWatchAction(menu, name + "Back", back, {backKey}, [playback, step] { (playback->*step)(-1); });
        if (view != nullptr) offerWithView(menu, view);
        addWatchAction(menu, name + "Forward", forward, {forwardKey}, [playback, step] { (playback->*step)(1); });
        if (view != nullptr) offerWithView(menu, view);
    };
    addPair("step", &Playback::stepEvent, tr("&Previous event"), Qt::Key_Left, tr("&Next event"), Qt::Key_Right);
    addPair("decision", &Playback::stepDecision, tr("Previous decision"), Qt::SHIFT | Qt::Key_Left, tr("Next decision"),
            Qt::SHIFT | Qt::Key_Right);
    addPair("failure", &Playback::stepFailure, tr("Previous failure"), Qt::CTRL | Qt::Key_Left, tr("Next failure"),
            Qt::CTRL | Qt::Key_Right);
    addPair("message", &Playback::stepMessage, tr("Previous message"), Qt::SHIFT | Qt::Key_M, tr("Next message"), Qt::Key_M,
            "programs");
    addPair("turn", &Playback::stepTurn, tr("Previous state change"), Qt::SHIFT | Qt::Key_E, tr("Next state change"), Qt::Key_E,
            "programs");
    addPair("bookmark", &Playback::stepBookmark, tr("Previous bookmark"), Qt::SHIFT | Qt::Key_J, tr("Next bookmark"), Qt::Key_J);
}

void WatchCommands::crashSelected() {
    const ViewState& view = studio_.view();
    for (const Selection& thing : {view.selection(), view.hovered()})
        if (const FaultRequest target = faultTargetOf(view, thing); target.node.valid() || !target.links.empty())
            return studio_.injectFault(target);
    navigator_.say(tr("Select a node or a link first, or a task that is placed on a node."));
}

}  // namespace loom
