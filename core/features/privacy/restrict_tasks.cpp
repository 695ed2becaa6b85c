// Turns the privacy rules into the terms of tasks.
#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/privacy/privacy.h"
#include "core/features/privacy/privacy_file.h"
#include "core/features/privacy/residency.h"
#include "core/features/privacy/restrict_files.h"
#include "core/features/storage/storage_file.h"
#include "core/model/cost/places.h"
#include "core/model/platform/edge_devices.h"
#include "core/model/platform/location.h"
#include "core/scenario/check_scenario.h"

namespace loom {

namespace {

std::vector<std::string_view> wordsNamingWorker(const NodeInfo& node) {
    return node.cores > 0 ? wordsNaming(node) : std::vector<std::string_view>();
}

class TaskRestricter {
public:
    TaskRestricter(const Scenario& scenario, const Residency& residency)
        : privacy_(scenario.file.of<Privacy>()),
          united_(*residency.unrestricted->graph),
          platform_(*scenario.platform),
          residency_(residency) {
        for (std::size_t n = 0; n < platform_.nodeCount(); ++n)
            if (platform_.computes(NodeId(n))) workers_.emplace_back(n);
    }

    // `firstTask` is the id of the graph's first task in Scenario::graph.
    Status apply(std::shared_ptr<const TaskGraph>& graph, std::uint32_t firstTask) const {
        std::map<std::pair<std::uint32_t, std::uint32_t>, std::uint32_t> known;
        std::vector<TaskTerms> choices;
        std::vector<std::uint32_t> chosen;
        for (const TaskId task : TaskSpan::consecutive(0, graph->taskCount())) {
            const TaskId whole(firstTask + task.value);
            const std::uint32_t restriction = residency_.ofTask[whole.index()];
            const auto [choice, isNew] =
                known.try_emplace({graph->termsNumber(task), restriction}, static_cast<std::uint32_t>(known.size()));
            chosen.push_back(choice->second);
            if (!isNew) continue;
            choices.push_back(graph->terms(task).asStated());
            if (Status narrowed = restriction == 0 ? Done{} : narrow(choices.back(), whole); !narrowed) return narrowed;
        }
        graph = std::make_shared<const TaskGraph>(graph->withTerms(choices, chosen));
        return Done{};
    }

    // Reports the earliest task in which rules meet that exclude each other, because its successors only inherit the conflict.
    [[nodiscard]] Status checkRulesAgree() const {
        std::vector<bool> checked(residency_.restrictions.size());
        for (const TaskId task : united_.topologicalOrder()) {
            if (checked[residency_.ofTask[task.index()]]) continue;
            checked[residency_.ofTask[task.index()]] = true;
            const Restriction& restriction = residency_.restrictionOf(task);
            if (ranges::none_of(workers_, [&](NodeId node) { return residency_.mayProcess(restriction, node); }))
                return failureAt(placeOf(task),
                                 "no node may run it: %1; allow another region, or anonymise the data in an earlier task",
                                 {demandsOf(task)});
        }
        return Done{};
    }

private:
    [[nodiscard]] std::string placeOf(TaskId task) const { return "task '" + std::string(united_.name(task)) + "'"; }

    // What the task's first rules ask, and through which input each has come.
    [[nodiscard]] Message demandsOf(TaskId task) const {
        constexpr std::size_t kMaxTold = 4;
        const std::vector<std::uint32_t>& rules = residency_.restrictionOf(task).rules;
        Messages demands;
        for (const std::uint32_t rule : std::span(rules).first(std::min(rules.size(), kMaxTold))) {
            Message what = Message("the task's own data");
            for (const DataId data : united_.inputs(task))
                if (std::ranges::binary_search(residency_.restrictionOf(data).rules, rule))
                    what = restrictedDataText(united_, data);
            if (privacy_.rules[rule].regions.empty()) {
                demands.push_back(Message("%1 needs an enclave (privacy.rules[%2])", {what, rule}));
                continue;
            }
            demands.push_back(Message("%1 must stay in %2%select{| and needs an enclave}3 (privacy.rules[%4])",
                                      {what, residency_.regionsText({{rule}, {}}), privacy_.rules[rule].enclave, rule}));
        }
        if (rules.size() > kMaxTold) demands.push_back(Message("further rules apply"));
        return joinAsList(demands);
    }

    Status narrow(TaskTerms& terms, TaskId task) const {
        const Restriction& restriction = residency_.restrictionOf(task);
        std::vector<bool> allowed(platform_.nodeCount());
        for (const NodeId node : workers_)
            allowed[node.index()] = residency_.mayProcess(restriction, node) && isNamed(terms, platform_.node(node));
        const auto count = static_cast<std::size_t>(ranges::count(allowed, true));
        if (count == 0)
            return failureAt(placeOf(task), "asks to run on %1, but %2", {joinTexts(terms.on, ", "), demandsOf(task)});
        if (count == workers_.size() && !restriction.enclave) return Done{};
        terms.statedOn = std::exchange(terms.on, {});
        if (restriction.enclave) terms.slowdown = privacy_.enclaves.slowdown;
        return count == workers_.size() ? Done{} : nameNodes(allowed, terms.on);
    }

    // Few words that name exactly the allowed workers: each is compared with a node whenever a task's time is asked for.
    Status nameNodes(const std::vector<bool>& allowed, std::vector<std::string>& words) const {
        std::vector<bool> left = allowed;
        for (const NodeId node : workers_) {
            if (!left[node.index()]) continue;
            std::string_view widest;
            for (const std::string_view word : wordsNaming(platform_.node(node))) {
                const std::span<const NodeId> nodes = answering_.of(word);
                if (!widest.empty() && nodes.size() <= answering_.of(widest).size()) continue;
                if (ranges::all_of(nodes, [&](NodeId each) { return allowed[each.index()]; })) widest = word;
            }
            if (widest.empty())
                return failureAt("privacy", "'%1' names both a node and a group or label of other nodes; rename the node",
                                 {platform_.node(node).name});
            words.emplace_back(widest);
            for (const NodeId each : answering_.of(widest)) left[each.index()] = false;
        }
        return Done{};
    }

    const Privacy& privacy_;
    const TaskGraph& united_;
    const Platform& platform_;
    const Residency& residency_;
    std::vector<NodeId> workers_;
    NodesByWord answering_{platform_, wordsNamingWorker};
};

// Some formats have dependencies but no data, and their users would expect the rules to spread along them.
void warnOfEmptyEdges(Scenario& scenario) {
    const TaskGraph& graph = *scenario.graph;
    const Residency& residency = *scenario.part<Residency>();
    for (const TaskId task : graph.topologicalOrder()) {
        if (residency.ofTask[task.index()] == 0 || !graph.outputs(task).empty()) continue;
        for (const TaskId next : graph.successors(task))
            if (residency.ofTask[next.index()] == 0)
                return scenario.warnings.push_back(
                    Message("privacy: task '%1' gets no data from task '%2', so it inherits no rule",
                            {graph.name(next), graph.name(task)}));
    }
}

// A site's name is also its default region, which the sites behind it inherit. A rule for the site would silently allow their
// servers too.
void warnOfAmbiguousRegion(Scenario& scenario, std::size_t rule, const std::string& word) {
    bool isZone = false;
    std::string_view otherZone;
    for (std::size_t n = 0; n < scenario.platform->nodeCount(); ++n) {
        const NodeLocation at = locationOf(scenario.platform->node(NodeId(n)));
        isZone = isZone || at.zone == word;
        if (at.region == word && at.zone != word && at.tier != NodeTier::device) otherZone = at.zone;
    }
    if (!isZone || otherZone.empty()) return;
    scenario.warnings.push_back(
        Message("privacy.rules[%1].regions: '%2' is both a site and a region, so it also allows the site '%3'; write zone=%2 or "
                "region=%2",
                {rule, word, otherZone}));
}

bool changesRegion(const Platform& platform, const EdgeDevice& device) {
    const EdgeDevices& devices = *platform.edgeDevices();
    const std::string_view home = locationOf(platform.node(device.node)).region;
    const auto isAbroad = [&](std::uint32_t site) {
        return locationOf(platform.node(devices.sites()[site].anchor)).region != home;
    };
    Time handover = device.firstHandover;
    for (std::size_t i = 0; i < devices.sites().size() && !handover.isNever(); ++i, handover = handover + device.dwell)
        if (const std::optional<std::uint32_t> site = devices.siteAt(device.node, handover); site && isAbroad(*site)) return true;
    return ranges::any_of(device.moves, [&](const auto& move) { return isAbroad(move.second); });
}

}  // namespace

Status applyPrivacyRules(Scenario& scenario) {
    const Privacy& privacy = std::as_const(scenario.file).of<Privacy>();
    if (privacy.rules.empty()) return Done{};
    Result<Residency> derived = deriveResidency(scenario);
    if (!derived) return derived.error();
    scenario.part<Residency>() = std::make_shared<const Residency>(std::move(*derived));
    if (scenario.system == nullptr) warnOfEmptyEdges(scenario);
    for (std::size_t rule = 0; rule < privacy.rules.size(); ++rule)
        for (const std::string& word : privacy.rules[rule].regions) warnOfAmbiguousRegion(scenario, rule, word);
    if (privacy.enclaves != Enclaves() && ranges::none_of(privacy.rules, &PrivacyRule::enclave))
        scenario.warnings.push_back(
            Message("privacy.enclaves has no effect, because no rule has \"enclave\": true").tagged(MessageTag::unusedSetting));
    if (!privacy.enforce) return Done{};
    scenario.features.of<RestrictStoredFiles>() = restrictStoredFiles;
    const TaskRestricter restricter(scenario, *scenario.part<Residency>());
    if (Status agree = restricter.checkRulesAgree(); !agree) return agree;
    for (GraphMember& member : scenario.members)
        if (Status applied = restricter.apply(member.graph, member.firstTask); !applied) return applied;
    return restricter.apply(scenario.graph, 0);
}

Status resolvePrivacy(Scenario& scenario) {
    if (Status applied = applyPrivacyRules(scenario); !applied || scenario.part<Residency>() == nullptr) return applied;
    if (const Status fit = checkTasks(*scenario.graph, *scenario.platform); !fit)
        return failureAt(fit.error().place, "under the privacy rules: %1", {fit.error().cause});
    return Done{};
}

void warnOfRoaming(Scenario& scenario) {
    const Platform& platform = *scenario.platform;
    if (scenario.part<Residency>() == nullptr || platform.edgeDevices() == nullptr) return;
    for (const EdgeDevice& device : platform.edgeDevices()->all())
        if (changesRegion(platform, device))
            return scenario.warnings.push_back(
                Message("the device '%1' moves to another region, but for the privacy rules it stays in its first one",
                        {platform.node(device.node).name}));
}

}  // namespace loom
