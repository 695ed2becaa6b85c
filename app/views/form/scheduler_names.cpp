#include "app/views/form/scheduler_names.h"

#include <QAbstractItemView>
#include <QComboBox>
#include <QCoreApplication>
#include <QMenu>
#include <QStandardItemModel>
#include <QStyle>

#include "app/text/marks.h"
#include "app/text/scheduler_text.h"
#include "app/text/text.h"
#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/schedule/families.h"
#include "core/schedule/scheduler.h"
#include "core/systems/system.h"

namespace loom {

void addHeading(QComboBox* combo, const QString& text) {
    combo->addItem(text);
    qobject_cast<QStandardItemModel*>(combo->model())->item(combo->count() - 1)->setFlags(Qt::NoItemFlags);
}

QString systemsHeading() { return QCoreApplication::translate("SchedulerNames", "whole systems"); }

void addSystemNames(QComboBox* combo) {
    addHeading(combo, systemsHeading());
    for (const RegistryEntry& entry : systemEntries()) {
        combo->addItem(toQString(choiceOfSystem({entry.name, {}}).text()));
        combo->setItemData(combo->count() - 1, registryText(entry.description), Qt::ToolTipRole);
    }
}

void addChoiceMenus(QMenu& menu, const Function<void(const QString& choice)>& choose) {
    const auto add = [&](QMenu* members, const std::string& choice) {
        members->addAction(withSchedulerTitles(choice), members, [choose, text = toQString(choice)] { choose(text); });
    };
    for (const SchedulerFamily& family : schedulerFamilies()) {
        QMenu* members = menu.addMenu(registryText(family.title));
        for (const std::string& member : family.members) add(members, member);
    }
    QMenu* systems = menu.addMenu(systemsHeading());
    for (const Spec& choice : systemChoices()) add(systems, choice.text());
}

void addSchedulerNames(QComboBox* combo) {
    const std::vector<RegistryEntry>& table = schedulerRegistry();
    combo->setMaxVisibleItems(20);
    for (const SchedulerFamily& family : schedulerFamilies()) {
        addHeading(combo, registryText(family.title));
        for (const std::string& member : family.members) {
            const auto entry = ranges::find_if(table, [&](const RegistryEntry& e) { return e.name == member; });
            combo->addItem(withSchedulerTitles(member));
            combo->setItemData(combo->count() - 1, labelled(toQString(member), registryText(entry->description)), Qt::ToolTipRole);
        }
    }
    // The list may be wider than the box, so that no name is cut.
    QAbstractItemView* list = combo->view();
    list->setMinimumWidth(list->sizeHintForColumn(0) + list->style()->pixelMetric(QStyle::PM_ScrollBarExtent) + 8);
}

}  // namespace loom
