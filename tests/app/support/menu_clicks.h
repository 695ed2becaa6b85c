// Chooses an entry of an open menu with the mouse.
#pragma once

#include <QMenu>
#include <QTest>

namespace loom::test {

// The pointer travels to the entry first, because Qt 6.8 ignores a click if it has not moved since the menu opened.
inline void clickMenuEntry(QMenu* menu, QAction* entry) {
    const QPoint centre = menu->actionGeometry(entry).center();
    for (int distance = 10; distance >= 0; --distance) {
        const QPoint at = centre - QPoint(distance, 0);
        QMouseEvent move(QEvent::MouseMove, at, menu->mapToGlobal(at), Qt::NoButton, Qt::NoButton, Qt::NoModifier);
        QApplication::sendEvent(menu, &move);
    }
    QTest::mouseClick(menu, Qt::LeftButton, {}, centre);
}

inline void clickFirstEntryOfOpenMenu() {
    auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    QVERIFY(menu != nullptr);
    clickMenuEntry(menu, menu->actions().first());
}

}  // namespace loom::test
