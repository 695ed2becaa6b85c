#include "core/model/cost/places.h"

#include <algorithm>
#include <map>
#include <unordered_map>

#include "core/model/platform/location.h"

namespace loom {

bool answersTo(const NodeInfo& node, std::string_view word) {
    if (word.empty()) return false;  // an empty word must not match nodes without a group
    return node.name == word || node.group == word || std::ranges::any_of(node.labels, [&](const std::string& label) {
               return label == word || placeOfLabel(label) == word;
           });
}

bool isNamed(const TaskTerms& terms, const NodeInfo& node) {
    return terms.on.empty() ||
           std::any_of(terms.on.begin(), terms.on.end(), [&](const std::string& word) { return answersTo(node, word); });
}

Places::Places(const TaskGraph& graph, const Platform& platform) : graph_(&graph), nodes_(platform.nodeCount()) {
    const std::span<const TaskTerms> all = graph.distinctTerms();
    if (std::all_of(all.begin(), all.end(), [](const TaskTerms& terms) { return terms.on.empty(); })) return;
    std::map<std::vector<std::string>, std::uint32_t> rows;
    for (const TaskTerms& terms : all) {
        const auto [row, isNew] =
            rows.try_emplace(terms.on, terms.on.empty() ? kAnywhere : static_cast<std::uint32_t>(allowed_.size() / nodes_));
        rowOf_.push_back(row->second);
        for (std::size_t n = 0; isNew && !terms.on.empty() && n < nodes_; ++n)
            allowed_.push_back(isNamed(terms, platform.node(NodeId(n))));
    }
}

PinnedNodes::PinnedNodes(const TaskGraph& graph, const Platform& platform) : platform_(&platform) {
    if (std::ranges::all_of(graph.distinctTerms(), [](const TaskTerms& terms) { return terms.on.empty(); })) return;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        groupsAndLabels_.insert(node.group);
        for (const std::string& label : node.labels) groupsAndLabels_.insert({label, placeOfLabel(label)});
    }
}

std::vector<DataId> nearData(const TaskGraph& graph) {
    const std::span<const TaskTerms> all = graph.distinctTerms();
    std::vector<DataId> out(all.size(), DataId::none());
    if (std::all_of(all.begin(), all.end(), [](const TaskTerms& terms) { return terms.near.empty(); })) return out;
    std::unordered_map<std::string_view, DataId> named;
    for (std::size_t d = 0; d < graph.dataCount(); ++d) named.try_emplace(graph.dataName(DataId(d)), DataId(d));
    for (std::size_t i = 0; i < all.size(); ++i)
        if (const auto found = named.find(all[i].near); found != named.end() && !all[i].near.empty()) out[i] = found->second;
    return out;
}

bool isNear(const Platform& platform, NodeId holder, NodeId node) {
    const std::string& group = platform.node(holder).group;
    return holder == node || (!group.empty() && group == platform.node(node).group);
}

}  // namespace loom
