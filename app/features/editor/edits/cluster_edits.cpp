#include "app/features/editor/edits/cluster_edits.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <QCoreApplication>

#include "app/features/editor/edits/drawn_cluster.h"
#include "app/features/editor/edits/references.h"
#include "core/base/function.h"
#include "core/base/ranges.h"
#include "core/scenario/cluster/link_graph.h"

namespace loom {

namespace {

constexpr double kRepairShare = 0.1;  // a new rule's repair time, as a fraction of its time to failure

NameSet switchNames(const InlinePlatform& cluster) {
    NameSet names;
    for (const InlineSwitch& each : cluster.graph->switches) names.insert(each.id);
    return names;
}

NameSet vertexNames(const InlinePlatform& cluster) {
    NameSet names = switchNames(cluster);
    for (const InlineNode& node : cluster.nodes) names.insert(node.id);
    return names;
}

// A cable gets an id only where its ends do not name it uniquely.
void appendCables(InlinePlatform& cluster, std::vector<InlineCable> cables) {
    NameSet taken;
    const auto claim = [&](const InlineCable& cable) {
        const NameList links = cableLinks(cable);
        if (taken.contains(cableName(cable)) || taken.contains(links.front()) || taken.contains(links.back())) return false;
        taken.insert({cableName(cable), links.front(), links.back()});
        return true;
    };
    std::ranges::for_each(cluster.graph->cables, claim);
    std::size_t number = 0;
    for (InlineCable& cable : cables) {
        cable.id.clear();
        while (!claim(cable)) cable.id = "link" + std::to_string(++number);
        cluster.graph->cables.push_back(std::move(cable));
    }
}

template <class Doomed>
void eraseCables(ScenarioFile& file, Doomed doomed) {
    Renaming links;
    keepIf(clusterOf(file).graph->cables, [&](const InlineCable& cable) {
        if (!doomed(cable)) return true;
        links.merge(deletionOf(cableLinks(cable)));
        // Otherwise the name belongs to the node.
        if (cable.id != cable.from && cable.id != cable.to) links[cableName(cable)] = {};
        return false;
    });
    renameLinkReferences(file, links);
}

NameSet withRackNodes(const InlinePlatform& cluster, const NameList& vertices) {
    NameSet all = nameSet(vertices);
    for (const auto& [node, position] : rackPositions(cluster))
        if (all.contains(cluster.graph->switches[position.rack].id)) all.insert(node);
    return all;
}

EditResult placeAndAttach(ScenarioFile& file, const std::string& name, QPointF at) {
    InlinePlatform& cluster = clusterOf(file);
    if (cluster.nodes.empty())
        return refusedEdit(QCoreApplication::translate("Edits", "A cluster needs at least one compute node."));
    std::unordered_map<std::string, int> rank;  // switches before racks before nodes
    for (const InlineSwitch& each : cluster.graph->switches) rank[each.id] = each.group.empty() ? -2 : -1;
    const auto nearest = std::ranges::min_element(cluster.positions, {}, [&](const InlinePosition& position) {
        return std::pair(rank[position.id], std::hypot(position.x - at.x(), position.y - at.y()));
    });
    InlineCable cable = rackCable(cluster, {});
    cable.from = name;
    cable.to = nearest != cluster.positions.end() ? nearest->id : cluster.nodes.front().id;
    appendCables(cluster, {cable});
    cluster.positions.push_back({name, at.x(), at.y()});
    return NamedParts{{name}};
}

NameList linksOfCables(const InlinePlatform& cluster, const Function<bool(const std::string&)>& wanted) {
    NameList links;
    for (const InlineCable& cable : cluster.graph->cables)
        if (wanted(cableName(cable)))
            for (std::string& link : cableLinks(cable)) links.push_back(std::move(link));
    return links;
}

// `all` is the expansion of "*". Rules about disks, racks or regions are kept, as are the other fields of a changed rule.
template <class Rule>
void setRandomRules(std::vector<Rule>& rules, std::string Rule::*subject, const NameList& all, const NameList& chosen,
                    double seconds) {
    const NameSet wanted = nameSet(chosen);
    const auto called = [subject](Rule rule, const std::string& name) {
        rule.*subject = name;
        return rule;
    };
    std::unordered_map<std::string, Rule> earlier;
    std::vector<Rule> result, others;
    for (const Rule& rule : rules) {
        if (!isOfSingleParts(rule)) {
            others.push_back(rule);
            continue;
        }
        for (const std::string& name : rule.*subject == "*" ? all : NameList{rule.*subject}) {
            if (wanted.contains(name))
                earlier.emplace(name, called(rule, name));
            else
                result.push_back(called(rule, name));
        }
    }
    for (const std::string& name : seconds > 0 ? chosen : NameList()) {
        result.push_back(earlier.emplace(name, Rule{name, seconds, seconds * kRepairShare}).first->second);
        result.back().meanTimeToFailure = seconds;
    }
    const auto likeFirst = [&](const Rule& rule) { return called(rule, "*") == called(result.front(), "*"); };
    if (seconds > 0 && all.size() > 1 && wanted == nameSet(all) && result.size() == all.size() &&
        ranges::all_of(result, likeFirst))
        result = {called(result.front(), "*")};
    result.insert(result.end(), others.begin(), others.end());
    rules = std::move(result);
}

}  // namespace

EditResult addClusterNode(ScenarioFile& file, QPointF at, const std::string& rack) {
    InlinePlatform& cluster = clusterOf(file);
    if (cluster.nodes.empty()) {
        cluster.nodes.emplace_back().id = "n0";
        cluster.positions = {{"n0", at.x(), at.y()}};
        return NamedParts{{"n0"}};
    }
    const RackPositions positions = rackPositions(cluster);
    const InlineNode model =
        *std::max_element(cluster.nodes.rbegin(), cluster.nodes.rend(), [&](const InlineNode& a, const InlineNode& b) {
            const auto inRack = [&](const InlineNode& node) {
                return positions.contains(node.id) && cluster.graph->switches[positions.at(node.id).rack].id == rack;
            };
            return std::pair(inRack(a), a.cores > 0) < std::pair(inRack(b), b.cores > 0);
        });
    const std::string name = FreshNames(vertexNames(cluster)).like(model.id);
    InlineNode& node = cluster.nodes.emplace_back(model);
    node.id = name;
    node.storage = false;
    node.group.clear();
    copyRuntimes(file, {{model.id, name}});
    cluster.positions.push_back({name, at.x(), at.y()});
    if (const EditResult joined = moveToRack(file, {name}, rack); !joined) return joined.error();
    return NamedParts{{name}};
}

EditResult addClusterSwitch(ScenarioFile& file, QPointF at) {
    InlinePlatform& cluster = clusterOf(file);
    const std::string name = FreshNames(vertexNames(cluster)).like("switch");
    cluster.graph->switches.push_back({name, {}});
    cluster.positions.push_back({name, at.x(), at.y()});
    return NamedParts{{name}};
}

EditResult addClusterRack(ScenarioFile& file, QPointF at) {
    const std::string name = FreshNames(vertexNames(clusterOf(file))).like("rack0");
    clusterOf(file).graph->switches.push_back({name, name});
    return placeAndAttach(file, name, at);
}

EditResult addClusterStorage(ScenarioFile& file, QPointF at) {
    InlinePlatform& cluster = clusterOf(file);
    if (const auto other = ranges::find(cluster.nodes, true, &InlineNode::storage); other != cluster.nodes.end())
        return refusedEdit(
            QCoreApplication::translate("Edits", "A cluster can have only one storage node, and it already has %1.")
                .arg(QString::fromStdString(other->id)));
    InlineNode node;
    node.id = FreshNames(vertexNames(cluster)).like("storage");
    node.storage = true;
    node.cores = 0;
    cluster.nodes.push_back(node);
    return placeAndAttach(file, node.id, at);
}

EditResult addClusterCable(ScenarioFile& file, const std::string& from, const std::string& to) {
    InlinePlatform& cluster = clusterOf(file);
    const auto joins = [&](const InlineCable& cable) { return std::minmax(cable.from, cable.to) == std::minmax(from, to); };
    if (from == to || ranges::any_of(cluster.graph->cables, joins))
        return refusedEdit(QCoreApplication::translate("Edits", "%1 and %2 are connected already.")
                               .arg(QString::fromStdString(from), QString::fromStdString(to)));
    InlineCable cable = rackCable(cluster, switchNames(cluster).contains(to) ? to : from);
    cable.from = from;
    cable.to = to;
    appendCables(cluster, {cable});
    const RackPositions positions = rackPositions(cluster);
    for (InlineNode& node : cluster.nodes)
        if (const auto position = positions.find(node.id);
            position != positions.end() && position->second.cable + 1 == cluster.graph->cables.size())
            node.group = cluster.graph->switches[position->second.rack].group;
    return NamedParts{{}, {cableName(cluster.graph->cables.back())}};
}

void placeInCluster(ScenarioFile& file, const std::vector<InlinePosition>& positions) {
    std::vector<InlinePosition>& all = clusterOf(file).positions;
    std::unordered_map<std::string, std::size_t> index;
    for (std::size_t i = 0; i < all.size(); ++i) index[all[i].id] = i;
    for (const InlinePosition& position : positions)
        (index.contains(position.id) ? all[index[position.id]] : all.emplace_back()) = position;
}

EditResult moveToRack(ScenarioFile& file, const NameList& nodes, const std::string& rack) {
    InlinePlatform& cluster = clusterOf(file);
    const std::vector<InlineSwitch>& switches = cluster.graph->switches;
    const auto target = ranges::find(switches, rack, &InlineSwitch::id);
    if (!rack.empty() && (target == switches.end() || target->group.empty()))
        return refusedEdit(QCoreApplication::translate("Edits", "No rack is called %1.").arg(QString::fromStdString(rack)));
    const RackPositions positions = rackPositions(cluster);
    const NameSet wanted = nameSet(nodes), hubs = switchNames(cluster);
    InlineCable model = rackCable(cluster, rack);
    model.to = rack;
    const std::vector<InlineNode> before = cluster.nodes;
    NameSet moved, reused;
    std::vector<InlineCable> added;
    for (InlineNode& node : cluster.nodes) {
        const auto position = positions.find(node.id);
        if (!wanted.contains(node.id) || node.storage ||
            (position != positions.end() ? switches[position->second.rack].id : "") == rack)
            continue;
        moved.insert(node.id);
        node.group = rack.empty() ? rack : target->group;
        if (rack.empty()) continue;
        if (position != positions.end())
            reused.insert(cableName(cluster.graph->cables[position->second.cable]));
        else
            added.emplace_back(model).from = node.id;
    }
    eraseCables(file, [&](const InlineCable& cable) {
        return !reused.contains(cableName(cable)) && ((moved.contains(cable.from) && hubs.contains(cable.to)) ||
                                                      (moved.contains(cable.to) && hubs.contains(cable.from)));
    });
    changeCables(file, {reused.begin(), reused.end()}, [&](InlineCable& cable) {
        model.id = cable.id;
        model.from = moved.contains(cable.from) ? cable.from : cable.to;
        cable = model;
    });
    appendCables(cluster, std::move(added));
    if (!rack.empty())
        ranges::erase_if(cluster.positions, [&](const InlinePosition& position) { return moved.contains(position.id); });
    if (const Status dropped = dropLostPlaces(file, before, cluster.nodes); !dropped) return dropped.error();
    return NamedParts{};
}

EditResult renameInCluster(ScenarioFile& file, const std::string& name, const std::string& newName) {
    InlinePlatform& cluster = clusterOf(file);
    if (name == newName) return NamedParts{};
    if (const Status usable = checkNewName(newName, vertexNames(cluster)); !usable) return usable.error();
    const Renaming renaming{{name, newName}};
    const bool isSwitch = switchNames(cluster).contains(name);
    for (InlineNode& node : cluster.nodes) followRenaming(isSwitch ? node.group : node.id, renaming);
    for (InlineSwitch& each : cluster.graph->switches) {
        followRenaming(each.id, renaming);
        if (isSwitch) followRenaming(each.group, renaming);
    }
    for (InlinePosition& position : cluster.positions) followRenaming(position.id, renaming);
    NameList cables;
    for (const InlineCable& cable : cluster.graph->cables) cables.push_back(cableName(cable));
    const bool idIsFree = ranges::find(cables, newName) == cables.end();
    changeCables(file, cables, [&](InlineCable& cable) {
        if (idIsFree) followRenaming(cable.id, renaming);
        followRenaming(cable.from, renaming);
        followRenaming(cable.to, renaming);
    });
    if (const Status followed = renameNodeReferences(file, renaming); !followed) return followed.error();
    return NamedParts{};
}

EditResult copyInCluster(ScenarioFile& file, const NameList& vertices, QPointF offset, const InlinePlatform* source) {
    InlinePlatform& cluster = clusterOf(file);
    const InlinePlatform before = source != nullptr ? *source : cluster;
    const NameSet wanted = withRackNodes(before, vertices), present = vertexNames(cluster);
    const RackPositions positions = rackPositions(before);
    FreshNames names(present);
    Renaming copies;
    for (const InlineSwitch& each : before.graph->switches) {
        if (!wanted.contains(each.id)) continue;
        const std::string& name = copies[each.id] = names.like(each.id);
        cluster.graph->switches.push_back({name, each.group.empty() ? each.group : name});
    }
    std::vector<std::pair<std::string, std::string>> nodes;
    for (const InlineNode& node : before.nodes) {
        if (!wanted.contains(node.id) || node.storage) continue;
        InlineNode& copy = cluster.nodes.emplace_back(node);
        copy.id = copies[node.id] = names.like(node.id);
        nodes.emplace_back(present.contains(node.id) ? node.id : cluster.nodes.front().id, copy.id);
        if (!positions.contains(node.id)) continue;
        if (const auto rack = copies.find(before.graph->switches[positions.at(node.id).rack].id); rack != copies.end())
            copy.group = rack->second;
    }
    if (copies.empty())
        return refusedEdit(QCoreApplication::translate("Edits", "Only compute nodes, switches and racks can be copied."));
    const auto isThere = [&](const std::string& end) { return copies.contains(end) || present.contains(end); };
    std::vector<InlineCable> cables;
    for (InlineCable cable : before.graph->cables) {
        if (!copies.contains(cable.from) && !copies.contains(cable.to)) continue;
        if (!isThere(cable.from) || !isThere(cable.to)) continue;
        followRenaming(cable.from, copies);
        followRenaming(cable.to, copies);
        cables.push_back(std::move(cable));
    }
    appendCables(cluster, std::move(cables));
    for (const InlinePosition& position : before.positions)
        if (copies.contains(position.id))
            cluster.positions.push_back({copies[position.id], position.x + offset.x(), position.y + offset.y()});
    copyRuntimes(file, nodes);
    NamedParts made{vertices};
    followRenaming(made.vertices, copies);
    return made;
}

EditResult deleteFromCluster(ScenarioFile& file, const NamedParts& parts) {
    InlinePlatform& cluster = clusterOf(file);
    const NameSet vertices = withRackNodes(cluster, parts.vertices), cables = nameSet(parts.connections);
    const RackPositions positions = rackPositions(cluster);
    const std::vector<InlineNode> before = cluster.nodes;
    Renaming nodes;
    for (InlineNode& node : cluster.nodes) {
        if (vertices.contains(node.id)) nodes[node.id] = {};
        if (positions.contains(node.id) && cables.contains(cableName(cluster.graph->cables[positions.at(node.id).cable])))
            node.group.clear();
    }
    const auto doomed = [&](const auto& each) { return vertices.contains(each.id); };
    ranges::erase_if(cluster.nodes, doomed);
    ranges::erase_if(cluster.graph->switches, doomed);
    ranges::erase_if(cluster.positions, doomed);
    if (ranges::none_of(cluster.nodes, [](const InlineNode& node) { return node.cores > 0; }))
        return refusedEdit(QCoreApplication::translate("Edits", "A cluster needs at least one compute node."));
    eraseCables(file, [&](const InlineCable& cable) {
        return cables.contains(cableName(cable)) || vertices.contains(cable.from) || vertices.contains(cable.to);
    });
    if (const Status followed = renameNodeReferences(file, nodes); !followed) return followed.error();
    renameLinkReferences(file, deletionOf(parts.vertices));  // a cut may name a switch
    if (const Status dropped = dropLostPlaces(file, before, cluster.nodes); !dropped) return dropped.error();
    return NamedParts{};
}

void changeCables(ScenarioFile& file, const NameList& cables, const Function<void(InlineCable&)>& change) {
    const NameSet wanted = nameSet(cables);
    Renaming links;
    for (InlineCable& cable : clusterOf(file).graph->cables) {
        if (!wanted.contains(cableName(cable))) continue;
        const NameList before = cableLinks(cable);
        const std::string name = cableName(cable);
        change(cable);
        links[name] = cableName(cable);
        const NameList after = cableLinks(cable);
        links[before.back()] = after.back();
        links[before.front()] = after.front();
    }
    renameLinkReferences(file, links);
}

void setNodeFailures(ScenarioFile& file, const NameList& nodes, double seconds) {
    NameList all;
    for (const InlineNode& node : clusterOf(file).nodes)
        if (node.cores > 0) all.push_back(node.id);
    setRandomRules(file.failures.random, &RandomFailures::nodes, all, nodes, seconds);
}

void setCableCuts(ScenarioFile& file, const NameList& cables, double seconds) {
    const NameSet wanted = nameSet(cables);
    setRandomRules(file.failures.randomCuts, &RandomCuts::links,
                   linksOfCables(clusterOf(file), [](const std::string&) { return true; }),
                   linksOfCables(clusterOf(file), [&](const std::string& cable) { return wanted.contains(cable); }), seconds);
}

void cutCables(ScenarioFile& file, const NameList& cables, Time at, Time duration) {
    const NameSet wanted = nameSet(cables);
    for (const std::string& link :
         linksOfCables(clusterOf(file), [&](const std::string& cable) { return wanted.contains(cable); }))
        file.failures.cuts.push_back({link, at, duration});
}

}  // namespace loom
