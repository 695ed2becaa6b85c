#include "sim/features/training/real/training_parts.h"

#include <algorithm>
#include <numeric>
#include <optional>
#include <utility>

#include "core/base/packed_fields.h"
#include "sim/features/ranks/real/buffer_collective.h"

namespace loom {

namespace {

constexpr std::uint32_t kTrainingTag = 0;

class TrainingPart : public RankPart {
public:
    TrainingPart(const DataParallelPlan& plan, const Learner& learner, LoggedRank& rank)
        : plan_(plan), learner_(learner), rank_(rank), me_(rank.group().rank()), gradient_(learner.weightCount()) {}

    void reset() override { weights_ = learner_.firstWeights(); }
    [[nodiscard]] std::string outcome() const override {
        Weights weights = weights_;
        return packFields(weights);
    }

protected:
    // A slow worker of the plan burns the time that it would need more.
    void computeGradient(std::uint64_t step) {
        rank_.enter(AttemptPhase::computing);
        const double slowness = plan_.lastingFactors[me_] * plan_.straggling(me_, step);
        const double begun = slowness > 1 ? threadSeconds() : 0;
        std::ranges::fill(gradient_, 0);
        learner_.addGradient(weights_, samplesOfWorker(plan_, me_, step), gradient_);
        if (slowness > 1) burnFor((threadSeconds() - begun) * (slowness - 1), [this] { return rank_.goesOn(); });
    }

    void descend(const Gradient& sum, std::uint64_t samples, double damping = 1) {
        rank_.enter(AttemptPhase::updating);
        Learner::descend(weights_, sum, samples, plan_.job->learning->rate / damping);
    }

    const DataParallelPlan& plan_;
    const Learner& learner_;
    LoggedRank& rank_;
    std::uint32_t me_;
    Weights weights_;
    Gradient gradient_;
};

std::vector<std::uint32_t> allTrainingRanks(std::uint32_t count) {
    std::vector<std::uint32_t> ranks(count);
    std::iota(ranks.begin(), ranks.end(), 0U);
    return ranks;
}

class ReplicaPart final : public TrainingPart {
public:
    ReplicaPart(const DataParallelPlan& plan, const Learner& learner, const Collective& allReduce, LoggedRank& rank)
        : TrainingPart(plan, learner, rank),
          script_(allReduce, allTrainingRanks(plan.workers()), me_),
          staging_(script_.staging) {}

    void run() override {
        train([this] {
            BufferCollective(rank_, script_, gradient_, staging_, {.purpose = FlowPurpose::gradients, .tag = kTrainingTag})
                .await();
        });
    }
    void runByLibrary() override {
        train([this] { rank_.group().libraryAllReduce(gradient_); });
    }

private:
    template <class AllReduce>
    void train(AllReduce allReduce) {
        for (std::uint64_t step = 0; step < plan_.steps && rank_.goesOn(); ++step) {
            computeGradient(step);
            allReduce();
            descend(gradient_, plan_.batch());
            rank_.mark(0);
        }
    }

    CollectiveScript script_;
    std::vector<std::int64_t> staging_;
};

// It is sent weights for each step that it may take, and at last an empty message.
class ServerClientPart final : public TrainingPart {
public:
    using TrainingPart::TrainingPart;

    void run() override {
        const std::uint32_t server = plan_.workers();
        for (std::uint64_t step = 0; rank_.goesOn(); ++step) {
            const std::uint32_t pull = rank_.receive(server, kTrainingTag, std::as_writable_bytes(std::span(weights_)));
            rank_.await(pull);
            if (rank_.event(pull).bytes == 0) return;
            computeGradient(step);
            rank_.await(rank_.send({.purpose = FlowPurpose::gradients, .peer = server, .tag = kTrainingTag},
                                   std::as_bytes(std::span(gradient_))));
        }
    }
    [[nodiscard]] std::string outcome() const override { return {}; }
};

class ServerShardPart final : public TrainingPart {
public:
    using TrainingPart::TrainingPart;

    void reset() override {
        TrainingPart::reset();
        clients_.assign(plan_.workers(), {weights_});
        sum_.assign(gradient_.size(), 0);
        updates_ = pulls_ = 0;
    }

    void run() override {
        for (std::uint64_t pushes = 0; pushes < plan_.steps * plan_.workers() && rank_.goesOn(); ++pushes) {
            grantPulls();
            const std::uint32_t push =
                rank_.receive(ProcessGroup::kAny, kTrainingTag, std::as_writable_bytes(std::span(gradient_)));
            rank_.await(push);
            if (rank_.goesOn()) take(rank_.event(push).peer, (pushes + 1) % plan_.workers() == 0);
        }
        for (std::uint32_t worker = 0; worker < plan_.workers(); ++worker) {
            awaitPull(clients_[worker]);
            rank_.await(rank_.send({.purpose = FlowPurpose::weights, .peer = worker, .tag = kTrainingTag}, {}));
        }
    }

private:
    struct Client {
        Weights weights;  // as they are sent
        std::uint64_t clock = 0, version = 0;
        std::optional<std::uint32_t> pull = {};  // the send, until its gradient has come
    };

    void awaitPull(Client& client) {
        if (client.pull) rank_.await(*std::exchange(client.pull, std::nullopt));
    }

    // Grants no more pulls than the job has gradients, so that none is wasted.
    void grantPulls() {
        const ServerSettings& servers = *plan_.settings.servers;
        const std::uint64_t slack = servers.consistency == Consistency::sync        ? 0
                                    : servers.consistency == Consistency::staleSync ? servers.slack
                                                                                    : plan_.updates();
        const std::uint64_t least = std::ranges::min_element(clients_, {}, &Client::clock)->clock;
        for (std::uint32_t worker = 0; worker < plan_.workers() && pulls_ < plan_.steps * plan_.workers(); ++worker) {
            Client& client = clients_[worker];
            if (client.pull || client.clock - least > slack) continue;
            ++pulls_;
            client.weights = weights_;
            client.version = updates_;
            client.pull = rank_.send({.purpose = FlowPurpose::weights, .peer = worker, .tag = kTrainingTag},
                                     std::as_bytes(std::span(client.weights)));
        }
    }

    void take(std::uint32_t worker, bool endsStep) {
        Client& client = clients_[worker];
        awaitPull(client);
        const std::uint64_t step = client.clock++;
        if (plan_.settings.isSynchronous()) {
            rank_.enter(AttemptPhase::updating);
            addElements(sum_, gradient_);
            if (!endsStep) return;
            descend(sum_, plan_.batch());
            std::ranges::fill(sum_, 0);
        } else {
            descend(gradient_, samplesOfWorker(plan_, worker, step).count,
                    plan_.settings.servers->dampingAt(static_cast<double>(updates_ - client.version), plan_.workers()));
        }
        ++updates_;
        rank_.mark(worker);
    }

    std::vector<Client> clients_;
    Gradient sum_;
    std::uint64_t updates_ = 0, pulls_ = 0;
};

}  // namespace

std::unique_ptr<RankPart> replicaPart(const DataParallelPlan& plan, const Learner& learner, const Collective& allReduce,
                                      LoggedRank& rank) {
    return std::make_unique<ReplicaPart>(plan, learner, allReduce, rank);
}

std::unique_ptr<RankPart> serverOrClientPart(const DataParallelPlan& plan, const Learner& learner, LoggedRank& rank) {
    if (rank.group().rank() < plan.workers()) return std::make_unique<ServerClientPart>(plan, learner, rank);
    return std::make_unique<ServerShardPart>(plan, learner, rank);
}

}  // namespace loom
