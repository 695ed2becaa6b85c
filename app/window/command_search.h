// Ctrl+K: everything the menus offer, the schedulers and the runs, beside the tasks and nodes of the run on show.
#pragma once

#include <vector>

#include <QCoreApplication>

class QMenuBar;

namespace loom {

class Navigator;
struct SearchCommand;

class CommandSearch {
    Q_DECLARE_TR_FUNCTIONS(CommandSearch)

public:
    // Nothing happens while the search is open.
    static void show(const Navigator& navigator, const QMenuBar& menus);

private:
    static std::vector<SearchCommand> gather(const Navigator& navigator, const QMenuBar& menus);
};

}  // namespace loom
