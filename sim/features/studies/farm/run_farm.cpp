#include "sim/features/studies/farm/run_farm.h"

#include <algorithm>
#include <chrono>
#include <numeric>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "sim/features/studies/farm/rank_dispatch.h"
#include "sim/features/studies/farm/results_folder.h"
#include "sim/loop/clocks.h"
#include "sim/parallel/threads.h"

namespace loom {

namespace {

constexpr double kKeepEverySeconds = 0.25;  // a kill loses at most this much of finished runs
constexpr double kPoolPollSeconds = 0.02;
constexpr double kLeastShardPatience = 2;  // s

}  // namespace

// One call of run() in the process that keeps the results and commands the ranks.
class RunFarm::Lead {
public:
    Lead(RunFarm& farm, const FarmedRuns& runs, Progress& progress)
        : farm_(farm), terms_(farm.terms_), runs_(runs), progress_(progress), missing_(runs.count), known_(runs.count) {
        std::iota(missing_.begin(), missing_.end(), std::size_t{0});
        if (terms_.ranks != nullptr) dispatcher_.emplace(*terms_.ranks);
    }

    Status run() {
        takeKept();
        Status status = terms_.simulates ? simulateShare() : Done{};
        const bool stops = !status || progress_.cancelled();
        farm_.tally_.cancelled = stops;
        if (!dispatcher_) return status;
        std::vector<FinishedRun> results;
        for (std::size_t run = 0; run < runs_.count && runs_.neededByAll && !stops; ++run)
            results.push_back({run, runs_.pack(run)});
        dispatcher_->dismiss(std::move(results), stops);
        return status;
    }

private:
    Status simulateShare() {
        // Also where all runs are there, as the table of a merge is that of the last command.
        if (terms_.results != nullptr && farm_.tally_.runs == runs_.count)
            if (Status noted = terms_.results->add(*farm_.study_, {}); !noted) return noted;
        const FarmShard shard = terms_.results != nullptr ? terms_.results->shard() : FarmShard{};
        std::vector<std::size_t> own = missing_;
        ranges::erase_if(own, [&](std::size_t run) { return !shard.has(run); });
        const double begun = steadySeconds();
        if (Status status = simulate(own); !status || !runs_.neededByAll || shard.count == 1) return status;
        awaitOtherShards(std::max(kLeastShardPatience, 2 * (steadySeconds() - begun)));
        // Starts from the end, because a late shard starts from the front.
        return simulate({missing_.rbegin(), missing_.rend()});
    }

    // Returns whether any kept results were found.
    bool takeKept() {
        const std::size_t reused = farm_.tally_.reused;
        if (terms_.results != nullptr) terms_.results->refresh(*farm_.study_);
        ranges::erase_if(missing_, [&](std::size_t run) {
            if (known_[run] || terms_.results == nullptr) return static_cast<bool>(known_[run]);
            const std::string* result = terms_.results->find(runs_.name(run));
            if (result == nullptr || !runs_.unpack(run, *result)) return false;
            ++farm_.tally_.reused;
            return true;
        });
        return farm_.tally_.reused > reused;
    }

    // Waits for as long as the other shards deliver a result every `patience` s.
    void awaitOtherShards(double patience) {
        for (double heard = steadySeconds(); !progress_.cancelled();) {
            if (takeKept()) {
                heard = steadySeconds();
                farm_.alone_ = false;
            }
            if (missing_.empty()) return;
            farm_.alone_ = farm_.alone_ || steadySeconds() - heard > patience;
            if (farm_.alone_) return;
            std::this_thread::sleep_for(std::chrono::duration<double>(patience / 50));
        }
    }

    Status simulate(const std::vector<std::size_t>& list) {
        if (list.empty() || progress_.cancelled()) return Done{};
        progress_.begin(list.size());
        RunPool pool(runs_, terms_.threads);
        pool.add(list);
        Status status = Done{};
        for (double kept = steadySeconds(); status && progress_.done() < list.size() && !progress_.cancelled();) {
            status = collect(pool);
            if (!status || steadySeconds() - kept < kKeepEverySeconds) continue;
            status = keep();
            kept = steadySeconds();
        }
        const Status last = keep();
        return status ? last : status;
    }

    Status collect(RunPool& pool) {
        for (FinishedRun& each : pool.finished(dispatcher_ ? kRankLookSeconds : kPoolPollSeconds)) note(std::move(each));
        if (!dispatcher_) return pool.status();
        for (FinishedRun& each : dispatcher_->serve(pool)) {
            if (each.run >= runs_.count || !runs_.unpack(each.run, each.packed.result))
                return failure("a rank has sent a result that cannot be read");
            note(std::move(each));
        }
        if (dispatcher_->interrupted()) progress_.cancel();
        return dispatcher_->status() ? pool.status() : dispatcher_->status();
    }

    void note(FinishedRun finished) {
        known_[finished.run] = true;
        ++farm_.tally_.simulated;
        progress_.add(1);
        if (terms_.results != nullptr && finished.packed.lasting)
            unkept_.push_back({runs_.name(finished.run), std::move(finished.packed)});
    }

    Status keep() { return unkept_.empty() ? Done{} : terms_.results->add(*farm_.study_, std::exchange(unkept_, {})); }

    RunFarm& farm_;
    const FarmTerms& terms_;
    const FarmedRuns& runs_;
    Progress& progress_;
    std::vector<std::size_t> missing_;  // runs without a result as of the last takeKept()
    std::vector<bool> known_;           // by run: it was simulated
    std::vector<KeptRun> unkept_;
    std::optional<RankDispatcher> dispatcher_;
};

Status RunFarm::open(const FarmStudy& study) {
    study_ = std::make_shared<const FarmStudy>(study);
    Status mine = terms_.results != nullptr && terms_.simulates ? terms_.results->prepareWriting() : Done{};
    if (terms_.ranks == nullptr) return mine;
    if (terms_.ranks->broadcast(study.key) != study.key)
        mine = failure("its program, command or input files differ from those of rank 0");
    return terms_.ranks->agree(mine);
}

Status RunFarm::run(const FarmedRuns& runs, Progress& progress) {
    tally_.runs += runs.count;
    progress.begin(runs.count);
    if (terms_.ranks != nullptr && tally_.cancelled)
        return progress.cancelled() ? Status(Done{}) : failure("the ranks have been stopped");
    if (terms_.ranks != nullptr && terms_.ranks->rank() != 0) {
        tally_.cancelled = workForFirstRank(*terms_.ranks, runs, terms_.threads, progress);
        return Done{};
    }
    if (terms_.ranks != nullptr || terms_.results != nullptr) return Lead(*this, runs, progress).run();
    Status status = simulateOnThreads(terms_.threads, runs.count, runs.simulator, progress);  // nothing is packed
    tally_.simulated += progress.done();
    tally_.cancelled = progress.cancelled();
    return status;
}

}  // namespace loom
