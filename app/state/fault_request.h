// Finds the nodes that a FaultRequest targets.
#pragma once

#include <optional>
#include <string>

#include "app/state/view_state.h"

namespace loom {

// The name of the node, its rack or its region; empty if it has none.
std::string nameInReach(const Platform& platform, NodeId node, FaultRequest::Reach reach);

// Translates the request to another scenario; empty if the target does not exist there.
std::optional<FaultRequest> counterpartOf(FaultRequest request, const Scenario& from, const Scenario& to);

// Whether the crash hits the node, its rack or its region. Crashes with a smaller reach than `least` do not count.
bool isOfNode(const NodeCrash& crash, NodeId node, const Platform& platform,
              FaultRequest::Reach least = FaultRequest::Reach::node);

// The rule that loses the first message that one process sends to another at a time.
MessageFault lossOfMessage(const Population& population, ProcessId from, ProcessId to, Time sent);

inline bool isTaskFault(FaultRequest::Kind kind) {
    return kind == FaultRequest::Kind::taskError || kind == FaultRequest::Kind::corruptResult;
}

}  // namespace loom
