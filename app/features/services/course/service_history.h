// Where the requests of a service are, and how they have fared, as far as its records have been read.
#pragma once

#include <array>
#include <deque>
#include <unordered_map>

#include "app/common/picture/drawing.h"
#include "core/features/services/service_messages.h"
#include "core/features/services/service_plan.h"
#include "core/results/trace/run.h"

namespace loom::picture {

// What a request does. The last two are while it has called a later tier.
enum class RequestState : std::uint8_t { queued, working, blocked, called };
inline constexpr std::array kInksOfRequests{Ink::ready, Ink::running, Ink::failed, Ink::done};

bool isServiceRun(const Run& run);

// The run must outlive it.
class ServiceHistory {
public:
    using Parts = std::array<double, 4>;  // s, by RequestState

    struct Instance {
        std::vector<std::uint32_t> running{};  // requests, by the numbers of their records
        std::size_t waiting = 0;
        bool isUp = true, hasCrashed = false;
        double speed = 1;
    };
    struct Tier {
        std::size_t running = 0, waiting = 0, held = 0;  // `waiting` includes those that are held at the balancer
        double since = 0;                                // s of the last change of `running`
    };
    // What happened within `width` seconds.
    struct Interval {
        double arrived = 0, failed = 0;
        std::vector<float> latencies{};  // s of the answered requests; ascending once the interval is over
        Parts slowest{};
        std::vector<double> busy{};  // worker-seconds by tier
    };
    // A call that has reached an instance.
    struct Delivery {
        double time = 0;  // s
        std::uint32_t instance = 0;
    };

    explicit ServiceHistory(const Run& run);
    void fold(const Record& record);

    [[nodiscard]] RequestState stateOf(std::uint32_t request) const;
    // "waits for 'database'".
    [[nodiscard]] Message titleOf(RequestState state, const Drawing& out) const;
    // The number of intervals that are over at `now`, in s.
    [[nodiscard]] std::size_t intervalsUntil(double now) const;
    // The share of a tier's workers that were busy in the last intervals that are over.
    [[nodiscard]] double busyShare(std::size_t tier, double now) const;
    // The last tier that has no worker to spare and a queue, because its queue also holds the workers of its callers.
    [[nodiscard]] std::optional<std::size_t> bottleneckAt(double now) const;

    const ServicePlan& plan;
    double width = 1;  // s
    std::vector<Instance> instances;
    std::vector<Tier> tiers;
    std::vector<Interval> intervals;
    std::deque<Delivery> deliveries;  // the latest

private:
    struct Request {
        double since = 0;
        Parts parts{};
        int workers = 0, waitingCalls = 0, runningCalls = 0;  // of the first tier; of later ones
        bool hasEnded = false;
    };

    Interval& intervalAt(double time);
    void foldNode(const Record& record);
    void foldCall(ServiceRule rule, std::uint32_t number, std::uint32_t instance, double now);
    void countBusyTime(std::size_t tier, double now);

    std::vector<std::uint32_t> instanceOn_;  // by node
    std::unordered_map<std::uint32_t, Request> requests_;
};

}  // namespace loom::picture
