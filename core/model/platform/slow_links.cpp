#include "core/model/platform/slow_links.h"

#include <algorithm>

namespace loom {

namespace {

double halfOfMedian(std::vector<double> values) {
    std::ranges::sort(values);
    return values.empty() ? 0 : values[values.size() / 2] / 2;
}

}  // namespace

double slowBandwidthOf(const Platform& platform) {
    std::vector<double> all;
    all.reserve(platform.linkCount());
    for (std::size_t link = 0; link < platform.linkCount(); ++link) all.push_back(platform.link(LinkId(link)).bandwidth);
    return halfOfMedian(std::move(all));
}

// A node's own link is the first of its routes. Links between switches are often faster, so they are no measure for it.
std::vector<double> slowLinksOfNodes(const Platform& platform) {
    std::vector<double> own(platform.nodeCount());
    for (std::size_t node = 0; node < own.size() && own.size() > 1; ++node)
        if (std::vector<LinkId> route; platform.route(NodeId(node), NodeId((node + 1) % own.size()), route) && !route.empty())
            own[node] = platform.link(route.front()).bandwidth;
    const double slow = std::min(halfOfMedian(own), slowBandwidthOf(platform));
    std::ranges::replace_if(
        own, [&](double bandwidth) { return bandwidth > slow; }, 0.0);
    return own;
}

}  // namespace loom
