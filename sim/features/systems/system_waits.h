// The flows, timers and computes that a system waits for, each with its continuation.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "core/results/trace/metrics/totals.h"
#include "core/systems/system_records.h"
#include "sim/features/systems/system_driver.h"
#include "sim/loop/logic.h"
#include "sim/loop/slot_list.h"

namespace loom {

// Bytes that move between two nodes, or with `from` equal to `to` on the disk of one. A node without a disk is as fast as its
// memory.
struct FlowOrder {
    FlowPurpose purpose = FlowPurpose::shuffle;
    NodeId from, to;
    double bytes = 0;
    FlowDisks disks = FlowDisks::none;
    AttemptId attempt = {};     // owns the flow and cancels it on ending; none() for the driver's own
    std::uint16_t streams = 1;  // equal flows that it stands for; `bytes` and `maxRate` are of all together
    double maxRate = 0;         // B/s; 0 means no limit
    Time delay = Time::zero();  // time before it begins to move
    DataId data = {};           // a whole object of the graph: recorded as a transfer, without `purpose`
    TaskId receiver = {};       // set for a message between ranks
};

// Names a flow or a timer until its continuation is called or it is cancelled; after that it names nothing.
struct Ticket {
    std::uint32_t slot = 0;
    std::uint64_t serial = 0;  // 0: nothing
};

// A flow that a cut link or a partition has ended, or that has no route.
struct CutFlow {
    NodeId from, to;
    Reason reason = Reason::none;
};

struct SystemWait {
    enum class Kind : std::uint8_t { none, attempt, flow, transfer, timer };
    Kind kind = Kind::none;
    bool underWay = false;  // the world has not reported its end yet
    Reason reason = Reason::none;
    std::uint64_t serial = 0;
    AttemptId attempt = {};
    Function<void()> then = {};
    Function<void(Reason)> flowThen = {};
    NodeId from = {}, to = {};
    double bytes = 0;
};

// The slot of a wait is the number of its activity or timer in the world.
class SystemWaits : private SlotList<SystemWait> {
public:
    explicit SystemWaits(bool ofRanks) : ofRanks_(ofRanks) {}

    using SlotList::operator[], SlotList::recycle, SlotList::size, SlotList::take;
    [[nodiscard]] bool names(Ticket ticket) const { return ticket.serial != 0 && (*this)[ticket.slot].serial == ticket.serial; }
    [[nodiscard]] std::uint64_t lastSerial() const { return serial_; }

    Ticket open(SystemWait wait);
    // The flow counts for `task`, which may be none().
    Ticket beginFlow(const FlowOrder& order, TaskId task, Function<void(Reason)> then, Context& context);
    Ticket setTimer(Timer timer, AttemptId attempt, Function<void()> then, Context& context);
    // Ignores attempts and expired tickets.
    void cancel(Ticket ticket, Context& context);
    // Records the end. The wait keeps its slot until it is taken.
    void end(std::uint32_t slot, Reason reason, Context& context);

    // The flows cut since the last call. They are kept only for plans of ranks.
    std::vector<CutFlow> takeCutFlows() { return std::exchange(cutFlows_, {}); }
    // Adds the flows between two nodes, which the trace does not record as transfers.
    void addFlowsTo(RunTotals& totals) const;

private:
    bool ofRanks_;
    std::uint64_t serial_ = 0, flows_ = 0;
    double flowBytes_ = 0;
    std::vector<CutFlow> cutFlows_;
};

}  // namespace loom
