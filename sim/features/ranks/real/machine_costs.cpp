#include "sim/features/ranks/real/machine_costs.h"

#include "sim/features/ranks/real/buffer_collective.h"

namespace loom {

namespace {

// Below, the difference to an empty message is lost in the noise; above, no cache holds it anyway.
constexpr double kLeastPingBytes = 1024, kMaxPingBytes = 64e6;
constexpr std::uint32_t kPingTag = 0, kLastPingTag = 1;

// Each sends back what it has received, so that the bytes come from the other core's cache, as they do in a job.
void echoPings(ProcessGroup& group, std::span<std::byte> buffer) {
    for (bool warm = false; !group.abandoned(); warm = true) {
        const Postmark ping =
            group.wait(group.startReceive(0, ProcessGroup::kAny, buffer), warm ? Patience::spin : Patience::sleep);
        if (ping.tag == kLastPingTag) return;
        group.wait(group.startSend(0, kPingTag, buffer.first(ping.bytes), false), Patience::spin);
    }
}

double oneWaySeconds(ProcessGroup& group, std::span<std::byte> message) {
    const std::uint32_t partner = group.size() - 1;
    return medianOfTrials([&] {
        const double begun = steadySeconds();
        group.wait(group.startSend(partner, kPingTag, message, false), Patience::spin);
        group.wait(group.startReceive(partner, kPingTag, message), Patience::spin);
        return (steadySeconds() - begun) / 2;
    });
}

MachineCosts timePings(ProcessGroup& group, std::span<std::int64_t> buffer) {
    const auto bytes = static_cast<double>(buffer.size_bytes());
    const double empty = oneWaySeconds(group, {});
    const double full = oneWaySeconds(group, std::as_writable_bytes(buffer));
    group.wait(group.startSend(group.size() - 1, kLastPingTag, {}, false), Patience::spin);

    // Results go to the buffer that the transport has seen, so that no compiler drops the work.
    const std::vector<std::int64_t> other(buffer.begin(), buffer.end());
    const auto secondsOf = [](auto action) {
        return medianOfTrials([&] {
            const double begun = steadySeconds();
            action();
            return steadySeconds() - begun;
        });
    };
    // On a busy machine the difference of the two pings can vanish, but no message is faster than a copy.
    const double copying = secondsOf([&] { std::ranges::copy(other, buffer.begin()); });
    const double adding = secondsOf([&] { addElements(buffer, other); });
    return {.alpha = empty, .beta = std::max(full - empty, copying) / bytes, .gamma = adding / bytes, .bytes = bytes};
}

}  // namespace

MachineCosts measureMessages(ProcessGroup& group, double bytes) {
    MachineCosts costs;
    const auto elements = static_cast<std::size_t>(std::clamp(bytes, kLeastPingBytes, kMaxPingBytes)) / sizeof(std::int64_t);
    if (group.size() > 1 && (group.rank() == 0 || group.rank() == group.size() - 1)) {
        std::vector<std::int64_t> buffer(elements, 1);
        if (group.rank() == 0)
            costs = timePings(group, buffer);
        else
            echoPings(group, std::as_writable_bytes(std::span(buffer)));
    }
    group.barrier();
    return costs;
}

}  // namespace loom
