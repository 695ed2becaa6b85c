// The server of a federation. Records, the model and the updates that have arrived are on stable storage, and survive crashes.
#include <algorithm>
#include <cassert>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/features/training/federated/federated_plan.h"
#include "sim/features/systems/system_runtime.h"
#include "sim/features/training/training_drivers.h"

namespace loom {

namespace {

// The plan is made before the privacy rules are applied, so the timeout that it derives does not allow for enclaves.
Time federatedTimeout(const FederatedJob& job, const TaskGraph& graph) {
    double slowdown = 1;
    for (const TaskTerms& terms : graph.distinctTerms()) slowdown = std::max(slowdown, terms.slowdown);
    if (!job.derivesTimeout || slowdown == 1) return job.timeout;
    return Time::fromSeconds(std::min(slowdown * job.timeout.seconds(), kMaxJobSeconds / static_cast<double>(job.rounds())));
}

class FederatedDriver final : public SystemDriver {
public:
    explicit FederatedDriver(SystemRuntime& runtime)
        : runtime_(runtime),
          plan_(static_cast<const FederatedPlan&>(runtime.plan())),
          job_(plan_.job),
          timeout_(federatedTimeout(job_, runtime.graph())) {}

    void start() override {
        for (std::uint32_t site = 0; site < job_.sites.size(); ++site) {
            noteRecords(site);
            if (job_.pools) unpooled_.push_back(site);
        }
        if (job_.federation) weights_ = job_.federation->pooled().learner->firstWeights();
        assess(0);
        openRound();
    }

    void schedule() override {
        if (stage_ == Stage::collecting) collect();
        if (runtime_.nodes().isGone(job_.server)) return failWithout(job_.server);
        if (stage_ != Stage::serverReady) return;
        for (const std::uint32_t site : unpooled_) {
            if (runtime_.nodes().isGone(job_.sites[site].node)) return failWithout(job_.sites[site].node);
            if (!runtime_.nodes().isOpen(job_.sites[site].node)) return;
        }
        if (runtime_.fits(plan_.serverTask(round_), job_.server)) beginServer();
    }

    void attemptFailed(AttemptId attempt, Reason reason) override {
        const TaskId task = runtime_.facts(attempt).task;
        if (!plan_.isServerTask(task)) return miss(task, reason);
        const auto failures = static_cast<std::uint16_t>(runtime_.facts(attempt).number + 1);
        if (failures == kMaxServerAttempts || reason == Reason::permanentError)
            return runtime_.fail(Message("the server gives up round %1 after attempt %2", {round_ + 1, failures}));
        runtime_.again(task, reason, failures);
        // Without a pause, a partition would use up all attempts in one instant.
        runtime_.after(unpooled_.empty() ? Time::zero() : timeout_, [this] { readyServer(); });
    }

    void nodeLost(NodeId /*node*/, Reason /*reason*/) override {}
    void nodeJoined(NodeId node) override { restoreRecords(node); }
    void diskLost(NodeId node) override { restoreRecords(node); }
    [[nodiscard]] Time expiry() const override { return timeout_; }
    [[nodiscard]] Message waitsFor() const override {
        return Message("round %1 waits for the server%select{ and the records of all sites|}2", {round_ + 1, unpooled_.empty()});
    }

private:
    enum class Stage : std::uint8_t { collecting, serverReady, serverBusy };
    static constexpr std::uint16_t kMaxServerAttempts = 100;

    [[nodiscard]] double roundNumber() const { return static_cast<double>(round_ + 1); }
    [[nodiscard]] NodeId nodeOf(TaskId task) const { return job_.sites[plan_.siteOf(task)].node; }
    [[nodiscard]] bool hasQuorum() const { return reported_.size() >= job_.quorum(begun_); }

    void failWithout(NodeId node) {
        runtime_.fail(
            Message("training cannot go on without %1, which is down permanently", {runtime_.platform().node(node).name}));
    }

    void noteRecords(std::uint32_t site) {
        runtime_.note({Time::zero(), RecordKind::dataInitial, 0, 0, site, job_.sites[site].node.value});
    }

    void restoreRecords(NodeId node) {
        for (std::uint32_t site = 0; site < job_.sites.size(); ++site)
            if (job_.sites[site].node == node && !runtime_.nodes().isDown(node)) noteRecords(site);
    }

    void openRound() {
        if (job_.pools) return readyServer();
        assert(awaited_.empty() && unstarted_.empty());
        stage_ = Stage::collecting;
        reported_.clear();
        begun_ = 0;
        for (const TaskId task : TaskSpan::consecutive(plan_.serverTask(round_).value - job_.invited, job_.invited)) {
            runtime_.ready(task);
            awaited_.push_back(task);
        }
        unstarted_ = awaited_;
        deadline_ = runtime_.after(timeout_, [this] { closeRound(); });
    }

    // A round without a quorum lasts until its timeout, so that an outage does not use up all rounds at once.
    void collect() {
        if (!runtime_.nodes().isOpen(job_.server)) return;
        for (const TaskId task : std::exchange(unstarted_, {})) {
            if (runtime_.fits(task, nodeOf(task)))
                beginSite(task);
            else
                unstarted_.push_back(task);
        }
        if (hasQuorum() && ranges::all_of(awaited_, [this](TaskId task) { return runtime_.nodes().isLost(nodeOf(task)); }))
            closeRound();
    }

    void beginSite(TaskId task) {
        const LocalSteps steps = job_.stepsOf(round_);
        ++begun_;
        runtime_.because(FederatedRule::invited, task, nodeOf(task),
                         {roundNumber(), static_cast<double>(steps.end - steps.first)});
        runtime_.begin(task, nodeOf(task), [this, task] {
            const AttemptId attempt = runtime_.runningOf(task).front();
            runtime_.enter(attempt, AttemptPhase::receiving);
            send({FlowPurpose::weights, job_.server, nodeOf(task), job_.modelBytes, FlowDisks::none, attempt},
                 [this, attempt] { compute(attempt, [this, attempt] { report(attempt); }); });
        });
    }

    void report(AttemptId attempt) {
        const TaskId task = runtime_.facts(attempt).task;
        FlowOrder order{FlowPurpose::weights, nodeOf(task), job_.server, job_.updateBytes, FlowDisks::none, attempt};
        order.delay = Time::fromSeconds(job_.sites[plan_.siteOf(task)].keyExchange);
        runtime_.enter(attempt, AttemptPhase::sending);
        send(order, [this, attempt, task] {
            runtime_.commit(attempt);
            std::erase(awaited_, task);
            reported_.push_back(plan_.siteOf(task));
        });
    }

    void send(const FlowOrder& order, SystemRuntime::Then arrived) {
        runtime_.move(order, [this, attempt = order.attempt, then = std::move(arrived)](Reason reason) {
            if (reason == Reason::none) return then();
            runtime_.stop(attempt, reason);
            attemptFailed(attempt, reason);
        });
    }

    void compute(AttemptId attempt, SystemRuntime::Then then) {
        const AttemptFacts& facts = runtime_.facts(attempt);
        runtime_.enter(attempt, AttemptPhase::computing);
        runtime_.compute(attempt, trueComputeTime(runtime_.graph(), runtime_.platform(), facts.task, facts.node),
                         std::move(then));
    }

    void miss(TaskId task, Reason reason) {
        std::erase(awaited_, task);
        runtime_.because(FederatedRule::missed, task, nodeOf(task), {roundNumber()});
        runtime_.drop(task, reason);
    }

    void closeRound() {
        runtime_.cancel(deadline_);
        unstarted_.clear();
        for (const TaskId task : std::exchange(awaited_, {})) miss(task, Reason::timedOut);
        runtime_.gauge(FederatedGauge::updates, static_cast<double>(reported_.size()));
        readyServer();
    }

    void readyServer() {
        stage_ = Stage::serverReady;
        runtime_.ready(plan_.serverTask(round_));
    }

    void beginServer() {
        stage_ = Stage::serverBusy;
        runtime_.because(FederatedRule::serverBegins, plan_.serverTask(round_), job_.server, {roundNumber()});
        server_ = runtime_.begin(plan_.serverTask(round_), job_.server, [this] {
            if (unpooled_.empty()) return compute(server_, [this] { endRound(); });
            runtime_.enter(server_, AttemptPhase::fetching);
            for (const std::uint32_t site : unpooled_) fetchRecords(site);
        });
    }

    void fetchRecords(std::uint32_t site) {
        FlowOrder order{FlowPurpose::object,    job_.sites[site].node, job_.server,
                        job_.sites[site].bytes, FlowDisks::none,       server_};
        order.data = DataId(site);
        send(order, [this, site] {
            std::erase(unpooled_, site);
            if (unpooled_.empty()) compute(server_, [this] { endRound(); });
        });
    }

    void endRound() {
        const TaskId task = plan_.serverTask(round_);
        const auto updates = static_cast<double>(reported_.size());
        if (job_.pools || hasQuorum()) {
            if (!job_.pools) runtime_.because(FederatedRule::averaged, task, job_.server, {roundNumber(), updates});
            learn();
        } else {
            ++abandoned_;
            runtime_.because(FederatedRule::abandoned, task, job_.server,
                             {roundNumber(), updates, static_cast<double>(job_.quorum(begun_))});
        }
        runtime_.commit(server_);
        if (++round_ < job_.rounds()) return openRound();
        if (abandoned_ < round_) return runtime_.finish();
        runtime_.fail(Message("no round received enough updates within its timeout of %1",
                              {formatQuantity(timeout_.seconds(), Dimension::time)}));
    }

    // The updates are added in the order of the sites, so that the model does not depend on who was faster.
    void learn() {
        if (!job_.federation) return;
        const Federation& federation = *job_.federation;
        std::sort(reported_.begin(), reported_.end());
        weights_ = job_.pools ? federation.train(federation.pooled(), weights_, job_.onPooledData(job_.stepsOf(round_)))
                              : federation.average(reported_, weights_, job_.stepsOf(round_));
        assess(roundNumber());
    }

    void assess(double rounds) {
        if (!job_.federation) return;
        const auto [loss, accuracy] = job_.federation->pooled().learner->assess(weights_);
        runtime_.because(FederatedRule::assessed, plan_.serverTask(round_), job_.server, {rounds, loss, accuracy.value_or(0)});
        runtime_.gauge(FederatedGauge::accuracy, accuracy.value_or(0));
        runtime_.gauge(FederatedGauge::loss, loss);
    }

    SystemRuntime& runtime_;
    const FederatedPlan& plan_;
    const FederatedJob& job_;
    Time timeout_;
    Weights weights_;
    std::uint64_t round_ = 0, abandoned_ = 0;
    Stage stage_ = Stage::collecting;
    std::vector<TaskId> awaited_;    // the sites' tasks of this round that have not ended
    std::vector<TaskId> unstarted_;  // those of them that have not begun
    std::uint32_t begun_ = 0;
    std::vector<std::uint32_t> reported_;  // sites whose update has arrived in this round
    std::vector<std::uint32_t> unpooled_;  // sites whose records the server still has to fetch
    Ticket deadline_;
    AttemptId server_;
};

}  // namespace

std::unique_ptr<SystemDriver> makeFederatedDriver(SystemRuntime& runtime) { return std::make_unique<FederatedDriver>(runtime); }

}  // namespace loom
