#include "app/views/canvas/node_text.h"

#include "app/models/record_text.h"
#include "app/text/cores_text.h"
#include "app/text/text.h"
#include "app/views/canvas/trouble_text.h"
#include "app/text/marks.h"
#include "core/base/units.h"

namespace loom {

QString NodeText::describe(const ViewState& state, NodeId node) {
    if (state.replay() == nullptr || !node.valid() || node.index() >= state.replay()->nodes().size()) return {};
    const Platform& platform = *state.run()->scenario->platform;
    const NodeInfo& info = platform.node(node);
    const NodeStatus& now = state.replay()->nodes()[node.index()];
    QStringList lines{state.nameOf(info.name)};
    if (info.cores == 0)
        lines << (node == platform.storage() ? tr("stores the workflow's inputs") : tr("takes no tasks"));
    else
        lines << (info.cores == 1 ? tr("%L1 core of %2") : tr("%L1 cores of %2"))
                     .arg(info.cores)
                     .arg(quantityText(info.speed * now.speedFactor, Dimension::speed));
    if (!now.up)
        lines << RecordText::down(now.down);
    else if (info.cores > 0 && state.replay()->hasCoresOfSystem())
        lines << tr("%L1 of them busy").arg(now.busyCores);
    else if (info.cores > 0 && info.slotsPerCore > 1)
        lines << tr("%1 cores busy, %L2 waiting, %L3 done")
                     .arg(slotsAsUnits(now.busyCores, info.slotsPerCore))
                     .arg(now.queued)
                     .arg(now.done);
    else if (info.cores > 0)
        lines << tr("%L1 running, %L2 waiting, %L3 done").arg(now.busyCores).arg(now.queued).arg(now.done);
    if (now.cordoned) lines << tr("takes no new work");
    lines << TroubleText::of(state, node);
    if (const QString blocks = TroubleText::blocksOn(state, node); !blocks.isEmpty()) lines << blocks;
    lines << tr("received %1, sent %2")
                 .arg(QString::fromStdString(formatQuantity(now.bytesIn, Dimension::bytes)),
                      QString::fromStdString(formatQuantity(now.bytesOut, Dimension::bytes)));
    return lines.join(QLatin1Char('\n'));
}

QString NodeText::status(const ViewState& state, NodeId node) {
    const NodeStatus& now = state.replay()->nodes()[node.index()];
    const QStringList troubles = TroubleText::of(state, node);
    if (!now.up) return listed(QStringList(RecordText::down(now.down)) + troubles);
    if (!troubles.isEmpty()) return listed(troubles);
    if (now.cordoned) return tr("takes no new work");
    if (!state.run()->scenario->platform->computes(node)) return tr("takes no tasks");
    if (now.busyCores > 0) return tr("busy");
    if (state.replay()->hasCoresOfSystem()) return tr("no core busy");
    return now.heldCores > 0 ? tr("waiting for data") : tr("free");
}

}  // namespace loom
