#include "app/window/help_dialogs.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QHeaderView>
#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>
#include <QTreeWidget>
#include <QVBoxLayout>

#include "app/frame/feature.h"
#include "app/session/document/examples.h"
#include "app/style/icons.h"
#include "app/features/studies/adversary_dialog.h"
#include "app/features/lessons/page/lesson_dialog.h"
#include "app/features/editor/script/script_panel.h"
#include "app/window/file_opener.h"
#include "app/text/action_text.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {

namespace {

// Brings the dialog to the front where there is one.
template <class Dialog>
bool isOpen(QWidget* window) {
    auto* open = window->findChild<Dialog*>();
    if (open == nullptr || !open->isVisible()) return false;
    open->raise();
    open->activateWindow();
    return true;
}

void addShortcuts(QTreeWidgetItem* group, const QMenu* menu, const QString& where) {
    for (const QAction* action : menu->actions()) {
        const QString text = where + plainActionText(action->text());
        if (action->menu() != nullptr) addShortcuts(group, action->menu(), text + QStringLiteral(" › "));
        if (action->shortcuts().isEmpty()) continue;
        QStringList keys;
        for (const QKeySequence& key : action->shortcuts()) keys << key.toString(QKeySequence::NativeText);
        new QTreeWidgetItem(group, {text, keys.join(QStringLiteral(", "))});
    }
}

}  // namespace

void HelpDialogs::showAdversary(const Navigator& navigator) {
    if (isOpen<AdversaryDialog>(navigator.window())) return;
    auto* dialog = new AdversaryDialog(&navigator.studio(), navigator.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->show();
}

void HelpDialogs::showSchedulerGuide(const Navigator& navigator, FileOpener& opener) {
    if (isOpen<LessonDialog>(navigator.window())) return;
    auto* dialog = new LessonDialog(navigator.window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    QObject::connect(dialog, &LessonDialog::exampleRequested, dialog, [&navigator, &opener] {
        for (const QString& path : exampleFiles())
            if (exampleName(path).endsWith(QLatin1String("write-your-own"))) opener.openPaths({path});
        navigator.showView("script");
    });
    QObject::connect(dialog, &LessonDialog::copyRequested, dialog, [&navigator] {
        navigator.showView("script");
        navigator.scriptPanel().startFrom(QStringLiteral("heft"));
    });
    QObject::connect(dialog, &LessonDialog::comparisonRequested, dialog, [&navigator] {
        navigator.showView("compare");
        Comparison& comparison = navigator.studio().comparison();
        if (comparison.sides().empty()) return;
        QString error;
        const QString own = toQString(choicesInUse(*navigator.studio().document().model().file).front().text());
        if (!comparison.setScheduler(0, own, &error) || !comparison.setScheduler(1, QStringLiteral("heft"), &error))
            navigator.say(error);
    });
    dialog->show();
}

void HelpDialogs::showShortcuts(const QMenuBar& menus, QWidget* window) {
    auto* dialog = new QDialog(window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setObjectName(QStringLiteral("shortcutsDialog"));
    dialog->setWindowTitle(tr("Keyboard shortcuts"));
    dialog->resize(600, 560);
    auto* tree = new QTreeWidget;
    tree->setColumnCount(2);
    tree->setHeaderLabels({tr("Action"), tr("Keys")});
    tree->setRootIsDecorated(false);
    // Read from the actions themselves, so that the list is never behind.
    for (const QAction* menu : menus.actions()) {
        if (menu->menu() == nullptr) continue;
        auto* group = new QTreeWidgetItem(tree, {plainActionText(menu->text())});
        QFont font = group->font(0);
        font.setBold(true);
        group->setFont(0, font);
        addShortcuts(group, menu->menu(), {});
        if (group->childCount() == 0) delete group;
    }
    auto* canvas = new QTreeWidgetItem(tree, {tr("On the canvas")});
    new QTreeWidgetItem(canvas, {tr("Zoom and pan"), QStringLiteral("W A S D")});
    new QTreeWidgetItem(canvas, {tr("Predecessor, successor"), QStringLiteral("[ ]")});
    new QTreeWidgetItem(canvas, {tr("Walk the graph"), QStringLiteral("Alt+←↑→↓")});
    new QTreeWidgetItem(canvas, {tr("Previous and next item, open it, go back"), QStringLiteral("↑ ↓ Enter Esc")});
    new QTreeWidgetItem(canvas, {tr("Show as a table"), QStringLiteral("T")});
    new QTreeWidgetItem(canvas, {tr("Context menu, with more shortcuts"), QStringLiteral("Shift+F10")});
    new QTreeWidgetItem(canvas, {tr("Next link of the cluster, break, repair"), QStringLiteral("L X Shift+X")});
    new QTreeWidgetItem(canvas, {tr("Begin and end an interval"), QStringLiteral("I O")});
    new QTreeWidgetItem(canvas, {tr("Add, connect, copy, delete"), QStringLiteral("N L Ctrl+D Del")});
    for (const Feature& feature : features())
        for (const KeyHelp& help : feature.keyHelp)
            new QTreeWidgetItem(new QTreeWidgetItem(tree, {viewText(help.group)}), {viewText(help.english), QString(help.keys)});
    auto* editor = new QTreeWidgetItem(tree, {tr("In the script editor")});
    new QTreeWidgetItem(editor, {tr("Save and run"), QKeySequence(QKeySequence::Save).toString(QKeySequence::NativeText)});
    tree->expandAll();
    tree->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    tree->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    tree->header()->setStretchLastSection(false);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::close);
    auto* layout = new QVBoxLayout(dialog);
    layout->addWidget(tree);
    layout->addWidget(buttons);
    dialog->show();
}

void HelpDialogs::showAbout(QWidget* window) {
    auto* box = new QMessageBox(window);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setObjectName(QStringLiteral("aboutBox"));
    box->setWindowTitle(tr("About Clusterloom"));
    box->setIconPixmap(programIcon().pixmap(64, 64));
    box->setText(QStringLiteral("<h3>Clusterloom %1</h3>").arg(QCoreApplication::applicationVersion()));
    box->setInformativeText(
        tr("One scenario, three answers: the formula, a simulation of the cluster, and a real run on this "
           "machine's threads.<br><br>Free software under the GNU General Public License, version 3 or later."));
    box->open();
}

}  // namespace loom
