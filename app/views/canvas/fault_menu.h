// What a person can do to a node: the same entries in every canvas and in the toolbar.
#pragma once

#include "app/state/view_state.h"

class QMenu;

namespace loom {

// Adds the actions crashNode, crashAndRepairNode, slowDownNode and pauseNode; nothing without a run or a computing node. They
// emit ViewState::faultRequested with the time the menu names, even if the run has played on meanwhile.
void addFaultActions(QMenu& menu, ViewState& state, NodeId node, Time at);

}  // namespace loom
