#include "core/results/bill/node_leases.h"

#include <algorithm>
#include <span>
#include <utility>

#include "core/scenario/managed_nodes.h"
#include "core/scenario/operations/recorded_stays.h"
#include "core/systems/system.h"

namespace loom {

namespace {

const PriceList* priceListOf(const Scenario& scenario) {
    return scenario.tariff != nullptr && scenario.tariff->prices ? &*scenario.tariff->prices : nullptr;
}

std::span<const NodeStay> staysOf(const Scenario& scenario) {
    if (scenario.system == nullptr || !keepsRecordedStays(scenario.file)) return {};
    return scenario.system->stays;
}

bool givesNodeBack(Reason why) { return why == Reason::scaledIn || why == Reason::reclaimed || why == Reason::switchedOff; }

}  // namespace

NodeRate rateOf(const Scenario& scenario, NodeId node) {
    const NodePrice* price = scenario.tariff != nullptr ? scenario.tariff->priceOf(node) : nullptr;
    return price != nullptr ? rateOf(*price, scenario.platform->node(node)) : NodeRate();
}

NodeLeases::NodeLeases(const Scenario& scenario)
    : scenario_(&scenario),
      prices_(priceListOf(scenario)),
      isClient_(clientNodes(scenario)),
      nodes_(scenario.platform->nodeCount()),
      sums_(prices_ == nullptr ? 1 : prices_->nodes.size() + 1) {
    for (std::size_t n = 0; n < nodes_.size(); ++n) {
        nodesUp_ += scenario.platform->computes(NodeId(n)) ? 1 : 0;
        rate_ += rateOf(scenario, NodeId(n)).all;
        if (!priceOf(NodeId(n)).rented) ++sumOf(NodeId(n)).nodes;
    }
}

const NodePrice& NodeLeases::priceOf(NodeId node) const {
    const NodePrice* price = prices_ != nullptr ? scenario_->tariff->priceOf(node) : nullptr;
    return price != nullptr ? *price : free_;
}

NodeLeases::Sum& NodeLeases::sumOf(NodeId node) {
    return sums_[prices_ == nullptr ? 0 : std::min<std::size_t>(scenario_->tariff->priceRow[node.index()], sums_.size() - 1)];
}

void NodeLeases::fold(const Record& record) {
    const NodeId node = record.node();
    const bool up = record.kind == RecordKind::nodeUp;
    if (bool& was = nodes_[node.index()].up; was != up) {
        was = up;
        if (scenario_->platform->computes(node)) nodesUp_ = up ? nodesUp_ + 1 : nodesUp_ - 1;
    }
    if (record.kind != RecordKind::nodeDown) return open(node, record.time);
    const NodePrice& price = priceOf(node);
    const auto why = static_cast<Reason>(record.a);
    if (price.terms != PriceTerms::reserved && (givesNodeBack(why) || !price.paidWhileFailed)) close(node, record.time, why);
}

void NodeLeases::open(NodeId node, Time now) {
    Node& state = nodes_[node.index()];
    if (state.leased) return;
    state.leased = true;
    state.since = now;
    const double rate = rateOf(*scenario_, node).all;
    rate_ += rate;
    backdated_ += rate * now.seconds();
}

void NodeLeases::close(NodeId node, Time now, Reason why) {
    Node& state = nodes_[node.index()];
    if (!state.leased) return;
    state.leased = false;
    const double rate = rateOf(*scenario_, node).all;
    rate_ -= rate;
    backdated_ -= rate * state.since.seconds();
    const NodePrice& price = priceOf(node);
    const Time length = now - state.since;
    if (length == Time::zero()) return;  // for example a node that is off from the start
    if (why == Reason::reclaimed && length < price.freeIfReclaimed) return;
    if (&price == &free_ &&
        (!scenario_->platform->computes(node) || scenario_->platform->node(node).person || isClient_[node.index()]))
        return;
    const double seconds = price.billed(length).seconds();
    Sum& sum = sumOf(node);
    sum.seconds += seconds;
    sum.cost += rate * seconds;
    ++sum.starts;
    if (price.rented && !std::exchange(state.wasBilled, true)) ++sum.nodes;
    closed_ += rate * seconds + price.perStart;
}

double NodeLeases::spentUntil(Time now) const {
    double open = rate_ * now.seconds() - backdated_;
    for (const NodeStay& stay : staysOf(*scenario_))
        if (nodes_[stay.node.index()].leased)
            open -= rateOf(*scenario_, stay.node).all * (now - (std::min(now, stay.to) - std::min(now, stay.from))).seconds();
    return closed_ + std::max(0.0, open);
}

void NodeLeases::finish(Time end, Bill& bill) {
    for (const NodeStay& stay : staysOf(*scenario_)) {
        Time& since = nodes_[stay.node.index()].since;
        since = std::max(since, std::min(stay.from, end));
        close(stay.node, std::clamp(stay.to, since, end), Reason::none);
    }
    for (std::size_t n = 0; n < nodes_.size(); ++n) close(NodeId(n), end, Reason::none);
    for (const Sum& sum : sums_) bill.nodeSeconds += sum.seconds;
    for (const BillPart part : {BillPart::nodes, BillPart::starts})
        for (std::size_t row = 0; row + 1 < sums_.size(); ++row) {
            const NodePrice& price = prices_->nodes[row];
            const Sum& sum = sums_[row];
            const auto starts = static_cast<double>(sum.starts);
            if (sum.nodes == 0) continue;
            if (part == BillPart::nodes)
                bill.items.push_back({part, price.kind.name, sum.seconds, sum.cost, sum.nodes, price.terms,
                                      price.purchase > 0 && price.lifetime < kLongestLifetime});
            else if (price.perStart > 0)
                bill.items.push_back({part, price.kind.name, starts, starts * price.perStart, sum.nodes, price.terms});
        }
}

}  // namespace loom
