#include "core/model/process/happens_before.h"

#include <algorithm>
#include <cassert>

namespace loom {

namespace {

// Walks backwards. A process joins the past with its last sending that was received there.
void markCausalPast(std::span<const MessageEvent> earlier, std::vector<bool> reached, Causality& result) {
    for (auto event = earlier.rbegin(); event != earlier.rend(); ++event) {
        CausalOrder& order = result.order[event->message];
        if (!event->isReceipt && order == CausalOrder::receivedBefore) reached[event->process] = true;
        if (!reached[event->process]) continue;
        ++result.vectorClock[event->process];
        order = std::max(order, event->isReceipt ? CausalOrder::receivedBefore : CausalOrder::sentBefore);
    }
}

// `own` is the message that the event itself sends, or Record::kNone.
void markCausalFuture(std::span<const MessageEvent> later, std::vector<bool> reached, std::uint32_t own, Causality& result) {
    for (const MessageEvent& event : later) {
        CausalOrder& order = result.order[event.message];
        if (event.isReceipt && (order == CausalOrder::after || event.message == own)) reached[event.process] = true;
        if (!event.isReceipt && reached[event.process]) order = CausalOrder::after;
    }
}

}  // namespace

std::vector<std::uint32_t> Causality::causes() const {
    std::vector<std::uint32_t> numbers;
    for (std::uint32_t number = 0; number < order.size(); ++number)
        if (order[number] == CausalOrder::receivedBefore) numbers.push_back(number);
    return numbers;
}

Causality causalityOf(std::span<const MessageEvent> events, std::size_t processes, std::size_t count, ProcessId process) {
    assert(count <= events.size() && (!process.valid() || process.index() < processes));
    std::size_t messages = 0;
    for (const MessageEvent& event : events) messages = std::max(messages, event.message + std::size_t{1});
    Causality result{std::vector<CausalOrder>(messages), 0, std::vector<std::uint32_t>(processes)};
    std::vector<bool> origin(processes, !process.valid());
    if (process.valid()) origin[process.index()] = true;

    std::vector<std::uint32_t> clocks(processes), stamps(messages);
    for (const MessageEvent& event : events.first(count)) {
        std::uint32_t& clock = clocks[event.process];
        clock = std::max(clock, stamps[event.message]) + 1;
        if (!event.isReceipt) stamps[event.message] = clock;
        if (origin[event.process]) result.lamportClock = std::max(result.lamportClock, clock);
    }
    markCausalPast(events.first(count), origin, result);
    const bool sends = count > 0 && !events[count - 1].isReceipt && events[count - 1].process == process.value;
    markCausalFuture(events.subspan(count), origin, sends ? events[count - 1].message : Record::kNone, result);
    return result;
}

ProcessId processOfRecord(const Record& record) {
    if (record.kind == RecordKind::messageSent || record.kind == RecordKind::messageLost) return ProcessId(record.a);
    if (record.kind == RecordKind::messageArrived) return ProcessId(record.b);
    return record.kind >= RecordKind::processUp && record.kind <= RecordKind::itemSet ? record.process() : ProcessId::none();
}

Causality causalityOf(const Trace& trace, std::size_t processes, std::size_t record) {
    std::vector<MessageEvent> events;
    std::size_t count = 0;
    const std::size_t size = trace.size();
    for (std::size_t index = 0; index < size; ++index) {
        const Record& each = trace[index];
        if (each.kind != RecordKind::messageSent && each.kind != RecordKind::messageArrived) continue;
        // An input has no sender, and only a damaged file has more messages than records.
        const ProcessId process = processOfRecord(each);
        if (process.index() >= processes || each.subject >= size) continue;
        events.push_back({process.value, each.subject, each.kind == RecordKind::messageArrived});
        if (index <= record) count = events.size();
    }
    const ProcessId process = record < size ? processOfRecord(trace[record]) : ProcessId::none();
    return causalityOf(events, processes, count, process.index() < processes ? process : ProcessId::none());
}

}  // namespace loom
