#include "sim/features/dataflow/exchange.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <memory>
#include <utility>

#include "core/base/stable_sort.h"

namespace loom {

namespace {

// The limit on one sender's flows. It allows all pairs of 64 nodes, and keeps that total on up to 512 nodes.
std::uint32_t flowsOfSender(std::size_t nodes) {
    constexpr std::size_t kAtOnce = 4096, kFewest = 8;
    return static_cast<std::uint32_t>(std::max(kAtOnce / std::max<std::size_t>(nodes, 1), kFewest));
}

struct Sending {
    SystemRuntime::FlowThen then;
    std::vector<Ticket> flows = {};
    std::size_t left = 0;
};

// Merges the row into one cell per receiver, in ascending order. Empty cells and the sender's own are dropped.
std::vector<ExchangeCell> cellsOf(std::span<const ExchangeCell> row, NodeId from) {
    std::vector<ExchangeCell> sorted(row.begin(), row.end()), cells;
    const auto before = [](const ExchangeCell& a, const ExchangeCell& b) { return a.to < b.to; };
    stableSort(sorted, before);
    for (const ExchangeCell& cell : sorted) {
        if (cell.to == from || !(cell.bytes > 0)) continue;
        if (!cells.empty() && cells.back().to == cell.to)
            cells.back().bytes += cell.bytes;
        else
            cells.push_back(cell);
    }
    return cells;
}

}  // namespace

Exchange::Exchange(SystemRuntime& runtime, std::uint32_t maxFlows)
    : runtime_(runtime),
      maxFlows_(maxFlows > 0 ? maxFlows : flowsOfSender(runtime.platform().nodeCount())),
      owed_(runtime.platform().nodeCount()) {}

// The bytes of the cells go in equal parts to those of their receivers that are owed most.
void Exchange::bundle(std::vector<ExchangeCell>& cells, std::size_t flows, std::vector<FlowOrder>& orders) {
    if (cells.size() <= flows) {
        for (const ExchangeCell& cell : cells) orders.push_back({.from = {}, .to = cell.to, .bytes = cell.bytes});
        return;
    }
    double bytes = 0;
    for (const ExchangeCell& cell : cells) {
        owed_[cell.to.index()] += cell.bytes;
        bytes += cell.bytes;
    }
    const auto owedLess = [this](const ExchangeCell& a, const ExchangeCell& b) {
        return std::pair(owed_[a.to.index()], b.to) < std::pair(owed_[b.to.index()], a.to);
    };
    const double streams = std::min<double>(std::round(static_cast<double>(cells.size()) / static_cast<double>(flows)),
                                            std::numeric_limits<std::uint16_t>::max());
    const double part = bytes / static_cast<double>(flows);
    std::make_heap(cells.begin(), cells.end(), owedLess);
    for (std::size_t i = 0; i < flows; ++i) {
        std::pop_heap(cells.begin(), cells.end(), owedLess);
        owed_[cells.back().to.index()] -= part;
        orders.push_back({.from = {}, .to = cells.back().to, .bytes = part, .streams = static_cast<std::uint16_t>(streams)});
        std::push_heap(cells.begin(), cells.end(), owedLess);
    }
}

void Exchange::send(AttemptId attempt, NodeId from, std::span<const ExchangeCell> row, FlowPurpose purpose,
                    SystemRuntime::FlowThen then) {
    std::vector<ExchangeCell> cells = cellsOf(row, from), silent, near, far;
    std::vector<FlowOrder> orders;
    if (cells.size() <= maxFlows_) {
        bundle(cells, cells.size(), orders);
    } else {
        // Flows to unresponsive nodes are not bundled with others.
        const NodeRacks& racks = runtime_.racks();
        for (const ExchangeCell& cell : cells)
            (runtime_.nodes().isSilent(cell.to) ? silent : racks.of(cell.to) == racks.of(from) ? near : far).push_back(cell);
        const std::size_t ofRack = std::max<std::size_t>(1, maxFlows_ * near.size() / cells.size());
        bundle(silent, silent.size(), orders);
        bundle(near, ofRack, orders);
        bundle(far, std::max<std::size_t>(1, maxFlows_ - (near.empty() ? 0 : ofRack)), orders);
    }
    if (orders.empty()) {
        const auto nothing = [then = std::move(then)] { then(Reason::none); };
        attempt.valid() ? runtime_.pause(attempt, Time::zero(), nothing) : runtime_.after(Time::zero(), nothing);
        return;
    }
    const auto sending = std::make_shared<Sending>(Sending{std::move(then), {}, orders.size()});
    for (FlowOrder& order : orders) {
        order.purpose = purpose;
        order.from = from;
        order.attempt = attempt;
        sending->flows.push_back(runtime_.move(order, [this, sending](Reason reason) {
            if (reason == Reason::none && --sending->left > 0) return;
            for (const Ticket flow : sending->flows) runtime_.cancel(flow);
            sending->then(reason);
        }));
    }
}

}  // namespace loom
