#include "core/features/ranks/mpi/mailbox.h"

namespace loom {

namespace {

constexpr unsigned kAnySourceShape = 1, kAnyTagShape = 2, kEnvelopeShapes = 4;

unsigned shapeOfEnvelope(const Envelope& pattern) {
    return (pattern.source == RankOperation::kAny ? kAnySourceShape : 0) |
           (pattern.tag == RankOperation::kAny ? kAnyTagShape : 0);
}

Envelope envelopeInShape(const Envelope& envelope, unsigned shape) {
    return {envelope.group, (shape & kAnySourceShape) != 0 ? RankOperation::kAny : envelope.source,
            (shape & kAnyTagShape) != 0 ? RankOperation::kAny : envelope.tag};
}

template <class Queue>
auto oldestUnder(Queue& queue, const Envelope& pattern) {
    const auto first = queue.lower_bound({pattern, 0});
    return first != queue.end() && first->first.first == pattern ? first : queue.end();
}

}  // namespace

template <class Visit>
void Mailbox::forEachPattern(const Envelope& envelope, Visit visit) const {
    for (unsigned shape = 0; shape < kEnvelopeShapes; ++shape)
        if ((shapes_ >> shape & 1U) != 0) visit(envelopeInShape(envelope, shape));
}

void Mailbox::allowShapeOf(const Envelope& pattern) {
    const unsigned shape = shapeOfEnvelope(pattern);
    if ((shapes_ >> shape & 1U) != 0) return;
    shapes_ |= 1U << shape;
    Queue more;
    for (const auto& [place, message] : messages_)
        more.try_emplace({envelopeInShape(message.envelope, shape), place.second}, message);
    messages_.merge(more);
}

std::optional<std::uint32_t> Mailbox::offer(const Envelope& envelope, std::uint32_t message) {
    auto oldest = receives_.end();
    forEachPattern(envelope, [&](const Envelope& pattern) {
        const auto found = oldestUnder(receives_, pattern);
        if (found != receives_.end() && (oldest == receives_.end() || found->first.second < oldest->first.second)) oldest = found;
    });
    if (oldest != receives_.end()) return receives_.extract(oldest).mapped().number;
    ++arrivals_;
    forEachPattern(envelope, [&](const Envelope& pattern) {
        messages_.try_emplace({pattern, arrivals_}, Waiting{envelope, message});
    });
    return std::nullopt;
}

std::optional<std::uint32_t> Mailbox::ask(const Envelope& pattern, std::uint32_t receive) {
    allowShapeOf(pattern);
    const auto found = oldestUnder(messages_, pattern);
    if (found == messages_.end()) {
        receives_.try_emplace({pattern, ++arrivals_}, Waiting{pattern, receive});
        return std::nullopt;
    }
    const Waiting message = found->second;
    const std::uint64_t arrival = found->first.second;
    forEachPattern(message.envelope, [&](const Envelope& each) { messages_.erase({each, arrival}); });
    return message.number;
}

std::vector<std::uint32_t> Mailbox::unreceived() const {
    std::map<std::uint64_t, std::uint32_t> byArrival;
    for (const auto& [place, message] : messages_) byArrival[place.second] = message.number;
    std::vector<std::uint32_t> numbers;
    numbers.reserve(byArrival.size());
    for (const auto& [arrival, number] : byArrival) numbers.push_back(number);
    return numbers;
}

}  // namespace loom
