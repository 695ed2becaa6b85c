#include "sim/features/training/data_parallel/shard_clients.h"

#include <numeric>
#include <utility>

#include "core/features/training/data_parallel/data_parallel_messages.h"

namespace loom {

ShardClients::ShardClients(SystemRuntime& runtime, Gang& gang, Load load, Delivered delivered)
    : runtime_(runtime),
      gang_(gang),
      plan_(static_cast<const DataParallelPlan&>(runtime.plan())),
      load_(std::move(load)),
      delivered_(std::move(delivered)),
      teams_(plan_.layout.teams.size()) {}

void ShardClients::add(std::uint32_t team) {
    const auto [first, size] = plan_.layout.teams[team];
    std::vector<std::uint32_t> ranks(size);
    std::iota(ranks.begin(), ranks.end(), first);
    StepWorkers stepWorkers = stepWorkersOf(runtime_, gang_, ranks);
    std::shared_ptr<const StepProgram>& program = programs_[size];
    if (!program) program = std::make_shared<const StepProgram>(plan_.programOf(stepWorkers.members->group));
    const auto reduced = [this, team](const StepExchange& exchange) {
        if (exchange.purpose != FlowPurpose::gradients) return;
        Team& own = teams_[team];
        ++own.readyBuckets;
        own.readyBytes += exchange.collective.bytes;
        // Buckets of one instant travel together.
        if (!std::exchange(own.hasReady, true) && own.underWay == 0)
            own.wave = {runtime_.after(Time::zero(), [this, team] { push(team); })};
    };
    teams_[team] = {
        std::make_unique<TrainingStepRun>(runtime_, std::move(stepWorkers), program,
                                          TrainingStepRun::Hooks{.afterwards = AttemptPhase::sending, .firstLeft = reduced}),
        plan_.layout.slicesOf(team), static_cast<std::uint32_t>(program->exchanges.size() - 1)};
}

void ShardClients::remove(std::uint32_t team) {
    cancelWave(teams_[team]);
    teams_[team] = {};
}

void ShardClients::cancelWave(Team& team) {
    for (const Ticket flow : std::exchange(team.wave, {})) runtime_.cancel(flow);
    team.underWay = team.readyBuckets = 0;
    team.readyBytes = 0;
    team.busy = team.hasReady = false;
}

void ShardClients::abandon(std::uint32_t team) {
    const auto [first, size] = plan_.layout.teams[team];
    for (std::uint32_t rank = first; rank < first + size; ++rank) runtime_.interrupt(gang_.attempt(rank));
    teams_[team].run->cancel();
    cancelWave(teams_[team]);
    show(first, size, AttemptPhase::waiting);
}

void ShardClients::begin(std::uint32_t team, std::uint64_t clock, std::uint64_t updates) {
    const auto [first, size] = plan_.layout.teams[team];
    teams_[team].busy = true;
    runtime_.because(DataParallelRule::pulled, TaskId(first), gang_.node(first),
                     {static_cast<double>(clock), static_cast<double>(updates)});
    show(first, size, AttemptPhase::receiving);
    moveWave(team, FlowPurpose::weights, plan_.costs.bytes);
}

// After a flow that breaks the wave never ends: the gang knows, and removes the team.
void ShardClients::moveWave(std::uint32_t team, FlowPurpose purpose, double bytes) {
    const DataParallelSettings& settings = plan_.settings;
    const bool pulls = purpose == FlowPurpose::weights;
    const std::uint32_t worker = plan_.layout.teams[team].first;
    const auto arrived = [this, team, pulls](Reason reason) {
        if (reason == Reason::none && --teams_[team].underWay == 0) pulls ? compute(team) : push(team);
    };
    Team& own = teams_[team];
    own.wave.clear();
    own.underWay = static_cast<std::uint32_t>(own.slices.size());
    for (const ShardSlice& slice : own.slices) {
        const std::uint32_t host = plan_.layout.hosts[slice.shard], sender = pulls ? host : worker,
                            receiver = pulls ? worker : host;
        own.wave.push_back(
            runtime_.move({.purpose = purpose,
                           .from = gang_.node(sender),
                           .to = gang_.node(receiver),
                           .bytes = bytes * slice.share / (pulls ? 1 : settings.compression),
                           .attempt = gang_.attempt(sender),
                           .streams = slice.streams,
                           .delay = Time::fromSeconds(pulls || settings.codecRate == 0 ? 0 : bytes / settings.codecRate),
                           .receiver = TaskId(receiver)},
                          arrived));
    }
}

void ShardClients::compute(std::uint32_t team) {
    const auto [first, size] = plan_.layout.teams[team];
    std::vector<double> loads;
    for (std::uint32_t rank = first; rank < first + size; ++rank) loads.push_back(load_(rank));
    teams_[team].run->begin(loads);
}

void ShardClients::push(std::uint32_t team) {
    Team& own = teams_[team];
    if (std::exchange(own.hasReady, false)) return moveWave(team, FlowPurpose::gradients, std::exchange(own.readyBytes, 0));
    if (own.readyBuckets < own.buckets) return;
    own.run->cancel();
    cancelWave(own);
    show(plan_.layout.teams[team].first, plan_.layout.teams[team].size, AttemptPhase::waiting);
    delivered_(team);
}

void ShardClients::showServers(AttemptPhase phase) { show(plan_.workers(), plan_.ranks() - plan_.workers(), phase); }

void ShardClients::show(std::uint32_t first, std::uint32_t ranks, AttemptPhase phase) {
    for (std::uint32_t rank = first; rank < first + ranks; ++rank)
        if (runtime_.facts(gang_.attempt(rank)).phase != phase) runtime_.enter(gang_.attempt(rank), phase);
}

}  // namespace loom
