// What a person can break: the same entries in every view and in the toolbar.
#pragma once

#include "app/state/view_state.h"

class QMenu;
class QWidget;

namespace loom {

// The fault target for `thing` at the cursor: a task and its node, a node, a link's cable or a transfer's route.
FaultRequest faultTargetOf(const ViewState& state, const Selection& thing);
// The target for a vertex of the topology that is not a node.
FaultRequest faultTargetOfSwitch(const ViewState& state, std::uint32_t vertex);
// One name gives a node, rack or switch; two names give the cable between them.
FaultRequest faultTargetNamed(const ViewState& state, const QStringList& names);

// Adds an action for each fault that fits `target`, whose kind does not matter; nothing without a run. They emit
// ViewState::faultRequested with the time the menu names, even if the run has played on meanwhile. Their object names:
// crashNode, crashAndRepairNode, slowDownNode, pauseNode and cutOffNode, the same with Rack and Region, failDisk, cutLink,
// cutAndRepairLink, repairFault, dropMessage, failTask and corruptTask.
void addFaultActions(QMenu& menu, ViewState& state, const FaultRequest& target);

// Gives a widget that is no canvas the menu of what is selected. In a table a right-click first does what a click does.
void offerFaults(QWidget& widget, ViewState& state);

}  // namespace loom
