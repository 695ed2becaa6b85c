// The dialogs of the menu Help. Each deletes itself when it is closed.
#pragma once

#include <QCoreApplication>

class QMenuBar;
class QWidget;

namespace loom {

class HelpDialogs {
    Q_DECLARE_TR_FUNCTIONS(HelpDialogs)

public:
    static void showShortcuts(const QMenuBar& menus, QWidget* window);
    static void showAbout(QWidget* window);
};

}  // namespace loom
