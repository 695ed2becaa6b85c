// Schedulers to choose from: every family under a heading that cannot be chosen.
#pragma once

#include "core/base/function.h"

class QComboBox;
class QMenu;
class QString;

namespace loom {

// Appends all registered schedulers; an item's text is the scheduler's title, its tooltip its name and what it does.
void addSchedulerNames(QComboBox* combo);
QString systemsHeading();
// The same for the systems, as choices of app/text/scheduler_text.h. It comes before addSchedulerNames().
void addSystemNames(QComboBox* combo);
// A submenu of the systems and one for each family of schedulers.
void addChoiceMenus(QMenu& menu, const Function<void(const QString& choice)>& choose);
// A heading among the items of a combo box: shown, never chosen.
void addHeading(QComboBox* combo, const QString& text);

}  // namespace loom
