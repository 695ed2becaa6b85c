#include "core/features/jobs/clusters/check_limits.h"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/jobs/clusters/slurm_limits.h"
#include "core/features/jobs/schedule/job_limits.h"
#include "core/scenario/resolve/unused_keys.h"
#include "core/scenario/scheduler_choice.h"

namespace loom {
namespace {

// A scenario may have taken its warnings from a similar one.
void renewListWarning(Scenario& scenario, const Text& pattern, const std::vector<std::string>& names) {
    ranges::erase_if(scenario.warnings, [&](const Message& warning) { return warning.is(pattern); });
    if (!names.empty()) scenario.warnings.push_back(Message(pattern, {joinTexts(names, ", ")}));
}

// One type restricts nothing on nodes that state none.
void warnOfGpuTypes(Scenario& scenario) {
    const std::size_t types = scenario.graph->tagCount(JobTag::gpuType);
    std::set<std::string_view> ofNodes;
    for (std::size_t n = 0; n < scenario.platform->nodeCount() && types > 0; ++n)
        for (const std::string_view label : scenario.platform->node(NodeId(n)).labels)
            if (label.starts_with(kGpuTypeLabel)) ofNodes.insert(label.substr(kGpuTypeLabel.size()));
    std::vector<std::string> missing;
    for (std::uint32_t type = 1; type <= types && types + ofNodes.size() > 1; ++type)
        if (const std::string_view name = scenario.graph->tagName(JobTag::gpuType, type); !ofNodes.contains(name))
            missing.push_back(std::string(kGpuTypeLabel).append(name));
    renewListWarning(scenario, Text("no node has these labels, so jobs that ask for such GPUs take any: %1"), missing);
    warnIfUnused(scenario, ofNodes.size() > 1 && ranges::none_of(schedulersInUse(scenario.file), isBatchPolicy),
                 Message("'%1' has no effect without a batch policy such as fcfs", {"gpuType"}));
}

void warnOfUnreadPartitionRules(Scenario& scenario) {
    const auto isThatWarning = [](const Message& warning) { return warning.is(kUnreadPartitionRules); };
    const auto hasRules = [](const QueueRule& queue) { return queue.priority != 0 || !queue.qos.empty(); };
    ranges::erase_if(scenario.warnings, isThatWarning);
    if (ranges::any_of(scenario.platform->warnings(), isThatWarning) && ranges::none_of(scenario.file.batch.queues, hasRules))
        scenario.warnings.emplace_back(kUnreadPartitionRules);
}

void warnOfUnmatchedRules(Scenario& scenario) {
    const BatchRules& rules = scenario.file.batch;
    const TaskGraph& graph = *scenario.graph;
    const auto anyQos = [&](auto holds) { return ranges::any_of(rules.qos, holds); };
    std::vector<std::string> columns, unlisted;
    if (graph.userCount() == 0 && anyQos([](const QosRule& qos) { return qos.perUser != RunningLimit(); }))
        columns.emplace_back("User");
    if (graph.tagCount(JobTag::account) == 0 &&
        (!rules.accounts.empty() || anyQos([](const QosRule& qos) { return qos.perAccount != RunningLimit(); })))
        columns.emplace_back("Account");
    const auto needsName = [&](const QosRule& qos) {
        return qos.name != kDefaultQos && qos.name != "*" && ranges::count(rules.queues, qos.name, &QueueRule::qos) == 0;
    };
    if (graph.tagCount(JobTag::qos) == 0 && anyQos(needsName)) columns.emplace_back("QOS");
    renewListWarning(scenario, Text("some limits have no effect, as no job states these columns: %1"), columns);
    for (const QueueRule& queue : rules.queues)
        if (!queue.qos.empty() && !anyQos([&](const QosRule& qos) { return qos.name == queue.qos || qos.name == "*"; }))
            unlisted.push_back(queue.qos);
    renewListWarning(scenario, Text("the limits of these QOS of queues are not given; 'sacctmgr -P show qos' prints them: %1"),
                     unlisted);
    renewListWarning(scenario, Text("these settings of the cluster are not modelled: %1"), rules.ignoredLimits);
}

}  // namespace

Status checkJobLimits(Scenario& scenario) {
    std::map<std::string_view, std::string_view> parents;
    for (const AccountRule& account : scenario.file.batch.accounts) parents[account.name] = account.parent;
    for (const auto& [name, parent] : parents) {
        std::size_t depth = 0;
        for (std::string_view above = parent; !above.empty(); above = parents.at(above)) {
            if (!parents.contains(above)) return failureAt("accounts", "the parent '%1' is not listed", {above});
            if (++depth == kDeepestAccount) return failureAt("accounts", "the parents of '%1' form a cycle", {name});
        }
    }
    warnOfGpuTypes(scenario);
    warnOfUnreadPartitionRules(scenario);
    warnOfUnmatchedRules(scenario);
    return Done{};
}

}  // namespace loom
