// Pregel's master. It orders one superstep after another, and decides after a failure which partitions roll back (Malewicz et
// al., SIGMOD 2010, 4.2).
#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/pregel/system/pregel_messages.h"
#include "sim/features/pregel/pregel_driver.h"
#include "sim/features/pregel/pregel_superstep.h"

namespace loom {

namespace {

class PregelMaster final : public SystemDriver, private SuperstepListener {
public:
    explicit PregelMaster(SystemRuntime& runtime)
        : runtime_(runtime),
          plan_(static_cast<const PregelPlan&>(runtime.plan())),
          pool_(runtime, plan_),
          states_(runtime, plan_, pool_),
          superstep_(runtime, plan_, pool_, states_, *this),
          behind_(plan_.partitions(), true),
          tries_(plan_.supersteps()) {}

    void start() override {}

    void schedule() override {
        if (state_ == State::running && superstep_.absent().empty()) return;
        if (state_ == State::broken) recover();
        if (state_ == State::over || (runtime_.takeChangedNodes().empty() && state_ != State::unplaced)) return;
        if (state_ == State::running) return superstep_.beginAbsent();
        place();
    }

    void attemptFailed(AttemptId attempt, Reason reason) override {
        const AttemptFacts& facts = runtime_.facts(attempt);
        if (runtime_.nodes().isLost(facts.node) || state_ == State::over) return;
        const std::uint32_t worker = plan_.workerOf(facts.task);
        runtime_.because(PregelRule::workerFailed, facts.task, facts.node, {}, worker);
        if (reason == Reason::permanentError)
            return giveUp(Message("task %1 has a permanent error", {runtime_.graph().name(facts.task)}));
        lose({worker});
    }

    void nodeLost(NodeId node, Reason) override {
        const std::vector<std::uint32_t> workers = pool_.workersOn(node);
        if (workers.empty()) return checkRestoring();
        runtime_.because(PregelRule::nodeLost, plan_.taskOf(step_, workers.front()), node,
                         {static_cast<double>(step_), static_cast<double>(workers.size())});
        lose(workers);
    }

    void nodeJoined(NodeId) override {}

    void diskLost(NodeId node) override {
        if (pool_.workersOn(node).empty()) return checkRestoring();
        logsWhole_ = false;
        if (step_ < target_) return breakOff();
        checkRestoring();
    }

    [[nodiscard]] Time expiry() const override { return Time::fromSeconds(plan_.settings.timeout); }

    [[nodiscard]] Message waitsFor() const override {
        return state_ == State::running ? superstep_.waitsFor() : Message("no node is left that could run a worker");
    }

private:
    // unplaced: the partitions that are behind need workers; nodeless: and no worker has a node.
    enum class State : std::uint8_t { unplaced, nodeless, running, broken, over };

    void place() {
        pool_.place(step_);
        state_ = pool_.placed().empty() ? State::nodeless : State::running;
        if (state_ == State::nodeless) return;
        if (noticed_) goBack();
        if (state_ == State::over) return;
        pool_.deal(behind_, step_);
        restoring_ = true;
        order(states_.restoring(behind_));
    }

    void order(PregelLoading loading) {
        superstep_.begin({step_, tries_[step_]++, std::move(loading), step_ < target_ ? behind_ : PartitionChoice()});
        runtime_.cancel(patience_);
        if (!superstep_.absent().empty()) patience_ = runtime_.after(expiry(), [this] { giveUpAbsent(); });
    }

    // A node that is drained is never missed by itself.
    void giveUpAbsent() {
        if (state_ != State::running) return;
        superstep_.beginAbsent();
        const std::vector<std::uint32_t> absent = superstep_.absent();
        for (const std::uint32_t worker : absent)
            runtime_.because(PregelRule::nodeClosed, plan_.taskOf(step_, worker), pool_.placement().nodeOf[worker],
                             {plan_.settings.timeout}, worker);
        if (!absent.empty()) lose(absent);
    }

    void beginsComputing() override {
        moves_.clear();
        if (std::exchange(restoring_, false) && step_ >= target_) states_.restartClock();
        runtime_.gauge(PregelGauge::active, plan_.profile.supersteps[step_].active);
        runtime_.gauge(PregelGauge::messages, plan_.profile.supersteps[step_].made);
        if (!noticed_ || step_ < interrupted_) return;
        const double seconds = (runtime_.now() - *std::exchange(noticed_, std::nullopt)).seconds();
        runtime_.because(PregelRule::caughtUp, {}, {}, {static_cast<double>(step_), seconds});
        add(PregelGauge::recoveryTime, seconds);
    }

    void readFailed() override {
        if (state_ != State::running) return;
        if (states_.superstep() == 0) return giveUp(Message("a split of the input has no replica that can be read"));
        unreadable_ = true;
        breakOff();
    }

    // Sums count a superstep once: what is done again is recovery time.
    void completed(const SuperstepTimes& times) override {
        if (!noticed_) {
            add(PregelGauge::superstepTime, times.working);
            add(PregelGauge::barrierWait, times.barrierWait);
        }
        if (step_ == 0 && tries_[0] == 1) add(PregelGauge::loadTime, times.loading);
        if (times.saved) {
            add(PregelGauge::checkpointTime, times.saving);
            states_.keepSaved(times.saving);
            logsWhole_ = true;
        }
        if (step_ + 1 == plan_.supersteps()) return finish();
        const SuperstepProfile& next = plan_.profile.supersteps[step_ + 1];
        runtime_.because(PregelRule::goesOn, {}, {},
                         {static_cast<double>(step_), plan_.settings.barrier, next.active, plan_.profile.supersteps[step_].sent});
        if (++step_ < target_) return order({});
        target_ = step_;
        if (std::exchange(anyBehind_, false)) behind_.assign(behind_.size(), false);
        // Logs stay where they were written, so with them partitions move only when they are not needed any more.
        if (plan_.settings.confined ? !times.saved : !pool_.place(step_)) return order({});
        if (plan_.settings.confined) pool_.place(step_);
        moves_ = pool_.giveBack(step_);
        order(states_.moving(moves_, step_));
    }

    void add(PregelGauge gauge, double seconds) {
        if (seconds > 0) runtime_.gauge(gauge, sums_[static_cast<std::size_t>(gauge)] += seconds);
    }

    void finish() {
        const VertexJob& job = *plan_.job;
        const double last = step_;
        if (job.algorithm != VertexAlgorithm::pagerank && job.algorithm != VertexAlgorithm::cdlp)
            runtime_.because(PregelRule::silent, {}, {}, {last});
        else if (step_ == job.iterations)
            runtime_.because(PregelRule::iterationsDone, {}, {}, {last, last});
        else
            runtime_.because(PregelRule::converged, {}, {},
                             {last, plan_.profile.supersteps[step_ - 1].aggregates.residual, job.tolerance});
        for (std::uint32_t task = 0; task < runtime_.graph().taskCount(); ++task)  // of workers that had no node
            if (!runtime_.isCommitted(TaskId(task))) runtime_.drop(TaskId(task), Reason::notNeeded);
        state_ = State::over;
        runtime_.finish();
    }

    void giveUp(const Message& why) {
        superstep_.abandon();
        state_ = State::over;
        runtime_.fail(why);
    }

    void lose(const std::vector<std::uint32_t>& workers) {
        pool_.evict(workers, behind_);
        breakOff();
    }

    // Which partitions roll back is decided when all events of this instant are known.
    void breakOff() {
        if (state_ != State::running) return;
        superstep_.halt();
        state_ = State::broken;
    }

    void checkRestoring() {
        if (state_ == State::running && restoring_ && !states_.canRestore(behind_)) breakOff();
    }

    void recover() {
        superstep_.abandon();
        state_ = State::unplaced;
        interrupted_ = noticed_ ? std::max(interrupted_, step_) : step_;
        noticed_ = noticed_.value_or(runtime_.now());
        for (const PartitionMove& move : std::exchange(moves_, {})) behind_[move.partition] = true;
        anyBehind_ = true;
        if (recoveries_++ == plan_.settings.maxRecoveries)
            giveUp(Message("superstep %1 has failed, and the %2 recoveries that maxRecoveries allows are used up",
                           {step_, plan_.settings.maxRecoveries}));
    }

    // Waits until a worker has a node, because replicas that were away with all nodes may be back with them.
    void goBack() {
        const bool confined = chooseWhoGoesBack();
        const std::uint32_t back = states_.superstep();
        if (back == 0 && !plan_.settings.restarts)
            return giveUp(Message(
                "a worker was lost in superstep %1 and there is no checkpoint; give checkpointEvery, or restart=true", {step_}));
        const PregelRule toSave = confined ? PregelRule::confinedRecovery : PregelRule::basicRecovery;
        const PregelRule toInput = confined ? PregelRule::confinedRestart : PregelRule::restarted;
        runtime_.because(
            back > 0 ? toSave : toInput, {}, {},
            {static_cast<double>(target_), static_cast<double>(back), static_cast<double>(ranges::count(behind_, true))});
        step_ = back;
        if (confined) return;
        target_ = back;
        logsWhole_ = true;
    }

    // Returns whether only the lost partitions roll back.
    bool chooseWhoGoesBack() {
        bool confined = plan_.settings.confined && ranges::find(behind_, false) != behind_.end();
        if (confined && !logsWhole_) runtime_.because(PregelRule::logsLost, {}, {}, {static_cast<double>(states_.superstep())});
        confined = confined && logsWhole_;
        if (!confined) behind_.assign(behind_.size(), true);
        if (!std::exchange(unreadable_, false) && states_.canRestore(behind_)) return confined;
        states_.forgetCheckpoint();
        if (confined) runtime_.because(PregelRule::logsLost, {}, {}, {0.0});
        behind_.assign(behind_.size(), true);
        return false;
    }

    SystemRuntime& runtime_;
    const PregelPlan& plan_;
    PregelWorkers pool_;
    PregelStates states_;
    PregelSuperstep superstep_;
    State state_ = State::unplaced;
    std::uint32_t step_ = 0;
    std::uint32_t target_ = 0;  // where the partitions are that are not behind; above `step_` while those that are catch up
    PartitionChoice behind_;    // their state comes from the checkpoint, or is being made again from it
    bool anyBehind_ = true;
    bool restoring_ = false, unreadable_ = false, logsWhole_ = true;
    std::vector<PartitionMove> moves_;  // the moves in progress
    std::optional<Time> noticed_;       // the failure that the job has not made up for yet
    std::uint32_t interrupted_ = 0;     // the superstep that it struck
    std::uint32_t recoveries_ = 0;
    std::vector<std::uint32_t> tries_;  // by superstep
    Ticket patience_;
    std::array<double, static_cast<std::size_t>(PregelGauge::recoveryTime) + 1> sums_{};
};

}  // namespace

std::unique_ptr<SystemDriver> makePregelDriver(SystemRuntime& runtime) { return std::make_unique<PregelMaster>(runtime); }

}  // namespace loom
