// Kubernetes' horizontal pod autoscaler, with a node for a replica. After pkg/controller/podautoscaler: GetResourceReplicas of
// replica_calculator.go, and the behaviours of horizontal.go.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <span>
#include <utility>

#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/fleet_view.h"

namespace loom {

struct ReplicaMetric {
    enum class State : std::uint8_t { ready, unready, missing };  // pending replicas are unready; failed ones are left out
    State state = State::ready;
    std::int64_t use = 0;  // per mille of its request
};

struct ReplicaAdvice {
    std::uint32_t replicas = 0;
    std::int64_t use = 0;  // utilisation of the ready replicas, in per cent
};

// `target` is in per cent. Returns nothing if no ready replica has a metric.
std::optional<ReplicaAdvice> hpaReplicas(std::uint32_t current, std::span<const ReplicaMetric> replicas, std::int64_t target,
                                         double tolerance = 0.1);

// Limits the rate of scaling in one direction. A value of 0 disables that policy.
struct HpaRules {
    enum class Select : std::uint8_t { max, min, disabled };  // the policy with the largest or the smallest change
    std::uint32_t pods = 0, percent = 0;
    Time period, window;
    Select select = Select::max;
};

// Applies stabilisation windows and rate policies to a recommendation.
class HpaBehaviour {
public:
    struct Verdict {
        std::uint32_t replicas = 0;
        ScaleLimit limit = ScaleLimit::none;
    };
    // The defaults of autoscaling/v2.
    static constexpr HpaRules kUp{4, 100, Time::fromNanoseconds(15'000'000'000), Time::zero()};
    static constexpr HpaRules kDown{0, 100, kUp.period, Time::fromNanoseconds(300'000'000'000)};

    explicit HpaBehaviour(const HpaRules& up = kUp, const HpaRules& down = kDown) : up_(up), down_(down) {}
    void remember(Time now, std::uint32_t recommended);
    // Remembers the recommendation, and the step as taken.
    Verdict step(Time now, std::uint32_t current, std::uint32_t recommended, std::uint32_t least, std::uint32_t most);

private:
    struct Dated {
        Time at;
        std::int64_t value = 0;
    };
    [[nodiscard]] std::uint32_t stabilised(Time now, std::uint32_t current, std::uint32_t recommended) const;
    [[nodiscard]] std::uint32_t reach(Time now, std::uint32_t current, bool up) const;

    HpaRules up_, down_;
    std::deque<Dated> recommendations_, changes_;
};

class HpaRule final : public Autoscaler {
public:
    HpaRule(std::int64_t target, double tolerance, Time period, HpaBehaviour behaviour)
        : target_(target), tolerance_(tolerance), period_(period), behaviour_(std::move(behaviour)) {}
    ScaleOrder decide(const FleetView& view) override;
    [[nodiscard]] bool needsUse() const override { return true; }

private:
    std::int64_t target_;
    double tolerance_;
    Time period_;
    HpaBehaviour behaviour_;
    std::optional<std::uint32_t> recommended_;  // the previous recommendation
};

}  // namespace loom
