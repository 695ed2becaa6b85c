#include "sim/real/real_scenario.h"

#include <algorithm>
#include <set>
#include <thread>
#include <utility>

#include "core/base/ranges.h"
#include "core/model/cost/device_cost.h"
#include "core/model/cost/places.h"
#include "core/model/graph/graph_builder.h"
#include "core/model/graph/graph_measures.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/check_terms.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/failures/fault_targets.h"
#include "core/scenario/cluster/fold_cores.h"
#include "core/scenario/workload/shapes_in_use.h"
#include "sim/extension/sim_feature.h"
#include "sim/parallel/processes/process_group.h"
#include "sim/real/kernels/classifier.h"
#include "sim/real/system_runs.h"

namespace loom {

namespace {

constexpr std::uint32_t kMostWorkers = 256;
// So fast that no object takes a nanosecond: data is handed over in memory.
constexpr double kInstant = 1e30;

// The graph with other costs: `change` edits each task's attributes. Sizes of data and times of additions are multiplied by
// `factor`. All ids stay as they are.
template <class Change>
Result<TaskGraph> rebuilt(const TaskGraph& graph, Change change, double factor = 1) {
    GraphBuilder builder;
    builder.reserve(graph.taskCount(), graph.edgeCount());
    std::vector<Addition> additions(graph.additions().begin(), graph.additions().end());
    for (Addition& addition : additions) addition.at *= factor;
    builder.setAdditions(additions);
    for (std::size_t i = 0; i < graph.taskCount(); ++i) {
        const TaskId task(i);
        TaskAttributes attributes = attributesOf(graph, task);
        attributes.runtimes = attributes.efficiency = {};
        attributes.serialFraction = -1;
        attributes.terms.minParts = 0;
        change(task, attributes);
        builder.addTask(attributes);
    }
    for (std::size_t d = 0; d < graph.dataCount(); ++d) {
        const DataId data(d);
        builder.addData(std::string(graph.dataName(data)), graph.dataBytes(data) * factor, graph.producer(data));
    }
    for (std::size_t i = 0; i < graph.taskCount(); ++i) {
        const TaskId task(i);
        for (const DataId data : graph.inputs(task)) builder.addInput(task, data);
        for (const EdgeId edge : graph.outEdges(task)) {
            if (graph.edgeData(edge).empty()) builder.addEdge(task, graph.target(edge));
        }
    }
    return builder.build();
}

// For the wide jobs of a batch log: a thread cannot compute on several nodes.
Result<TaskGraph> onOneNodeEach(const TaskGraph& graph, const Platform& platform) {
    const std::uint32_t widest = widestNode(platform);
    return rebuilt(graph, [widest](TaskId, TaskAttributes& task) {
        const std::uint32_t parts = std::min(std::exchange(task.terms.parts, 1), std::max(1u, widest / task.cores));
        task.terms.partsPerNode = 1;
        task.cores *= parts;
        task.memory *= parts;
    });
}

// Worker i stands for node `standsFor[i]`; the storage node, if it has no cores, comes last.
struct Workers {
    std::vector<InlineNode> nodes;
    std::vector<NodeId> standsFor;
};

Workers nameWorkers(const Platform& platform, std::uint32_t count, bool labelled) {
    std::vector<NodeId> compute;
    std::set<std::string> taken;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        if (platform.computes(NodeId(n))) compute.emplace_back(n);
        taken.insert(platform.node(NodeId(n)).name);
    }
    Workers workers;
    for (std::uint32_t i = 0; i < count; ++i) {
        const NodeId original = compute[i % compute.size()];
        std::string name = platform.node(original).name;
        for (std::size_t round = i / compute.size() + 1; i >= compute.size(); ++round) {
            const std::string candidate = platform.node(original).name + "-" + std::to_string(round);
            if (!taken.insert(candidate).second) continue;
            name = candidate;
            break;
        }
        InlineNode node;
        node.id = name;
        node.group = platform.node(original).group;
        node.labels = platform.node(original).labels;
        // Tasks that ask for the node may go to all its workers.
        if (labelled && node.id != platform.node(original).name) node.labels.push_back(platform.node(original).name);
        node.storage = original == platform.storage() && i < compute.size();
        workers.nodes.push_back(std::move(node));
        workers.standsFor.push_back(original);
    }
    if (platform.storage().valid() && !platform.computes(platform.storage())) {
        InlineNode storage;
        storage.id = platform.node(platform.storage()).name;
        storage.labels = platform.node(platform.storage()).labels;
        storage.cores = 0;
        storage.storage = true;
        workers.nodes.push_back(std::move(storage));
        workers.standsFor.push_back(platform.storage());
    }
    return workers;
}

InlinePlatform linkWorkers(const Platform& platform, Workers workers, bool shaped) {
    InlinePlatform out;
    const std::size_t n = workers.standsFor.size();
    out.bandwidth.assign(n * n, kInstant);
    out.latency.assign(n * n, 0);
    for (std::size_t i = 0; shaped && i < n; ++i) {
        for (std::size_t j = 0; j < n; ++j) {
            if (workers.standsFor[i] == workers.standsFor[j]) continue;
            const PathCost path = platform.pathCost(workers.standsFor[i], workers.standsFor[j]);
            out.bandwidth[i * n + j] = path.reachable ? std::min(path.bandwidth, kInstant) : 0;
            out.latency[i * n + j] = path.reachable ? path.latency : 0;
        }
    }
    out.nodes = std::move(workers.nodes);
    return out;
}

Result<Platform> build(const InlinePlatform& description) {
    std::vector<NodeInfo> nodes;
    NodeId storage;
    for (const InlineNode& node : description.nodes) {
        if (node.storage) storage = NodeId(nodes.size());
        nodes.push_back(NodeInfo{node.id, node.speed, node.cores, node.memory, node.accelerators, node.group, {}, {}, {}, node.labels});
    }
    return fullPlatform(std::move(nodes), description.bandwidth, description.latency, storage);
}

// Worker threads have no links to cut, and their platform has other links than the scenario's. True if anything was left out.
bool dropNetworkFailures(FailurePlan& plan) {
    const bool any = !plan.cuts.empty() || !plan.randomCuts.empty() || !plan.partitions.empty();
    plan.cuts.clear();
    plan.randomCuts.clear();
    plan.partitions.clear();
    return any;
}

Time sooner(Time time, double factor) { return time.isNever() ? time : Time::fromSeconds(time.seconds() * factor); }

// Of a settled plan without cuts and partitions.
void shortenFailures(FailurePlan& plan, double factor) {
    forEachFaultMoment(plan, [&](Time& at, FaultMoment& moment, const char*, std::size_t) {
        at = sooner(at, factor);
        moment.repeat *= factor;
    });
    const auto shortenSpell = [&](auto& spell) {
        spell.duration = sooner(spell.duration, factor);
        spell.every *= factor;
    };
    std::ranges::for_each(plan.slowdowns, shortenSpell);
    std::ranges::for_each(plan.pauses, shortenSpell);
    for (NodeCrash& crash : plan.crashes) crash.repair = sooner(crash.repair, factor);
    for (TaskErrors& errors : plan.taskErrors) errors.of.duration = sooner(errors.of.duration, factor);
    for (Stragglers& stragglers : plan.stragglers) stragglers.of.duration = sooner(stragglers.of.duration, factor);
    for (RandomFailures& random : plan.random)
        for (double* seconds : {&random.meanTimeToFailure, &random.meanTimeToRepair, &random.burst.within}) *seconds *= factor;
    for (RollingRestart& restart : plan.restarts)
        for (double* seconds : {&restart.down, &restart.gap}) *seconds *= factor;
}

// True if a process lives on a node that the workers' platform lacks; then no program runs.
bool dropProgramsWithoutWorkers(Scenario& real) {
    const auto lacksWorker = [&](const ProcessPlace& process) { return process.node.index() >= real.platform->nodeCount(); };
    if (real.population == nullptr || ranges::none_of(real.population->processes, lacksWorker)) return false;
    real.population = nullptr;
    real.file.programs.clear();
    real.file.failures.messages.clear();
    return true;
}

// Whether the task asks for nodes none of which has a worker.
bool asksInVain(const TaskTerms& terms, const Platform& workers) {
    for (std::size_t n = 0; n < workers.nodeCount(); ++n)
        if (workers.computes(NodeId(n)) && isNamed(terms, workers.node(NodeId(n)))) return false;
    return true;
}

// Work instead of runtimes a node, and nothing a bare thread does not have. Counts tasks that may run anywhere instead.
Result<std::shared_ptr<const TaskGraph>> graphForThreads(const std::shared_ptr<const TaskGraph>& graph, const Platform& workers, std::size_t& freed) {
    bool plain = true;
    for (std::size_t i = 0; i < graph->taskCount(); ++i) {
        const TaskId task(i);
        if (graph->cores(task) > 1) {
            return failure(
                "task '%1' needs %2 cores of one node, but a worker thread has one%hint{; set real.shaped=true, and as many workers as "
                "the cluster has cores}",
                {graph->name(task), graph->cores(task)});
        }
        const bool inVain = !graph->terms(task).on.empty() && asksInVain(graph->terms(task), workers);
        freed += inVain ? 1 : 0;
        plain &= graph->runtimes(task).empty() && graph->accelerator(task).empty() && !inVain;
    }
    if (plain) return graph;
    Result<TaskGraph> changed = rebuilt(*graph, [&](TaskId task, TaskAttributes& attributes) {
        attributes.work = referenceSeconds(*graph, task) * 1e9;
        attributes.accelerator.clear();
        if (asksInVain(attributes.terms, workers)) attributes.terms.on.clear();
    });
    if (!changed) return changed.error();
    return std::make_shared<const TaskGraph>(std::move(*changed));
}

}  // namespace

Status checkRunsForReal(const Scenario& scenario) {
    if (Status built = checkInferenceIsBuilt(); !built && scenario.file.real.kernel.name == "inference") return built;
    const RealSystem* system = realSystemOf(scenario);
    return system != nullptr ? system->check(scenario) : checkThreadsCanRun(scenario);
}

Status checkThreadsCanRun(const Scenario& scenario) {
    const ShapesInUse has = shapesInUse(scenario);
    Listing<RealObstacle> obstacles({
        {scenario.system != nullptr && realSystemOf(scenario) == nullptr, Text("a system")},
        {has.workloads, Text("several workloads")},
        {has.hostedScheduler, Text("a scheduler that lives on a node or takes time")},
        {has.saves > 0 || scenario.savePlan != nullptr, Text("checkpoints")},
        {has.secondAttempts, Text("speculative execution")},
        {usesDeviceModel(*scenario.graph, *scenario.platform), Text("classes of operation, rooflines or modelled devices")},
        {has.copies, Text("task replicas")},
        {!namedClients(scenario.file).empty(), Text("edge devices")},
        {has.checksums, Text("checksums")},
        {has.limitedAttempts, Text("timeouts, shedding or dropped tasks")},
        {has.parts > 0 && !std::holds_alternative<FileReference>(scenario.file.workload), Text("tasks of several parts")},
        {has.programCores, Text("programs that take cores")},
        {scenario.file.detection.use.has_value(), Text("a failure detector"), "detection"},
        {scenario.file.autoscaling.rule.has_value(), Text("an autoscaler")},
        {!scenario.file.failures.spot.empty(), Text("spot nodes")},
        {!scenario.file.failures.corruption.empty(), Text("silent corruption")},
    });
    callEach(simFeatures(), &SimFeature::addRealObstacles, scenario, obstacles);
    for (const RealObstacle& obstacle : obstacles.ordered([](const RealObstacle& each) { return each.name; }))
        if (obstacle.isPresent) return failure("a real run cannot have %1; this scenario can only be simulated", {obstacle.what});
    return Done{};
}

Result<std::uint32_t> realWorkers(const RealSpec& real, std::uint32_t most, const ProcessGroup* ranks) {
    const std::uint32_t asked = ranks != nullptr ? ranks->size() : real.workers;
    if (asked > kMostWorkers) return failure("%1 workers are asked for; at most 256 are accepted", {asked});
    return asked > 0 ? asked : std::min({most, kMostWorkers, std::max(1u, std::thread::hardware_concurrency())});
}

Messages notesOnWorkers(std::uint32_t workers, const ProcessGroup* ranks) {
    Messages notes;
    if (ranks != nullptr && !ranks->library().empty())
        notes.push_back(Message(
            "%1%2.", {workers == 1 ? Message("The worker is a rank of ") : Message("The %1 workers are ranks of ", {workers}),
                      ranks->library()}));
    const std::uint32_t here = ranks != nullptr ? ranks->ranksHere() : workers;
    const std::uint32_t hardware = std::max(1u, std::thread::hardware_concurrency());
    if (here > hardware) {
        notes.push_back(Message("%1 workers share %2 %plural{processor core|processor cores}2, so each is slower than alone.",
                                {here, hardware}));
    }
    return notes;
}

InlinePlatform workerPlatform(const Platform& platform, std::uint32_t workers) {
    return linkWorkers(platform, nameWorkers(platform, workers, false), false);
}

FailurePlan failuresOfWorkers(const Scenario& scenario, const Platform& workers, Messages& notes) {
    FailurePlan failures = settledFailures(scenario);
    const bool hadCuts = dropNetworkFailures(failures);
    if (const std::size_t dropped = keepFailuresOfNodesOn(failures, workers); dropped > 0) {
        notes.push_back(Message(
            "%1 %plural{failure concerns a node|failures concern nodes}1 without a worker and cannot happen.", {dropped}));
    }
    if (hadCuts) notes.push_back(Message("Cut links and partitions are left out of a real run."));
    return failures;
}

static Result<RealScenario> onWholeCores(Scenario scenario, const ProcessGroup* ranks) {
    Result<TaskGraph> graph = withChangedTasks(*scenario.graph, [](TaskId, TaskAttributes& task) { roundUpSlots(task); });
    if (!graph) return graph.error();
    auto platform = std::make_shared<Platform>(*scenario.platform);
    (void)platform->divide({});  // as it was built
    scenario.graph = std::make_shared<const TaskGraph>(std::move(*graph));
    scenario.platform = std::move(platform);
    Result<RealScenario> real = realScenario(scenario, ranks);
    if (real) real->notes.push_back(Message("Tasks that ask for a fraction of a core take a whole worker."));
    return real;
}

Result<RealScenario> realScenario(const Scenario& scenario, const ProcessGroup* ranks) {
    if (const Status possible = checkRunsForReal(scenario); !possible) return possible.error();
    if (const RealSystem* system = realSystemOf(scenario)) return system->scenario(scenario, ranks);
    if (scenario.graph->slotScale().divides()) return onWholeCores(scenario, ranks);
    const Platform& platform = *scenario.platform;
    const RealSpec& real = scenario.file.real;
    const Result<std::uint32_t> count = realWorkers(real, platform.totalCores(), ranks);
    if (!count) return count.error();
    const std::uint32_t workers = *count;

    RealScenario out{{}, notesOnWorkers(workers, ranks)};
    auto derived = std::make_shared<Scenario>(scenario);
    if (!real.shaped) derived->file.network = Spec{"unshared", {}};
    derived->file.compute = Spec{"slots", {}};
    if (shapesInUse(scenario).parts > 0) {
        Result<TaskGraph> folded = onOneNodeEach(*scenario.graph, platform);
        if (!folded) return folded.error();
        derived->graph = std::make_shared<const TaskGraph>(std::move(*folded));
        out.notes.push_back(Message("Jobs over several nodes take one whole node each."));
    }
    if (!real.shaped || platform.totalCores() != workers) {
        std::size_t freed = 0;
        InlinePlatform description = linkWorkers(platform, nameWorkers(platform, workers, !scenario.graph->distinctTerms().empty()), real.shaped);
        Result<Platform> built = build(description);
        if (!built) return built.error();
        derived->platform = std::make_shared<const Platform>(std::move(*built));
        derived->file.platform = std::move(description);
        derived->file.deployment.clear();  // only the deployed nodes got workers
        Result<std::shared_ptr<const TaskGraph>> graph = graphForThreads(derived->graph, *derived->platform, freed);
        if (!graph) return graph.error();
        derived->graph = std::move(*graph);
        if (freed > 0)
            out.notes.push_back(Message("%1 %plural{task asks|tasks ask}1 for nodes without a worker and may run on any.", {freed}));
    } else if (platform.sharesCores()) {
        auto slots = std::make_shared<Platform>(platform);
        (void)slots->shareCores(1);  // as it was built
        derived->platform = std::move(slots);
    }
    if (const Status fit = checkGroups(*derived->graph, *derived->platform); !fit)
        return failureAt(fit.error().place, "%1 of the real run; give it more workers than %2", {fit.error().cause, workers});
    if (real.shaped)
        out.notes.push_back(Message("Transfers take the time the modelled network gives them."));
    else if (ranks == nullptr)
        out.notes.push_back(Message("Data is handed over in memory: transfers take no time."));
    if (ranks != nullptr)
        out.notes.push_back(
            Message("What a task has made goes from rank to rank as a message; each rank reads the workload's inputs itself."));
    derived->file.failures = failuresOfWorkers(scenario, *derived->platform, out.notes);
    if (dropProgramsWithoutWorkers(*derived)) {
        if (derived->graph->taskCount() == 0) return failure("a real run needs tasks, and this scenario has only programs%hint{; --exec runs a program of your own}");
        out.notes.push_back(Message("Programs are left out: some of their nodes have no worker."));
    }
    out.scenario = std::move(derived);
    return out;
}

Result<ScenarioPtr> shortenedScenario(const Scenario& run, std::uint32_t oneIn) {
    const double factor = 1.0 / oneIn;
    const auto shortenTask = [&](TaskId task, TaskAttributes& attributes) {
        attributes = attributesOf(*run.graph, task);
        attributes.work *= factor;
        attributes.release *= factor;
        for (double& seconds : attributes.runtimes) seconds *= factor;
    };
    Result<TaskGraph> graph = rebuilt(*run.graph, shortenTask, factor);
    if (!graph) return graph.error();
    auto shortened = withGraph(run, std::move(*graph));
    shortenFailures(shortened->file.failures, factor);
    shortened->file.until = sooner(run.file.until, factor);
    return ScenarioPtr(std::move(shortened));
}

Result<ScenarioPtr> measuredScenario(const Scenario& run, const std::vector<double>& seconds, const Trace& trace) {
    const std::size_t nodes = run.platform->nodeCount();
    Result<TaskGraph> graph = rebuilt(
        *run.graph, [&](TaskId task, TaskAttributes& attributes) { attributes.runtimes.assign(nodes, seconds[task.index()]); });
    if (!graph) return graph.error();
    auto measured = withGraph(run, std::move(*graph));
    // What a person did: down until the next repair by hand.
    for (std::size_t i = 0; i < trace.size(); ++i) {
        const Record& record = trace[i];
        if (record.kind != RecordKind::control || record.a >= nodes) continue;
        const std::string& name = run.platform->node(NodeId(record.a)).name;
        std::vector<NodeCrash>& crashes = measured->file.failures.crashes;
        if (record.subject == static_cast<std::uint32_t>(ControlKind::failNode)) {
            crashes.push_back({name, record.time, Time::never()});
        } else {
            const auto open = std::find_if(crashes.rbegin(), crashes.rend(),
                                           [&](const NodeCrash& c) { return c.node == name && c.repair.isNever(); });
            if (open != crashes.rend()) open->repair = record.time - open->at;
        }
    }
    return ScenarioPtr(std::move(measured));
}

}  // namespace loom
