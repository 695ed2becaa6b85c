// The buckets of gradients and weights that the copies of a stage exchange: for each GPU one at a time, in the order of its
// asking.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <tuple>
#include <vector>

#include "core/base/function.h"
#include "sim/features/ranks/collectives/collective_run.h"
#include "sim/features/training/megatron/megatron_conditions.h"

namespace loom {

// Where all GPUs are simulated a bucket is a collective. In a folded plan it is one flow to the next copy, which takes as long as
// the collective's formula on the links as they are. Its arguments must outlive it.
class MegatronBuckets {
public:
    // `arrived` is told the rank of every bucket that is through.
    MegatronBuckets(SystemRuntime& runtime, const MegatronPlan& plan, const Gang& gang, const MegatronConditions& conditions,
                    Function<void(std::uint32_t)> arrived);

    // An all-reduce or a reduce-scatter of gradients, or an all-gather of weights. Returns asked().
    std::uint64_t ask(std::uint32_t rank, CollectiveKind kind);
    [[nodiscard]] std::uint64_t asked(std::uint32_t rank) const { return through(rank) + queues_[slotOf(rank)].kinds.size(); }
    [[nodiscard]] std::uint64_t through(std::uint32_t rank) const { return queues_[slotOf(rank)].through; }
    // Forgets all that is under way, and where the ranks were.
    void reset();

private:
    struct Queue {
        std::deque<CollectiveKind> kinds;  // the first is under way
        std::uint64_t through = 0;
    };

    [[nodiscard]] std::uint32_t slotOf(std::uint32_t rank) const { return plan_.isFolded() ? plan_.stageOf(rank) : rank; }
    [[nodiscard]] double share() const { return 1.0 / plan_.buckets / plan_.shape.chunks; }
    [[nodiscard]] std::vector<std::uint32_t> copiesOf(std::uint32_t rank, bool ofExperts) const;
    void begin(std::uint32_t rank);
    void sendFolded(std::uint32_t rank);
    void join(std::uint32_t rank, bool ofExperts);
    void end(std::uint32_t rank);

    SystemRuntime& runtime_;
    const MegatronPlan& plan_;
    const Gang& gang_;
    const MegatronConditions& conditions_;
    Function<void(std::uint32_t)> arrived_;
    std::vector<Queue> queues_;
    // By the first rank of the group and whether it is one of experts; then by the number of the bucket.
    std::map<std::tuple<std::uint32_t, bool>, std::shared_ptr<const CollectiveMembers>> members_;
    std::map<std::tuple<std::uint32_t, bool, std::uint64_t>, std::unique_ptr<CollectiveRun>> runs_;
};

}  // namespace loom
