#include "core/files/runfile/restore_platform.h"

#include <map>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "core/files/runfile/run_file_rows.h"
#include "core/model/record/record.h"
#include "core/results/trace/active_transfers.h"

namespace loom {

namespace {

using RoutesByPair = std::map<std::pair<NodeId, NodeId>, std::vector<LinkId>>;

// Uses the routes recorded in the run, and for other pairs the present routes without the links that the run lacked.
class FormerRouter final : public Router {
public:
    FormerRouter(RoutesByPair ways, std::shared_ptr<const Platform> present, std::vector<NodeId> nodes, std::vector<LinkId> links)
        : ways_(std::move(ways)), present_(std::move(present)), nodes_(std::move(nodes)), links_(std::move(links)) {}

    bool route(NodeId from, NodeId to, std::vector<LinkId>& out) const override {
        if (const auto way = ways_.find({from, to}); way != ways_.end()) {
            out.insert(out.end(), way->second.begin(), way->second.end());
            return true;
        }
        if (!known(from, to)) return true;
        const std::size_t first = out.size();
        if (!present_->route(nodes_[from.index()], nodes_[to.index()], out)) return false;
        std::size_t kept = first;
        for (std::size_t i = first; i < out.size(); ++i)
            if (const LinkId link = links_[out[i].index()]; link.valid()) out[kept++] = link;
        out.resize(kept);
        return true;
    }
    [[nodiscard]] double extraLatency(NodeId from, NodeId to) const override {
        return known(from, to) ? present_->extraLatency(nodes_[from.index()], nodes_[to.index()]) : 0;
    }

private:
    [[nodiscard]] bool known(NodeId from, NodeId to) const { return nodes_[from.index()].valid() && nodes_[to.index()].valid(); }

    RoutesByPair ways_;
    std::shared_ptr<const Platform> present_;  // null if no present platform is known
    std::vector<NodeId> nodes_;                // by node of the run: the present one of its name, or none()
    std::vector<LinkId> links_;                // by present link: the run's, or none()
};

// No table has the devices. If every present node has some, a node that is gone is taken to have had those of the first.
NodeInfo modelOfMissingNodes(const Platform* present) {
    NodeInfo model;
    if (present == nullptr) return model;
    for (std::size_t n = 0; n < present->nodeCount(); ++n)
        if (present->node(NodeId(n)).accelerators.empty()) return model;
    model.accelerators = present->node(NodeId(0U)).accelerators;
    return model;
}

// The present description would mislead if the run had other nodes.
std::string descriptionOfRestored(const std::vector<NodeInfo>& nodes, const Platform* present) {
    bool isSame = present != nullptr && present->nodeCount() == nodes.size();
    for (std::size_t n = 0; isSame && n < nodes.size(); ++n) isSame = present->node(NodeId(n)).cores == nodes[n].cores;
    if (isSame) return present->description();
    return std::to_string(nodes.size()) + (nodes.size() == 1 ? " node" : " nodes");
}

Result<std::vector<NodeInfo>> readNodes(SqliteFile& file, std::uint32_t version, const Platform* present) {
    std::vector<NodeInfo> nodes;
    const NodeInfo missing = modelOfMissingNodes(present);
    const std::string columns = version == 1 ? "name, speed, cores" : "name, speed, cores, memory, place";
    const Status read = eachRow(
        file, "nodes", "SELECT id, " + columns + " FROM nodes ORDER BY id", Record::kNone, [&](const SqliteStatement& row) {
            const auto name = row.textAt(1);
            const auto speed = row.realAt(2);
            const auto cores = row.integerAt(3);
            if (row.integerAt(0) != static_cast<std::int64_t>(nodes.size()) || !name || !speed || !isId(cores)) return false;
            const NodeId like = present != nullptr ? present->find(*name) : NodeId::none();
            NodeInfo node = like.valid() ? present->node(like) : missing;
            node.name = *name;
            node.speed = *speed;
            node.cores = static_cast<std::uint32_t>(*cores);
            if (version > 1) {
                const auto memory = row.realAt(4);
                const auto place = row.textAt(5);
                if (!memory || !place) return false;
                node.memory = *memory;
                node.group = *place;
            }
            nodes.push_back(std::move(node));
            return true;
        });
    if (!read) return read.error();
    return nodes;
}

Result<std::vector<LinkInfo>> readLinks(SqliteFile& file) {
    std::vector<LinkInfo> links;
    const Status read = eachRow(
        file, "links", "SELECT id, name, bandwidth, latency, sharing FROM links ORDER BY id", Record::kNone,
        [&](const SqliteStatement& row) {
            const auto name = row.textAt(1), sharing = row.textAt(4);
            const auto bandwidth = row.realAt(2), latency = row.realAt(3);
            if (row.integerAt(0) != static_cast<std::int64_t>(links.size()) || !name || !bandwidth || !latency || !sharing)
                return false;
            links.push_back(
                {std::string(*name), *bandwidth, *latency, *sharing == "fatpipe" ? Sharing::fatpipe : Sharing::shared});
            return true;
        });
    if (!read) return read.error();
    return links;
}

Result<RoutesByPair> readStoredRoutes(const std::string& text, std::size_t nodes, std::size_t links) {
    RoutesByPair ways;
    if (text.empty()) return ways;
    Error wrong = failure("the routes of its data are invalid");
    const nlohmann::json rows = nlohmann::json::parse(text, nullptr, false);
    if (!rows.is_array()) return wrong;
    for (const nlohmann::json& row : rows) {
        if (!row.is_array() || row.size() < 2) return wrong;
        std::vector<LinkId> way;
        for (std::size_t i = 0; i < row.size(); ++i) {
            if (!row[i].is_number_unsigned() || row[i].get<std::uint64_t>() >= (i < 2 ? nodes : links)) return wrong;
            if (i >= 2) way.emplace_back(row[i].get<std::size_t>());
        }
        ways[{NodeId(row[0].get<std::size_t>()), NodeId(row[1].get<std::size_t>())}] = std::move(way);
    }
    return ways;
}

// By present link: the run's of the same number and name, else the first one of that name.
std::vector<LinkId> counterparts(const Platform& present, const std::vector<LinkInfo>& links) {
    std::unordered_map<std::string, LinkId> byName;
    for (std::size_t l = 0; l < links.size(); ++l) byName.try_emplace(links[l].name, LinkId(l));
    std::vector<LinkId> out(present.linkCount(), LinkId::none());
    for (std::size_t l = 0; l < out.size(); ++l) {
        const std::string& name = present.link(LinkId(l)).name;
        if (l < links.size() && links[l].name == name)
            out[l] = LinkId(l);
        else if (const auto found = byName.find(name); found != byName.end())
            out[l] = found->second;
    }
    return out;
}

}  // namespace

std::string waysText(const Run& run) {
    const Platform& platform = *run.scenario->platform;
    RoutesByPair ways;
    for (std::size_t i = 0; i < run.trace->size(); ++i) {
        const Record& record = (*run.trace)[i];
        if (!beginsTransfer(record) || record.a >= platform.nodeCount() || record.b >= platform.nodeCount()) continue;
        const auto [way, isNew] = ways.try_emplace({record.from(), record.to()});
        if (isNew) platform.route(record.from(), record.to(), way->second);
    }
    nlohmann::json rows = nlohmann::json::array();
    for (const auto& [ends, way] : ways) {
        nlohmann::json row{ends.first.value, ends.second.value};
        for (const LinkId link : way) row.push_back(link.value);
        rows.push_back(std::move(row));
    }
    return rows.dump();
}

Result<Platform> restorePlatform(SqliteFile& file, std::uint32_t version, const std::shared_ptr<const Platform>& present,
                                 const std::string& ways) {
    Result<std::vector<NodeInfo>> nodes = readNodes(file, version, present.get());
    if (!nodes) return nodes.error();
    std::vector<LinkInfo> links;
    if (version > 1) {
        Result<std::vector<LinkInfo>> stored = readLinks(file);
        if (!stored) return stored.error();
        links = std::move(*stored);
    } else if (present != nullptr) {
        for (std::size_t l = 0; l < present->linkCount(); ++l) links.push_back(present->link(LinkId(l)));
    }
    Result<RoutesByPair> crossedThen = readStoredRoutes(ways, nodes->size(), links.size());
    if (!crossedThen) return crossedThen.error();
    std::vector<NodeId> known(nodes->size(), NodeId::none());
    std::vector<LinkId> crossed;
    NodeId storage = NodeId::none();
    if (present != nullptr) {
        crossed = counterparts(*present, links);
        for (std::size_t l = 0; l < crossed.size(); ++l) {
            if (!crossed[l].valid()) continue;
            const LinkInfo& like = present->link(LinkId(l));
            LinkInfo& link = links[crossed[l].index()];
            link.bandwidthProfile = like.bandwidthProfile;
            link.latencyProfile = like.latencyProfile;
            link.stateProfile = like.stateProfile;
        }
        for (std::size_t n = 0; n < nodes->size(); ++n) {
            known[n] = present->find((*nodes)[n].name);
            if (known[n].valid() && known[n] == present->storage()) storage = NodeId(n);
        }
    }
    auto router = std::make_shared<FormerRouter>(std::move(*crossedThen), present, std::move(known), std::move(crossed));
    std::string description = descriptionOfRestored(*nodes, present.get());
    return Platform::make(std::move(*nodes), std::move(links), std::move(router), storage, std::move(description));
}

}  // namespace loom
