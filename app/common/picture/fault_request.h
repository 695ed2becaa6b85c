// A fault that a person asks for in a picture, and the nodes that it targets.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/common/picture/selection.h"
#include "core/results/trace/run.h"

namespace loom {

// What a person breaks in the run: nodes, else links, else a message or a task.
struct FaultRequest {
    // Of links, `crash` and `crashAndRepair` are cuts, and `crash` drops a message. `repair` ends a crash, a slowdown or a cut.
    enum class Kind : std::uint8_t { crash, crashAndRepair, slowDown, pause, failDisk, cutOff, taskError, corruptResult, repair };
    // `node` alone, or all that share its rack or its region.
    enum class Reach : std::uint8_t { node, rack, region };
    NodeId node;
    Time at;
    Kind kind = Kind::crash;
    Reach reach = Reach::node;
    std::vector<LinkId> links = {};
    std::string switchName = {};  // of which `links` are all links; empty: they are one cable
    TaskId task = {};
    MessageKey message = {};
};

// The name of the node, its rack or its region; empty if it has none.
std::string nameInReach(const Platform& platform, NodeId node, FaultRequest::Reach reach);

// Translates the request to another scenario; empty if the target does not exist there.
std::optional<FaultRequest> counterpartOf(FaultRequest request, const Scenario& from, const Scenario& to);

// Whether the crash hits the node, its rack or its region. Crashes with a smaller reach than `least` do not count.
bool isOfNode(const NodeCrash& crash, NodeId node, const Platform& platform,
              FaultRequest::Reach least = FaultRequest::Reach::node);

// The rule that loses the first message that one process sends to another at a time.
MessageFault lossOfMessage(const Population& population, ProcessId from, ProcessId to, Time sent);
// Whether the rule is one that lossOfMessage() makes.
bool losesOneMessage(const MessageFault& fault);

inline bool isTaskFault(FaultRequest::Kind kind) {
    return kind == FaultRequest::Kind::taskError || kind == FaultRequest::Kind::corruptResult;
}

}  // namespace loom
