#include "core/model/cost/places.h"

#include <map>
#include <unordered_map>

#include "core/base/ranges.h"
#include "core/model/platform/location.h"

namespace loom {

namespace {

// Offers `test` the name and then the node's group and labels, until it accepts one. An empty word names nothing, as many nodes
// have no group.
template <class Test>
bool anyWordOf(std::string_view name, const NodeInfo& node, Test test) {
    const auto accepts = [&](std::string_view word) { return !word.empty() && test(word); };
    if (accepts(name) || accepts(node.group)) return true;
    for (const std::string& label : node.labels)
        if (accepts(placeOfLabel(label)) || accepts(label)) return true;
    return false;
}

std::vector<std::string_view> distinctWordsOf(std::string_view name, const NodeInfo& node) {
    std::vector<std::string_view> words;
    anyWordOf(name, node, [&](std::string_view word) {
        if (ranges::count(words, word) == 0) words.push_back(word);
        return false;
    });
    return words;
}

}  // namespace

bool answersTo(const NodeInfo& node, std::string_view word) {
    return anyWordOf(node.name, node, [word](std::string_view own) { return own == word; });
}

std::vector<std::string_view> wordsNaming(const NodeInfo& node) { return distinctWordsOf(node.name, node); }

std::vector<std::string_view> groupAndLabelsOf(const NodeInfo& node) { return distinctWordsOf({}, node); }

bool isNamed(const TaskTerms& terms, const NodeInfo& node) {
    return terms.on.empty() || ranges::any_of(terms.on, [&](const std::string& word) { return answersTo(node, word); });
}

const NodesByWord::Index& NodesByWord::index() const {
    if (index_) return *index_;
    Index& built = index_.emplace();
    for (std::size_t n = 0; n < platform_->nodeCount(); ++n)
        for (const std::string_view word : wordsOf_(platform_->node(NodeId(n)))) built[word].emplace_back(n);
    return built;
}

std::span<const NodeId> NodesByWord::of(std::string_view word) const {
    const Index& all = index();
    const auto found = all.find(word);
    return found == all.end() ? std::span<const NodeId>() : found->second;
}

NodeId NodesByWord::pinOf(const TaskTerms& terms) const {
    if (terms.on.size() != 1) return NodeId::none();
    const std::span<const NodeId> nodes = of(terms.on.front());
    return nodes.size() == 1 ? nodes.front() : NodeId::none();
}

std::vector<std::string> NodesByWord::words() const {
    std::vector<std::string> all;
    for (const auto& entry : index()) all.emplace_back(entry.first);
    return all;
}

Places::Places(const TaskGraph& graph, const Platform& platform) : graph_(&graph), nodes_(platform.nodeCount()) {
    const std::span<const TaskTerms> all = graph.distinctTerms();
    if (ranges::all_of(all, [](const TaskTerms& terms) { return terms.on.empty(); })) return;
    const NodesByWord named(platform);
    std::map<std::vector<std::string>, std::uint32_t> rows;
    for (const TaskTerms& terms : all) {
        const std::size_t first = allowed_.size();
        const auto [row, isNew] =
            rows.try_emplace(terms.on, terms.on.empty() ? kAnywhere : static_cast<std::uint32_t>(first / nodes_));
        rowOf_.push_back(row->second);
        if (!isNew || terms.on.empty()) continue;
        allowed_.resize(first + nodes_);
        for (const std::string& word : terms.on)
            for (const NodeId node : named.of(word)) allowed_[first + node.index()] = true;
    }
}

std::vector<DataId> nearData(const TaskGraph& graph) {
    const std::span<const TaskTerms> all = graph.distinctTerms();
    std::vector<DataId> out(all.size(), DataId::none());
    if (ranges::all_of(all, [](const TaskTerms& terms) { return terms.near.empty(); })) return out;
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
