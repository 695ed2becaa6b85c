// Runs a variational loop. A job's attempt begins when it is submitted, so that the QPU's row shows what it waits for.
#include <algorithm>
#include <cassert>
#include <deque>

#include "core/base/ranges.h"
#include "core/features/quantum/quantum_messages.h"
#include "core/features/quantum/quantum_plan.h"
#include "core/model/cost/estimator.h"
#include "sim/features/quantum/qpu_access.h"
#include "sim/features/quantum/quantum_driver.h"

namespace loom {
namespace {

class QuantumDriver final : public SystemDriver {
public:
    explicit QuantumDriver(SystemRuntime& runtime)
        : runtime_(runtime), plan_(static_cast<const QuantumPlan&>(runtime.plan())), failures_(runtime.graph().taskCount()) {
        for (const NodeId node : plan_.qpus) qpus_.push_back({QpuAccess(runtime, plan_.settings, node)});
    }

    void start() override { beginIteration(); }

    void schedule() override {
        if (!std::exchange(changed_, false) && nodeChanges_ == runtime_.nodes().changes()) return;
        nodeChanges_ = runtime_.nodes().changes();
        for (const NodeId host : plan_.hosts)
            if (canTake(steps_, host)) beginStep(host);
        const bool hasHost = openHost(0).valid();
        for (const bool held : {true, false})
            for (Qpu& qpu : qpus_)
                if (hasHost && qpu.access.isHeld() == held && runtime_.now() >= qpu.retryAt && canTake(jobs_, qpu.access.node()))
                    submit(qpu);
        for (Qpu& qpu : qpus_)
            if (runtime_.runningOn(qpu.access.node()).empty()) qpu.access.jobEnded(false, hasHost && hasMoreIterations());
    }

    void attemptFailed(AttemptId attempt, Reason reason) override {
        const AttemptFacts& facts = runtime_.facts(attempt);
        if (!mayRetry(facts.task)) return;
        runtime_.again(facts.task, reason, failures_[facts.task.index()]);
        enqueue(facts.task.index(), 1);
        if (Qpu* qpu = qpuOf(facts.node)) qpu->access.jobEnded(true, hasMoreIterations());
    }

    void nodeLost(NodeId node, Reason /*reason*/) override {
        if (Qpu* qpu = qpuOf(node)) {
            qpu->access.release();
            qpu->hasParameters = false;
        }
    }

    void nodeJoined(NodeId node) override {
        changed_ = true;
        if (Qpu* qpu = qpuOf(node)) qpu->access.resume();
    }

    void diskLost(NodeId /*node*/) override {}
    [[nodiscard]] Time expiry() const override { return plan_.settings.timeout; }
    [[nodiscard]] Message waitsFor() const override {
        return jobsLeft_ > 0 && openHost(0).valid()
                   ? Message("iteration %1 waits for a QPU, and none is available", {iteration_ + 1})
                   : Message("iteration %1 waits for a host, and none is available", {iteration_ + 1});
    }

private:
    struct Qpu {
        QpuAccess access;
        AttemptId attempt = {};             // the latest
        bool hasParameters = false;         // of this iteration
        std::uint32_t lostConnections = 0;  // in a row
        std::size_t host = 0;               // the position of the host that talks to it
        Time retryAt = {};
    };

    [[nodiscard]] bool hasMoreIterations() const { return iteration_ + 1 < plan_.loop.iterations; }

    [[nodiscard]] bool canTake(const std::deque<TaskId>& tasks, NodeId node) const {
        return !tasks.empty() && runtime_.runningOn(node).empty() && runtime_.fits(tasks.front(), node);
    }

    // The first open host from that position on, going round; none() if all are closed.
    [[nodiscard]] NodeId openHost(std::size_t first) const {
        for (std::size_t i = 0; i < plan_.hosts.size(); ++i)
            if (const NodeId host = plan_.hosts[(first + i) % plan_.hosts.size()]; runtime_.nodes().isOpen(host)) return host;
        return NodeId::none();
    }

    Qpu* qpuOf(NodeId node) {
        const auto found = ranges::find(plan_.qpus, node);
        return found == plan_.qpus.end() ? nullptr : &qpus_[static_cast<std::size_t>(found - plan_.qpus.begin())];
    }

    // Counts a failure, and ends the run at the last one allowed.
    bool mayRetry(TaskId task) {
        if (++failures_[task.index()] < plan_.settings.attempts) return true;
        runtime_.fail(Message("%1 has used up its attempts (%2), so the loop gives up",
                              {std::string(runtime_.graph().name(task)), plan_.settings.attempts}));
        return false;
    }

    void enqueue(std::size_t first, std::size_t count) {
        for (std::size_t task = first; task < first + count; ++task) {
            runtime_.ready(TaskId(task));
            (plan_.isJob(TaskId(task)) ? jobs_ : steps_).emplace_back(task);
        }
        changed_ = true;
    }

    void beginIteration() {
        assert(jobs_.empty() && steps_.empty() && waitingSteps_.empty());
        runtime_.gauge(QuantumGauge::iterations, iteration_);
        if (iteration_ == plan_.loop.iterations) return runtime_.finish();
        jobsLeft_ = plan_.jobsPerIteration;
        stepsLeft_ = plan_.hosts.size();
        for (Qpu& qpu : qpus_) qpu.hasParameters = false;
        enqueue(iteration_ * plan_.tasksPerIteration(), jobsLeft_ + (plan_.settings.holdsHosts ? stepsLeft_ : 0));
    }

    void submit(Qpu& qpu) {
        const TaskId job = jobs_.front();
        jobs_.pop_front();
        runtime_.because(QuantumRule::submitted, job, qpu.access.node(), {plan_.circuitsOf(job), plan_.loop.shots});
        qpu.attempt =
            runtime_.begin(job, qpu.access.node(), [this, &qpu] { qpu.hasParameters ? queue(qpu) : sendParameters(qpu); });
    }

    // Parameters and expectation values are small, so a message is assumed to cost only the latency of its route.
    void exchange(Qpu& qpu, AttemptPhase phase, SystemRuntime::FlowThen then) {
        const NodeId host = openHost(qpu.host), node = qpu.access.node();
        runtime_.enter(qpu.attempt, phase);
        if (!host.valid()) return then(Reason::nodeIsDown);
        FlowOrder order = phase == AttemptPhase::receiving ? FlowOrder{FlowPurpose::input, host, node}
                                                           : FlowOrder{FlowPurpose::result, node, host};
        order.attempt = qpu.attempt;
        runtime_.move(order, std::move(then));
    }

    // Returns the time until the QPU is tried again, from the next host. It doubles with each loss in a row.
    Time backOff(Qpu& qpu) {
        constexpr std::uint32_t kMaxDoublings = 10;
        const double seconds = expiry().seconds() * (1U << std::min(qpu.lostConnections++, kMaxDoublings));
        ++qpu.host;
        qpu.access.release();
        runtime_.because(QuantumRule::unreachable, runtime_.facts(qpu.attempt).task, qpu.access.node(), {seconds});
        return Time::fromSeconds(seconds);
    }

    // Takes the job from a QPU that cannot be reached.
    void withdraw(Qpu& qpu, Reason reason) {
        const Time delay = backOff(qpu);
        qpu.retryAt = runtime_.now() + delay;
        qpu.hasParameters = false;
        runtime_.after(delay, [this] { changed_ = true; });
        runtime_.stop(qpu.attempt, reason);
        attemptFailed(qpu.attempt, reason);
    }

    void sendParameters(Qpu& qpu) {
        exchange(qpu, AttemptPhase::receiving,
                 [this, &qpu](Reason reason) { reason == Reason::none ? queue(qpu) : withdraw(qpu, reason); });
    }

    void queue(Qpu& qpu) {
        qpu.hasParameters = true;
        qpu.lostConnections = 0;
        qpu.access.acquire(qpu.attempt, [this, &qpu] {
            const Time whole = durationOf(qpu.attempt);
            const Time load = Time::fromSeconds(whole.seconds() * plan_.settings.loadTime / plan_.circuitSeconds());
            runtime_.enter(qpu.attempt, AttemptPhase::loading);
            runtime_.spend(qpu.attempt, load, [this, &qpu, shots = std::max(whole - load, Time::zero())] { sample(qpu, shots); });
        });
    }

    // The results of a job travel while the next one runs, so only the last ones delay the loop.
    void sample(Qpu& qpu, Time duration) {
        runtime_.enter(qpu.attempt, AttemptPhase::sampling);
        runtime_.compute(qpu.attempt, duration, [this, &qpu] {
            qpu.access.jobEnded(!jobs_.empty(), hasMoreIterations());
            jobs_.empty() ? sendResults(qpu) : commitJob(qpu);
        });
    }

    // Shots are dear, so their results are asked for again. The job moves only if that fails and another QPU could run it.
    void sendResults(Qpu& qpu) {
        exchange(qpu, AttemptPhase::sending, [this, &qpu](Reason reason) {
            if (reason == Reason::none) return commitJob(qpu);
            if (qpu.lostConnections > 0 && qpus_.size() > 1 && openHost(0).valid()) return withdraw(qpu, reason);
            if (mayRetry(runtime_.facts(qpu.attempt).task))
                runtime_.pause(qpu.attempt, backOff(qpu), [this, &qpu] { sendResults(qpu); });
        });
    }

    void commitJob(const Qpu& qpu) {
        runtime_.commit(qpu.attempt);
        changed_ = true;
        assert(jobsLeft_ > 0);
        if (--jobsLeft_ > 0) return;
        if (!plan_.settings.holdsHosts) enqueue(iteration_ * plan_.tasksPerIteration() + plan_.jobsPerIteration, stepsLeft_);
        for (const AttemptId step : std::exchange(waitingSteps_, {}))
            if (runtime_.isAlive(step)) optimise(step);
    }

    void beginStep(NodeId host) {
        const TaskId task = steps_.front();
        steps_.pop_front();
        runtime_.because(jobsLeft_ > 0 ? QuantumRule::holdsHost : QuantumRule::takesHost, task, host);
        runtime_.begin(task, host, [this, host] {
            const AttemptId step = runtime_.runningOn(host).front();
            runtime_.enter(step, jobsLeft_ > 0 ? AttemptPhase::waiting : AttemptPhase::starting);
            jobsLeft_ > 0 ? waitingSteps_.push_back(step) : optimise(step);
        });
    }

    void optimise(AttemptId step) {
        runtime_.pause(step, plan_.settings.hostWait, [this, step] {
            // The end of this empty phase leads the critical path from a held host to the job that it waited for.
            if (plan_.settings.holdsHosts) runtime_.enter(step, AttemptPhase::fetching);
            runtime_.enter(step, AttemptPhase::computing);
            runtime_.compute(step, durationOf(step), [this, step] {
                runtime_.commit(step);
                changed_ = true;
                if (--stepsLeft_ > 0) return;
                ++iteration_;
                beginIteration();
            });
        });
    }

    [[nodiscard]] Time durationOf(AttemptId attempt) const {
        return trueComputeTime(runtime_.graph(), runtime_.platform(), runtime_.facts(attempt).task, runtime_.facts(attempt).node);
    }

    SystemRuntime& runtime_;
    const QuantumPlan& plan_;
    std::vector<Qpu> qpus_;                // as in the plan; continuations refer to them
    std::vector<std::uint16_t> failures_;  // by task
    std::deque<TaskId> jobs_, steps_;      // of this iteration, without an attempt
    std::vector<AttemptId> waitingSteps_;
    std::size_t jobsLeft_ = 0, stepsLeft_ = 0;  // of this iteration, not yet committed
    std::uint32_t iteration_ = 0;
    std::uint64_t nodeChanges_ = 0;
    bool changed_ = false;
};

}  // namespace

std::unique_ptr<SystemDriver> makeQuantumDriver(SystemRuntime& runtime) { return std::make_unique<QuantumDriver>(runtime); }

}  // namespace loom
