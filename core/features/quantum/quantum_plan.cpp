#include "core/features/quantum/quantum_plan.h"

#include <algorithm>
#include <cassert>
#include <limits>

#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/quantum/quantum_figures.h"
#include "core/features/quantum/quantum_job.h"
#include "core/features/quantum/quantum_laws.h"
#include "core/features/quantum/quantum_messages.h"
#include "core/features/quantum/quantum_rules.h"
#include "core/io/archive/run_schema.h"
#include "core/model/graph/graph_builder.h"
#include "core/model/platform/qpu_label.h"
#include "core/systems/stated_times.h"
#include "core/systems/system_figures.h"

namespace loom {
namespace {

constexpr std::size_t kMaxLoopTasks = 2'000'000;
constexpr double kMaxTenantJobs = 1e7;

Status checkQuantumInput(const QuantumPlan& plan, const Params& params) {
    if (plan.qpus.empty() || plan.hosts.empty())
        return failureAt("platform",
                         "a hybrid loop needs a node with the label 'qpu' and one without; the platform 'quantum' has both");
    if (plan.currency.empty()) return failureAt("system.currency", "is empty; give one, such as EUR");
    if (plan.loop.qubits > params.count("qubits"))
        return failureAt(
            "workload.qubits",
            "a circuit needs %1 qubits and a QPU has %2; cut it into more 'subcircuits' with 'gateCuts' or 'wireCuts'",
            {formatNumber(plan.loop.qubits, 15), params.count("qubits")});
    if (const double taken = plan.settings.calibrationShare() + plan.settings.tenantLoad; taken >= 1)
        return failure("calibration and 'tenantLoad' take %1 of a QPU's time, which leaves none for the loop",
                       {formatNumber(100 * taken, 4) + " %"});
    return Done{};
}

void warnOfUnusedQuantumKeys(QuantumPlan& plan, const Params& params) {
    const auto warn = [&](const char* key, const char* needed) {
        if (params.isGiven(key))
            plan.warnings.push_back(
                Message("quantum: '%1' has no effect without '%2'", {key, needed}).tagged(MessageTag::unusedSetting));
    };
    if (!params.has("tenantLoad"))
        for (const char* key : {"tenants", "tenantJob", "queue"}) warn(key, "tenantLoad");
    if (plan.settings.mode != QuantumMode::session) warn("sessionLimit", "mode=session");
    if (plan.settings.holdsHosts) warn("hostWait", "holdHosts=false");
}

// Every task depends on the whole layer before it. Only the edges of each layer's first task are stored, which keeps them linear.
Result<TaskGraph> quantumGraph(const QuantumPlan& plan, const Platform& platform, double fastest) {
    TaskAttributes job, step;
    job.kind = "circuits";
    job.terms.on = {kQpuLabel};
    step.kind = "optimiser";
    step.work = plan.loop.classicalWork / static_cast<double>(plan.hosts.size());
    step.serialFraction = 0;
    step.cores = std::numeric_limits<std::uint32_t>::max();
    for (const NodeId host : plan.hosts) step.cores = std::min(step.cores, platform.node(host).cores);

    GraphBuilder builder;
    std::size_t previous = 0;
    const auto addLayer = [&](TaskAttributes& task, const std::string& name, std::size_t count) {
        const std::size_t first = builder.taskCount();
        for (std::size_t i = 0; i < count; ++i) {
            const TaskId id(first + i);
            task.name = count == 1 ? name : name + "." + std::to_string(i + 1);
            if (plan.isJob(id)) task.work = plan.circuitsOf(id) * plan.circuitSeconds() * plan.timeFactor * fastest;
            builder.addTask(task);
            for (std::size_t parent = previous; parent < first && (i == 0 || parent == previous); ++parent)
                builder.addEdge(TaskId(parent), id);
        }
        previous = first;
    };
    for (std::uint32_t iteration = 1; iteration <= plan.loop.iterations; ++iteration) {
        addLayer(job, "job" + std::to_string(iteration), plan.jobsPerIteration);
        addLayer(step, "step" + std::to_string(iteration), plan.hosts.size());
    }
    return builder.build();
}

Result<std::shared_ptr<SystemPlan>> planQuantum(const SystemInput& input) {
    const auto plan = std::make_shared<QuantumPlan>(**input.job.get<QuantumJob>(), input.params);
    for (std::size_t n = 0; n < input.platform.nodeCount(); ++n)
        if (const NodeInfo& node = input.platform.node(NodeId(n)); node.cores > 0)
            (ranges::count(node.labels, kQpuLabel) > 0 ? plan->qpus : plan->hosts).emplace_back(n);
    plan->currency = input.params.text("currency");
    if (const Status checked = checkQuantumInput(*plan, input.params); !checked) return checked.error();

    // The circuits form as few jobs as possible, but equally many for each QPU.
    const std::size_t circuits = plan->loop.circuits, atOnce = plan->qpus.size() * input.params.count("maxCircuits");
    plan->jobsPerIteration = std::min(circuits, (circuits + atOnce - 1) / atOnce * plan->qpus.size());
    if (const std::size_t tasks = plan->tasksPerIteration() * plan->loop.iterations; tasks > kMaxLoopTasks)
        return failureAt("workload.iterations", "the loop would have %1 tasks, and at most %2 are simulated",
                         {tasks, kMaxLoopTasks});
    double fastest = 0;
    for (const NodeId qpu : plan->qpus) fastest = std::max(fastest, input.platform.node(qpu).speed);
    plan->timeFactor = timeFactorInForce(kReferenceSpeed / fastest, input.setting, *plan);
    Result<TaskGraph> graph = quantumGraph(*plan, input.platform, fastest);
    if (!graph) return graph.error();
    plan->graph = std::make_shared<const TaskGraph>(std::move(*graph));

    const double seconds = quantumFormulas(*plan, input.platform).front().figure.value;
    if (!(seconds <= kMaxJobSeconds))
        return failureAt("workload", "the loop would take more than thirty years; give it fewer iterations, shots or cuts");
    if (seconds * static_cast<double>(plan->qpus.size()) * plan->settings.tenantLoad / plan->settings.tenantJob > kMaxTenantJobs)
        return failureAt("system.tenantJob",
                         "other tenants would run more than ten million jobs; make their jobs longer, or use 'wait'");
    warnOfUnusedQuantumKeys(*plan, input.params);
    plan->keyFigures = {"queueWait", "billedTime", "cost", "heldNodeHours"};
    plan->pinnedNodes = plan->qpus;
    plan->pinnedNodes.push_back(plan->hosts.front());
    return std::shared_ptr<SystemPlan>(plan);
}

}  // namespace

double QuantumPlan::circuitsOf(TaskId job) const {
    assert(isJob(job));
    const std::size_t count = (loop.circuits + jobsPerIteration - 1 - job.index() % tasksPerIteration()) / jobsPerIteration;
    return static_cast<double>(count);
}

std::vector<Figure> QuantumPlan::figures(const SystemTotals& totals) const {
    return static_cast<const QuantumTally&>(*totals.own).figures(totals);
}

std::vector<ExpectedFigure> QuantumPlan::laws() const { return quantumFormulas(*this, *platform); }

std::unique_ptr<RuleFold> QuantumPlan::rules() const { return std::make_unique<QuantumRules>(*this); }

std::shared_ptr<RecordSink> QuantumPlan::tally() const { return std::make_shared<QuantumTally>(*this); }

Message QuantumPlan::summary(std::span<const Figure> all, double makespan) const {
    const auto valueOf = [&](const char* name) { return figureValue(all, name).value_or(0); };
    if (valueOf("iterations") < loop.iterations) return {};
    return Message(
        "The loop takes %1. Its jobs queue for %2 in all, and the QPUs cost %3.",
        {formatDuration(makespan), formatDuration(valueOf("queueWait"), 3, makespan), formatMoney(valueOf("cost"), currency)});
}

System quantumSystem() {
    return {.entry = quantumEntry(),
            .words = quantumTexts(),
            .plan = planQuantum,
            .accepts = {&QuantumJob::kForm},
            .family = "quantum",
            .remedies = {{kShorterTimeout, {{"timeout", "10s"}}},
                         {Text("Submit batches of jobs with five circuits each"), {{"mode", "batch"}, {"maxCircuits", "5"}}}},
            .variedParameter = "mode",
            .variedValues = {"job", "session", "batch"},
            .variesByDefault = true,
            .usesQpus = true,
            .savedFormat = kWithSites};
}

}  // namespace loom
