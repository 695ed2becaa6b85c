#include "core/scenario/resolve/resolve_system.h"

#include <memory>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/alerts/scenario/monitoring.h"
#include "core/features/crowd/model/given_answer.h"
#include "core/features/storage/storage.h"
#include "core/workloads/system_job.h"
#include "core/model/platform/computing_nodes.h"
#include "core/model/platform/location.h"
#include "core/scenario/cluster/network_factors.h"
#include "core/scenario/failures/crash_rates.h"
#include "core/scenario/resolve/resolve_graph.h"
#include "core/scenario/system_file.h"
#include "core/scenario/workload/job_sources.h"
#include "core/systems/system.h"

namespace loom {
namespace {

Status loadSystemJob(Scenario& scenario, ImportCache* imports) {
    if (const Result<std::uint32_t> loaded = resolveGraph(scenario, imports); !loaded) return loaded.error();
    if (scenario.job != nullptr) return Done{};
    if (Status terms = checkSystemTerms(*scenario.graph, *scenario.file.system); !terms) return terms;
    scenario.job =
        std::make_shared<const SystemJob>(SystemJob{.tasks = JobForm<TaskGraph>(scenario.graph), .warnings = scenario.warnings});
    return Done{};
}

// Errors of the failure plan are left to resolveFailures().
GangCrashes gangCrashesOf(const Scenario& scenario, const std::vector<NodeId>& seats) {
    const FailurePlan& failures = scenario.file.failures;
    FailurePlan others = failures;
    ranges::erase_if(others.random, [](const RandomFailures& entry) { return entry.scope != FaultScope::disk; });
    const Result<CrashRates> rates = CrashRates::make(failures, *scenario.platform);
    const CrashCause cause = rates ? rates->of(seats) : CrashCause{};
    return {cause.rate, cause.repair + cause.exposed, !others.empty()};
}

SystemSetting settingOf(const Scenario& scenario) {
    return {.network = networkFactors(scenario.file.network),
            .begins = scenario.begins().value_or(WallTime{}),
            .yourAnswers = scenario.file.of<YourAnswers>(),
            .read = [&scenario](const std::string& path) { return readJobFile(scenario.file.baseFolder, path); },
            .crashesOf = [&scenario](const std::vector<NodeId>& seats) { return gangCrashesOf(scenario, seats); },
            .modelRevision = scenario.file.modelRevision};
}

Status checkGangStops(const Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    if (!scenario.system->failsNodes || (!file.autoscaling.rule && file.failures.spot.empty())) return Done{};
    return failureAt(
        "system", "`interruptions` cannot be used with an autoscaler or spot nodes; give the servers 'failures.random' instead");
}

// Events move as rates and subtasks never finish, so what acts on single transfers or on a task's result cannot apply.
Status checkContinuousRun(Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    if (!file.failures.taskErrors.empty())
        return failureAt("failures.taskErrors", "cannot be used with the system %1; %2",
                         {file.system->name, Text("a crash of a node restarts the job")});
    if (!file.billing.prices.empty())
        scenario.warnings.emplace_back(
            Text("the bill of a stream job covers its nodes and the traffic between them, but not its checkpoints"));
    const Platform& platform = *scenario.platform;
    for (std::size_t n = 1; n < platform.nodeCount(); ++n) {
        if (boundaryBetween(locationOf(platform.node(NodeId(0))), locationOf(platform.node(NodeId(n)))) == Boundary::none)
            continue;
        scenario.warnings.emplace_back(
            Text("the subtasks of a stream job are placed without regard to sites, and events reach its sources without delay or "
                 "cost"));
        break;
    }
    if (file.of<Storage>() != Storage())
        scenario.warnings.emplace_back(
            Text("a stream job does not use 'storage'; `stateBandwidth` sets the time of its checkpoints"));
    if (file.network != Spec{"max-min", {}})
        scenario.warnings.emplace_back(
            Text("a stream job takes latency and usable bandwidth from 'network', but shares links by its own rule"));
    return Done{};
}

bool breaksNetwork(const FailurePlan& plan) { return !plan.cuts.empty() || !plan.randomCuts.empty() || !plan.partitions.empty(); }

bool scalesEveryNode(const Autoscaling& autoscaling) {
    if (!autoscaling.rule) return false;
    if (!autoscaling.pools.empty()) return ranges::count(autoscaling.pools, "*", &NodePool::nodes) > 0;
    const std::string* nodes = autoscaling.rule->find("nodes");
    return nodes == nullptr || *nodes == "*";
}

// Requests are no tasks, and only data between replicas moves as flows.
Status checkReplicatedRun(Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    const FailurePlan& failures = file.failures;
    if (!failures.taskErrors.empty())
        return failureAt("failures.taskErrors", "cannot be used with the system %1; %2",
                         {file.system->name, Text("a crash of a node makes the requests of its replica fail")});
    const auto warnIf = [&](bool applies, Text warning) {
        if (applies) scenario.warnings.emplace_back(warning);
    };
    warnIf(breaksNetwork(failures), Text("cuts and partitions affect only the data that moves between replicas"));
    warnIf(file.of<MonitoringSettings>().has_value(),
           Text("alerts see requests only in queue_length; the other series of tasks describe the workers of the replicas"));
    warnIf(file.of<Storage>() != Storage(), Text("replicas do not use 'storage'; the system's parameters set the time to start one"));
    warnIf(file.billing != ScenarioFile().billing &&
               std::cmp_less(scenario.graph->taskCount(), computingNodeCount(*scenario.platform)),
           Text("the bill includes nodes that no replica uses"));
    warnIf(file.autoscaling.rule && scenario.system->replicas.size() == 1,
           Text("the autoscaler can have only one replica; `replicas` and the platform set the maximum"));
    return Done{};
}

// A script may have changed under the same name.
bool hasSamePlan(const Scenario& scenario, const Scenario& like) {
    const ScenarioFile& file = scenario.file;
    if (like.job != scenario.job || like.platform != scenario.platform || like.file.system != file.system) return false;
    if (like.file.seed != file.seed || like.file.begins != file.begins || like.file.of<YourAnswers>() != file.of<YourAnswers>()) return false;
    if (!systemPathOf(file.system).empty()) return false;
    if (like.system->dependsOnNetwork && like.file.network != file.network) return false;
    return !like.system->dependsOnFailures || like.file.failures == file.failures;
}

}  // namespace

Status resolveJob(Scenario& scenario, const Scenario* like, ImportCache* imports) {
    if (like == nullptr) return loadSystemJob(scenario, imports);
    scenario.job = like->job;
    scenario.recordedMakespan = like->recordedMakespan;
    scenario.recorded = like->recorded;
    scenario.recordedBegin = like->recordedBegin;
    scenario.report = like->report;
    return Done{};
}

Status resolveSystem(Scenario& scenario, const Scenario* like) {
    const ScenarioFile& file = scenario.file;
    if (like != nullptr && hasSamePlan(scenario, *like)) scenario.system = like->system;
    if (scenario.system == nullptr) {
        Result<std::shared_ptr<const SystemPlan>> plan =
            planSystem(*file.system, *scenario.job, scenario.platform, file.seed, settingOf(scenario));
        if (!plan && !plan.error().file.empty() &&
            (scenario.job->ranks.exists() || plan.error().file == systemPathOf(file.system)))
            return fromFolder(plan.error(), file.baseFolder);
        if (!plan)
            return plan.error().place.empty() && plan.error().file.empty() ? failureAt("system", plan.error().cause)
                                                                           : plan.error();
        scenario.system = std::move(*plan);
    }
    if (Status stops = checkGangStops(scenario); !stops) return stops;
    scenario.graph = scenario.system->graph;
    // A recording is indexed by the tasks of the imported graph.
    if (scenario.recorded != nullptr && *scenario.job->tasks.get() != scenario.graph) scenario.recorded = nullptr;
    scenario.warnings = scenario.platform->warnings();
    for (const Messages* more : {&scenario.job->warnings, &scenario.system->warnings})
        scenario.warnings.insert(scenario.warnings.end(), more->begin(), more->end());
    if (scenario.system->system->pinsTasks && file.of<Storage>() != Storage())
        scenario.warnings.push_back(
            Message("the system %1 keeps its data on the nodes, and does not use 'storage'", {file.system->name}));
    if (scenario.system->system->family == SystemFamily::people && breaksNetwork(file.failures))
        scenario.warnings.emplace_back(Text("cuts and partitions do not hold up items and answers, which use no network"));
    if (scenario.system->system->family == SystemFamily::people && scalesEveryNode(file.autoscaling))
        scenario.warnings.emplace_back(
            Text("the autoscaler starts and stops people as if they were machines; name the machines in its 'nodes', or write "
                 "nodes=people if you intend this"));
    if (!scenario.system->replicas.empty()) return checkReplicatedRun(scenario);
    if (scenario.system->system->runsContinuously) return checkContinuousRun(scenario);
    return Done{};
}

}  // namespace loom
