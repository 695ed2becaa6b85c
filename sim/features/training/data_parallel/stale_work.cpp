#include "sim/features/training/data_parallel/stale_work.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "core/features/training/data_parallel/data_parallel_messages.h"
#include "sim/features/training/data_parallel/shard_clients.h"
#include "sim/features/training/data_parallel/synchronous_work.h"

namespace loom {

namespace {

class StaleWork final : public GangWork {
public:
    StaleWork(SystemRuntime& runtime, Gang& gang)
        : runtime_(runtime),
          gang_(gang),
          plan_(static_cast<const DataParallelPlan&>(runtime.plan())),
          servers_(*plan_.settings.servers),
          progress_(runtime),
          clients_(
              runtime, gang,
              [this](std::uint32_t rank) { return drawWorkerLoad(runtime_, gang_, rank, samplesOf(rank), workers_[rank].clock); },
              [this](std::uint32_t rank) { receive(rank); }),
          workers_(plan_.workers()) {}

    void resume(std::uint64_t position) override {
        progress_.restore(position * plan_.workers());
        clients_.showServers(AttemptPhase::waiting);
        for (std::uint32_t rank = 0; rank < plan_.workers(); ++rank)
            if (gang_.has(rank)) joined(rank);
    }

    void halt() override {
        for (std::uint32_t rank = 0; rank < plan_.workers(); ++rank) clients_.remove(rank);
        clocks_.clear();
        held_.clear();
        arrived_.clear();
        runtime_.cancel(receiving_);
        serversFreeAt_ = Time::zero();
    }

    [[nodiscard]] bool survives(std::uint32_t rank) const override { return !plan_.layout.holdsShard(rank); }

    void lost(std::uint32_t rank) override {
        clients_.remove(rank);
        clocks_.erase({workers_[rank].clock, rank});
        held_.erase({workers_[rank].clock, rank});
        arrived_.erase({workers_[rank].version, rank});
        letHeldGo();
    }

    // A worker that joins begins at the clock of the slowest.
    void joined(std::uint32_t rank) override {
        workers_[rank].clock = clocks_.empty() ? position() : clocks_.begin()->first;
        clocks_.emplace(workers_[rank].clock, rank);
        clients_.add(rank);
        pull(rank);
    }

    [[nodiscard]] Message waitsFor() const override {
        return Message("the servers wait for update %1, but no worker delivers", {progress_.updates() + 1});
    }

private:
    struct Worker {
        std::uint64_t clock = 0;    // its gradients that were applied
        std::uint64_t version = 0;  // the updates in `weights`
        Weights weights = {};
    };
    using RanksByCount = std::set<std::pair<std::uint64_t, std::uint32_t>>;

    [[nodiscard]] std::uint64_t position() const { return progress_.updates() / plan_.workers(); }
    [[nodiscard]] bool isDone() const { return progress_.updates() == plan_.updates(); }
    [[nodiscard]] std::uint64_t samplesOf(std::uint32_t rank) const { return plan_.samplesOf(rank, plan_.workers()); }
    [[nodiscard]] bool isTooFarAhead(std::uint64_t clock) const {
        return servers_.consistency == Consistency::staleSync && clock - clocks_.begin()->first > servers_.slack;
    }

    void pull(std::uint32_t rank) {
        if (isDone()) return;
        Worker& worker = workers_[rank];
        if (isTooFarAhead(worker.clock)) {
            const auto [least, slowest] = *clocks_.begin();
            runtime_.because(DataParallelRule::held, TaskId(rank), gang_.node(rank),
                             {static_cast<double>(worker.clock), static_cast<double>(least), static_cast<double>(servers_.slack)},
                             slowest);
            held_.emplace(worker.clock, rank);
            return;
        }
        worker.version = progress_.updates();
        worker.weights = progress_.weights();
        clients_.begin(rank, worker.clock, worker.version);
    }

    void letHeldGo() {
        while (!held_.empty() && !isTooFarAhead(held_.begin()->first)) pull(held_.extract(held_.begin()).value().second);
    }

    // Of gradients that arrive in one instant the oldest is first.
    void receive(std::uint32_t rank) {
        if (arrived_.empty())
            receiving_ = runtime_.after(Time::zero(), [this] {
                for (const auto& [version, each] : std::exchange(arrived_, {})) queue(each);
            });
        arrived_.emplace(workers_[rank].version, rank);
    }

    // The shards update side by side, one gradient at a time.
    void queue(std::uint32_t rank) {
        const Time updating = Time::fromSeconds(plan_.costs.update / plan_.layout.shards());
        if (updating == Time::zero()) return apply(rank);
        serversFreeAt_ = std::max(serversFreeAt_, runtime_.now()) + updating;
        clients_.showServers(AttemptPhase::updating);
        runtime_.pause(gang_.attempt(rank), serversFreeAt_ - runtime_.now(), [this, rank] {
            if (runtime_.now() >= serversFreeAt_) clients_.showServers(AttemptPhase::waiting);
            apply(rank);
        });
    }

    void apply(std::uint32_t rank) {
        if (isDone()) return;
        Worker& worker = workers_[rank];
        const auto staleness = static_cast<double>(progress_.updates() - worker.version);
        runtime_.because(DataParallelRule::applied, TaskId(rank), gang_.node(rank),
                         {static_cast<double>(worker.clock), staleness, static_cast<double>(progress_.updates() + 1)});
        runtime_.gauge(DataParallelGauge::staleness, staleness);
        progress_.apply(worker.weights, progress_.nextSamples(samplesOf(rank)), servers_.dampingAt(staleness, plan_.workers()));
        clocks_.erase({worker.clock, rank});
        clocks_.emplace(++worker.clock, rank);
        if (progress_.updates() % plan_.workers() == 0) endStep();
        pull(rank);
        letHeldGo();
    }

    void endStep() {
        progress_.show();
        gang_.reach(position());
        if (isDone()) {
            for (const auto& [clock, rank] : clocks_) clients_.abandon(rank);
            return gang_.finish();
        }
        if (!gang_.isSaveDue(position())) return;
        gang_.saveBeside(position());
        // A checkpoint stays due while the previous one is being written.
        if (!gang_.isSaveDue(position())) progress_.keep();
    }

    SystemRuntime& runtime_;
    Gang& gang_;
    const DataParallelPlan& plan_;
    const ServerSettings& servers_;
    TrainingProgress progress_;
    ShardClients clients_;
    std::vector<Worker> workers_;
    RanksByCount clocks_, held_;  // by clock: the workers that run, and those that wait for the slowest
    RanksByCount arrived_;        // by version
    Ticket receiving_;
    Time serversFreeAt_;
};

}  // namespace

std::unique_ptr<GangWork> makeStaleWork(SystemRuntime& runtime, Gang& gang) { return std::make_unique<StaleWork>(runtime, gang); }

}  // namespace loom
