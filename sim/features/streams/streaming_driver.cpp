// The job manager of a stream job: it deploys the subtasks, takes checkpoints, and restarts the whole job from the latest one
// after a failure or to rescale it (Carbone et al., "State management in Apache Flink", VLDB 2017).
#include <cmath>
#include <numeric>
#include <utility>

#include "core/features/streams/streaming_laws.h"
#include "sim/features/streams/stream_sampler.h"
#include "sim/features/streams/stream_subtasks.h"
#include "sim/features/streams/streaming_driver.h"

namespace loom {

namespace {

// Every decision is made in schedule(), after the flow has been advanced to the present. One timer wakes it.
class StreamingDriver final : public SystemDriver {
public:
    explicit StreamingDriver(SystemRuntime& runtime)
        : runtime_(runtime),
          plan_(static_cast<const StreamingPlan&>(runtime.plan())),
          settings_(plan_.settings),
          flow_(*plan_.job),
          subtasks_(runtime, plan_),
          sampler_(runtime, *plan_.job, flow_),
          autoscaler_(*plan_.job, settings_.scaling, plan_.most),
          checkpointed_(flow_.offsets()) {}

    void start() override { runtime_.job(0, StageChange::submitted); }
    void attemptFailed(AttemptId attempt, Reason /*reason*/) override { failed_ = attempt; }
    void nodeLost(NodeId /*node*/, Reason /*reason*/) override {}
    void nodeJoined(NodeId /*node*/) override {}
    void diskLost(NodeId /*node*/) override {}
    [[nodiscard]] Time expiry() const override { return Time::fromSeconds(settings_.timeout); }
    [[nodiscard]] Message waitsFor() const override {
        return state_ == State::waiting ? Text("the stream job waits for cores for its subtasks")
                                        : Text("the events of the stream job wait for a node or a link");
    }

    void schedule() override {
        const std::uint64_t changes = runtime_.nodes().changes() + runtime_.nodes().speedChanges() + runtime_.links().changes();
        const bool hasChanged = std::exchange(changes_, changes) != changes;
        if (!hasChanged && !failed_.valid() && !isDue(wake_)) return;
        const bool inputEnds = flow_.counters().time < plan_.job->duration && !hasInput();
        flow_.advanceTo(runtime_.now().seconds());
        if (hasChanged) subtasks_.findIsolatedNodes();
        if (const auto [due, attempt] = subtasks_.heartbeatTimeout(); isDue(due) && !failed_.valid()) {
            runtime_.stop(attempt, Reason::suspected);
            failed_ = attempt;
        }
        if (failed_.valid()) recover();
        if (state_ == State::running) supervise(hasChanged);
        if (failures_ > settings_.maxRestarts)
            return runtime_.fail(
                Message("the stream job has failed more often than `maxRestarts` allows (%1)%select{|; its checkpoints take "
                        "longer than `checkpointTimeout`}2",
                        {settings_.maxRestarts, pendingExpires_}));
        if (deployments_ >= kMaxDeployments)
            return runtime_.fail(Message("the stream job has restarted %1 times", {deployments_}));
        if (state_ == State::waiting) deploy();
        if (isDue(alarms_.giveUp))
            return runtime_.fail(Message("the stream job has waited for cores for longer than `resourceTimeout`"));
        if (state_ == State::restarting && isDue(alarms_.resume)) resume();
        if (state_ == State::running && isCatchingUp_ && flow_.lag() == 0) {
            isCatchingUp_ = false;
            runtime_.because(StreamingRule::caughtUp, {}, {});
            sample();
        }
        if (state_ == State::running && flow_.isDrained() && subtasks_.areResponsive()) return finish();
        if (hasChanged || inputEnds || isDue(sampler_.due())) sample();
        setTimer();
    }

private:
    static constexpr std::uint32_t kMaxDeployments = 60'000;  // records number the attempts of a task in 16 bits

    enum class State : std::uint8_t { waiting, restarting, running };
    struct Alarms {
        Time resume = Time::never(), evaluation = Time::never(), giveUp = Time::never();
        Time checkpoint = Time::never(), pauseEnd = Time::never(), checkpointEnd = Time::never();
    };

    static double wholeEvents(const std::vector<double>& offsets) {
        return std::round(std::accumulate(offsets.begin(), offsets.end(), 0.0));
    }
    [[nodiscard]] bool isDue(Time time) const { return time <= runtime_.now(); }
    [[nodiscard]] Time after(double delay) const { return runtime_.now() + Time::fromSeconds(delay); }
    [[nodiscard]] bool hasInput() const { return runtime_.now().seconds() < plan_.job->duration; }
    void sample() { sampler_.sample(subtasks_.parallelism()); }

    void deploy() {
        if (const StreamParallelism parallelism = subtasks_.feasible(); !parallelism.empty()) {
            sample();
            subtasks_.deploy(parallelism);
            ++deployments_;
            state_ = State::restarting;
            // At time 0 the job is taken to be running already.
            isCatchingUp_ = runtime_.now() > Time::zero();
            alarms_.resume =
                after(isCatchingUp_ ? settings_.restart + (wholeEvents(checkpointed_) > 0 ? subtasks_.stateTime() : 0) : 0);
            if (!isDue(alarms_.resume)) subtasks_.enter(AttemptPhase::restarting);
        }
        alarms_.giveUp = state_ == State::waiting ? std::min(alarms_.giveUp, after(settings_.resourceTimeout)) : Time::never();
        subtasks_.requestCores();
    }

    void resume() {
        state_ = State::running;
        alarms_ = {.evaluation = settings_.autoscales ? after(settings_.scaling.stabilisation) : Time::never(),
                   .checkpoint = nextCheckpoint()};
        autoscaler_.reset();
        subtasks_.enter(AttemptPhase::computing);
        if (isCatchingUp_) {
            const double capacity =
                streamBottleneck(*plan_.job, subtasks_.capacities()).rate * shareBetweenCheckpoints(settings_);
            runtime_.because(StreamingRule::resumed, {}, {}, {std::round(flow_.lag()), capacity, flow_.inputRate()});
        }
        sample();
        updateCapacities();
        considerRescaling();
    }

    void supervise(bool hasChanged) {
        const bool pauseEnds = isDue(alarms_.pauseEnd);
        if (pauseEnds) alarms_.pauseEnd = Time::never();
        if (pauseEnds || hasChanged) updateCapacities();
        if (hasChanged) considerRescaling();
        if (isDue(alarms_.evaluation)) autoscale();
        if (isDue(alarms_.checkpointEnd)) return pendingExpires_ ? expireCheckpoint() : completeCheckpoint();
        if (isDue(alarms_.checkpoint) && !isCheckpointBlocked()) beginCheckpoint();
    }

    void updateCapacities() {
        std::vector<OperatorCapacity> capacities = subtasks_.capacities();
        isStalled_ = !subtasks_.areResponsive() || streamBottleneck(*plan_.job, capacities).rate == 0;
        if (isStalled_) alarms_.checkpointEnd = Time::never();
        if (!alarms_.pauseEnd.isNever())
            for (OperatorCapacity& op : capacities) std::ranges::fill(op.rates, 0.0);
        flow_.setCapacities(capacities);
    }

    // Rescaling waits for a checkpoint of its own, so that little is replayed.
    void considerRescaling() {
        if (!isStalled_ && subtasks_.needsRescaling()) alarms_.checkpoint = runtime_.now();
    }

    // The autoscaler rests once the input has ended, because it would take that for a reason to shrink.
    void autoscale() {
        alarms_.evaluation = hasInput() ? after(autoscaler_.interval()) : Time::never();
        if (!hasInput()) return;
        const std::vector<OperatorScaling> decisions = autoscaler_.evaluate(flow_, subtasks_.parallelism());
        if (decisions.empty()) return;
        for (std::uint32_t o = 0; o < decisions.size(); ++o) {
            const OperatorScaling& each = decisions[o];
            const double from = subtasks_.parallelism()[o], to = each.parallelism;
            if (to != from && to != subtasks_.wanted()[o])
                runtime_.because(StreamingRule::scaled, {}, {}, {from, to, each.trueRate, each.targetRate}, o);
            subtasks_.want(o, each.parallelism);
        }
        subtasks_.requestCores();
        considerRescaling();
    }

    [[nodiscard]] Time nextCheckpoint() const {
        return settings_.checkpointInterval > 0 ? after(settings_.checkpointInterval) : Time::never();
    }
    [[nodiscard]] bool isCheckpointBlocked() const {
        return isStalled_ || !alarms_.checkpointEnd.isNever() || !alarms_.pauseEnd.isNever();
    }

    void beginCheckpoint() {
        pending_ = flow_.offsets();
        pendingSince_ = runtime_.now();
        alarms_.checkpoint = nextCheckpoint();
        const double needed = settings_.checkpointPause + flow_.barrierTime() + subtasks_.stateTime();
        pendingExpires_ = needed > settings_.checkpointTimeout;
        alarms_.checkpointEnd = after(std::min(needed, settings_.checkpointTimeout));
        if (settings_.checkpointPause == 0) return;
        alarms_.pauseEnd = after(settings_.checkpointPause);
        updateCapacities();
    }

    // As in Flink's CheckpointFailureManager.
    void expireCheckpoint() {
        alarms_.checkpointEnd = Time::never();
        runtime_.because(StreamingRule::expired, {}, {}, {settings_.checkpointTimeout});
        if (++expiredInRow_ <= settings_.tolerableFailedCheckpoints) return considerRescaling();
        expiredInRow_ = 0;
        ++failures_;
        runtime_.because(StreamingRule::failedByCheckpoints, {}, {});
        rollBack(Reason::rolledBack);
    }

    void completeCheckpoint() {
        alarms_.checkpointEnd = Time::never();
        checkpointed_ = pending_;
        expiredInRow_ = 0;
        runtime_.because(StreamingRule::checkpointed, {}, {},
                         {wholeEvents(checkpointed_), (runtime_.now() - pendingSince_).seconds()});
        if (flow_.isDrained() || !subtasks_.needsRescaling()) return;
        const double from = subtaskCount(subtasks_.parallelism()), to = subtaskCount(subtasks_.feasible());
        runtime_.because(StreamingRule::rescaled, {}, {}, {from, to});
        rollBack(Reason::preempted);
    }

    void recover() {
        const AttemptFacts& facts = runtime_.facts(std::exchange(failed_, {}));
        ++failures_;
        runtime_.because(StreamingRule::failed, facts.task, facts.node);
        rollBack(Reason::rolledBack);
    }

    void rollBack(Reason reason) {
        sample();
        const double kept = wholeEvents(checkpointed_);
        runtime_.because(StreamingRule::rewound, {}, {}, {kept, wholeEvents(flow_.offsets()) - kept});
        flow_.rollBack(checkpointed_);
        subtasks_.stop(reason);
        state_ = State::waiting;
        alarms_ = {};
        sample();
    }

    void finish() {
        sample();
        subtasks_.commit();
        runtime_.job(0, StageChange::completed);
        runtime_.finish();
    }

    // The flow's own changes matter only where one may end the catching up or the run. A job in which nothing moves sets a
    // background timer, so that the run ends unless a node or a link comes back.
    void setTimer() {
        const Time tick = Time::fromNanoseconds(1);
        Time progress = std::min({alarms_.resume, alarms_.pauseEnd, subtasks_.heartbeatTimeout().first});
        if (hasInput()) progress = std::min(progress, std::max(Time::fromSeconds(plan_.job->duration), runtime_.now() + tick));
        if (isCatchingUp_ || !hasInput()) progress = std::min(progress, after(flow_.timeToChange()) + tick);
        const Time checkpoint = isCheckpointBlocked() ? alarms_.checkpointEnd : alarms_.checkpoint;
        wake_ = std::max(runtime_.now(), std::min({progress, checkpoint, alarms_.evaluation, alarms_.giveUp, sampler_.due()}));
        runtime_.cancel(timer_);
        if (!wake_.isNever()) timer_ = runtime_.after(wake_ - runtime_.now(), {}, progress.isNever());
    }

    SystemRuntime& runtime_;
    const StreamingPlan& plan_;
    const StreamingSettings& settings_;
    StreamFlow flow_;
    StreamSubtasks subtasks_;
    StreamSampler sampler_;
    StreamAutoscaler autoscaler_;
    std::vector<double> checkpointed_, pending_;  // the offsets in the latest checkpoint, and in the one under way
    Time pendingSince_;
    State state_ = State::waiting;
    bool isCatchingUp_ = false, isStalled_ = false, pendingExpires_ = false;
    Alarms alarms_;
    Time wake_;
    Ticket timer_;
    AttemptId failed_;
    std::uint64_t changes_ = 0;
    std::uint32_t failures_ = 0, deployments_ = 0, expiredInRow_ = 0;
};

}  // namespace

std::unique_ptr<SystemDriver> makeStreamingDriver(SystemRuntime& runtime) { return std::make_unique<StreamingDriver>(runtime); }

}  // namespace loom
