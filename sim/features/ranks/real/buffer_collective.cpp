#include "sim/features/ranks/real/buffer_collective.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

using ScriptMessage = CollectiveScript::Message;

ScriptMessage inElements(const CollectiveMessage& message, std::uint32_t blocks, std::size_t elements) {
    ScriptMessage out{.reduces = message.reduces};
    for (std::uint32_t i = 0; i < message.blocks.count; ++i) {
        const std::uint32_t block = message.blocks.at(i, blocks);
        const std::size_t first = firstOfBlock(elements, block, blocks),
                          count = firstOfBlock(elements, block + 1, blocks) - first;
        if (out.pieces.empty() || out.pieces.back().first + out.pieces.back().count != first) out.pieces.push_back({first, 0});
        out.pieces.back().count += count;
        out.count += count;
    }
    out.staged = out.pieces.size() != 1;
    if (!out.staged) out.at = out.pieces.front().first;
    return out;
}

bool touchesAnother(const ScriptMessage& receive, const CollectiveScript::Step& step) {
    const auto touches = [&](const ScriptMessage& other) {
        return !other.staged && other.at < receive.at + receive.count && receive.at < other.at + other.count;
    };
    return ranges::any_of(step.sends, touches) || ranges::any_of(step.receives, touches);
}

}  // namespace

std::size_t realElementsOf(const Collective& collective, std::uint32_t ranks) {
    if (collective.kind == CollectiveKind::barrier) return 0;
    const std::size_t unit = collective.kind == CollectiveKind::allToAll ? ranks : 1;
    return static_cast<std::size_t>(std::ceil(collective.bytes / static_cast<double>(sizeof(std::int64_t) * unit))) * unit;
}

void addElements(std::span<std::int64_t> sum, std::span<const std::int64_t> more) {
    for (std::size_t i = 0; i < sum.size(); ++i)
        sum[i] = static_cast<std::int64_t>(static_cast<std::uint64_t>(sum[i]) + static_cast<std::uint64_t>(more[i]));
}

CollectiveScript::CollectiveScript(const Collective& collective, const std::vector<std::uint32_t>& members, std::uint32_t place) {
    const CollectiveGroup group(static_cast<std::uint32_t>(members.size()));
    const CollectiveSchedule schedule(collective, group);
    elements = realElementsOf(collective, group.size());
    CollectiveStep planned;
    for (auto k = schedule.next(place, 0, planned); k < schedule.steps(); k = schedule.next(place, k + 1, planned)) {
        Step& step = steps.emplace_back();
        std::size_t staged = 0;
        const auto add = [&](std::vector<Message>& messages, const CollectiveMessage& each) {
            Message message = inElements(each, schedule.blocks(), elements);
            message.peer = members[each.peer];
            if (&messages == &step.receives) message.staged = message.staged || message.reduces || touchesAnother(message, step);
            if (message.staged) message.at = std::exchange(staged, staged + message.count);
            messages.push_back(std::move(message));
        };
        for (const CollectiveMessage& each : planned.sends) add(step.sends, each);
        for (const CollectiveMessage& each : planned.receives) add(step.receives, each);
        staging = std::max(staging, staged);
    }
}

BufferCollective::BufferCollective(LoggedRank& rank, const CollectiveScript& script, std::span<std::int64_t> buffer,
                                   std::span<std::int64_t> staging, RankEvent entry)
    : rank_(rank), script_(script), buffer_(buffer), staging_(staging) {
    entry.kind = RankEvent::Kind::collective;
    event_ = rank.open(entry);
    beginStep();
}

bool BufferCollective::advance() {
    while (step_ < script_.steps.size()) {
        bool done = true;
        for (std::uint32_t i = 0; i < messages_; ++i) done = rank_.isDone(firstMessage_ + i) && done;
        if (!done) return false;
        endStep();
        ++step_;
        beginStep();
    }
    return true;
}

// Sends come first, so that nothing arrives in a block before it is staged.
void BufferCollective::beginStep() {
    if (step_ == script_.steps.size()) return rank_.close(event_);
    const CollectiveScript::Step& step = script_.steps[step_];
    const RankEvent entry = rank_.event(event_);
    std::uint32_t last = 0;
    for (const ScriptMessage& send : step.sends) {
        auto to = placeOf(send).begin();
        if (send.staged)
            for (const auto& [first, count] : send.pieces) to = std::ranges::copy(buffer_.subspan(first, count), to).out;
        last = rank_.send({.purpose = entry.purpose, .peer = send.peer, .tag = entry.tag}, std::as_bytes(placeOf(send)));
    }
    for (const ScriptMessage& receive : step.receives)
        last = rank_.receive(receive.peer, entry.tag, std::as_writable_bytes(placeOf(receive)));
    messages_ = static_cast<std::uint32_t>(step.sends.size() + step.receives.size());
    firstMessage_ = last + 1 - messages_;
}

void BufferCollective::endStep() {
    for (const ScriptMessage& receive : script_.steps[step_].receives) {
        if (!receive.staged) continue;
        std::span<const std::int64_t> arrived = placeOf(receive);
        for (const auto& [first, count] : receive.pieces) {
            if (receive.reduces)
                addElements(buffer_.subspan(first, count), arrived);
            else
                std::ranges::copy(arrived.first(count), buffer_.subspan(first).begin());
            arrived = arrived.subspan(count);
        }
    }
}

}  // namespace loom
