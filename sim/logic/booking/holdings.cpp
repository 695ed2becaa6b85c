#include "sim/logic/booking/holdings.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/model/cost/estimator.h"

namespace loom {

Holdings::Holdings(const TaskGraph& graph, const Platform& platform, Bookings& bookings)
    : graph_(&graph),
      platform_(&platform),
      bookings_(&bookings),
      owner_(bookings.join()),
      light_(graph.coreCounts().empty() && graph.distinctTerms().empty()) {
    for (const TaskTerms& terms : graph.distinctTerms())
        if (!terms.apart.empty()) apart_.resize(platform.nodeCount());
    limited_ = !apart_.empty();
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) limited_ = limited_ || bookings.stock(NodeId(n)).limited;
    for (std::size_t n = 0; limited_ && bookings.isShared() && n < platform.nodeCount(); ++n)
        own_.push_back(bookings.stock(NodeId(n)));
}

std::optional<std::size_t> Holdings::deviceOf(TaskId task, NodeId node) const {
    if (bookings_->stock(node).devices.empty()) return std::nullopt;
    return deviceFor(*graph_, *platform_, task, node);
}

std::string_view Holdings::apartOf(TaskId task) const { return apart_.empty() ? std::string_view() : graph_->terms(task).apart; }

NodeView Holdings::viewOf(NodeId node) const {
    const Bookings::Stock& stock = bookings_->stock(node);
    NodeView view{bookings_->isUp(node), bookings_->freeLanes(node), stock.freeMemory, stock.freeDevices};
    if (!apart_.empty()) view.apart = apart_[node.index()];
    return view;
}

bool Holdings::isBesideAnother(TaskId task, NodeId node) const {
    if (apartOf(task).empty()) return false;
    const std::vector<std::string_view>& there = apart_[node.index()];
    return ranges::find(there, apartOf(task)) != there.end();
}

std::uint32_t Holdings::room(TaskId task, NodeId node) const {
    if (isBesideAnother(task, node)) return 0;
    std::uint32_t room = ~std::uint32_t{0};
    const Bookings::Stock& stock = bookings_->stock(node);
    if (!stock.limited) return room;
    const double memory = graph_->memory(task);
    if (memory > stock.freeMemory) return 0;
    if (memory > 0) room = static_cast<std::uint32_t>(std::min<double>(stock.freeMemory / memory, room));
    const std::optional<std::size_t> device = deviceOf(task, node);
    return device ? std::min(room, stock.freeDevices[*device]) : room;
}

bool Holdings::fitsLimited(TaskId task, Slots taskSlots) const {
    bool fits = true;
    forEachNode(task, taskSlots, [&](NodeId node, std::uint32_t parts) { fits = fits && room(task, node) >= parts; });
    return fits;
}

std::vector<NodeView> Holdings::nodesWithoutOthers() const {
    std::vector<NodeView> nodes(platform_->nodeCount());
    for (std::size_t n = 0; n < nodes.size(); ++n) {
        nodes[n] = viewOf(NodeId(n));
        nodes[n].freeCores = bookings_->laneCount(NodeId(n)) - bookings_->held(owner_, NodeId(n));
        if (!limited_) continue;
        nodes[n].freeMemory = own_[n].freeMemory;
        nodes[n].freeDevices = own_[n].freeDevices;
    }
    return nodes;
}

void Holdings::take(Bookings::Stock& stock, TaskId task, NodeId node, std::uint32_t parts) const {
    ++stock.holders;
    stock.freeMemory -= graph_->memory(task) * parts;
    if (const auto device = deviceOf(task, node)) stock.freeDevices[*device] -= parts;
}

void Holdings::give(Bookings::Stock& stock, TaskId task, NodeId node, std::uint32_t parts) const {
    stock.freeMemory += graph_->memory(task) * parts;
    // Rounding must not keep a task that needs all the memory off an idle node.
    if (--stock.holders == 0) stock.freeMemory = std::max(stock.freeMemory, platform_->node(node).memory);
    if (const auto device = deviceOf(task, node)) stock.freeDevices[*device] += parts;
}

void Holdings::reserveLimited(TaskId task, Slots taskSlots) {
    forEachNode(task, taskSlots, [&](NodeId node, std::uint32_t parts) {
        if (!apartOf(task).empty()) apart_[node.index()].push_back(apartOf(task));
        take(bookings_->changeStock(node), task, node, parts);
        if (!own_.empty()) take(own_[node.index()], task, node, parts);
    });
}

[[gnu::noinline]] void Holdings::releaseLimited(TaskId task, Slots taskSlots, bool ran) {
    forEachNode(task, taskSlots, [&](NodeId node, std::uint32_t parts) {
        if (!apartOf(task).empty()) std::erase(apart_[node.index()], apartOf(task));
        give(bookings_->changeStock(node), task, node, parts);
        if (!own_.empty()) give(own_[node.index()], task, node, parts);
        const auto device = deviceOf(task, node);
        for (std::uint32_t part = 0; device && ran && part < parts; ++part)
            bookings_->changeStock(node).devices[*device].giveBack({owner_, graph_->kind(task)});
    });
}

Time Holdings::setUpDevices(TaskId task, Slots taskSlots) {
    double longest = 0;
    forEachNode(task, taskSlots, [&](NodeId node, std::uint32_t parts) {
        const auto device = deviceOf(task, node);
        for (std::uint32_t part = 0; device && part < parts; ++part)
            if (bookings_->changeStock(node).devices[*device].take({owner_, graph_->kind(task)}))
                longest = std::max(longest, platform_->node(node).accelerators[*device].setupSeconds());
    });
    return Time::fromSeconds(longest);
}

}  // namespace loom
