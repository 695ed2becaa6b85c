// What the names in a failure plan stand for on a platform.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/model/cost/places.h"
#include "core/model/graph/task_graph.h"
#include "core/model/platform/link_names.h"
#include "core/model/platform/platform.h"
#include "core/scenario/failures/failure_plan.h"

namespace loom {

// A set of components that fail together.
struct FaultTarget {
    std::string name = {};
    std::vector<NodeId> nodes = {};  // sorted; for a disk, its node
    std::vector<LinkId> links = {};  // sorted; for a rack, region or domain, the links of its switches
    std::uint16_t disk = 0;
};

// "node", "disk", "rack", "region", "domain": also the key in a scenario file.
const char* scopeWord(FaultScope scope);

[[nodiscard]] inline bool isOfEveryNode(const RandomFailures& rule) {
    return rule.nodes == "*" && rule.scope == FaultScope::node;
}

// The node's group, unless that is a region; empty: none.
std::string rackOf(const Platform& platform, NodeId node);
// Its label or group that begins with "region", or else with "zone"; empty: none.
std::string regionOf(const Platform& platform, NodeId node);

// A selection that means the same at every size of the cluster: "50% of nodes", "25% of rack1", "1 of zones". It takes the first
// of the targets, and a share takes at least one. Behind "of" stand names, "zones", or the plural of the scope's word for all.
std::string partOfTargets(const std::string& amount, FaultScope scope, const std::string& names);
inline constexpr const char* kEveryZone = "zones";
// How people call such a selection, or *: "50 % of the nodes", "all racks". Any other name stays as it is.
Message faultSubjectTitle(FaultScope scope, const std::string& names);

// Refers to plan and platform, which must outlive it. Not thread-safe: it remembers what it has looked up.
class FaultTargets {
public:
    FaultTargets(const FailurePlan& plan, const Platform& platform) : plan_(&plan), platform_(&platform) {}

    // Resolves one name, several with blanks between them, *, or partOfTargets(). Refuses a name that stands for nothing.
    Result<std::vector<FaultTarget>> find(FaultScope scope, const std::string& names);
    // Resolves a link; or all links of a cable ("a-b" of "a-b.up" and "a-b.down"), a switch or a node, as one; or with *, each
    // link.
    Result<std::vector<FaultTarget>> links(const std::string& name);

private:
    Result<std::vector<FaultTarget>> nodes(const std::string& names) const;
    Result<std::vector<FaultTarget>> disks(const std::string& names) const;
    Result<std::vector<FaultTarget>> places(FaultScope scope, const std::string& names);
    [[nodiscard]] std::vector<std::string> allPlaces(FaultScope scope, bool ofZones = false) const;
    Result<FaultTarget> place(FaultScope scope, const std::string& name);
    void index();
    void addSwitches(FaultTarget& target) const;

    const FailurePlan* plan_;
    const Platform* platform_;
    std::optional<LinkNames> linkNames_;
    NodesByWord members_{*platform_, groupAndLabelsOf};
    bool indexed_ = false;
    std::map<std::string, std::uint32_t> vertices_;  // the topology's vertices by name
    std::vector<std::vector<LinkId>> linksAt_;       // by vertex
};

// A one-off FaultTargets::find().
Result<std::vector<FaultTarget>> faultTargets(FaultScope scope, const std::string& names, const FailurePlan& plan,
                                              const Platform& platform);

// The nodes of each side. Names that stand for nothing are passed over; a node that several sides name is on the last.
std::vector<std::vector<NodeId>> partitionGroups(const Partition& partition, const Platform& platform);

// By task: whether one of the words is its name or its kind; * stands for any letters. Of several workloads, "t1" is that of
// each.
std::vector<bool> chosenTasks(const std::string& words, const TaskGraph& graph);

// Gives what is stated of each node in `gone` to one in `kept`: one that no failure names, in the same group if there is
// one. Nothing moves if the failures name every node of `before`, as they then describe its rate.
void moveFailures(FailurePlan& plan, const Platform& before, const std::set<std::string>& gone,
                  const std::vector<std::string>& kept);

// Removes names that match no node, and entries left without a target. Returns the number of removed entries. Link failures
// stay.
std::size_t keepFailuresOfNodesOn(FailurePlan& plan, const Platform& platform);

}  // namespace loom
