// Point-to-point messages: eager and by rendezvous.
#pragma once

#include <cstdint>

#include "sim/features/ranks/gang/gang.h"
#include "sim/features/ranks/mpi/mpi_state.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// Adds the MPI library's overhead to a flow that represents `messages` messages.
void addMpiMessageCosts(const MpiPlan& plan, FlowOrder& order, std::uint32_t messages);

// Messages move while their ranks do other things. Its arguments must outlive it.
class MpiMessages {
public:
    MpiMessages(SystemRuntime& runtime, const Gang& gang, const MpiPlan& plan, MpiState& state)
        : runtime_(runtime), gang_(gang), plan_(plan), state_(state) {}

    void send(std::uint32_t rank, const RankOperation& operation);
    void receive(std::uint32_t rank, const RankOperation& operation);
    // What is left of the overheads of the receives that the rank has waited for; they are all done.
    [[nodiscard]] Time overheadLeft(std::uint32_t rank) const;
    // A message that has broken still counts.
    [[nodiscard]] bool isAnyUnderWay() const { return underWay_ > 0; }
    void halt() { underWay_ = 0; }

private:
    std::uint32_t open(std::uint32_t rank, const RankOperation& operation, RequestStage stage);
    void pair(std::uint32_t send, std::uint32_t receive);
    void move(std::uint32_t send, Time delay);
    void arrive(std::uint32_t send);
    void deliver(std::uint32_t send, std::uint32_t receive);

    SystemRuntime& runtime_;
    const Gang& gang_;
    const MpiPlan& plan_;
    MpiState& state_;
    std::uint64_t underWay_ = 0;
};

}  // namespace loom
