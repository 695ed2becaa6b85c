#include "app/views/canvas/fault_menu.h"

#include <QCoreApplication>
#include <QMenu>

#include "app/views/canvas/time_axis.h"
#include "app/words/text.h"

namespace loom {

namespace {

struct FaultMenu {
    Q_DECLARE_TR_FUNCTIONS(loom::FaultMenu)
};

}  // namespace

void addFaultActions(QMenu& menu, ViewState& state, NodeId node, Time at) {
    if (!state.run() || !node.valid() || !state.run()->scenario->platform->computes(node)) return;
    const auto scenario = state.run()->scenario;
    const QString name = toQString(scenario->platform->node(node).name).simplified().left(80).replace(u'&', QStringLiteral("&&"));
    const QString moment = momentOnAxis(at, state.rangeEnd() - state.rangeBegin());
    const auto add = [&](const char* key, const QString& text, FaultRequest::Kind kind) {
        QAction* action = menu.addAction(text, &state, [&state, scenario, node, at, kind] {
            // Another run may have arrived while the menu was open.
            const NodeId same = state.run() ? counterpartOf(node, *scenario, *state.run()->scenario).node() : NodeId::none();
            if (same.valid()) emit state.faultRequested({same, at, kind});
        });
        action->setObjectName(QLatin1String(key));
    };
    add("crashNode", FaultMenu::tr("Crash %1 here (at %2)").arg(name, moment) + (at == state.cursor() ? "\tX" : ""),
        FaultRequest::Kind::crash);
    add("crashAndRepairNode", FaultMenu::tr("Crash and repair %1").arg(name), FaultRequest::Kind::crashAndRepair);
    add("slowDownNode", FaultMenu::tr("Slow down %1").arg(name), FaultRequest::Kind::slowDown);
    add("pauseNode", FaultMenu::tr("Pause %1").arg(name), FaultRequest::Kind::pause);
}

}  // namespace loom
