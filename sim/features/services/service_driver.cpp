// Starts and stops the instances of a service as their nodes come and go, and keeps the time for its network.
#include "sim/features/services/service_driver.h"

#include <algorithm>
#include <utility>

#include "sim/features/services/service_network.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

namespace {

class ServiceDriver final : public SystemDriver {
public:
    explicit ServiceDriver(SystemRuntime& runtime)
        : runtime_(runtime),
          plan_(static_cast<const ServicePlan&>(runtime.plan())),
          network_(runtime),
          hosts_(plan_.instancesOf(0)),
          instanceOn_(runtime.platform().nodeCount(), Record::kNone) {
        for (std::uint32_t i = 0; i < hosts_.size(); ++i) instanceOn_[nodeOf(i).index()] = i;
    }

    void start() override { runtime_.job(0, StageChange::submitted); }
    void nodeLost(NodeId /*node*/, Reason /*reason*/) override {}
    void nodeJoined(NodeId /*node*/) override {}
    void diskLost(NodeId /*node*/) override {}
    [[nodiscard]] Time expiry() const override { return Time::fromSeconds(plan_.detection); }
    [[nodiscard]] Message waitsFor() const override {
        return Message("no instance can answer the remaining requests (%1)", {network_.openRequests()});
    }

    void attemptFailed(AttemptId attempt, Reason reason) override {
        const TaskId task = runtime_.facts(attempt).task;
        runtime_.again(task, reason, 0);
        hosts_[task.index()].attempt = {};
        network_.setOpen(task.index(), false);
        network_.crash(task.index());
    }

    void schedule() override {
        for (const NodeId node : runtime_.takeChangedNodes())
            if (instanceOn_[node.index()] != Record::kNone) review(instanceOn_[node.index()]);
        if (std::exchange(speedChanges_, runtime_.nodes().speedChanges()) != runtime_.nodes().speedChanges())
            for (std::uint32_t i = 0; i < hosts_.size(); ++i) followSpeed(i);
        isWarm_ = false;
        const std::size_t before = network_.endedRequests();
        network_.advance();
        if (!network_.scriptError().empty()) return runtime_.fail(network_.scriptError());
        if (network_.endedRequests() > before) {
            startsInVain_ = 0;
            runtime_.noteProgress();
        }
        if (startsInVain_ > kMaxStartsInVain * hosts_.size())
            return runtime_.fail(Message("instances have started %1 times without answering a request", {startsInVain_}));
        std::erase_if(draining_, [this](std::uint32_t instance) { return retire(instance); });
        if (runtime_.now() >= nextGauges_) recordGauges();
        if (network_.isDone()) return finish();
        if (const Time next = network_.nextEvent(); next < alarm_ || (alarm_ <= runtime_.now() && !next.isNever()))
            runtime_.after((alarm_ = next) - runtime_.now(), {});
    }

private:
    static constexpr std::size_t kMaxStartsInVain = 200;  // for each instance

    struct Host {
        AttemptId attempt{};
        bool isReady = false;
        double speed = 1;
        ServiceNetwork::Occupancy recorded{};
    };

    [[nodiscard]] NodeId nodeOf(std::uint32_t instance) const { return plan_.replicas[instance].front(); }
    [[nodiscard]] bool lives(std::uint32_t instance) const {
        return hosts_[instance].attempt.valid() && runtime_.isAlive(hosts_[instance].attempt);
    }

    // A crashed instance stays with the balancer until attemptFailed().
    void review(std::uint32_t instance) {
        const Host& host = hosts_[instance];
        if (!host.attempt.valid()) {
            if (runtime_.fits(TaskId(instance), nodeOf(instance))) begin(instance);
            return;
        }
        if (!lives(instance)) return network_.crash(instance);
        const bool drains = runtime_.nodes().isCordoned(nodeOf(instance));
        network_.setOpen(instance, host.isReady && !drains);
        std::erase(draining_, instance);
        if (drains) draining_.push_back(instance);
        followSpeed(instance);
    }

    void begin(std::uint32_t instance) {
        const TaskId task(instance);
        const double seconds = isWarm_ ? 0 : plan_.startup;
        if (runtime_.isCommitted(task)) runtime_.again(task, Reason::scaledIn, 0);
        runtime_.ready(task);
        runtime_.because(ServiceRule::started, task, nodeOf(instance), {seconds});
        startsInVain_ += network_.openRequests() > 0 ? 1 : 0;
        const auto serve = [this, instance] {
            hosts_[instance].isReady = true;
            runtime_.enter(hosts_[instance].attempt, AttemptPhase::waiting);
            review(instance);
        };
        hosts_[instance].isReady = false;
        hosts_[instance].attempt = runtime_.begin(task, nodeOf(instance), [this, instance, seconds, serve] {
            if (seconds > 0) runtime_.pause(hosts_[instance].attempt, Time::fromSeconds(seconds), serve);
        });
        runtime_.enter(hosts_[instance].attempt, AttemptPhase::loading);
        if (seconds == 0) serve();
    }

    void followSpeed(std::uint32_t instance) {
        if (!lives(instance)) return;
        const double speed = runtime_.nodes().isSilent(nodeOf(instance)) ? 0 : runtime_.pace(hosts_[instance].attempt);
        if (std::exchange(hosts_[instance].speed, speed) != speed) network_.setSpeed(instance, speed);
    }

    // Returns whether the instance is gone.
    bool retire(std::uint32_t instance) {
        if (!lives(instance)) return true;
        if (network_.occupancyOf(instance).running > 0 || runtime_.nodes().isSilent(nodeOf(instance))) return false;
        runtime_.because(ServiceRule::retired, TaskId(instance), nodeOf(instance));
        runtime_.commit(std::exchange(hosts_[instance].attempt, {}));
        return true;
    }

    // An autoscaler sees every change. Charts need only samples, which keep the trace short.
    void recordGauges() {
        constexpr double kSamplesOfInterval = 25;
        if (!runtime_.scenario().file.autoscaling.rule)
            nextGauges_ = runtime_.now() + Time::fromSeconds(plan_.interval / kSamplesOfInterval);
        for (std::uint32_t i = 0; i < hosts_.size(); ++i) {
            const ServiceNetwork::Occupancy now = network_.occupancyOf(i), before = std::exchange(hosts_[i].recorded, now);
            if (now.waiting != before.waiting) runtime_.gauge(ServiceGauge::waiting, static_cast<double>(now.waiting), nodeOf(i));
            if (now.running == before.running) continue;
            runtime_.gauge(ServiceGauge::running, static_cast<double>(now.running), nodeOf(i));
            runtime_.gauge(ServiceGauge::utilisation, static_cast<double>(now.running) / plan_.requestsPerReplica, nodeOf(i));
            if (lives(i) && hosts_[i].isReady && (now.running == 0 || before.running == 0))
                runtime_.enter(hosts_[i].attempt, now.running > 0 ? AttemptPhase::computing : AttemptPhase::waiting);
        }
        if (std::exchange(held_, network_.heldRequests()) != network_.heldRequests())
            runtime_.gauge(ServiceGauge::held, static_cast<double>(held_));
    }

    // Abandoned work that is left concerns nobody.
    void finish() {
        recordGauges();
        for (std::uint32_t i = 0; i < hosts_.size(); ++i) {
            if (lives(i) && !runtime_.nodes().isSilent(nodeOf(i))) runtime_.commit(hosts_[i].attempt);
            if (!runtime_.isCommitted(TaskId(i))) runtime_.drop(TaskId(i), Reason::notNeeded);
        }
        runtime_.job(0, StageChange::completed);
        runtime_.finish();
    }

    SystemRuntime& runtime_;
    const ServicePlan& plan_;
    ServiceNetwork network_;
    std::vector<Host> hosts_;                // by instance of the first tier
    std::vector<std::uint32_t> instanceOn_;  // by node
    std::vector<std::uint32_t> draining_;
    Time alarm_ = Time::never();  // of the latest timer
    Time nextGauges_;
    std::uint64_t speedChanges_ = 0;
    std::size_t held_ = 0, startsInVain_ = 0;
    bool isWarm_ = true;  // the instances that are up when the run begins are ready
};

}  // namespace

std::unique_ptr<SystemDriver> makeServiceDriver(SystemRuntime& runtime) { return std::make_unique<ServiceDriver>(runtime); }

}  // namespace loom
