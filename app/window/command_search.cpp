#include "app/window/command_search.h"

#include <QMenu>
#include <QMenuBar>
#include <QPointer>

#include "app/pages/watch/watch_page.h"
#include "app/text/action_text.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "app/views/search/search_popup.h"
#include "app/window/action_set.h"
#include "app/window/window_extension.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace {

// Read from the menus themselves, so that the list is never behind. What a menu offers is filled in as it is opened.
void addCommands(const QList<QAction*>& actions, const QString& where, std::vector<SearchCommand>& commands) {
    for (QAction* entry : actions) {
        QAction* leftOut = actionLeftOutAt(*entry);
        QAction* action = leftOut != nullptr ? leftOut : entry;
        if (action->isSeparator() || !action->isEnabled() || !action->isVisible()) continue;
        const QString text = where + plainActionText(action->text());
        if (action->menu() != nullptr) {
            emit action->menu()->aboutToShow();
            addCommands(action->menu()->actions(), text + QStringLiteral(" › "), commands);
            continue;
        }
        const QPointer<QAction> still(action);
        const auto trigger = [still] {
            if (still) still->trigger();
        };
        // Menus own only the examples and other files that they offer to open. Of a reason, only the first sentence has room.
        const QString whyNot = leftOut != nullptr ? entry->text().section(". ", 0, 0, QString::SectionIncludeTrailingSep) : QString();
        commands.push_back({text, action->shortcut().toString(QKeySequence::NativeText), action->objectName() + action->whatsThis(), trigger,
                            leftOut == nullptr && qobject_cast<QMenu*>(action->parent()) == nullptr, whyNot.trimmed()});
    }
}

}  // namespace

std::vector<SearchCommand> CommandSearch::gather(const Navigator& navigator, const QMenuBar& menus) {
    Studio& studio = navigator.studio();
    std::vector<SearchCommand> commands;
    for (const QAction* menu : menus.actions()) {
        emit menu->menu()->aboutToShow();
        addCommands(menu->menu()->actions(), {}, commands);
    }
    if (navigator.onStandalonePage()) return commands;
    addCommands(navigator.page().findChildren<QAction*>(Qt::FindDirectChildrenOnly), {}, commands);
    for (WindowExtension* extension : navigator.extensions()) extension->addSearchCommands(commands);
    if (studio.document().empty()) return commands;
    const auto addChoice = [&](const QString& text, const QString& choice) {
        const auto choose = [&navigator, &studio, choice] {
            QString error;
            if (!studio.setScheduler(choice, &error)) navigator.say(error);
        };
        commands.push_back({text, {}, choice, choose, false});  // the toolbar lists them
    };
    for (const RegistryEntry& scheduler : schedulerRegistry())
        addChoice(tr("Scheduler %1").arg(withSchedulerTitles(scheduler.name)), toQString(scheduler.name));
    for (const Spec& choice : systemChoices())
        addChoice(tr("System %1").arg(toQString(systemOfChoice(choice).name)), toQString(choice.text()));
    for (const RunEntry& run : studio.runs().entries()) {
        commands.push_back({tr("Run %1 · %2").arg(run.label, run.caption()), {}, {}, [&studio, serial = run.serial] {
                                studio.showRun(serial);
                            }});
    }
    return commands;
}

void CommandSearch::show(const Navigator& navigator, const QMenuBar& menus) {
    Studio& studio = navigator.studio();
    if (const auto* open = navigator.window()->findChild<SearchPopup*>(); open != nullptr && open->isVisible()) return;
    auto* popup = new SearchPopup(gather(navigator, menus), navigator.onStandalonePage() ? nullptr : studio.view().run(),
                                  navigator.window());
    QObject::connect(popup, &SearchPopup::momentChosen, popup, [&navigator, &studio](Time time) {
        navigator.enterWatch();
        studio.playback().setPlaying(false);
        studio.view().setCursor(time);
    });
    // Another run may have come on show while the search was open.
    const auto goTo = [&navigator, &studio, searched = studio.view().run()](const Selection& found) {
        navigator.enterWatch();
        if (const RunPtr& run = studio.view().run())
            navigator.watch().goTo(counterpartOf(found, *searched->scenario, *run->scenario));
    };
    QObject::connect(popup, &SearchPopup::taskChosen, popup, [goTo](TaskId task) { goTo(task); });
    QObject::connect(popup, &SearchPopup::nodeChosen, popup, [goTo](NodeId node) { goTo(node); });
}

}  // namespace loom
