#include "app/common/picture/fault_request.h"

#include "core/model/process/program.h"
#include "core/scenario/failures/fault_targets.h"

namespace loom {

std::string nameInReach(const Platform& platform, NodeId node, FaultRequest::Reach reach) {
    if (reach == FaultRequest::Reach::node) return platform.node(node).name;
    return std::string(reach == FaultRequest::Reach::rack ? rackOf(platform, node) : regionOf(platform, node));
}

bool isOfNode(const NodeCrash& crash, NodeId node, const Platform& platform, FaultRequest::Reach least) {
    using Reach = FaultRequest::Reach;
    if (crash.scope == FaultScope::disk || crash.scope == FaultScope::domain) return false;
    const Reach reach = crash.scope == FaultScope::node   ? Reach::node
                        : crash.scope == FaultScope::rack ? Reach::rack
                                                          : Reach::region;
    return reach >= least && crash.node == nameInReach(platform, node, reach);
}

std::optional<FaultRequest> counterpartOf(FaultRequest request, const Scenario& from, const Scenario& to) {
    request.node = counterpartOf(request.node, from, to).node();
    request.task = counterpartOf(request.task, from, to).task();
    if (from.platform->linkCount() != to.platform->linkCount()) request.links.clear();
    const bool isThere = isTaskFault(request.kind)
                             ? request.task.valid()
                             : request.node.valid() || !request.links.empty() || (request.message.valid() && &from == &to);
    return isThere ? std::optional(std::move(request)) : std::nullopt;
}

MessageFault lossOfMessage(const Population& population, ProcessId from, ProcessId to, Time sent) {
    MessageFault fault;
    fault.from = population.processes[from.index()].name;
    fault.to = population.processes[to.index()].name;
    fault.at = sent;
    fault.duration = Time::fromNanoseconds(1);
    fault.loss = 1;
    fault.most = 1;
    return fault;
}

bool losesOneMessage(const MessageFault& fault) { return fault.most == 1 && fault.duration == Time::fromNanoseconds(1); }

}  // namespace loom
