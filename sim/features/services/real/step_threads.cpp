#include "sim/features/services/real/step_threads.h"

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

#include "core/features/services/service_messages.h"
#include "sim/loop/clocks.h"
#include "sim/real/real_scenario.h"
#include "sim/real/real_world.h"
#include "sim/session/conduct.h"

namespace loom {

namespace {

struct ThreadStep {
    double seconds = 0;
    bool computes = false;
    std::uint32_t timer = 0;
};

// Task i is the step of thread i, which is written only while that thread is idle.
class StepKernel final : public Kernel {
public:
    StepKernel(const Kernel* inference, std::uint32_t threads) : steps(threads), inference_(inference) {}

    [[nodiscard]] std::unique_ptr<KernelWorker> makeWorker() const override { return std::make_unique<StepWorker>(*this); }
    [[nodiscard]] Result<Calibration> calibrate(const Progress& /*progress*/) const override { return Calibration{}; }

    std::vector<ThreadStep> steps;

private:
    class StepWorker final : public KernelWorker {
    public:
        explicit StepWorker(const StepKernel& kernel)
            : kernel_(kernel), inference_(kernel.inference_ != nullptr ? kernel.inference_->makeWorker() : nullptr) {}

        KernelOutput run(TaskId task, const std::atomic<bool>& cancelled) override {
            constexpr double kLongestSleep = 0.05;  // s
            if (!task.valid()) return {};           // the start of an instance
            const ThreadStep step = kernel_.steps[task.index()];
            if (step.computes && inference_) return inference_->run(TaskId(0), cancelled);
            const auto clock = step.computes ? threadSeconds : steadySeconds;
            for (const double end = clock() + step.seconds; clock() < end && !cancelled.load(std::memory_order_relaxed);)
                if (!step.computes)
                    std::this_thread::sleep_for(std::chrono::duration<double>(std::min(kLongestSleep, end - clock())));
            return {};
        }

    private:
        const StepKernel& kernel_;
        std::unique_ptr<KernelWorker> inference_;
    };

    const Kernel* inference_;
};

// The threads are the lanes of the platform's last node, which the scenario does not have. A step's timer becomes a computation
// there, and fires when that has ended. Steps have the odd numbers of activities, and the run's own have the even ones.
class StepWorld final : public RealWorld {
public:
    StepWorld(const Run& run, const Platform& platform, StepKernel& kernel, const RunControl& control)
        : RealWorld(platform, threadPool(kernel), std::nullopt, run.scenario->file.failures, run.scenario->file.seed, &control),
          trace_(*run.trace),
          kernel_(kernel),
          host_(platform.nodeCount() - 1) {
        for (std::uint32_t lane = 0; lane < platform.node(host_).cores; ++lane) idle_.push_back(lane);
    }

    void apply(LogicId from, const Effect& effect) override {
        if (const auto* timer = std::get_if<Timer>(&effect); timer != nullptr && startStep(from, *timer)) return;
        Effect own = effect;
        if (ActivityId* activity = activityOf(own)) *activity = ActivityId(2 * activity->index());
        if (auto* compute = std::get_if<Compute>(&own)) compute->task = TaskId::none();
        RealWorld::apply(from, own);
    }

    std::span<const Delivery> next() override {
        const std::span<const Delivery> all = RealWorld::next();
        delivered_.assign(all.begin(), all.end());
        for (Delivery& each : delivered_) {
            ActivityId* activity = activityOf(each.event);
            if (activity == nullptr) continue;
            const bool isStep = activity->value % 2 == 1;
            *activity = ActivityId(activity->index() / 2);
            if (!isStep) continue;
            idle_.push_back(activity->value);
            each.event = TimerFired{kernel_.steps[idle_.back()].timer};
        }
        return delivered_;
    }

private:
    // False if the timer is of no step. After a crash, the steps that it has made void can also keep all threads.
    bool startStep(LogicId from, const Timer& timer) {
        if (std::exchange(read_, trace_.size()) == trace_.size() || idle_.empty()) return false;
        const Record& last = trace_[trace_.size() - 1];
        const auto rule = static_cast<ServiceRule>(last.extra);
        if (last.kind != RecordKind::ruleApplied || rule < ServiceRule::sleeps) return false;
        const std::uint32_t lane = idle_.back();
        idle_.pop_back();
        kernel_.steps[lane] = {timer.delay.seconds(), rule == ServiceRule::computes, timer.id};
        RealWorld::apply(
            from, Compute{.id = ActivityId(2 * lane + 1), .task = TaskId(lane), .node = host_, .lane = lane, .duration = {}});
        return true;
    }

    const Trace& trace_;
    StepKernel& kernel_;
    NodeId host_;
    std::vector<std::uint32_t> idle_;  // lanes
    std::vector<Delivery> delivered_;
    std::size_t read_ = 0;  // records at the time of the last timer
};

}  // namespace

Status playOnStepThreads(Run& run, const Kernel* inference, std::uint32_t threads, RunControl& control) {
    const Platform& own = *run.scenario->platform;
    InlinePlatform listed;
    listed.bandwidth = {1};
    listed.latency = {0};
    for (std::size_t n = 0; n < own.nodeCount(); ++n) {
        const NodeInfo& original = own.node(NodeId(n));
        InlineNode& node = listed.nodes.emplace_back();
        node.id = original.name;
        // Failures find their racks and zones by these two.
        node.group = original.group;
        node.labels = original.labels;
    }
    InlineNode& host = listed.nodes.emplace_back();
    host.id = "threads of the steps";
    host.cores = threads;
    const Result<Platform> platform = resolvePlatform(listed, {}, run.scenario->file.seed);
    if (!platform) return platform.error();
    StepKernel kernel(inference, threads);
    StepWorld world(run, *platform, kernel, control);
    Conduct(run, {}).play(world, control);
    if (!world.kernelError().empty()) return failure("a step failed: %1", {world.kernelError()});
    return Done{};
}

}  // namespace loom
