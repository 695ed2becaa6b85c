// `parameter-server`, and its synchronous steps. With backups (Chen et al. 2016) the late workers give up their step at once.
#include <memory>

#include "core/features/training/data_parallel/data_parallel_messages.h"
#include "sim/features/training/data_parallel/shard_clients.h"
#include "sim/features/training/data_parallel/stale_work.h"
#include "sim/features/training/data_parallel/synchronous_work.h"
#include "sim/features/training/training_drivers.h"

namespace loom {

namespace {

class SynchronousServerWork final : public SynchronousWork {
public:
    SynchronousServerWork(SystemRuntime& runtime, Gang& gang)
        : SynchronousWork(runtime, gang),
          clients_(
              runtime, gang, [this](std::uint32_t rank) { return drawLoad(rank, rank); },
              [this](std::uint32_t team) { gather(team); }) {}

    void halt() override {
        for (std::uint32_t team = 0; team < clients_.count(); ++team) clients_.remove(team);
        missing_ = 0;
    }

    // A worker can be spared only with backup workers, where each is a team.
    [[nodiscard]] bool survives(std::uint32_t rank) const override {
        if (plan_.settings.backups() == 0 || plan_.layout.holdsShard(rank)) return false;
        std::uint32_t others = 0;
        for (std::uint32_t other = 0; other < plan_.workers(); ++other) others += other != rank && gang_.has(other) ? 1 : 0;
        return others >= plan_.gradientsOfStep();
    }
    void lost(std::uint32_t rank) override { clients_.remove(rank); }
    void joined(std::uint32_t rank) override {
        clients_.add(rank);
        runtime_.enter(gang_.attempt(rank), AttemptPhase::waiting);
        if (missing_ > 0) clients_.begin(rank, position_, position_);
    }

private:
    void regroup() override {
        for (std::uint32_t team = 0; team < clients_.count(); ++team)
            if (gang_.has(plan_.layout.teams[team].first)) clients_.add(team);
    }

    void beginStep() override {
        missing_ = clients_.count() - plan_.settings.backups();
        clients_.showServers(AttemptPhase::waiting);
        for (std::uint32_t team = 0; team < clients_.count(); ++team)
            if (clients_.has(team)) clients_.begin(team, position_, position_);
    }

    void gather(std::uint32_t last) {
        if (--missing_ > 0) return;
        const auto note = [this](DataParallelRule rule, std::uint32_t team) {
            const std::uint32_t rank = plan_.layout.teams[team].first;
            runtime_.because(rule, TaskId(rank), gang_.node(rank),
                             {static_cast<double>(position_), static_cast<double>(plan_.gradientsOfStep())});
        };
        note(DataParallelRule::updated, last);
        for (std::uint32_t team = 0; team < clients_.count(); ++team) {
            if (!clients_.isBusy(team)) continue;
            note(DataParallelRule::dropped, team);
            clients_.abandon(team);
        }
        const Time updating = Time::fromSeconds(plan_.costs.update / plan_.layout.shards());
        if (updating > Time::zero()) clients_.showServers(AttemptPhase::updating);
        runtime_.pause(gang_.attempt(plan_.layout.hosts[0]), updating, [this] { endStep(); });
    }

    ShardClients clients_;
    std::uint32_t missing_ = 0;  // teams that the step under way waits for
};

}  // namespace

std::unique_ptr<SystemDriver> makeParameterServerDriver(SystemRuntime& runtime) {
    return makeGangDriver(runtime, [&](Gang& gang) -> std::unique_ptr<GangWork> {
        if (static_cast<const DataParallelPlan&>(runtime.plan()).settings.isSynchronous())
            return std::make_unique<SynchronousServerWork>(runtime, gang);
        return makeStaleWork(runtime, gang);
    });
}

}  // namespace loom
