#include "core/scenario/failures/fault_targets.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>
#include <sstream>
#include <utility>

#include "core/base/join.h"
#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/io/text/lines.h"
#include "core/model/platform/location.h"
#include "core/scenario/check_scenario.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

namespace {

constexpr std::size_t kMaxPlacesNamed = 1000;

std::vector<std::string> faultWords(const std::string& names) {
    std::vector<std::string> words;
    std::istringstream stream(names);
    for (std::string word; stream >> word;) words.push_back(word);
    return words;
}

bool namesRegion(const std::string& word) { return lowerCase(word).starts_with("region"); }
bool namesZone(const std::string& word) { return lowerCase(word).starts_with("zone"); }

// A name may hold blanks, and be that of a node without cores.
Result<std::vector<NodeId>> faultNodes(const std::string& names, const Platform& platform) {
    if (const NodeId node = platform.find(names); node.valid() && names != "*") return std::vector{node};
    Result<std::vector<NodeId>> nodes = selectNodes(names, platform);
    if (nodes) return nodes;
    for (const std::string& word : faultWords(names))
        if (!platform.find(word).valid() && !selectNodes(word, platform)) return checkNodeName(word, platform, {}).error();
    return nodes;
}

struct PartOfTargets {
    double amount = 0;  // a share or a count
    bool isShare = false;
    std::string names;
};

std::optional<PartOfTargets> parsePartOfTargets(FaultScope scope, const std::string& text) {
    const std::size_t of = text.find(" of ");
    if (of == std::string::npos || of == 0) return std::nullopt;
    const Result<double> amount = parseQuantity(text.substr(0, of), Dimension::number);
    const bool isShare = text[of - 1] == '%';
    if (!amount || !(*amount > 0) || (isShare ? *amount > 1 : *amount != std::floor(*amount))) return std::nullopt;
    const std::string names = text.substr(of + 4);
    return PartOfTargets{*amount, isShare, names == scopeWord(scope) + std::string("s") ? "*" : names};
}

FaultTarget diskTarget(const Platform& platform, NodeId node, std::size_t disk) {
    const NodeInfo& info = platform.node(node);
    const std::string own =
        disk < info.disks.size() && !info.disks[disk].name.empty() ? info.disks[disk].name : std::to_string(disk);
    return {info.disks.size() > 1 ? info.name + "/" + own : info.name, {node}, {}, static_cast<std::uint16_t>(disk)};
}

}  // namespace

const char* scopeWord(FaultScope scope) {
    constexpr std::array kWords{"node", "disk", "rack", "region", "domain"};
    return kWords[static_cast<std::size_t>(scope)];
}

std::string rackOf(const Platform& platform, NodeId node) {
    const std::string& group = platform.node(node).group;
    return namesRegion(group) || namesZone(group) ? std::string() : group;
}

std::string regionOf(const Platform& platform, NodeId node) { return std::string(locationOf(platform.node(node)).region); }

std::string partOfTargets(const std::string& amount, FaultScope scope, const std::string& names) {
    return amount + " of " + (names == "*" ? scopeWord(scope) + std::string("s") : names);
}

Message faultSubjectTitle(FaultScope scope, const std::string& names) {
    const std::optional<PartOfTargets> part = parsePartOfTargets(scope, names);
    const std::string& all = part ? part->names : names;
    const bool ofZones = scope == FaultScope::region && all == kEveryZone;
    if (!part && all != "*" && !ofZones) return Message::verbatim(names);
    const Message noun = all != "*" && !ofZones ? Message::verbatim(all)
                                                : Message("the %select{nodes|disks|racks|regions|domains|zones}1",
                                                          {ofZones ? 5 : static_cast<int>(scope)});
    if (!part) return Message("all of %1", {noun});
    return Message(Text("%1 of %2", "part of the nodes"),
                   {part->isShare ? formatNumber(100 * part->amount, 4) + " %" : formatNumber(part->amount), noun});
}

Result<std::vector<FaultTarget>> FaultTargets::find(FaultScope scope, const std::string& names) {
    if (const std::optional<PartOfTargets> part = parsePartOfTargets(scope, names); part && !platform_->find(names).valid()) {
        Result<std::vector<FaultTarget>> all = find(scope, part->names);
        if (!all) return all;
        const auto count = static_cast<double>(all->size());
        all->resize(static_cast<std::size_t>(
            std::min(count, part->isShare ? std::max(1.0, std::round(part->amount * count)) : part->amount)));
        return all;
    }
    if (scope == FaultScope::node) return nodes(names);
    return scope == FaultScope::disk ? disks(names) : places(scope, names);
}

Result<std::vector<FaultTarget>> FaultTargets::nodes(const std::string& names) const {
    const Result<std::vector<NodeId>> nodes = faultNodes(names, *platform_);
    if (!nodes) return nodes.error();
    std::vector<FaultTarget> targets;
    for (const NodeId node : *nodes) targets.push_back({platform_->node(node).name, {node}});
    return targets;
}

// The name of one node is its first disk; any other choice of nodes is all their disks.
Result<std::vector<FaultTarget>> FaultTargets::disks(const std::string& names) const {
    if (const NodeId node = platform_->find(names); node.valid()) return std::vector{diskTarget(*platform_, node, 0)};
    std::vector<FaultTarget> targets;
    const std::size_t slash = names.rfind('/');
    if (const NodeId node = platform_->find(names.substr(0, slash)); node.valid()) {
        const std::vector<DiskInfo>& disks = platform_->node(node).disks;
        const std::string own = names.substr(slash + 1);
        const auto named = ranges::find(disks, own, &DiskInfo::name);
        const std::size_t disk =
            named != disks.end() ? static_cast<std::size_t>(named - disks.begin()) : wholeNumber(own).value_or(SIZE_MAX);
        if (disk >= std::max<std::size_t>(disks.size(), 1))
            return failure("node %1 has no disk %2", {shown(platform_->node(node).name), shown(own)});
        return std::vector{diskTarget(*platform_, node, disk)};
    }
    const Result<std::vector<NodeId>> nodes = faultNodes(names, *platform_);
    if (!nodes) return nodes.error();
    for (const NodeId node : *nodes)
        for (std::size_t disk = 0; disk < std::max<std::size_t>(platform_->node(node).disks.size(), 1); ++disk)
            targets.push_back(diskTarget(*platform_, node, disk));
    return targets;
}

void FaultTargets::index() {
    if (std::exchange(indexed_, true)) return;
    const Topology& topology = platform_->topology();
    for (std::uint32_t v = 0; v < topology.vertices.size(); ++v) vertices_.emplace(topology.vertices[v].name, v);
    linksAt_.resize(topology.vertices.size());
    for (std::size_t l = 0; l < topology.ends.size(); ++l) {
        const auto [from, to] = topology.ends[l];
        if (from == to) continue;
        linksAt_[from].emplace_back(l);
        linksAt_[to].emplace_back(l);
    }
}

// Places are in the order of their first nodes.
std::vector<std::string> FaultTargets::allPlaces(FaultScope scope, bool ofZones) const {
    std::vector<std::string> names;
    std::set<std::string> known{""};
    const auto add = [&](const std::string& name) {
        if (known.insert(name).second) names.push_back(name);
    };
    for (std::size_t n = 0; n < platform_->nodeCount() && scope != FaultScope::domain; ++n)
        add(ofZones                     ? std::string(locationOf(platform_->node(NodeId(n))).zone)
            : scope == FaultScope::rack ? rackOf(*platform_, NodeId(n))
                                        : regionOf(*platform_, NodeId(n)));
    if (ofZones) return names;
    for (const FaultDomain& domain : plan_->domains)
        if (scope == FaultScope::domain || lowerCase(domain.name).starts_with(scopeWord(scope))) add(domain.name);
    return names;
}

Result<std::vector<FaultTarget>> FaultTargets::places(FaultScope scope, const std::string& names) {
    index();
    std::vector<FaultTarget> targets;
    const bool one = !members_.of(names).empty() || ranges::count(plan_->domains, names, &FaultDomain::name) > 0;
    const bool ofZones = scope == FaultScope::region && names == kEveryZone;
    for (const std::string& name : one                       ? std::vector{names}
                                   : names == "*" || ofZones ? allPlaces(scope, ofZones)
                                                             : faultWords(names)) {
        Result<FaultTarget> target = place(scope, name);
        if (!target) return target.error();
        targets.push_back(std::move(*target));
    }
    if (!targets.empty()) return targets;
    return failure(scope == FaultScope::rack
                       ? "the platform has no racks; give its nodes a 'group', or take a platform such as two-tier"
                   : scope == FaultScope::region
                       ? "the platform has no regions; give its nodes labels such as 'region-eu', or take a platform such as wan"
                       : "there are no domains; name them under 'failures.domains'");
}

Result<FaultTarget> FaultTargets::place(FaultScope scope, const std::string& name) {
    FaultTarget target{name};
    if (const auto domain = ranges::find(plan_->domains, name, &FaultDomain::name); domain != plan_->domains.end()) {
        Result<std::vector<NodeId>> nodes = faultNodes(domain->nodes, *platform_);
        if (!nodes) return nodes.error();
        target.nodes = std::move(*nodes);
    } else if (const std::span<const NodeId> members = members_.of(name); !members.empty()) {
        target.nodes.assign(members.begin(), members.end());
    } else {
        std::vector<std::string> known = allPlaces(scope);
        if (known.empty())
            return failure("unknown %1 %2: %3",
                           {Message::ofRegistry(scopeWord(scope)), shown(name), places(scope, "*").error().cause});
        known.resize(std::min(known.size(), kMaxPlacesNamed));
        return failure(unknownWord(Message::ofRegistry(scopeWord(scope)), name, known));
    }
    addSwitches(target);
    return target;
}

// A switch belongs to the place whose name it has, or that has all the nodes that hang on it.
void FaultTargets::addSwitches(FaultTarget& target) const {
    const Topology& topology = platform_->topology();
    if (topology.empty()) return;
    const auto beyond = [&](LinkId link, std::uint32_t vertex) {
        const auto [from, to] = topology.ends[link.index()];
        return from == vertex ? to : from;
    };
    const auto isSwitch = [&](std::uint32_t vertex) { return vertex >= platform_->nodeCount(); };
    std::set<std::uint32_t> switches;
    for (const NodeId node : target.nodes)
        for (const LinkId link : linksAt_[node.index()])
            if (isSwitch(beyond(link, node.value))) switches.insert(beyond(link, node.value));
    ranges::erase_if(switches, [&](std::uint32_t vertex) {
        return ranges::any_of(linksAt_[vertex], [&](LinkId link) {
            const std::uint32_t other = beyond(link, vertex);
            return !isSwitch(other) && !std::ranges::binary_search(target.nodes, NodeId(other));
        });
    });
    if (const auto named = vertices_.find(target.name); named != vertices_.end() && isSwitch(named->second))
        switches.insert(named->second);
    std::set<LinkId> links;
    for (const std::uint32_t vertex : switches) links.insert(linksAt_[vertex].begin(), linksAt_[vertex].end());
    target.links.assign(links.begin(), links.end());
}

Result<std::vector<FaultTarget>> FaultTargets::links(const std::string& name) {
    std::vector<FaultTarget> targets;
    if (name == "*") {
        for (std::size_t l = 0; l < platform_->linkCount(); ++l)
            targets.push_back({platform_->link(LinkId(l)).name, {}, {LinkId(l)}});
        return targets;
    }
    if (!linkNames_) linkNames_.emplace(*platform_);
    FaultTarget& target = targets.emplace_back(FaultTarget{name});
    if (const LinkId link = linkNames_->find(name); link.valid()) {
        target.links = {link};
        return targets;
    }
    index();
    if (const auto vertex = vertices_.find(name); vertex != vertices_.end()) target.links = linksAt_[vertex->second];
    if (!target.links.empty()) return targets;
    for (const char* direction : {".up", ".down"})
        if (const LinkId link = linkNames_->find(name + direction); link.valid()) target.links.push_back(link);
    if (target.links.empty()) return failure("no link is called '%1'", {name});
    std::ranges::sort(target.links);
    return targets;
}

Result<std::vector<FaultTarget>> faultTargets(FaultScope scope, const std::string& names, const FailurePlan& plan,
                                              const Platform& platform) {
    return FaultTargets(plan, platform).find(scope, names);
}

std::vector<std::vector<NodeId>> partitionGroups(const Partition& partition, const Platform& platform) {
    const std::size_t none = partition.groups.size();
    std::vector<std::size_t> sides(platform.nodeCount(), none);
    std::size_t rest = none;
    for (std::size_t side = 0; side < none; ++side) {
        for (const std::string& name : partition.groups[side]) {
            if (name == "*")
                rest = side;
            else if (const Result<std::vector<NodeId>> nodes = faultNodes(name, platform))
                for (const NodeId node : *nodes) sides[node.index()] = side;
        }
    }
    std::vector<std::vector<NodeId>> groups(none);
    for (std::size_t n = 0; n < sides.size(); ++n)
        if (const std::size_t side = sides[n] == none ? rest : sides[n]; side != none) groups[side].emplace_back(n);
    return groups;
}

std::vector<bool> chosenTasks(const std::string& words, const TaskGraph& graph) {
    std::vector<bool> chosen(graph.taskCount());
    std::vector<std::string> patterns = faultWords(words);
    if (patterns.size() > 1) patterns.push_back(words);  // a name may hold blanks
    for (std::size_t t = 0; t < chosen.size(); ++t) {
        const std::string_view name = graph.name(TaskId(t)), kind = graph.kindName(graph.kind(TaskId(t)));
        chosen[t] = ranges::any_of(patterns, [&](const std::string& pattern) {
            return fitsPattern(pattern, name) || fitsPattern(pattern, kind) ||
                   fitsPattern(pattern, name.substr(name.find('/') + 1));
        });
    }
    return chosen;
}

void moveFailures(FailurePlan& plan, const Platform& before, const std::set<std::string>& gone,
                  const std::vector<std::string>& kept) {
    std::vector<std::string*> texts;
    const auto take = [&](auto& entries, auto names) {
        for (auto& each : entries) texts.push_back(&names(each));
    };
    const auto takeOfNodes = [&](auto& entries, auto member) {
        for (auto& each : entries)
            if (each.scope == FaultScope::node) texts.push_back(&(each.*member));
    };
    takeOfNodes(plan.crashes, &NodeCrash::node);
    takeOfNodes(plan.slowdowns, &Slowdown::node);
    takeOfNodes(plan.pauses, &NodePause::node);
    takeOfNodes(plan.random, &RandomFailures::nodes);
    const auto ofAttempts = [](auto& each) -> std::string& { return each.of.nodes; };
    take(plan.taskErrors, ofAttempts);
    take(plan.stragglers, ofAttempts);
    take(plan.corruption, ofAttempts);
    take(plan.restarts, [](RollingRestart& each) -> std::string& { return each.nodes; });
    take(plan.cuts, [](LinkCut& each) -> std::string& { return each.link; });
    take(plan.randomCuts, [](RandomCuts& each) -> std::string& { return each.links; });
    std::set<std::string> named;
    for (const std::string* text : texts)
        for (const std::string& word : faultWords(*text))
            if (before.find(word).valid()) named.insert(word);
    const auto isNamed = [&](const std::string& name) { return named.contains(name); };
    if (kept.empty() || (ranges::all_of(kept, isNamed) && std::ranges::includes(named, gone))) return;
    const auto groupOf = [&](const std::string& name) {
        return before.find(name).valid() ? before.node(before.find(name)).group : "";
    };
    std::map<std::string, std::vector<std::string>> unnamed;  // by group; the last is taken first
    for (const std::string& name : kept)
        if (!isNamed(name)) unnamed[groupOf(name)].push_back(name);
    std::map<std::string, std::string> moved;
    const auto substituteOf = [&](const std::string& name) {
        if (unnamed.empty()) return kept[kept.size() - 1 - moved.size() % kept.size()];
        const auto group = unnamed.contains(groupOf(name)) ? unnamed.find(groupOf(name)) : unnamed.begin();
        std::string taken = std::move(group->second.back());
        group->second.pop_back();
        if (group->second.empty()) unnamed.erase(group);
        return taken;
    };
    for (std::string* text : texts) {
        std::vector<std::string> words = faultWords(*text);
        if (ranges::none_of(words, [&](const std::string& word) { return gone.contains(word); })) continue;
        for (std::string& word : words) {
            if (!gone.contains(word)) continue;
            if (!moved.contains(word)) moved.emplace(word, substituteOf(word));
            word = moved.at(word);
        }
        *text = joinTexts(words, " ");
    }
}

std::size_t keepFailuresOfNodesOn(FailurePlan& plan, const Platform& platform) {
    FaultTargets targets(plan, platform);
    const auto isGone = [&](FaultScope scope, std::string& names) {
        if (targets.find(scope, names)) return false;
        std::vector<std::string> words = faultWords(names);
        ranges::erase_if(words, [&](const std::string& word) { return !targets.find(scope, word); });
        names = joinTexts(words, " ");
        return words.empty();
    };
    std::size_t dropped = 0;
    const auto keep = [&](auto& entries, auto gone) {
        std::remove_reference_t<decltype(entries)> kept;
        for (auto& entry : entries)
            if (!gone(entry)) kept.push_back(entry);
        dropped += entries.size() - kept.size();
        entries = std::move(kept);
    };
    keep(plan.domains, [&](FaultDomain& each) { return isGone(FaultScope::node, each.nodes); });
    dropped = 0;  // a domain is no failure
    const auto ofOne = [&](auto& each) { return isGone(each.scope, each.node); };
    keep(plan.crashes, ofOne);
    keep(plan.slowdowns, ofOne);
    keep(plan.pauses, ofOne);
    keep(plan.random, [&](RandomFailures& each) { return isGone(each.scope, each.nodes); });
    keep(plan.restarts, [&](RollingRestart& each) { return isGone(FaultScope::node, each.nodes); });
    const auto ofAttempts = [&](auto& each) { return isGone(FaultScope::node, each.of.nodes); };
    keep(plan.taskErrors, ofAttempts);
    keep(plan.stragglers, ofAttempts);
    keep(plan.corruption, ofAttempts);
    keep(plan.partitions, [&](Partition& each) {
        for (std::vector<std::string>& group : each.groups)
            ranges::erase_if(group, [&](const std::string& name) { return !faultNodes(name, platform); });
        if (each.oneWay && !each.groups.empty() && each.groups.front().empty()) return true;
        std::erase(each.groups, std::vector<std::string>{});
        return each.groups.size() < 2;
    });
    std::uint32_t computing = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) computing += platform.computes(NodeId(n)) ? 1 : 0;
    plan.need = std::min(plan.need, computing);
    return dropped;
}

}  // namespace loom
