// The checker's rules for nodes that are ordered, cordoned and released.
#pragma once

#include "core/results/trace/checker/checker_part.h"

namespace loom {

class ScalingRules final : public RuleFold, CheckerPart {
public:
    explicit ScalingRules(CheckerState& state);
    void read(std::size_t index, const Record& record) override;

private:
    void checkStep(const Record& record);
    void checkStart(const Record& record);

    struct ScaledNode {
        bool off = false;                // down, and must be ordered before it comes up
        Time orderedAt = Time::never();  // set while it starts
    };
    std::vector<ScaledNode> scaled_;
    std::vector<Time> startups_;  // by node; empty without an autoscaler
    std::uint32_t maxNodes_ = 0;  // the autoscaler's limit
};

}  // namespace loom
