// The happens-before relation of a run's messages, and its logical clocks (Lamport, CACM 21(7), 1978).
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/model/record/trace.h"

namespace loom {

// How a message relates to one event.
enum class CausalOrder : std::uint8_t {
    concurrent,      // its sending and the event do not know of each other
    sentBefore,      // its sending is the event or happened before it, but its receipt did not
    receivedBefore,  // its receipt is the event or happened before it, so it may have caused the event
    after,           // the event happened before its sending
};

// The relation of all messages to one event. The clocks tick at every sending and every receipt, and survive a crash.
struct Causality {
    std::vector<CausalOrder> order;  // by message number
    std::uint32_t lamportClock = 0;
    std::vector<std::uint32_t> vectorClock;  // by process

    [[nodiscard]] CausalOrder of(std::size_t message) const {
        return message < order.size() ? order[message] : CausalOrder::concurrent;
    }
    // The numbers of the messages that were received in the event's causal past, ascending.
    [[nodiscard]] std::vector<std::uint32_t> causes() const;
};

struct MessageEvent {
    std::uint32_t process = 0, message = 0;
    bool isReceipt = false;
};

// Relates the messages to the state of `process` after the first `count` events; with none(), to the state of all processes.
// A sending must precede its receipts. Time and memory are linear in the events, whatever the number of processes.
Causality causalityOf(std::span<const MessageEvent> events, std::size_t processes, std::size_t count, ProcessId process);
// The same for a record of a run with programs. A record that belongs to no process stands for all of them.
Causality causalityOf(const Trace& trace, std::size_t processes, std::size_t record);

// The process at which the record happened; none() for a record of something else.
ProcessId processOfRecord(const Record& record);

}  // namespace loom
