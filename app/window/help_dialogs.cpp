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
#include "app/style/icons.h"
#include "app/text/action_text.h"
#include "app/window/action_set.h"

namespace loom {

namespace {

void addShortcuts(QTreeWidgetItem* group, const QMenu* menu, const QString& where) {
    for (const QAction* entry : menu->actions()) {
        const QAction* leftOut = actionLeftOutAt(*entry);
        const QAction* action = leftOut != nullptr ? leftOut : entry;
        const QString text = where + plainActionText(action->text());
        if (action->menu() != nullptr) addShortcuts(group, action->menu(), text + QStringLiteral(" › "));
        if (action->shortcuts().isEmpty()) continue;
        QStringList keys;
        for (const QKeySequence& key : action->shortcuts()) keys << key.toString(QKeySequence::NativeText);
        new QTreeWidgetItem(group, {text, keys.join(QStringLiteral(", "))});
    }
}

}  // namespace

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
