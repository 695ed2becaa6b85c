#include "core/features/quantum/quantum_laws.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/model/cost/estimator.h"
#include "core/model/laws/queueing.h"

namespace loom {
namespace {

// The total wait of a loop that queues `turns` times and keeps the QPU for `held` s each time. It first meets an M/M/1 queue.
// Afterwards the other tenants get their share of the time, since the queue conserves work.
double qpuQueueWait(const QuantumSettings& settings, double turns, double held) {
    const double load = settings.tenantLoad, fixed = settings.wait.seconds();
    const double first = load > 0 ? laws::mm1(load / settings.tenantJob, 1 / settings.tenantJob).queueTime : 0;
    return fixed + first + (turns - 1) * std::max(fixed, held * load / (1 - load));
}

Message quantumFormulaNote(const QuantumPlan& plan, const Platform& platform, double makespan) {
    Messages omitted;
    if (ranges::any_of(plan.settings.calibrations, [&](const CalibrationWindow& window) {
            return window.length > Time::zero() && window.every.seconds() < makespan;
        }))
        omitted.push_back(Text("calibration windows"));
    if (plan.settings.tenantLoad > 0) omitted.push_back(Text("the variation of the queue"));
    if (plan.settings.tenantLoad > 0 && plan.qpus.size() > 1) omitted.push_back(Text("the wait for the slowest QPU"));
    if (ranges::any_of(plan.qpus, [&](NodeId qpu) { return platform.node(qpu).speed != platform.node(plan.qpus[0]).speed; }))
        omitted.push_back(Text("the different speeds of the QPUs"));
    return omitted.empty() ? Message() : Message("the formula leaves out %1", {joinAsList(omitted)});
}

}  // namespace

std::vector<ExpectedFigure> quantumFormulas(const QuantumPlan& plan, const Platform& platform) {
    const QuantumSettings& settings = plan.settings;
    const double iterations = plan.loop.iterations, circuits = plan.loop.circuits;
    const auto jobs = static_cast<double>(plan.jobsPerIteration);
    const double qpus = std::min(jobs, static_cast<double>(plan.qpus.size())), jobsPerQpu = std::ceil(jobs / qpus);
    const double execution = std::ceil(circuits / qpus) * plan.circuitSeconds() * plan.timeFactor;
    const double network = 2 * platform.pathCost(plan.hosts.front(), plan.qpus.front()).latency;
    double classical = 0;
    for (const NodeId host : plan.hosts)
        classical = std::max(classical, secondsOf(settings.hostWait +
                                                  trueComputeTime(*plan.graph, platform, TaskId(plan.jobsPerIteration), host)));
    const double gap = network + classical, unqueued = iterations * (execution + gap);

    const bool isSession = settings.mode == QuantumMode::session;
    double turns = iterations * (settings.mode == QuantumMode::batch ? 1 : jobsPerQpu);
    double held = iterations * execution;
    if (isSession) {
        // A session runs the jobs that start before its limit. If the last of them ends early, it idles until the limit.
        const double limit = settings.sessionLimit.seconds(), period = unqueued / turns;
        const double jobsPerSession = std::max(1.0, std::ceil(limit / period));
        const double idleAtEnd = std::max(0.0, limit - (jobsPerSession * period - gap / jobsPerQpu));
        turns = std::ceil(turns / jobsPerSession);
        held = unqueued - std::min(turns, iterations) * gap + (turns - 1) * idleAtEnd;
    }
    const double wait =
        qpuQueueWait(settings, turns, isSession ? std::max(settings.sessionLimit.seconds(), held / turns) : held / turns);
    const double makespan = wait + unqueued, shots = iterations * circuits * plan.loop.shots;
    const double used = iterations * circuits * plan.circuitSeconds() * plan.timeFactor, billed = isSession ? qpus * held : used;
    const double idleHosts = settings.holdsHosts ? static_cast<double>(plan.hosts.size()) : 0;

    std::vector<ExpectedFigure> all;
    const auto add = [&](const char* name, double value, Text formula) { all.push_back({{name, value}, formula, "", {}}); };
    add("makespan", makespan, Text("waits + iterations × (execution + network + classical step)"));
    all.back().note = quantumFormulaNote(plan, platform, makespan);
    add("queueWait", qpus * wait,
        settings.tenantLoad > 0 ? Text("M/M/1 at first, then ρ / (1 − ρ) × the time for which the loop had the QPU")
                                : Text("times queued × fixed wait"));
    add("qpuTime", used, Text("circuits × (load + shots × (circuit time + repetition delay))"));
    add("billedTime", billed, isSession ? Text("QPU time used + idle time between iterations") : Text("QPU time used"));
    add("cost", plan.costOf(billed, shots, iterations * jobs), Text("billed time, shots and jobs at their prices"));
    add("heldNodeHours", idleHosts * (makespan - iterations * classical) / 3600,
        Text("hosts held × (makespan − classical steps)"));
    add("shotsPerSecond", shots / makespan, Text("shots / makespan"));
    return all;
}

}  // namespace loom
