// The faults of a gang beyond those of nodes and links: the interruptions of its parameter, and the errors of tasks.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/function.h"
#include "core/results/faults/attempt_faults.h"
#include "sim/features/ranks/gang/gang_placement.h"

namespace loom {

// Its arguments must outlive it.
class GangFaults {
public:
    using ErrorHandler = Function<void(std::uint32_t rank, Reason reason)>;
    GangFaults(SystemRuntime& runtime, const GangPlan& plan, const GangPlacement& placement, ErrorHandler errs);

    // Servers fail only between resume() and halt().
    void resume();
    void halt() { runtime_.cancel(nextStop_); }
    // The rank begins to work: an error of the failure plan may strike its attempt after a share of the rank's time.
    void expose(std::uint32_t rank);
    // The work is done. Calls `errs` for each attempt that ends with an error.
    void judge();
    [[nodiscard]] bool hasErrors() const { return errors_.has_value(); }

private:
    [[nodiscard]] AttemptFaults::Attempt factsOf(AttemptId attempt) const;
    void strike(std::uint32_t server);

    SystemRuntime& runtime_;
    const GangPlan& plan_;
    const GangPlacement& placement_;
    ErrorHandler errs_;
    std::uint64_t draws_ = 0;
    Ticket nextStop_;
    std::optional<AttemptFaults> errors_;
    std::vector<AttemptId> exposed_, judged_;  // by rank: the last attempt exposed or judged
};

}  // namespace loom
