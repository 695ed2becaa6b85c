#include "sim/booking/holdings.h"

#include <algorithm>

#include "core/cost/estimator.h"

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
    return std::find(there.begin(), there.end(), apartOf(task)) != there.end();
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

bool Holdings::fitsLimited(TaskId task, Seat seat) const {
    bool fits = true;
    forEachNode(task, seat, [&](NodeId node, std::uint32_t parts) { fits = fits && room(task, node) >= parts; });
    return fits;
}

void Holdings::reserveLimited(TaskId task, Seat seat) {
    forEachNode(task, seat, [&](NodeId node, std::uint32_t parts) {
        if (!apartOf(task).empty()) apart_[node.index()].push_back(apartOf(task));
        Bookings::Stock& stock = bookings_->stock(node);
        ++stock.holders;
        stock.freeMemory -= graph_->memory(task) * parts;
        if (const auto device = deviceOf(task, node)) stock.freeDevices[*device] -= parts;
    });
}

void Holdings::releaseLimited(TaskId task, Seat seat, bool ran) {
    forEachNode(task, seat, [&](NodeId node, std::uint32_t parts) {
        if (!apartOf(task).empty()) std::erase(apart_[node.index()], apartOf(task));
        Bookings::Stock& stock = bookings_->stock(node);
        stock.freeMemory += graph_->memory(task) * parts;
        // Rounding must not keep a task that needs all the memory off an idle node.
        if (--stock.holders == 0) stock.freeMemory = std::max(stock.freeMemory, platform_->node(node).memory);
        const auto device = deviceOf(task, node);
        if (!device) return;
        stock.freeDevices[*device] += parts;
        for (std::uint32_t part = 0; ran && part < parts; ++part) stock.devices[*device].giveBack({owner_, graph_->kind(task)});
    });
}

Time Holdings::setUpDevices(TaskId task, Seat seat) {
    double longest = 0;
    forEachNode(task, seat, [&](NodeId node, std::uint32_t parts) {
        const auto device = deviceOf(task, node);
        for (std::uint32_t part = 0; device && part < parts; ++part)
            if (bookings_->stock(node).devices[*device].take({owner_, graph_->kind(task)}))
                longest = std::max(longest, platform_->node(node).accelerators[*device].setup);
    });
    return Time::fromSeconds(longest);
}

}  // namespace loom
