#include "app/window/action_set.h"

#include <cassert>

#include <QAction>
#include <QMenu>

#include "app/style/icons.h"
#include "app/text/action_text.h"
#include "core/base/function.h"

namespace loom {

ActionSet::ActionSet(QWidget* window) : QObject(window), window_(window) {}

QAction* ActionSet::add(QMenu* menu, const QString& name, const QString& text, const QList<QKeySequence>& keys,
                        const Function<void()>& action, const QString& icon) {
    assert(findChild<QAction*>(name) == nullptr);
    auto* added = new QAction(text, this);
    added->setObjectName(name);
    added->setShortcuts(keys);
    if (!icon.isEmpty()) added->setIcon(themedIcon(icon));
    const QString plain = plainActionText(text);
    added->setToolTip(keys.isEmpty() ? plain
                                     : QStringLiteral("%1 (%2)").arg(plain, keys.first().toString(QKeySequence::NativeText)));
    connect(added, &QAction::triggered, this, action);
    menu->addAction(added);
    window_->addAction(added);
    return added;
}

void ActionSet::trigger(const QString& name) const {
    if (auto* action = findChild<QAction*>(name)) action->trigger();
}

QAction* ActionSet::tieToDocument(QAction* action) {
    ofDocument_ << action;
    return action;
}

void ActionSet::setDocumentHidden(bool hidden) {
    for (QAction* action : ofDocument_) action->setVisible(!hidden);
}

void checkBy(QMenu* menu, QAction* action, const Function<bool()>& on) {
    action->setCheckable(true);
    QObject::connect(menu, &QMenu::aboutToShow, action, [action, on] { action->setChecked(on()); });
}

// An invisible entry keeps the action's place.
void offerUnless(QMenu* menu, QAction* action, const Function<QString()>& whyNot) {
    assert(menu->actions().last() == action);
    QAction* place = menu->addAction(QString());
    place->setVisible(false);
    place->setData(QVariant::fromValue(action));
    QObject::connect(menu, &QMenu::aboutToShow, action, [menu, action, place, whyNot] {
        place->setText(whyNot());
        place->text().isEmpty() ? menu->insertAction(place, action) : menu->removeAction(action);
    });
}

QAction* actionLeftOutAt(const QAction& entry) { return entry.text().isEmpty() ? nullptr : entry.data().value<QAction*>(); }

}  // namespace loom
