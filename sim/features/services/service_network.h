// The requests of a service on their way through its tiers: balancers, queues, workers, timeouts and retries.
#pragma once

#include <array>
#include <deque>
#include <queue>
#include <tuple>

#include "core/features/services/service_messages.h"
#include "core/features/services/service_plan.h"
#include "sim/features/services/processor_sharing.h"
#include "sim/features/services/script_balancer.h"
#include "sim/features/services/service_load.h"
#include "sim/features/systems/balancer.h"
#include "sim/logic/coordinator/recovery/retry_gate.h"

namespace loom {

class SystemRuntime;

// It keeps its own events, so that a timeout which never comes costs no timer. The instances of the first tier begin closed.
class ServiceNetwork {
public:
    struct Occupancy {
        std::size_t running = 0, waiting = 0;
    };

    // The runtime must outlive it.
    explicit ServiceNetwork(SystemRuntime& runtime);

    // Handles all that is due by the runtime's time.
    void advance();
    // When advance() has something to do again; Time::never() if it waits for an instance.
    [[nodiscard]] Time nextEvent();
    [[nodiscard]] std::size_t openRequests() const { return sent_ - ended_; }
    [[nodiscard]] std::size_t endedRequests() const { return ended_; }
    [[nodiscard]] bool isDone() const { return openRequests() == 0 && senders_ == 0; }

    // Empty unless the script of the balancer has failed, which must end the run.
    [[nodiscard]] const Message& scriptError() const { return scriptError_; }

    // The rest is about the instances of the first tier.
    // Whether the balancer sends requests there. Opening also ends a crash.
    void setOpen(std::size_t instance, bool isOpen);
    void setSpeed(std::size_t instance, double speed);
    // Its calls fail, and so do those that the balancer still sends there.
    void crash(std::size_t instance);
    [[nodiscard]] Occupancy occupancyOf(std::size_t instance) const {
        return {instances_[instance].running, instances_[instance].queue.size()};
    }
    [[nodiscard]] std::size_t heldRequests() const { return tiers_.front().held.size(); }

private:
    static constexpr std::uint32_t kNone = UINT32_MAX;

    // Names a call until it ends.
    struct CallRef {
        std::uint32_t slot = kNone, life = 0;
    };
    // What a caller asks of a tier, in all attempts.
    struct Errand {
        std::uint64_t row = 0, branch = 0;  // see ServiceLoad
        std::uint32_t request = 0, user = ServiceLoad::kNoUser, tier = 0;
        CallRef caller{};  // none for a client
        std::uint16_t failures = 0;
    };
    // One attempt of an errand.
    struct Call : Errand {
        std::uint32_t life = 0, instance = kNone;
        std::uint32_t step = 0, awaited = 0;  // the next step of its tier, and the calls of the last that are under way
        Time deadline = Time::never();
        bool hasWorker = false, hasFailed = false, isAbandoned = false;
    };
    struct Instance {
        std::array<ProcessorSharing, 2> work;     // of the steps that wait, and of those that compute
        std::array<std::uint32_t, 2> versions{};  // of their events
        std::deque<std::uint32_t> queue{};
        std::size_t running = 0;
        bool hasCrashed = false;
        double speed = 1;
    };
    struct Tier {
        Balancer balancer;
        RetryPolicy retry;
        std::vector<std::size_t> open{};  // instances, ascending
        std::deque<std::uint32_t> held{};
    };
    struct Event {
        enum class Kind : std::uint8_t { request, attempt, timeout, waited, computed };
        Time at;
        std::uint64_t order = 0;
        Kind kind = Kind::request;
        CallRef subject{};  // for the last two kinds an instance, and the version of its work
        bool operator>(const Event& other) const { return std::tie(at, order) > std::tie(other.at, other.order); }
    };

    void note(ServiceRule rule, const Call& call, std::size_t instance);
    void post(Time at, Event::Kind kind, CallRef subject);
    [[nodiscard]] bool isVoid(const Event& event) const;
    void handle(const Event& event);

    CallRef open(const Errand& errand);
    void close(std::uint32_t slot);
    void expect(const std::optional<ServiceLoad::Sending>& sending);
    void attempt(CallRef call);
    void route(std::uint32_t slot);
    [[nodiscard]] std::optional<std::size_t> chooseInstance(std::uint32_t number);
    [[nodiscard]] std::size_t askScript(Balancer::Servers servers);
    void deliver(std::uint32_t slot, std::size_t number);
    void forwardHeld(std::uint32_t number);
    void admit(std::uint32_t slot, ServiceRule rule);
    void takeStep(std::uint32_t slot);
    void workOnThread(std::uint32_t slot, double seconds, bool computes);
    void postWork(std::size_t number, bool computes);
    void leave(std::uint32_t slot);
    void end(std::uint32_t slot, bool hasSucceeded);
    void report(Errand errand, bool hasSucceeded);

    SystemRuntime& runtime_;
    const ServicePlan& plan_;
    const ServiceJob& job_;
    ServiceLoad load_;
    std::vector<Tier> tiers_;
    std::vector<Instance> instances_;
    std::vector<Call> calls_;  // by slot; it may move whenever a call opens
    std::vector<std::uint32_t> freeSlots_;
    std::priority_queue<Event, std::vector<Event>, std::greater<>> events_;
    std::uint64_t posted_ = 0;
    std::uint32_t sent_ = 0, ended_ = 0;
    std::size_t senders_ = 0;  // requests that are posted and have not arrived
    std::vector<std::size_t> candidates_;
    std::unique_ptr<ScriptBalancer> script_;  // null without one
    Message scriptError_;
};

}  // namespace loom
