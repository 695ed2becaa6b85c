// The actions of all rooms, with their keys.
#include <QActionGroup>
#include <QMenuBar>
#include <QSettings>

#include "app/frame/top_row.h"
#include "app/session/document/examples.h"
#include "app/style/icons.h"
#include "app/style/theme.h"
#include "app/window/main_window.h"
#include "app/words/action_text.h"
#include "app/words/language.h"

namespace loom {

QAction* MainWindow::addTo(QMenu* menu, const QString& name, const QString& text, const QList<QKeySequence>& keys,
                           const std::function<void()>& action, const QString& icon) {
    auto* added = new QAction(text, words_);
    added->setObjectName(name);
    added->setShortcuts(keys);
    if (!icon.isEmpty()) added->setIcon(themedIcon(icon));
    const QString plain = plainActionText(text);
    added->setToolTip(keys.isEmpty() ? plain
                                     : QStringLiteral("%1 (%2)").arg(plain, keys.first().toString(QKeySequence::NativeText)));
    connect(added, &QAction::triggered, this, action);
    menu->addAction(added);
    addAction(added);
    return added;
}

QAction* MainWindow::addViewTo(QMenu* menu, const ViewInfo& view) {
    static const QHash<QString, QString> kKeys{{"build", "Ctrl+P"}, {"scheduler", "Ctrl+H"}, {"timeline", "Alt+1"}, {"graph", "Alt+2"},
                                               {"network", "Alt+3"}, {"compare", "Alt+4"},    {"inspector", "Alt+5"}, {"charts", "Alt+6"},
                                               {"tables", "Alt+7"},  {"log", "Alt+8"},        {"what-if", "Alt+9"},   {"runs", "Alt+0"}};
    const QString key = view.key;
    QList<QKeySequence> keys;
    if (kKeys.contains(key)) keys << kKeys[key];
    return addTo(menu, "view/" + key, view.title(), keys, [this, key] { showView(key); });
}

void MainWindow::buildMenus() {
    buildFileMenu();
    buildEditMenu();
    buildViewMenu();
    buildRunMenu();
    buildLessonMenu();
    buildHelpMenu();
}

void MainWindow::buildFileMenu() {
    QMenu* menu = top_->menus()->addMenu(tr("&File"));
    addTo(
        menu, QStringLiteral("open"), tr("&Open…"), {QKeySequence::Open}, [this] { openDialog(); }, QStringLiteral("open"));
    addTo(menu, QStringLiteral("openPlatform"), tr("Open &platform…"), {QKeySequence(QStringLiteral("Ctrl+Shift+O"))},
          [this] { openPlatformDialog(); });
    addTo(menu, "openLesson", tr("Open &lesson…"), {}, [this] { openLessonDialog(); });
    QMenu* recent = menu->addMenu(tr("Open &recent"));
    recent->setObjectName(QStringLiteral("recentMenu"));
    recent->setToolTipsVisible(true);
    connect(recent, &QMenu::aboutToShow, this, [this, recent] { fillRecent(recent); });
    QMenu* examples = menu->addMenu(tr("&Examples"));
    connect(examples, &QMenu::aboutToShow, this, [this, examples] { fillExamples(examples); });
    addTo(menu, QStringLiteral("recover"), tr("&Unsaved work of before…"), {}, [this] { lookForUnsaved(); });
    addTo(menu, QStringLiteral("importReport"), tr("&Import report…"), {QKeySequence(QStringLiteral("Ctrl+I"))},
          [this] { showImportReport(); });
    menu->addSeparator();
    addTo(
        menu, QStringLiteral("save"), tr("&Save scenario"), {QKeySequence::Save}, [this] { save(); }, QStringLiteral("save"));
    addTo(menu, QStringLiteral("saveAs"), tr("Save scenario &as…"), {QKeySequence(QStringLiteral("Ctrl+Shift+S"))},
          [this] { saveAs(); });
    menu->addSeparator();
    addTo(menu, QStringLiteral("export"), tr("&Export…"), {QKeySequence(QStringLiteral("Ctrl+E"))}, [this] { showExport(); });
    addTo(menu, "copyFigure", tr("Copy the &figure"), {QKeySequence("Ctrl+Shift+C")}, [this] { copyFigure(); });
    menu->addSeparator();
    addTo(menu, QStringLiteral("quit"), tr("&Quit"), {QKeySequence::Quit}, [this] { close(); });
}

void MainWindow::fillExamples(QMenu* menu) {
    menu->clear();
    for (const QString& path : exampleFiles()) {
        menu->addAction(exampleTitle(path), this, [this, path] { openPaths({path}); });
    }
    if (!menu->isEmpty()) return;
    menu->addAction(QStringLiteral("Cholesky"), this, [this] { studio_.openFirstExample(); });
}

void MainWindow::buildEditMenu() {
    QMenu* menu = top_->menus()->addMenu(tr("&Edit"));
    QUndoStack& stack = studio_.document().undoStack();
    QAction* undo = stack.createUndoAction(words_, tr("&Undo"));
    undo->setShortcut(QKeySequence::Undo);
    undo->setObjectName(QStringLiteral("undo"));
    QAction* redo = stack.createRedoAction(words_, tr("&Redo"));
    redo->setShortcuts({QKeySequence(QStringLiteral("Ctrl+Shift+Z")), QKeySequence(QStringLiteral("Ctrl+Y"))});
    redo->setObjectName(QStringLiteral("redo"));
    connect(menu, &QMenu::aboutToShow, this, [this] { page().applyEdits(); });  // Undo then names the last of them
    menu->addActions({undo, redo});
    addActions({undo, redo});
    menu->addSeparator();
    addTo(menu, QStringLiteral("pasteWorkflow"), tr("&Paste tasks from a spreadsheet"), {QKeySequence::Paste}, [this] { pasteWorkflow(); });
    addTo(menu, QStringLiteral("search"), tr("&Find a command, task or node…"),
          {QKeySequence(QStringLiteral("Ctrl+K")), QKeySequence::Find, QKeySequence(Qt::Key_Slash)}, [this] { showSearch(); });
    menu->addSeparator();
    addTo(menu, QStringLiteral("nextSeed"), tr("&Next seed"), {QKeySequence(QStringLiteral("Ctrl+Shift+N"))},
          [this] {
              if (!studio_.document().empty()) studio_.nextSeed();
          });
}

void MainWindow::buildViewMenu() {
    QMenu* menu = top_->menus()->addMenu(tr("&View"));
    for (const Room room : kRooms) {
        const QString number = QString::number(static_cast<int>(room) + 1);
        addTo(menu, "room" + number, roomTitle(room), {QKeySequence("Ctrl+" + number)},
              [this, room] { showRoom(room); });
    }
    menu->addSeparator();
    for (const Room room : kRooms) {
        QMenu* views = menu->addMenu(tr("In %1").arg(roomTitle(room)));
        for (const ViewInfo& view : viewTable()) {
            if (pageOf(view).room != room || view.title() == roomTitle(room)) continue;
            if (view.kind == ViewKind::page) views->addSeparator();
            addViewTo(views, view);
        }
    }
    addTo(menu, QStringLiteral("nextPane"), tr("Next &pane"), {QKeySequence(Qt::Key_F6)}, [this] { page().focusNextView(1); });
    addTo(menu, QStringLiteral("previousPane"), tr("Previous p&ane"), {QKeySequence(Qt::SHIFT | Qt::Key_F6)},
          [this] { page().focusNextView(-1); });
    addTo(menu, QStringLiteral("resetLayout"), tr("&Reset layout"), {}, [this] {
        QMetaObject::invokeMethod(rooms_, &RoomStack::reset, Qt::QueuedConnection);
    });
    menu->addSeparator();
    buildPictureMenu(menu);
    menu->addSeparator();
    buildAppearanceMenu(menu);
}

void MainWindow::buildAppearanceMenu(QMenu* menu) {
    QAction* still = addTo(menu, QStringLiteral("lessMotion"), tr("Less &motion"), {}, [this] {
        Theme& theme = Theme::instance();
        theme.setReducedMotion(!theme.reducedMotion());
        if (remember_ == Remember::yes) QSettings().setValue(QStringLiteral("lessMotion"), theme.reducedMotion());
    });
    still->setCheckable(true);
    connect(menu, &QMenu::aboutToShow, still, [still] { still->setChecked(Theme::instance().reducedMotion()); });
    QAction* dark = addTo(
        menu, QStringLiteral("dark"), tr("&Dark theme"), {QKeySequence(QStringLiteral("Ctrl+Shift+D"))}, [] {},
        QStringLiteral("theme"));
    dark->setCheckable(true);
    dark->setChecked(Theme::instance().isDark());
    connect(dark, &QAction::toggled, this, &MainWindow::setDark);
    QMenu* language = menu->addMenu(tr("&Language"));
    auto* group = new QActionGroup(words_);
    for (const QString& code : languages()) {
        QAction* action = group->addAction(languageName(code));
        action->setObjectName(QStringLiteral("language_") + code);
        action->setCheckable(true);
        action->setChecked(code == language_);
        // The menu is made anew in the other language: not while its own action is at work.
        connect(
            action, &QAction::triggered, this,
            [this, code] {
                setLanguage(code);
                // Only a choice made by hand is kept; otherwise the machine's language decides anew each time.
                if (remember_ == Remember::yes) QSettings().setValue(QStringLiteral("language"), code);
            },
            Qt::QueuedConnection);
        language->addAction(action);
    }
    buildSizeMenu(menu);
    menu->addSeparator();
    addTo(menu, QStringLiteral("fullScreen"), tr("F&ull screen"), {QKeySequence(Qt::Key_F11)},
          [this] { setWindowState(windowState() ^ Qt::WindowFullScreen); });
}

// For projectors and for eyes. Qt takes the size of everything when it starts, so the program starts anew.
void MainWindow::buildSizeMenu(QMenu* menu) {
    QMenu* sizes = menu->addMenu(tr("Si&ze of everything"));
    auto* group = new QActionGroup(words_);
    const double now = QSettings().value(QStringLiteral("scale"), 1.0).toDouble();
    for (const double scale : {0.8, 1.0, 1.25, 1.5, 2.0}) {
        QAction* action = group->addAction(tr("%1 %").arg(qRound(scale * 100)));
        action->setCheckable(true);
        action->setChecked(remember_ == Remember::yes && scale == now);
        connect(
            action, &QAction::triggered, this, [this, scale] { startAgain(scale); }, Qt::QueuedConnection);
        sizes->addAction(action);
    }
}

void MainWindow::buildHelpMenu() {
    QMenu* menu = top_->menus()->addMenu(tr("&Help"));
    addTo(menu, QStringLiteral("lesson"), tr("&Write your own scheduler…"), {}, [this] { showLesson(); });
    menu->addSeparator();
    addTo(menu, QStringLiteral("shortcuts"), tr("&Keyboard shortcuts"),
          {QKeySequence(Qt::Key_Question), QKeySequence(Qt::Key_F1)}, [this] { showShortcuts(); });
    addTo(menu, QStringLiteral("about"), tr("&About Clusterloom"), {}, [this] { showAbout(); });
}

}  // namespace loom
