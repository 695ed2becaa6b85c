// The actions of the Watch page: display, playback and faults. Their shortcuts work only on that page.
#pragma once

#include <QObject>

#include "app/window/action_set.h"
#include "app/window/navigator.h"
#include "core/base/function.h"

namespace loom {

// Recreated together with its ActionSet.
class WatchCommands : public QObject {
    Q_OBJECT

public:
    WatchCommands(const Navigator& navigator, ActionSet& actions);

    void fillPictureMenu(QMenu* menu);
    void fillRunMenu(QMenu* menu, const Function<void()>& addFeatureActions);
    // Switches the keys on or off for the tab visible.
    void followTab();
    QAction* addWatchAction(QMenu* menu, const QString& name, const QString& text, const QList<QKeySequence>& keys,
                            const Function<void()>& action, const QString& icon = {});

private:
    // Offers the action that was added last only while this view is listed.
    void offerWithView(QMenu* menu, const char* key);
    void fillColorMenu(QMenu* menu);
    void fillStepMenu(QMenu* menu);
    void addNodeCommand(QMenu* menu, const QString& name, int change, const QString& text, const QString& textForRacks);
    void crashSelected();
    [[nodiscard]] WatchPage& watch() const {
        navigator_.enterWatch();
        return navigator_.watch();
    }

    const Navigator& navigator_;
    Studio& studio_;
    ActionSet& actions_;
    QList<QAction*> watchActions_;
};

}  // namespace loom
