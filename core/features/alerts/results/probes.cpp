#include "core/features/alerts/results/probes.h"

#include <utility>

#include "core/base/function.h"

namespace loom {

namespace {

constexpr std::size_t kLinksOfSmallNetwork = 256;

}  // namespace

promql::Labels labelsOfNode(const Platform& platform, NodeId node) {
    promql::Labels labels{{"node", platform.node(node).name}};
    promql::setLabel(labels, "rack", platform.node(node).group);
    return labels;
}

promql::Labels labelsOfWorkload(const Scenario& scenario, std::size_t workload) {
    promql::Labels labels;
    if (!scenario.members.empty()) promql::setLabel(labels, "workload", scenario.members[workload].name);
    return labels;
}

Probe probeOfCluster(Function<Reading()> value) {
    return {[] { return std::size_t{1}; }, [](std::size_t) { return promql::Labels(); },
            [value = std::move(value)](std::size_t, Time) { return value(); }};
}

Probe probeOfNodes(const Platform& platform, Function<Reading(NodeId, Time)> value) {
    return {[&platform] { return platform.nodeCount(); },
            [&platform](std::size_t node) { return labelsOfNode(platform, NodeId(node)); },
            [value = std::move(value)](std::size_t node, Time now) { return value(NodeId(node), now); },
            [](std::size_t node) { return NodeId(node); }};
}

ListedLinks::ListedLinks(const Platform& platform) : platform_(&platform), listed_(platform.linkCount()) {
    if (platform.linkCount() > kLinksOfSmallNetwork) return;
    for (std::size_t link = 0; link < platform.linkCount(); ++link) add(LinkId(link));
}

void ListedLinks::add(LinkId link) {
    if (listed_[link.index()]) return;
    listed_[link.index()] = true;
    links_.push_back(link);
}

Probe ListedLinks::probe(Function<Reading(LinkId)> value) const {
    return {[this] { return links_.size(); },
            [this](std::size_t i) {
                return promql::Labels{{"link", platform_->link(links_[i]).name}};
            },
            [this, value = std::move(value)](std::size_t i, Time) { return value(links_[i]); }};
}

}  // namespace loom
