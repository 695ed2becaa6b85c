#include "app/window/window_menus.h"

#include <QMenuBar>

#include "app/frame/feature.h"
#include "app/session/document/new_scenario.h"
#include "app/views/manual/manual_viewer.h"
#include "app/window/command_search.h"
#include "app/window/help_dialogs.h"
#include "app/window/window_parts.h"

namespace loom {

WindowMenus::WindowMenus(WindowParts& parts, QMenuBar& bar)
    : ActionSet(parts.navigator.window()), parts_(parts), navigator_(parts.navigator), bar_(bar), watch_(navigator_, *this) {
    fillFileMenu(bar.addMenu(tr("&File")));
    fillEditMenu(bar.addMenu(tr("&Edit")));
    fillViewMenu(bar.addMenu(tr("&View")));
    QMenu* run = bar.addMenu(tr("&Run"));
    watch_.fillRunMenu(run, [this, run] { fillSection(MenuSection::run, run); });
    for (WindowExtension* extension : navigator_.extensions()) extension->addMenus(*this, bar);
    fillHelpMenu(bar.addMenu(tr("&Help")));
}

void WindowMenus::followPage() {
    setDocumentHidden(navigator_.onStandalonePage());
    watch_.followTab();
}

void WindowMenus::fillSection(MenuSection section, QMenu* menu) {
    for (WindowExtension* extension : navigator_.extensions()) extension->addActions(section, *this, menu);
}

void WindowMenus::fillFileMenu(QMenu* menu) {
    FileOpener* opener = &parts_.opener;
    if (findView("workflow") != nullptr)
        tieToDocument(add(menu, "new", tr("&New scenario"), {QKeySequence::New}, [this] {
            if (navigator_.studio().openScenario(newScenario())) navigator_.showView("workflow");
        }));
    add(
        menu, "open", tr("&Open…"), {QKeySequence::Open}, [opener] { opener->openDialog(); }, "open");
    tieToDocument(add(menu, "openPlatform", tr("Open &platform…"), {QKeySequence("Ctrl+Shift+O")},
                      [opener] { opener->openPlatformDialog(); }));
    fillSection(MenuSection::open, menu);
    QMenu* recent = menu->addMenu(tr("Open &recent"));
    recent->setObjectName("recentMenu");
    recent->setToolTipsVisible(true);
    connect(recent, &QMenu::aboutToShow, this, [opener, recent] { opener->fillRecent(recent); });
    QMenu* examples = menu->addMenu(tr("&Examples"));
    connect(examples, &QMenu::aboutToShow, this, [opener, examples] { opener->fillExamples(examples); });
    for (const Feature& feature : features()) {
        for (const OpenMenu& row : feature.openMenus) {
            QMenu* own = menu->addMenu(viewText(row.english));
            connect(
                own, &QMenu::aboutToShow, this, [this, own, &row] { row.fill(*own, navigator_.studio()); },
                Qt::SingleShotConnection);
        }
    }
    add(menu, "recover", tr("Restore &unsaved work…"), {}, [this] { parts_.recovery.lookForUnsaved(); });
    fillSection(MenuSection::imports, menu);
    menu->addSeparator();
    tieToDocument(add(
        menu, "save", tr("&Save scenario"), {QKeySequence::Save}, [this] { parts_.saver.save(); }, "save"));
    tieToDocument(
        add(menu, "saveAs", tr("Save scenario &as…"), {QKeySequence("Ctrl+Shift+S")}, [this] { parts_.saver.saveAs(); }));
    menu->addSeparator();
    fillSection(MenuSection::exports, menu);
    menu->addSeparator();
    add(menu, "quit", tr("&Quit"), {QKeySequence::Quit}, [this] { navigator_.window()->close(); });
}

void WindowMenus::fillEditMenu(QMenu* menu) {
    Studio* studio = &navigator_.studio();
    QUndoStack& stack = studio->document().undoStack();
    QAction* undo = tieToDocument(stack.createUndoAction(this, tr("&Undo")));
    undo->setShortcut(QKeySequence::Undo);
    undo->setObjectName("undo");
    QAction* redo = tieToDocument(stack.createRedoAction(this, tr("&Redo")));
    redo->setShortcuts({QKeySequence("Ctrl+Shift+Z"), QKeySequence("Ctrl+Y")});
    redo->setObjectName("redo");
    connect(menu, &QMenu::aboutToShow, this, [this] { navigator_.page().applyEdits(); });  // so that Undo names the last edit
    menu->addActions({undo, redo});
    navigator_.window()->addActions({undo, redo});
    menu->addSeparator();
    fillSection(MenuSection::paste, menu);
    add(menu, "search", tr("&Find a command, task or node…"), {QKeySequence("Ctrl+K"), QKeySequence::Find, Qt::Key_Slash},
        [this] { CommandSearch::show(navigator_, bar_); });
    menu->addSeparator();
    tieToDocument(add(menu, "nextSeed", tr("&Next seed"), {QKeySequence("Ctrl+Shift+N")}, [studio] {
        if (!studio->document().empty()) studio->nextSeed();
    }));
}

void WindowMenus::fillViewMenu(QMenu* menu) {
    for (const MainTab tab : kMainTabs) {
        const QString number = QString::number(static_cast<int>(tab) + 1);
        add(menu, "room" + number, tabTitle(tab), {QKeySequence("Ctrl+" + number)}, [this, tab] {
            navigator_.showTab(tab);
        })->setEnabled(firstPageOf(tab) != nullptr);
    }
    menu->addSeparator();
    for (const MainTab tab : kMainTabs) fillTabMenu(menu->addMenu(tr("In %1").arg(tabTitle(tab))), tab);
    add(menu, "nextPane", tr("Next &pane"), {Qt::Key_F6}, [this] { navigator_.page().focusNextView(1); });
    add(menu, "previousPane", tr("Previous p&ane"), {Qt::SHIFT | Qt::Key_F6}, [this] { navigator_.page().focusNextView(-1); });
    add(menu, "resetLayout", tr("&Reset layout"), {},
        [this] { QMetaObject::invokeMethod(&navigator_.pages(), &PageStack::reset, Qt::QueuedConnection); });
    menu->addSeparator();
    watch_.fillPictureMenu(menu);
    menu->addSeparator();
    parts_.preferences.fillMenu(*this, menu);
}

void WindowMenus::fillTabMenu(QMenu* menu, MainTab tab) {
    for (const ViewInfo& view : viewTable()) {
        if (pageOf(view).tab != tab || view.title() == tabTitle(tab)) continue;
        if (view.kind == ViewKind::page) menu->addSeparator();
        const QString key = view.key;
        QList<QKeySequence> keys;
        if (view.shortcut != nullptr) keys << QKeySequence(view.shortcut);
        offerUnless(menu, add(menu, "view/" + key, view.title(), keys, [this, key] { navigator_.showView(key); }),
                    [this, &view] { return navigator_.pages().whyNotListed(view); });
    }
    if (menu->actions().isEmpty()) menu->menuAction()->setVisible(false);
}

void WindowMenus::fillHelpMenu(QMenu* menu) {
    add(menu, "manual", tr("&Manual"), {}, [this] { ManualViewer::showTopic(navigator_.window(), "index.md"); });
    add(menu, "help", tr("&Help on this view"), {Qt::Key_F1}, [this] {
        const ViewInfo* view = findView(navigator_.page().keyOf(navigator_.window()->focusWidget()));
        if (view == nullptr || view->manual == nullptr) view = &navigator_.pages().current();
        ManualViewer::showTopic(navigator_.window(), view->manual);
    });
    fillSection(MenuSection::help, menu);
    menu->addSeparator();
    add(menu, "shortcuts", tr("&Keyboard shortcuts"), {Qt::Key_Question},
        [this] { HelpDialogs::showShortcuts(bar_, navigator_.window()); });
    add(menu, "about", tr("&About Clusterloom"), {}, [this] { HelpDialogs::showAbout(navigator_.window()); });
}

}  // namespace loom
