#include "core/features/ray/system/ray_plan.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/ray/model/remote_job.h"
#include "core/features/ray/system/ray_messages.h"
#include "core/io/archive/run_schema.h"
#include "core/model/cost/device_cost.h"
#include "core/model/cost/estimator.h"
#include "core/model/cost/places.h"
#include "core/model/cost/slots.h"
#include "core/model/graph/graph_builder.h"
#include "core/model/graph/graph_measures.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace {

constexpr double kRayMaxStore = 200e9;               // DEFAULT_OBJECT_STORE_MAX_MEMORY_BYTES
constexpr double kRayMaxInlined = 10.0 * (1 << 20);  // task_rpc_inlined_bytes_limit

Result<std::shared_ptr<const RemoteJob>> rayJobOf(const SystemJob& job) {
    if (job.has<RemoteJob>()) return job.get<RemoteJob>();
    const Result<std::shared_ptr<const TaskGraph>> graph = job.tasks.get();
    if (!graph) return graph.error();
    if (!(*graph)->additions().empty()) return failure("ray takes no additions: write tasks that start tasks as \"calls\"");
    for (const TaskTerms& terms : (*graph)->distinctTerms())
        if (terms.parts > 1 || !terms.together.empty() || !terms.near.empty())
            return failure(
                "a task of ray has one node, and knows no `parts`, `together` or `near`: use a placement group in "
                "\"calls\", or a scheduler");
    return std::make_shared<const RemoteJob>(remoteJobOf(*graph));
}

Status addRayNodes(RayPlan& plan, const Platform& platform) {
    const RaySettings& settings = plan.settings;
    plan.head = platform.find(settings.head);
    if (!settings.head.empty() && !plan.head.valid()) return failure("head: there is no node '%1'", {settings.head});
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const NodeInfo& node = platform.node(NodeId(n));
        if (!plan.head.valid() && node.cores > 0) plan.head = NodeId(n);
        double store = node.memory > 0 ? std::min(kRayMaxStore, settings.storeFraction * node.memory)
                                       : std::numeric_limits<double>::infinity();
        if (settings.objectStore > 0) store = settings.objectStore;
        if (node.cores > 0 && node.memory > 0 && store >= node.memory)
            return failure("objectStore: it leaves nothing of the memory of %1", {node.name});
        RemoteResources total{static_cast<double>(node.cores), 0, node.memory > store ? std::ceil(node.memory - store) : 0};
        for (const AcceleratorInfo& device : node.accelerators) total.gpus += device.count;
        plan.resources.push_back(rayUseOf(total));
        plan.storeBytes.push_back(store);
        if (node.cores > 0 && (settings.headWorks || NodeId(n) != plan.head)) plan.workers.emplace_back(n);
    }
    plan.pinnedNodes = {plan.head};
    if (plan.workers.empty()) return failure("headWorks: no other node has cores");
    return Done{};
}

void markRayStored(RayPlan& plan, const Platform& platform) {
    const TaskGraph& graph = *plan.graph;
    plan.stored.assign(graph.dataCount(), !plan.job->isGraph);
    plan.inlined.resize(graph.dataCount());
    for (std::size_t t = 0; t < graph.taskCount(); ++t) {
        double inlined = 0;
        for (const DataId data : graph.outputs(TaskId(t))) {
            if (plan.files.contains(data) && graph.consumers(data).empty()) continue;
            const double bytes = graph.dataBytes(data);
            plan.stored[data.index()] = bytes > plan.settings.inlineBytes || inlined + bytes > kRayMaxInlined;
            plan.inlined[data.index()] = !plan.stored[data.index()];
            if (plan.inlined[data.index()]) inlined += bytes;
        }
    }
    double bytes = 0;
    for (std::size_t d = 0; d < graph.dataCount(); ++d) bytes += plan.stored[d] ? graph.dataBytes(DataId(d)) : 0;
    const auto spillsFreely = [&](NodeId node) {
        return bytes > plan.storeBytes[node.index()] && platform.node(node).disks.empty();
    };
    if (const auto node = ranges::find_if(plan.workers, spillsFreely); node != plan.workers.end())
        plan.warnings.push_back(
            Message("the objects may not fit into the store of %1, which has no disk: spilling takes no time there",
                    {platform.node(*node).name}));
}

Status checkRayCall(const RayPlan& plan, CallId id, const Platform& platform) {
    const RemoteJob& job = *plan.job;
    const RemoteCall& call = job.call(id);
    const RemoteFunction& function = job.functionOf(id);
    const Message asks = Message("%1 asks for %2 CPUs, %3 GPUs and %4",
                                 {plan.graph->name(call.firstPart), formatNumber(function.needs.cpus),
                                  formatNumber(function.needs.gpus), formatQuantity(function.needs.memory, Dimension::bytes)});
    if (call.group == kNoRemote) {
        if (ranges::any_of(plan.workers, [&](NodeId node) { return plan.mayRun(id, node, platform, false); })) return Done{};
        return failure("%1, which no node that it may run on has beside its object store", {asks});
    }
    const RemoteGroup& group = job.groupShapes[job.groups[call.group]];
    if (!function.on.empty() || function.strategy != RemoteStrategy::hybrid)
        return failure("%1 runs in the placement group '%2', and so can have no `on` or `strategy`", {function.name, group.name});
    for (std::size_t b = 0; b < group.bundles.size(); ++b) {
        const RayUse left = rayUseOf(group.bundles[b]) - plan.needsOf(id);
        if ((call.bundle == kNoRemote || call.bundle == b) && std::min({left.cores, left.memory, left.devices}) >= 0)
            return Done{};
    }
    return failure("%1, more than its bundle of the placement group '%2' has", {asks, group.name});
}

Status checkRayCalls(const RayPlan& plan, const Platform& platform) {
    const RemoteJob& job = *plan.job;
    std::set<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t, NodeId>> checked;
    for (std::size_t c = 1; c < job.calls.size(); ++c) {
        const RemoteCall& call = job.calls[c];
        if (job.isMethod(CallId(c))) continue;
        const std::uint32_t shape = call.group == kNoRemote ? kNoRemote : job.groups[call.group];
        if (!checked.emplace(call.function, shape, call.bundle, plan.boundNode(CallId(c))).second) continue;
        if (Status fits = checkRayCall(plan, CallId(c), platform); !fits) return fits;
    }
    return Done{};
}

// Ray's CPUs are logical: it runs as many calls at once as their reservations allow. Slots are rounded down, so that they do not
// hold back a call that has its reservation, but a call takes at least one.
Status divideRayCpus(RayPlan& plan, const SystemInput& input) {
    const RemoteJob& job = *plan.job;
    const auto holderOf = [&](TaskId task) -> const RemoteFunction& {
        const CallId call = job.callOf[task.index()];
        return job.isMethod(call) ? job.classOf(job.call(call).actor) : job.functionOf(call);
    };
    const auto isSmall = [](const RemoteFunction& each) { return each.needs.cpus > 0 && each.needs.cpus < 1; };
    std::map<double, double> requests;
    std::string_view name;
    for (TaskId task(0U); task.index() < plan.graph->taskCount(); ++task.value) {
        if (!isSmall(holderOf(task)) || plan.graph->work(task) == 0) continue;
        requests[holderOf(task).needs.cpus] = 1;
        name = holderOf(task).name;
    }
    if (requests.empty()) return Done{};
    const bool isDivisible = mayDivide(input.platform, *plan.graph);
    if (isDivisible) plan.savedFormat = std::max(plan.savedFormat, kWithLimits);
    if (input.setting.modelRevision <= ModelRevision::wholeCores || !isDivisible) {
        plan.warnings.push_back(
            Message("'%1' reserves a part of a CPU, but computes on a whole core; calls that mostly wait would end sooner in "
                    "Ray, so give the nodes more cores to model them",
                    {name}));
        return Done{};
    }
    const std::uint32_t slots = slotsPerUnit(requests);
    if (std::round(requests.begin()->first * kRayUnits) * (slots + 1) <= kRayUnits)
        plan.warnings.push_back(
            Message("at most %1 calls compute on a core at once, though their reservations allow more", {slots}));
    Result<TaskGraph> divided = withChangedTasks(*plan.graph, [&](TaskId task, TaskAttributes& attributes) {
        const double cpus = isSmall(holderOf(task)) ? holderOf(task).needs.cpus : attributes.cores;
        attributes.cores = std::max(1U, static_cast<std::uint32_t>(std::round(cpus * kRayUnits) * slots / kRayUnits));
        attributes.slotScale.perCore = slots;
    });
    if (!divided) return divided.error();
    plan.graph = std::make_shared<const TaskGraph>(std::move(*divided));
    plan.warnings.push_back(Message(
        "'%1' takes its stated time on a part of a CPU; calls that compute all the time would slow each other down in Ray",
        {name}));
    return Done{};
}

Result<std::shared_ptr<SystemPlan>> planRay(const SystemInput& input) {
    auto plan = std::make_shared<RayPlan>();
    Result<RaySettings> settings = raySettings(input.params);
    if (!settings) return settings.error();
    plan->settings = std::move(*settings);
    if (Status nodes = addRayNodes(*plan, input.platform); !nodes) return nodes.error();
    Result<std::shared_ptr<const RemoteJob>> job = rayJobOf(input.job);
    if (!job) return job.error();
    plan->job = std::move(*job);
    plan->graph = plan->job->graph;
    plan->files = plannedFiles(input.job, *plan->graph, input.platform);
    plan->jobs = {"driver"};
    for (const RemoteFunction& function : plan->job->functions) plan->needs.push_back(rayUseOf(function.needs));
    if (Status calls = checkRayCalls(*plan, input.platform); !calls) return calls.error();
    markRayStored(*plan, input.platform);
    if (Status divided = divideRayCpus(*plan, input); !divided) return divided.error();
    return std::shared_ptr<SystemPlan>(std::move(plan));
}

// What the scripts of a job do, if each runs once.
struct RayScriptCounts {
    double putBytes = 0, gets = 0, waits = 0;
    double maxSubmitted = 0;   // the most calls that one caller submits
    double leaves = 0;         // calls without steps
    double driverSeconds = 0;  // time of its own code, which is no task of the graph
};

RayScriptCounts rayScriptCounts(const RemoteJob& job) {
    RayScriptCounts counts;
    for (std::size_t c = 0; c < job.calls.size(); ++c) {
        const RemoteCall& call = job.calls[c];
        double submitted = 0;
        for (std::uint32_t i = 0; i < call.script.count; ++i) {
            const RemoteOp& op = job.script[call.script.first + i];
            if (op.kind == RemoteOp::Kind::submit) ++submitted;
            if (op.kind == RemoteOp::Kind::get) ++counts.gets;
            if (op.kind == RemoteOp::Kind::wait) ++counts.waits;
            if (op.kind == RemoteOp::Kind::sleep && c == 0) counts.driverSeconds += job.sleeps[op.of.first];
            if (op.kind == RemoteOp::Kind::put) counts.putBytes += job.graph->dataBytes(DataId(op.of.first));
        }
        counts.maxSubmitted = std::max(counts.maxSubmitted, submitted);
        if (c == 0 || call.script.count > 0 || job.isConstructor(CallId(c))) continue;
        ++counts.leaves;
    }
    return counts;
}

// The task's seconds on the fastest node.
double rayFastest(const RayPlan& plan, TaskId task) {
    Time least = Time::never();
    for (const NodeId node : plan.workers) least = std::min(least, trueComputeTime(*plan.graph, *plan.platform, task, node));
    return least.isNever() ? 0 : least.seconds();
}

// The largest object that several actors read, if it is put.
void addRayBroadcast(const RayPlan& plan, std::vector<ExpectedFigure>& laws) {
    DataId shared;
    for (std::size_t d = 0; d < plan.graph->dataCount() && !plan.job->isGraph; ++d)
        if (!plan.graph->producer(DataId(d)).valid() && plan.graph->consumers(DataId(d)).size() > 1 &&
            (!shared.valid() || plan.graph->dataBytes(DataId(d)) > plan.graph->dataBytes(shared)))
            shared = DataId(d);
    const auto others = std::ssize(plan.workers) - ranges::count(plan.workers, plan.head);
    if (!shared.valid() || others == 0 || !plan.job->isMethod(plan.job->callOf[plan.graph->consumers(shared)[0].index()])) return;
    const NodeId other = plan.workers.back() == plan.head ? plan.workers.front() : plan.workers.back();
    const double once = plan.graph->dataBytes(shared) / plan.platform->pathCost(plan.head, other).bandwidth;
    const auto readers =
        static_cast<double>(std::min<std::size_t>(plan.graph->consumers(shared).size(), static_cast<std::size_t>(others)));
    laws.push_back({{"chainTime", once}, Message("bytes / bandwidth"), "", Message("no way of sharing it is faster")});
    laws.push_back({{"oneSenderTime", readers * once},
                    Message("receiving nodes x bytes / bandwidth"),
                    "",
                    Message("receivers do not serve each other")});
}

}  // namespace

RayUse rayUseOf(const RemoteResources& resources) {
    return {std::round(resources.cpus * kRayUnits), std::round(resources.memory), std::round(resources.gpus * kRayUnits)};
}

std::uint32_t RayPlan::retriesOf(CallId call) const {
    if (job->isConstructor(call)) return 0;
    if (job->isMethod(call)) return job->classOf(job->call(call).actor).maxTaskRetries;
    return job->functionOf(call).maxRetries.value_or(settings.maxRetries);
}

Message RayPlan::nameOf(DataId data) const {
    if (!graph->dataName(data).empty() || !graph->producer(data).valid()) return Message::verbatim(graph->dataName(data));
    return Message("the result of %1", {graph->name(job->call(job->makerOf(data)).firstPart)});
}

NodeId RayPlan::boundNode(CallId call) const {
    if (job->functionOf(call).strategy != RemoteStrategy::eachNode) return {};
    const auto next = static_cast<std::size_t>(ranges::upper_bound(workers, head) - workers.begin());
    return workers[(next + job->call(call).ordinal) % workers.size()];
}

bool RayPlan::mayRun(CallId call, NodeId node, const Platform& cluster, bool strictly) const {
    if (!raySeen({}, resources[node.index()], needsOf(call)).available) return false;
    const RemoteFunction& function = job->functionOf(call);
    if (job->isGraph && (function.needs.gpus > 0 || hasKernelTerms(graph->terms(job->call(call).firstPart))))
        return !trueComputeTime(*graph, cluster, job->call(call).firstPart, node).isNever();
    if (function.soft && !strictly) return true;
    if (function.strategy == RemoteStrategy::eachNode) return node == boundNode(call);
    return function.on.empty() ||
           ranges::any_of(function.on, [&](const std::string& word) { return answersTo(cluster.node(node), word); });
}

std::vector<Figure> RayPlan::figures(const SystemTotals& totals) const {
    const StageTotals& driver = totals.jobs.front();
    const double seconds = driver.state == StageChange::completed ? driver.ended.seconds() : 0;
    const auto rate = [seconds](double count) { return seconds > 0 ? count / seconds : 0; };
    const auto count = [&](RayRule rule) { return totals.timesApplied(rule, rule); };
    const double calls = totals.last[static_cast<std::size_t>(RayGauge::finished)];
    const double leases = count(RayRule::leaseNew) + count(RayRule::actorStarted);
    const double hops = totals.timesApplied(RayRule::spilledBack, RayRule::rejected);
    const RayScriptCounts script = rayScriptCounts(*job);
    return {{"driverTime", seconds},
            {"tasksPerSecond", rate(calls)},
            {"timePerTask", calls > 0 ? seconds / calls : 0},
            {"roundTrip", totals.last[static_cast<std::size_t>(RayGauge::roundTrip)]},
            {"hopsPerLease", leases > 0 ? 1 + hops / leases : 0},
            {"actorsPerSecond", rate(count(RayRule::actorStarted))},
            {"groupsPerSecond", rate(count(RayRule::groupPlaced))},
            {"putsPerSecond", rate(count(RayRule::put))},
            {"putBytesPerSecond", rate(script.putBytes)},
            {"getsPerSecond", job->calls.size() == 1 && job->groups.empty() ? rate(script.gets) : 0}};
}

std::vector<ReportTable> RayPlan::tables(const SystemTotals& totals) const {
    ReportTable table = namedTable({"nodes", Text("Nodes")}, {"node", Text("node")});
    table.addColumns(
        {quantityColumn({"tasks", Text("tasks")}),
         quantityColumn({.name = "peakCpus", .title = Text("peak CPUs"), .released = "most CPUs"}),
         quantityColumn({.name = "peakWorkers", .title = Text("peak workers"), .released = "most workers"}),
         quantityColumn({"objectStore", Text("object store")}, Dimension::bytes),
         quantityColumn({.name = "peakObjectStore", .title = Text("peak stored"), .released = "most in it"}, Dimension::bytes),
         quantityColumn({.name = "peakSpilled", .title = Text("peak spilled"), .released = "most only on disk"},
                        Dimension::bytes),
         quantityColumn({.name = "peakMemory", .title = Text("peak memory"), .released = "most memory"}, Dimension::bytes)});
    for (const NodeId node : workers) {
        const NodeTotals& of = totals.nodes[node.index()];
        const auto peak = [&](RayGauge gauge) { return of.peaks[static_cast<std::size_t>(gauge)]; };
        double tasks = 0;
        for (const auto& [kind, commits] : of.commits) tasks += static_cast<double>(commits);
        const double size =
            std::isinf(storeBytes[node.index()]) ? std::numeric_limits<double>::quiet_NaN() : storeBytes[node.index()];
        table.addNamed(platform->node(node).name, {tasks, peak(RayGauge::cpus), peak(RayGauge::workers), size,
                                                   peak(RayGauge::store), peak(RayGauge::spilled), peak(RayGauge::memory)});
    }
    return {table};
}

std::vector<ExpectedFigure> RayPlan::laws() const {
    const double submit = settings.submitCost.seconds(), request = settings.rpcTime.seconds();
    const RayScriptCounts script = rayScriptCounts(*job);
    double lanes = 0;
    for (const NodeId node : workers) lanes += platform->node(node).cores;
    const NodeId fastest = *std::ranges::max_element(workers, {}, [&](NodeId node) { return platform->node(node).speed; });
    double work = 0, leafWork = 0;
    std::vector<double> times(graph->taskCount());
    for (std::size_t t = 0; t < times.size(); ++t) {
        const bool isPlain = graph->plainWork(TaskId(t)) >= 0;
        times[t] = isPlain ? graph->work(TaskId(t)) / platform->node(fastest).speed : rayFastest(*this, TaskId(t));
        work += times[t] * graph->exactCores(TaskId(t));
        if (job->call(job->callOf[t]).script.count == 0 && !job->isConstructor(job->callOf[t])) leafWork += times[t];
    }
    const double path = criticalPath(
                            *graph, [&](TaskId task) { return times[task.index()]; }, [](EdgeId) { return 0.0; })
                            .length;
    const double least = std::max({script.maxSubmitted * submit, work / lanes, path, script.driverSeconds});
    std::vector<ExpectedFigure> laws;
    if (script.leaves > 0) {
        laws.push_back({{"makespan", least},
                        Message("max(calls of one owner x submitCost, work / cores, longest path)"),
                        "Brent 1974",
                        Message("a lower bound: leases, transfers and waits come on top")});
    }
    if (script.leaves > 0 && script.gets + script.waits >= script.leaves) {
        const bool toActors = job->isMethod(CallId(job->calls.size() - 1));
        laws.push_back({{"roundTrip", submit + (toActors ? 1 : 2) * request + leafWork / script.leaves},
                        toActors ? Message("submitCost + rpcTime + time") : Message("submitCost + 2 rpcTime + time"),
                        "Wang et al. 2021",
                        Message("for a call that is awaited, on the node of its owner")});
    }
    if (script.leaves > 0 && least > 0)
        laws.push_back({{"tasksPerSecond", static_cast<double>(job->calls.size() - 1 - job->actors.size()) / least},
                        Message("calls / that bound"),
                        "",
                        Message("an upper bound")});
    if (!job->groups.empty() && script.leaves == 0)
        laws.push_back(
            {{"groupsPerSecond", 1 / (3 * request)}, Message("1 / (3 rpcTime): prepare, commit, remove"), "", Message()});
    addRayBroadcast(*this, laws);
    return laws;
}

std::unique_ptr<RuleFold> RayPlan::rules() const { return makeRayRules(*this); }

System raySystem() {
    return {
        .entry = rayEntry(),
        .words = rayTexts(),
        .plan = planRay,
        .accepts = {&kTasksForm, &RemoteJob::kForm},
        .remedies = {{kShorterTimeout, {{"deadAfter", "10s"}, {"hungAfter", "10s"}}}, {kMoreAttempts, {{"maxRetries", "11"}}}},
        .loopbackUse = LoopbackUse::spills};
}

}  // namespace loom
