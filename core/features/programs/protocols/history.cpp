#include "core/features/programs/protocols/history.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

namespace {

// The last of these records before the moment, or Record::kNone.
std::uint32_t lastBefore(std::span<const std::uint32_t> records, std::size_t moment) {
    const auto next = ranges::lower_bound(records, moment);
    return next == records.begin() ? Record::kNone : *std::prev(next);
}

}  // namespace

bool ProcessHistory::update(std::size_t records) {
    // Record indices have 32 bits here, so the rest of a longer trace is ignored.
    const std::size_t size = std::min<std::size_t>(trace_->size(), Record::kNone);
    const std::size_t end = size - read_ > records ? read_ + records : size;
    for (; read_ < end; ++read_) {
        const Record& record = (*trace_)[read_];
        if (record.kind < RecordKind::processUp || record.kind > RecordKind::itemSet || record.subject >= turns_.size()) continue;
        const auto number = static_cast<std::uint32_t>(read_);
        if (record.kind == RecordKind::itemSet)
            addStep(number);
        else if (record.kind == RecordKind::valueSet)
            values_[keyOf(record.process(), record.extra)].push_back(number);
        else
            turns_[record.subject].push_back(number);
    }
    return end < size;
}

void ProcessHistory::addStep(std::uint32_t record) {
    const Record& set = (*trace_)[record];
    Steps& steps = lists_[keyOf(set.process(), set.extra)];
    Step step{record};
    step.before = step.far = itemBelow(steps, headAfter(steps, steps.size()), set.a);
    if (step.before != Record::kNone) {
        const std::uint32_t far = steps[step.before].far;
        const std::uint32_t farther = far == Record::kNone ? Record::kNone : steps[far].far;
        // Two jumps of the same width become one.
        if (farther != Record::kNone &&
            indexOf(steps, step.before) - indexOf(steps, far) == indexOf(steps, far) - indexOf(steps, farther))
            step.far = farther;
    }
    steps.push_back(step);
}

std::uint32_t ProcessHistory::headAfter(const Steps& steps, std::size_t count) const {
    if (count == 0) return Record::kNone;
    return cuts(steps[count - 1]) ? steps[count - 1].before : static_cast<std::uint32_t>(count - 1);
}

std::uint32_t ProcessHistory::itemBelow(const Steps& steps, std::uint32_t step, std::uint64_t end) const {
    while (step != Record::kNone && indexOf(steps, step) >= end) {
        const std::uint32_t far = steps[step].far;
        step = far != Record::kNone && indexOf(steps, far) >= end ? far : steps[step].before;
    }
    return step;
}

ProcessHistory::State ProcessHistory::stateOf(std::uint32_t turn) const {
    const Record& record = (*trace_)[turn];
    State state;
    state.up = record.kind != RecordKind::processDown;
    state.since = record.time;
    state.turn = turn;
    if (record.kind == RecordKind::stateEntered) {
        state.state = record.a;
        state.detail = record.b;
    }
    return state;
}

ProcessHistory::State ProcessHistory::stateAt(ProcessId process, std::size_t moment) const {
    const std::uint32_t turn = lastBefore(turns_[process.index()], moment);
    return turn == Record::kNone ? State{} : stateOf(turn);
}

std::span<const std::uint32_t> ProcessHistory::changes(ProcessId process, std::uint16_t value) const {
    const auto found = values_.find(keyOf(process, value));
    return found == values_.end() ? std::span<const std::uint32_t>() : found->second;
}

std::optional<std::uint64_t> ProcessHistory::valueAt(ProcessId process, std::uint16_t value, std::size_t moment) const {
    const std::uint32_t record = lastBefore(changes(process, value), moment);
    if (record == Record::kNone) return std::nullopt;
    return valueOf((*trace_)[record]);
}

const ProcessHistory::Steps& ProcessHistory::stepsOf(ProcessId process, std::uint16_t list) const {
    static const Steps none;
    const auto found = lists_.find(keyOf(process, list));
    return found == lists_.end() ? none : found->second;
}

std::uint32_t ProcessHistory::headAt(const Steps& steps, std::size_t moment) const {
    const auto next =
        ranges::lower_bound(steps, moment, [](const Step& step, std::size_t before) { return step.record < before; });
    return headAfter(steps, static_cast<std::size_t>(next - steps.begin()));
}

std::uint64_t ProcessHistory::lengthAt(ProcessId process, std::uint16_t list, std::size_t moment) const {
    const Steps& steps = stepsOf(process, list);
    const std::uint32_t head = headAt(steps, moment);
    return head == Record::kNone ? 0 : indexOf(steps, head) + std::uint64_t{1};
}

std::vector<ProcessHistory::Item> ProcessHistory::itemsAt(ProcessId process, std::uint16_t list, std::size_t moment,
                                                          std::uint64_t first, std::uint64_t end) const {
    std::vector<Item> items;
    const Steps& steps = stepsOf(process, list);
    std::uint32_t step = itemBelow(steps, headAt(steps, moment), end);
    for (; step != Record::kNone && indexOf(steps, step) >= first; step = steps[step].before) {
        const Record& record = (*trace_)[steps[step].record];
        items.push_back({record.a, record.b, steps[step].record});
    }
    std::reverse(items.begin(), items.end());
    return items;
}

}  // namespace loom
