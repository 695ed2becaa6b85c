// One collective as flows on the real topology.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "core/base/function.h"
#include "core/features/ranks/collectives/collective.h"
#include "core/features/ranks/collectives/collective_group.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// Who takes part: rank r of the collective is tasks[r] on nodes[r]. Made once for all collectives of the same ranks in the same
// places.
struct CollectiveMembers {
    std::vector<TaskId> tasks;
    std::vector<NodeId> nodes;
    NetworkFactors factors;  // the factors of the scenario's network
    CollectiveGroup group;
};
std::shared_ptr<const CollectiveMembers> collectiveMembers(const SystemRuntime& runtime, std::vector<TaskId> tasks,
                                                           std::vector<NodeId> nodes);

// Beyond so many messages a collective is folded, if that saves any: see ScheduleForm.
inline constexpr double kMaxUnfoldedMessages = 20'000;

struct CollectiveOrder {
    Collective collective;  // as chooseCollective() has completed it
    FlowPurpose purpose = FlowPurpose::collective;
    CollectiveCosts costs = {};
    double foldAbove = kMaxUnfoldedMessages;  // 0: always; infinity: never
    // While a rank has yet to enter, a message of fewer bytes moves as soon as its sender is in its step. Any other waits for its
    // receiver too.
    double eagerBelow = 0;
    // May change the bytes, delay and most rate of each flow, which stands for so many messages. May be empty.
    Function<void(FlowOrder&, std::uint32_t messages)> adjust = {};
};

// A rank begins its next step when its sends and receives of the last have arrived and it has reduced them. It spends no work of
// its attempt and enters no phase, so any number may run at once and beside computing. It may be destroyed at any time, also from
// its own continuations: its flows are cancelled, and nothing more is called. The runtime must outlive it.
class CollectiveRun {
public:
    // A flow between these two ranks has broken. It is called once, and the collective is cancelled by then.
    using Broken = Function<void(std::uint32_t sender, std::uint32_t receiver, Reason reason)>;

    CollectiveRun(SystemRuntime& runtime, std::shared_ptr<const CollectiveMembers> members, CollectiveOrder order, Broken broken);
    CollectiveRun(const CollectiveRun&) = delete;
    CollectiveRun& operator=(const CollectiveRun&) = delete;
    ~CollectiveRun();

    // Once for each rank. Its sends are flows of the attempt. `left` is never called from this call, nor once the attempt has
    // ended. Those who need a rank whose attempt has ended wait for ever, unless a flow breaks.
    void enter(std::uint32_t rank, AttemptId attempt, SystemRuntime::Then left);

    [[nodiscard]] std::uint32_t entered() const;
    // Whether all ranks have left. It is already true in the `left` of the last rank.
    [[nodiscard]] bool isOver() const;
    // Whether a flow or timer is in progress, so that the collective advances without another rank entering.
    [[nodiscard]] bool isMoving() const;
    [[nodiscard]] bool isFolded() const;

private:
    class Progress;
    std::shared_ptr<Progress> progress_;
};

}  // namespace loom
