// The rules by which a cluster grows and shrinks, and their registry.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/spec.h"
#include "core/base/wall_time.h"
#include "core/features/scaling/scale_step.h"

namespace loom {

struct FleetView;
struct ScaleOrder;

// An autoscaler is evaluated at multiples of its period, but only after a change or at its own request. It must behave as if it
// had been evaluated in every period.
class Autoscaler {
public:
    virtual ~Autoscaler() = default;
    virtual ScaleOrder decide(const FleetView& view) = 0;
    // The number of nodes at time 0 if the scenario gives none. The minimum still applies.
    [[nodiscard]] virtual std::uint32_t initial() const { return 0; }
    // False if the autoscaler ignores tasks, even one that cannot start on the present nodes.
    [[nodiscard]] virtual bool followsLoad() const { return true; }
    // True if it only helps out the nodes that it does not manage, so that there must be some.
    [[nodiscard]] virtual bool needsPrimary() const { return false; }
    // True if it needs the size or duration of each task, which the requests of a service do not have.
    [[nodiscard]] virtual bool needsTasks() const { return false; }
    // True if it reads FleetNode::use, which changes with time alone and so costs a visit to every node at each evaluation.
    [[nodiscard]] virtual bool needsUse() const { return false; }
};

// The parameters that every rule has.
struct ScalingLimits {
    std::string nodes;
    std::uint32_t least = 0;
    std::optional<std::uint32_t> most, initial;
    Time startup, period;
};

struct AutoscalerSetup {
    ScalingLimits limits;
    std::unique_ptr<Autoscaler> rule;
};

const std::vector<RegistryEntry>& autoscalerRegistry();
// `begins` is what the clock shows at time 0. Errors name the parameter.
Result<AutoscalerSetup> makeAutoscaler(const Spec& spec, WallTime begins = {}, std::uint64_t seed = 1);

}  // namespace loom
