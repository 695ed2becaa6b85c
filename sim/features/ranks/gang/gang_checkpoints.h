// The checkpoints of a gang: when one is due, how long it blocks, and when it is complete.
#pragma once

#include <cstdint>
#include <deque>

#include "sim/features/ranks/gang/gang_placement.h"

namespace loom {

// Its arguments must outlive it.
class GangCheckpoints {
public:
    GangCheckpoints(SystemRuntime& runtime, const GangPlan& plan, GangPlacement& placement);

    // The position of the last complete checkpoint.
    [[nodiscard]] std::uint64_t whole() const { return whole_; }
    // The total time for which checkpoints have blocked the ranks.
    [[nodiscard]] Time blocked() const { return blocked_; }
    // When the next checkpoint is due; never() if checkpoints go by steps, or none is written.
    [[nodiscard]] Time dueAt() const;
    [[nodiscard]] bool isDue(std::uint64_t position) const;
    // Makes a checkpoint due now because a node has notice, unless the job writes none.
    void hurry() { hurried_ = settings_.saveRule != GangSaveRule::none; }

    void resume() { since_ = runtime_.now(); }
    // With `marks` the ranks enter the phase `saving`.
    void save(std::uint64_t position, bool marks, SystemRuntime::Then then);
    void saveBeside(std::uint64_t position);
    // Discards the checkpoints that are not complete.
    void halt();

private:
    void begin(std::uint64_t position, Time blocks);
    void handOver(std::uint64_t position, Time behind);
    void complete(std::uint64_t position);

    SystemRuntime& runtime_;
    const GangSettings& settings_;
    GangPlacement& placement_;
    Time interval_;
    Time since_, blocked_, storeFreeAt_;
    std::uint64_t whole_ = 0, begun_ = 0;
    bool hurried_ = false;
    Ticket blocking_;
    std::deque<Ticket> behind_;
};

}  // namespace loom
