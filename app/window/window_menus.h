// The menus of the window with their keys, in one language.
#pragma once

#include "app/window/action_set.h"
#include "app/window/watch_commands.h"
#include "app/window/window_extension.h"

class QMenuBar;

namespace loom {

struct WindowParts;

// The parts must outlive the menus. The menu bar is recreated together with them.
class WindowMenus : public ActionSet {
    Q_OBJECT

public:
    WindowMenus(WindowParts& parts, QMenuBar& bar);

    // Shows the actions and switches on the keys that suit the current page.
    void followPage();
    [[nodiscard]] WatchCommands& watch() { return watch_; }

private:
    void fillSection(MenuSection section, QMenu* menu);
    void fillFileMenu(QMenu* menu);
    void fillEditMenu(QMenu* menu);
    void fillViewMenu(QMenu* menu);
    void fillTabMenu(QMenu* menu, MainTab tab);
    void fillHelpMenu(QMenu* menu);

    WindowParts& parts_;
    const Navigator& navigator_;
    QMenuBar& bar_;
    WatchCommands watch_;
};

}  // namespace loom
