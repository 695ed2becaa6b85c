// The invariants of a gang, for the checker.
#pragma once

#include <cstdint>

#include "core/features/dataflow/model/shuffle_rules.h"
#include "core/features/ranks/gang/gang_plan.h"

namespace loom {

// Beside those of flows:
// - "gang": it runs only with all its ranks, or the least of an elastic one, and no rank works while it is stopped;
// - "save point": it goes on from the last whole one, and none is whole before it has been begun;
// - "steps": repeated ones follow a simulated one, and a finished run has done all.
// A system's own rules derive from it and call read(). Refers to the plan.
class GangRules : public ShuffleRules {
public:
    explicit GangRules(const GangPlan& plan) : ShuffleRules(plan, {}), gang_(plan) {}
    void read(std::size_t index, const Record& record) override;

private:
    void hearRule(const Record& record);

    const GangPlan& gang_;
    double begunSave_ = 0, wholeSave_ = 0, progress_ = 0;
    std::uint32_t placed_ = 0;
    bool running_ = false, sampled_ = false, anySurvived_ = false;
};

}  // namespace loom
