// The actions of the window in one language. Their keys work whichever tab is visible.
#pragma once

#include <QKeySequence>
#include <QList>
#include <QObject>

#include "core/base/function.h"

class QAction;
class QMenu;

namespace loom {

// The set owns its actions, and is recreated when the language changes.
class ActionSet : public QObject {
    Q_OBJECT

public:
    explicit ActionSet(QWidget* window);

    // `name` is the object name, by which pages and Ctrl+K find the action. No two have the same.
    QAction* add(QMenu* menu, const QString& name, const QString& text, const QList<QKeySequence>& keys,
                 const Function<void()>& action, const QString& icon = {});
    // An unknown name changes nothing.
    void trigger(const QString& name) const;

    // Hides a document command on a standalone page, which frees its shortcut for that page. Returns `action`.
    QAction* tieToDocument(QAction* action);
    void setDocumentHidden(bool hidden);

private:
    QWidget* window_;
    QList<QAction*> ofDocument_;
};

// Updates the action's check mark whenever the menu opens.
void checkBy(QMenu* menu, QAction* action, const Function<bool()>& on);

// Keeps the action, which must be the menu's last, out of the menu while `whyNot` says something. Its keys still work.
void offerUnless(QMenu* menu, QAction* action, const Function<QString()>& whyNot);
// The action that an entry of a menu stands for while it is left out, or null. The entry's text then says why.
QAction* actionLeftOutAt(const QAction& entry);

}  // namespace loom
