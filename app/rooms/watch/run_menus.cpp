#include "app/rooms/watch/run_menus.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <QMenu>

#include "app/frame/page.h"
#include "app/session/studio/network_cuts.h"
#include "app/session/studio/studio.h"
#include "app/views/canvas/fault_menu.h"
#include "app/words/action_text.h"
#include "app/words/text.h"
#include "core/schedule/families.h"

namespace loom {

namespace {

struct RunMenus {
    Q_DECLARE_TR_FUNCTIONS(RunMenus)
};

QMenu* menuFilledBy(QWidget* parent, const std::function<void(QMenu&)>& fill) {
    auto* menu = new QMenu(parent);
    QObject::connect(menu, &QMenu::aboutToShow, menu, [menu, fill] {
        qDeleteAll(menu->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
        menu->clear();
        fill(*menu);
    });
    return menu;
}

}  // namespace

QMenu* makeFaultsMenu(Studio* studio, QWidget* parent) {
    return menuFilledBy(parent, [studio](QMenu& menu) {
        constexpr std::size_t kMostNodes = 20;
        ViewState& view = studio->view();
        if (view.replay() == nullptr) return;
        const Platform& platform = *view.run()->scenario->platform;
        const NodeId selected = view.nodeOf(view.selection());
        std::size_t nodes = 0;
        for (std::uint32_t i = 0; i < platform.nodeCount(); ++i) {
            const NodeId node(i);
            if (!platform.computes(node) || !view.replay()->nodes()[i].up) continue;
            if (++nodes <= kMostNodes || node == selected)
                addFaultActions(*menu.addMenu(literalActionText(toQString(platform.node(node).name))), view, node, view.cursor());
        }
        if (nodes > kMostNodes) menu.addAction(RunMenus::tr("Select any other node to find it here"))->setEnabled(false);
    });
}

QMenu* makeCutMenu(Studio* studio, QWidget* parent) {
    return menuFilledBy(parent, [studio, parent](QMenu& menu) {
        if (!studio->view().run()) return;
        const Platform& platform = *studio->view().run()->scenario->platform;
        const auto name = [&](std::size_t node) { return literalActionText(toQString(platform.node(NodeId(node)).name)); };
        const std::size_t nodes = std::min<std::size_t>(platform.nodeCount(), 9);
        for (std::size_t one = 0; one < nodes && nodes > 1; ++one) {
            QMenu* sides = menu.addMenu(RunMenus::tr("Cut off %1").arg(name(one)));
            sides->addAction(RunMenus::tr("alone"), studio, [studio, one] { cutNetwork(*studio, {NodeId(one)}); });
            for (std::size_t other = 0; other < nodes && nodes > 2; ++other)
                if (other != one)
                    sides->addAction(RunMenus::tr("together with %1").arg(name(other)), studio, [studio, one, other] {
                        cutNetwork(*studio, {NodeId(one), NodeId(other)});
                    });
        }
        if (auto* page = qobject_cast<Page*>(parent))
            menu.addAction(RunMenus::tr("Other groups…"), studio, [page] { emit page->viewRequested("failures"); });
    });
}

QMenu* makeCompareMenu(Studio* studio, Page* parent) {
    return menuFilledBy(parent, [studio, parent](QMenu& menu) {
        if (!studio->view().run()) return;
        const auto addRun = [&](const QString& text, int serial, const RunPtr& run) {
            QAction* action = menu.addAction(literalActionText(text), studio, [studio, parent, serial] {
                parent->reveal("timeline");
                studio->compareWith(serial);
            });
            action->setCheckable(true);
            action->setChecked(run == studio->view().ghost());
        };
        addRun(RunMenus::tr("No other run"), -1, nullptr);
        for (const RunEntry& entry : studio->runs().entries())
            if (entry.run && entry.run != studio->view().run())
                addRun(entry.label + " · " + entry.caption(), entry.serial, entry.run);
        menu.addSeparator();
        QMenu* schedulers = menu.addMenu(RunMenus::tr("Another scheduler"));
        for (const SchedulerFamily& family : schedulerFamilies()) {
            QMenu* members = schedulers->addMenu(registryText(family.title));
            for (const std::string& name : family.members)
                members->addAction(toQString(name), studio, [studio, name] { studio->tryScheduler(toQString(name)); });
        }
        menu.addAction(RunMenus::tr("A saved run…"), studio, [studio, parent] {
            const QString path = QFileDialog::getOpenFileName(parent, RunMenus::tr("Compare with a saved run"),
                                                              studio->document().path(), RunMenus::tr("Saved runs (*.loom)"));
            if (!path.isEmpty()) studio->compareWithFile(path);
        });
        menu.addAction(RunMenus::tr("Several runs side by side"), studio, [parent] { parent->reveal("compare"); });
    });
}

}  // namespace loom
