#include "sim/features/ranks/gang/gang_faults.h"

#include <utility>

#include "core/model/cost/estimator.h"
#include "core/scenario/failures/failures_file.h"

namespace loom {

GangFaults::GangFaults(SystemRuntime& runtime, const GangPlan& plan, const GangPlacement& placement, ErrorHandler errs)
    : runtime_(runtime), plan_(plan), placement_(placement), errs_(std::move(errs)) {
    const Scenario& scenario = runtime.scenario();
    if (scenario.file.failures.taskErrors.empty()) return;
    errors_.emplace(settledFailures(scenario), runtime.graph(), runtime.platform(), scenario.file.seed);
    exposed_.resize(plan.ranks());
    judged_.resize(plan.ranks());
}

// Times are exponential, so one that an interruption has voided can be drawn anew.
void GangFaults::resume() {
    halt();
    if (plan_.gang.stopRate == 0) return;
    const std::vector<std::uint32_t> servers = placement_.usedServers();
    if (servers.empty()) return;
    RandomStream random(runtime_.scenario().file.seed, Purpose::stops, draws_++);
    const double seconds = random.exponential(1 / (plan_.gang.stopRate * static_cast<double>(servers.size())));
    const std::uint32_t server = servers[random.below(servers.size())];
    nextStop_ = runtime_.after(
        Time::fromSeconds(seconds), [this, server] { strike(server); }, true);
}

void GangFaults::strike(std::uint32_t server) {
    const std::vector<NodeId>& nodes = placement_.servers().nodes(server);
    for (const NodeId node : nodes) runtime_.breakNode(node);
    runtime_.after(Time::fromSeconds(plan_.gang.repair), [this, &nodes] {
        for (const NodeId node : nodes) runtime_.mendNode(node);
    });
}

AttemptFaults::Attempt GangFaults::factsOf(AttemptId attempt) const {
    const AttemptFacts& facts = runtime_.facts(attempt);
    return {facts.task, facts.number, facts.node};
}

void GangFaults::expose(std::uint32_t rank) {
    const AttemptId attempt = placement_.attempt(rank);
    if (!errors_ || !attempt.valid() || std::exchange(exposed_[rank], attempt) == attempt) return;
    const Time whole = trueComputeTime(runtime_.graph(), runtime_.platform(), TaskId(rank), placement_.nodes()[rank]);
    const std::optional<AttemptFaults::EarlyError> error = errors_->earlyError(factsOf(attempt), runtime_.now(), whole);
    if (!error) return;
    const auto strikes = [this, rank, attempt, reason = error->reason] {
        if (runtime_.isAlive(attempt)) errs_(rank, reason);
    };
    runtime_.after(Time::fromSeconds(whole.seconds() * error->after), strikes, true);
}

void GangFaults::judge() {
    for (std::uint32_t rank = 0; errors_ && rank < plan_.ranks() && !runtime_.finished(); ++rank) {
        const AttemptId attempt = placement_.attempt(rank);
        if (!attempt.valid() || std::exchange(judged_[rank], attempt) == attempt) continue;
        if (const Reason error = errors_->errorAtEnd(factsOf(attempt), runtime_.now()); error != Reason::none) errs_(rank, error);
    }
}

}  // namespace loom
