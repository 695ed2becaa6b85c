#include "sim/features/scaling/provider.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

Provider::Provider(const Scenario& scenario, Changed changed)
    : changed_(std::move(changed)), nodes_(scenario.platform->nodeCount()) {
    const std::vector<bool> hidden = nodesHiddenByReplicas(scenario);
    for (std::size_t n = 0; n < nodes_.size(); ++n) {
        nodes_[n].computes = scenario.platform->computes(NodeId(n)) && !hidden[n];
        nodes_[n].first = NodeId(n);
    }
    for (const std::vector<NodeId>& replica : replicasOf(scenario))
        for (std::size_t i = 1; i < replica.size(); ++i) {
            nodes_[replica[i].index()].first = replica.front();
            nodes_[replica[i - 1].index()].next = replica[i];
        }
    std::vector<std::uint64_t> plansOf(nodes_.size());
    for (const SpotReclaims& spot : scenario.file.failures.spot) {
        const Result<std::vector<NodeId>> nodes = selectNodes(spot.nodes, *scenario.platform);
        if (!nodes) continue;
        NodeId previous;
        for (const NodeId named : *nodes) {
            const NodeId node = nodes_[named.index()].first;
            if (std::exchange(previous, node) == node) continue;
            const auto source = static_cast<std::uint32_t>(sources_.size());
            sources_.push_back(
                {&spot, RandomStream(scenario.file.seed, Purpose::reclaim, plansOf[node.index()]++ << 32U | node.value)});
            if (spot.every > 0) drawNotice(Time::zero(), node, source);
            for (const double at : spot.at)
                plan(Time::fromSeconds(at - spot.notice), Due::statedNotice, node, source, Time::fromSeconds(at));
        }
    }
}

void Provider::switchAll(SwitchNode order, Context& context) const {
    for (order.node = rowFor(order.node).first; order.node.valid(); order.node = nodes_[order.node.index()].next)
        context.request(order);
}

void Provider::noteAll(Context& context, RecordKind kind, NodeId node, std::uint32_t a, std::uint32_t b) const {
    for (node = rowFor(node).first; node.valid(); node = nodes_[node.index()].next) context.note(kind, node.value, a, b);
}

void Provider::set(NodeId node, State state) {
    Node& row = rowFor(node);
    const State before = std::exchange(row.state, state);
    if (!row.managed)
        ++unmanagedChanges_;
    else if (before != state)
        changed_(row.first, before, state);
}

void Provider::plan(Time at, Due what, NodeId node, std::uint32_t source, Time reclaimAt) {
    if (at.isNever()) return;
    agenda_.emplace(at, what, node, source, reclaimAt);
    promised_ += what <= Due::reclaim ? 1 : 0;
}

void Provider::drawNotice(Time from, NodeId node, std::uint32_t source) {
    Source& drawn = sources_[source];
    plan(from + Time::fromSeconds(drawn.draws.exponential(drawn.plan->every)), Due::randomNotice, node, source);
}

void Provider::order(NodeId node, Time startup, Context& context) {
    set(node, State::starting);
    rowFor(node).due = context.now() + startup;
    noteAll(context, RecordKind::nodeOrdered, node);
    plan(context.now() + startup, Due::ready, node);
}

void Provider::giveBack(NodeId node, Context& context) {
    if (state(node) == State::starting)
        noteAll(context, RecordKind::nodeDown, node, static_cast<std::uint32_t>(Reason::scaledIn));
    else
        switchAll({node, SwitchNode::To::off, Reason::scaledIn}, context);
    set(node, State::off);
}

void Provider::drain(NodeId node, Context& context) {
    set(node, State::draining);
    noteAll(context, RecordKind::nodeCordoned, node, static_cast<std::uint32_t>(Reason::scaledIn), 0);
    switchAll({node, SwitchNode::To::cordoned, Reason::scaledIn}, context);
}

void Provider::reopen(NodeId node, Context& context) {
    set(node, State::on);
    noteAll(context, RecordKind::nodeCordoned, node, static_cast<std::uint32_t>(Reason::none), 0);
    switchAll({node, SwitchNode::To::open}, context);
}

bool Provider::withhold(NodeId node, Context& context) {
    if (state(node) == State::withheld) return true;
    const auto isOpen = [](const Node& each) { return each.computes && each.state == State::on && !each.broken; };
    if (!isOpen(rowFor(node)) || ranges::count_if(nodes_, isOpen) < 2) return false;
    set(node, State::withheld);
    noteAll(context, RecordKind::nodeCordoned, node, static_cast<std::uint32_t>(Reason::alerted), 0);
    switchAll({node, SwitchNode::To::cordoned, Reason::alerted}, context);
    return true;
}

void Provider::release(NodeId node, Context& context) {
    if (state(node) == State::withheld) reopen(node, context);
}

bool Provider::fence(NodeId node, Time back, Context& context) {
    if (isBroken(node) || (state(node) != State::on && state(node) != State::draining && state(node) != State::withheld))
        return false;
    rowFor(node).taken = true;
    switchAll({node, SwitchNode::To::off, Reason::alerted}, context);
    plan(context.now() + back, Due::back, node);
    set(node, State::away);
    return true;
}

void Provider::hear(const NodeChanged& change) {
    if (change.what != NodeChanged::What::life && change.what != NodeChanged::What::spare) return;
    const bool own = change.reason == Reason::scaledIn || change.reason == Reason::reclaimed || change.reason == Reason::alerted;
    Node& node = rowFor(change.node);
    if (own) return;
    nodes_[change.node.index()].failed = !change.up;
    bool broken = false;
    for (NodeId each = node.first; each.valid(); each = nodes_[each.index()].next) broken = broken || nodes_[each.index()].failed;
    if (std::exchange(node.broken, broken) == broken) return;
    if (node.state == State::withheld) set(change.node, State::on);
    if (node.managed)
        heardOf_.push_back(change.node);
    else
        ++unmanagedChanges_;
}

// A managed node that is broken is switched off, so that it does not come up by itself.
void Provider::settleHealth(NodeId id, Context& context) {
    const Node& node = rowFor(id);
    if (node.state == State::away) {
        if (node.broken || node.taken) return;
        noteAll(context, RecordKind::nodeDown, id, static_cast<std::uint32_t>(Reason::scaledIn));
        return set(id, State::off);
    }
    if (!node.broken) {  // it went down and came up in one instant, which ended its cordon
        if (node.state == State::draining) set(id, State::on);
        return;
    }
    if (node.state == State::starting) noteAll(context, RecordKind::nodeDown, id, static_cast<std::uint32_t>(Reason::scaledIn));
    switchAll({id, SwitchNode::To::off, Reason::scaledIn}, context);
    set(id, State::away);
}

void Provider::giveNotice(NodeId node, std::uint32_t source, Time reclaimAt, Context& context) {
    if (!takesWork(node) && state(node) != State::draining && state(node) != State::withheld) return;
    set(node, State::noticed);
    rowFor(node).due = reclaimAt;
    plan(reclaimAt, Due::reclaim, node, source);
    if (reclaimAt == context.now()) return;
    const auto milliseconds = static_cast<std::uint32_t>((reclaimAt - context.now()).nanoseconds() / 1'000'000);
    noteAll(context, RecordKind::nodeCordoned, node, static_cast<std::uint32_t>(Reason::reclaimed), milliseconds);
    switchAll({node, SwitchNode::To::cordoned, Reason::reclaimed}, context);
}

void Provider::perform(const Entry& entry, Context& context) {
    const auto& [at, what, id, source, reclaimAt] = entry;
    Node& node = rowFor(id);
    switch (what) {
        case Due::randomNotice:
            drawNotice(at, id, source);
            return giveNotice(id, source, at + Time::fromSeconds(sources_[source].plan->notice), context);
        case Due::statedNotice:
            return giveNotice(id, source, reclaimAt, context);
        case Due::reclaim:
            if (node.state != State::noticed || node.due != at) return;
            node.taken = true;
            switchAll({id, SwitchNode::To::off, Reason::reclaimed}, context);
            // Never in the same instant, so that the node is recorded as gone before it is back.
            plan(at + std::max(sources_[source].plan->back, Time::fromNanoseconds(1)), Due::back, id);
            return set(id, State::away);
        case Due::back:
            node.taken = false;
            if (node.managed) return settleHealth(id, context);
            break;
        case Due::ready:
            if (node.state != State::starting || node.due != at) return;
            break;
    }
    set(id, State::on);
    switchAll({id, SwitchNode::To::on}, context);
}

void Provider::advance(Context& context) {
    for (const NodeId node : heardOf_) settleHealth(node, context);
    heardOf_.clear();
    bool switched = false;
    while (nextDue() <= context.now()) {
        const Entry entry = agenda_.top();
        // A notice waits for the next round of the instant, when the nodes switched on in this one are up.
        if (switched && std::get<1>(entry) >= Due::statedNotice) return;
        switched = switched || std::get<1>(entry) <= Due::back;
        agenda_.pop();
        promised_ -= std::get<1>(entry) <= Due::reclaim ? 1 : 0;
        perform(entry, context);
    }
}

}  // namespace loom
