// One replica in a run: its workers load the weights, and then take the steps that its scheduler batches.
#pragma once

#include "core/features/serving/system/serving_messages.h"
#include "core/features/serving/system/serving_plan.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// Continuations refer to the object, so it must not move. Its arguments must outlive it.
class ReplicaServer {
public:
    class Owner {
    public:
        virtual ~Owner() = default;
        // Asks for advance() at the end of this instant.
        virtual void wake(ReplicaServer& server) = 0;
        // The replica has done its part of the request.
        virtual void completed(ReplicaServer& server, std::uint32_t request) = 0;
    };

    ReplicaServer(SystemRuntime& runtime, const ServingPlan& plan, std::uint32_t index, Owner& owner);

    [[nodiscard]] std::uint32_t index() const { return index_; }
    [[nodiscard]] NodeId node() const { return nodes_.front(); }
    [[nodiscard]] const Replica& scheduler() const { return scheduler_; }
    [[nodiscard]] bool isServing() const { return state_ == State::serving; }
    // A replica that has crashed takes requests until the crash is noticed.
    [[nodiscard]] bool takesRequests() const { return isServing() && !isDraining_; }
    // Counts its shutdowns, so that a transfer can tell whether its end is still the same.
    [[nodiscard]] std::uint32_t life() const { return life_; }
    // These two include the requests whose KV cache is in transit.
    [[nodiscard]] std::size_t ongoingRequests() const { return scheduler_.running() + scheduler_.waiting() + transfers_; }
    [[nodiscard]] std::uint64_t outstandingTokens() const { return scheduler_.outstandingTokens() + transferTokens_; }

    // Follows a change of its nodes, and returns whether the replica starts. A `warm` one has its weights already.
    bool review(bool warm);
    void add(const ReplicaRequest& request);
    // `tokens` is the work that the replica gets with the transfer.
    void beginTransfer(std::uint32_t tokens);
    void endTransfer(std::uint32_t tokens);
    // Begins the next step if one is due.
    void advance();
    // Stops all workers, and returns the requests that the replica had.
    std::vector<ReplicaRequest> fail(Reason reason);
    // Ends the workers' tasks when all requests are done.
    void finish();

private:
    enum class State : std::uint8_t { off, loading, serving };
    // Steps that have ended and are not recorded yet.
    struct PendingSteps {
        Time begin = {}, end = {};
        double firstSeconds = 0;
        std::uint32_t count = 0;
        StepLoad load = {};
        std::uint64_t blocks = 0;  // in use during the last
    };

    void start(bool warm);
    void serve();
    void beginStep();
    void endStep();
    void recordSteps();
    void recordEvents();
    void recordGauge(ServingGauge gauge, double value);
    void recordGauges();
    void enter(AttemptPhase phase);
    std::vector<ReplicaRequest> shutDown(Reason reason, bool commits);
    [[nodiscard]] bool isResponsive() const;

    SystemRuntime& runtime_;
    const ServingPlan& plan_;
    std::uint32_t index_;
    const std::vector<NodeId>& nodes_;
    Owner& owner_;
    bool hasFailurePlan_;
    Replica scheduler_;
    State state_ = State::off;
    bool isDraining_ = false;
    std::vector<AttemptId> workers_;  // empty while it is off
    std::size_t awaitedWorkers_ = 0;
    std::uint32_t life_ = 0, transfers_ = 0;
    std::uint64_t transferTokens_ = 0;
    Ticket timer_;  // ends the loading, or the wait for a full batch
    Time stepBegin_;
    StepLoad load_;
    PendingSteps pending_;
    std::array<double, static_cast<std::size_t>(ServingGauge::utilisation) + 1> gauges_{};  // as last recorded
};

}  // namespace loom
