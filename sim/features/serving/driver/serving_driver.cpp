// The clients and the front end of a serving fleet: requests arrive, are routed, move from prefill to decode replicas (Patel et
// al., "Splitwise", ISCA 2024), and are retried when their replica fails.
#include <cassert>
#include <deque>
#include <utility>

#include "core/base/ranges.h"
#include "sim/features/serving/driver/request_router.h"
#include "sim/features/serving/driver/serving_driver.h"

namespace loom {

namespace {

// Steps begin only in schedule(), after routing, so that a batch sees all requests of its instant.
class ServingDriver final : public SystemDriver, ReplicaServer::Owner {
public:
    explicit ServingDriver(SystemRuntime& runtime)
        : runtime_(runtime),
          plan_(static_cast<const ServingPlan&>(runtime.plan())),
          job_(*plan_.job),
          settings_(plan_.settings),
          servers_(makeServers()),
          router_(settings_, std::span(servers_).first(plan_.onlyPrefills(0) ? settings_.prefillReplicas : servers_.size()),
                  runtime.stream(0)),
          decodeRouter_(settings_, std::span(servers_).subspan(settings_.prefillReplicas), runtime.stream(1)),
          requests_(job_.requests.size()),
          wasServing_(servers_.size()) {}

    void start() override { runtime_.job(0, StageChange::submitted); }
    void nodeLost(NodeId /*node*/, Reason /*reason*/) override {}
    void nodeJoined(NodeId /*node*/) override {}
    void diskLost(NodeId /*node*/) override {}
    [[nodiscard]] Time expiry() const override { return Time::fromSeconds(settings_.timeout); }
    [[nodiscard]] Message waitsFor() const override {
        return Message("no replica can answer the remaining requests (%1)", {requests_.size() - ended_});
    }

    void attemptFailed(AttemptId attempt, Reason reason) override {
        ReplicaServer& server = servers_[plan_.replicaOn(runtime_.facts(attempt).node.value)];
        for (const ReplicaRequest& request : server.fail(reason)) {
            requests_[request.id].generated = request.generated;
            retry(request.id, server);
        }
    }

    void schedule() override {
        for (const NodeId node : runtime_.takeChangedNodes())
            if (const std::uint32_t replica = plan_.replicaOn(node.value); replica != Record::kNone)
                startsInVain_ += servers_[replica].review(isWarm_) && sent_ > ended_ ? 1 : 0;
        isWarm_ = false;
        if (startsInVain_ > kMaxStartsInVain * servers_.size())
            return runtime_.fail(Message("replicas have started %1 times without answering a request", {startsInVain_}));
        routePrefilled();
        send();
        route();
        advanceServers();
        if (ended_ < requests_.size()) return;
        for (ReplicaServer& server : servers_) server.finish();
        runtime_.job(0, StageChange::completed);
        runtime_.finish();
    }

private:
    static constexpr std::size_t kMaxStartsInVain = 200;  // for each replica

    struct RequestState {
        std::uint32_t generated = 0;  // output tokens that the client had when the request last left a replica
        std::uint32_t retries = 0;
    };
    // One end of the transfer of a KV cache.
    struct Endpoint {
        ReplicaServer* server = nullptr;
        std::uint32_t life = 0;
        [[nodiscard]] bool isThere() const { return server->life() == life; }
    };
    struct KvTransfer {
        std::uint32_t request = 0;
        Endpoint from, to = {};
        std::size_t flows = 0;
        bool isBroken = false;
    };

    std::vector<ReplicaServer> makeServers() {
        std::vector<ReplicaServer> servers;
        servers.reserve(plan_.replicas.size());
        for (std::uint32_t r = 0; r < plan_.replicas.size(); ++r)
            servers.emplace_back(runtime_, plan_, r, static_cast<Owner&>(*this));
        return servers;
    }

    [[nodiscard]] ReplicaRequest requestOf(std::uint32_t id, bool prefilled) const {
        const ServingRequest& request = job_.requests[id];
        return {id,        request.promptTokens,     request.outputTokens,  requests_[id].generated,
                prefilled, runtime_.now().seconds(), job_.prefixOf(request)};
    }

    void wake(ReplicaServer& server) override {
        if (awake_.empty() || awake_.back() != &server) awake_.push_back(&server);
    }

    void completed(ReplicaServer& server, std::uint32_t request) override {
        if (!plan_.onlyPrefills(server.index())) return end(ServingRule::finished, request, server.node());
        runtime_.because(ServingRule::prefilled, {}, server.node(), {cacheBytesOf(request)}, request);
        server.beginTransfer(0);
        prefilled_.push_back({request, {&server, server.life()}});
    }

    void end(ServingRule rule, std::uint32_t request, NodeId node) {
        runtime_.because(rule, {}, node, {}, request);
        ++ended_;
        assert(ended_ <= sent_);
        startsInVain_ = 0;
    }

    void retry(std::uint32_t request, const ReplicaServer& failed) {
        RequestState& state = requests_[request];
        if (state.retries++ == settings_.retries) return end(ServingRule::abandoned, request, failed.node());
        runtime_.because(ServingRule::retried, {}, failed.node(), {static_cast<double>(state.generated)}, request);
        unrouted_.insert(ranges::lower_bound(unrouted_, request), request);
    }

    void send() {
        while (sent_ < requests_.size() && (job_.concurrency == 0 || sent_ - ended_ < job_.concurrency)) {
            if (const Time due = Time::fromSeconds(job_.requests[sent_].arrival); due > runtime_.now()) {
                if (std::exchange(nextArrival_, due) != due) runtime_.after(due - runtime_.now(), {});
                return;
            }
            const std::uint32_t request = sent_++;
            runtime_.because(ServingRule::arrived, {}, {}, {}, request);
            if (!servers_.front().scheduler().canServe(requestOf(request, false)))
                end(ServingRule::rejected, request, {});
            else if (plan_.setup.requestOverhead > 0)
                runtime_.after(Time::fromSeconds(plan_.setup.requestOverhead), [this, request] { unrouted_.push_back(request); });
            else
                unrouted_.push_back(request);
        }
    }

    ReplicaServer* routeWith(RequestRouter& router, const ReplicaRequest& request) {
        ReplicaServer* server = router.choose(request, runtime_.now());
        if (server != nullptr)
            runtime_.because(ServingRule::routed, {}, server->node(), {static_cast<double>(server->ongoingRequests())},
                             request.id);
        return server;
    }

    void route() {
        for (; !unrouted_.empty(); unrouted_.pop_front()) {
            ReplicaRequest request = requestOf(unrouted_.front(), false);
            ReplicaServer* server = routeWith(router_, request);
            if (server == nullptr) break;
            if (plan_.onlyPrefills(server->index())) request.output = request.generated + 1;
            server->add(request);
        }
        if (const std::size_t count = unrouted_.size() + prefilled_.size(); std::exchange(recordedUnrouted_, count) != count)
            runtime_.gauge(ServingGauge::unrouted, static_cast<double>(count));
    }

    void routePrefilled() {
        for (; !prefilled_.empty(); prefilled_.pop_front()) {
            const KvTransfer& next = prefilled_.front();
            if (!next.from.isThere())
                retry(next.request, *next.from.server);
            else if (ReplicaServer* server = routeWith(decodeRouter_, requestOf(next.request, true)))
                beginTransfer({next.request, next.from, {server, server->life()}, plan_.setup.tensor});
            else
                break;
        }
    }

    [[nodiscard]] double cacheBytesOf(std::uint32_t request) const {
        const std::uint32_t tokens = job_.requests[request].promptTokens + requests_[request].generated;
        return plan_.setup.settings.cache.held(tokens) * plan_.setup.kvBytesPerToken;
    }
    [[nodiscard]] std::uint32_t tokensLeftOf(std::uint32_t request) const {
        return job_.requests[request].outputTokens - requests_[request].generated;
    }

    // Each GPU of one data-parallel rank sends its shard to its counterpart. A broken transfer is noticed after the timeout.
    void beginTransfer(const KvTransfer& order) {
        const auto transfer = std::make_shared<KvTransfer>(order);
        order.to.server->beginTransfer(tokensLeftOf(order.request));
        const std::vector<NodeId>&from = plan_.replicas[order.from.server->index()],
              &to = plan_.replicas[order.to.server->index()];
        const double bytes = cacheBytesOf(order.request) / plan_.setup.tensor;
        const std::size_t first = order.flows * (order.request % plan_.setup.settings.ranks);
        for (std::size_t gpu = first; gpu < first + order.flows; ++gpu)
            runtime_.move({FlowPurpose::activations, from[gpu], to[gpu], bytes}, [this, transfer](Reason reason) {
                transfer->isBroken = transfer->isBroken || reason != Reason::none;
                if (--transfer->flows > 0) return;
                runtime_.after(transfer->isBroken ? expiry() : Time::zero(), [this, transfer] { endTransfer(*transfer); });
            });
    }

    void endTransfer(const KvTransfer& transfer) {
        ReplicaServer& target = *transfer.to.server;
        if (transfer.from.isThere()) transfer.from.server->endTransfer(0);
        if (transfer.to.isThere()) target.endTransfer(tokensLeftOf(transfer.request));
        if (transfer.isBroken || !transfer.to.isThere()) return retry(transfer.request, target);
        runtime_.because(ServingRule::received, {}, target.node(), {}, transfer.request);
        target.add(requestOf(transfer.request, true));
    }

    void advanceServers() {
        const double before = serving_;
        for (ReplicaServer* server : awake_) {
            server->advance();
            serving_ += (server->isServing() ? 1 : 0) - (wasServing_[server->index()] ? 1 : 0);
            wasServing_[server->index()] = server->isServing();
        }
        awake_.clear();
        if (serving_ != before) runtime_.gauge(ServingGauge::replicas, serving_);
    }

    SystemRuntime& runtime_;
    const ServingPlan& plan_;
    const ServingJob& job_;
    const ServingSettings& settings_;
    std::vector<ReplicaServer> servers_;
    RequestRouter router_, decodeRouter_;
    std::vector<RequestState> requests_;
    std::uint32_t sent_ = 0, ended_ = 0;
    Time nextArrival_;                    // a timer is set for it
    std::deque<std::uint32_t> unrouted_;  // ascending, so the oldest goes first
    std::deque<KvTransfer> prefilled_;    // they wait for a decode replica
    std::vector<ReplicaServer*> awake_;
    std::vector<bool> wasServing_;
    double serving_ = 0;
    std::size_t recordedUnrouted_ = 0, startsInVain_ = 0;
    bool isWarm_ = true;  // the replicas that are up when the run begins have their weights
};

}  // namespace

std::unique_ptr<SystemDriver> makeServingDriver(SystemRuntime& runtime) { return std::make_unique<ServingDriver>(runtime); }

}  // namespace loom
