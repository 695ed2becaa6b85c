// One rank's part of a collective on a real buffer of whole numbers, whose sums do not depend on their order.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/features/ranks/collectives/collective_schedule.h"
#include "sim/features/ranks/real/logged_rank.h"

namespace loom {

// The schedule in elements of the buffer, worked out before the clock runs. Immutable.
struct CollectiveScript {
    struct Piece {
        std::size_t first = 0, count = 0;
    };
    struct Message {
        std::uint32_t peer = 0;  // a rank of the whole job
        std::vector<Piece> pieces = {};
        std::size_t count = 0;
        bool reduces = false;
        bool staged = false;  // it cannot leave or arrive in place, and lies in the staging area
        std::size_t at = 0;   // offset in the staging area or the buffer
    };
    struct Step {
        std::vector<Message> sends, receives;
    };

    // `members` are the ranks of the group in order, and `place` is this rank's among them. The algorithm is chosen.
    CollectiveScript(const Collective& collective, const std::vector<std::uint32_t>& members, std::uint32_t place);

    std::size_t elements = 0, staging = 0;
    std::vector<Step> steps;
};

// The elements of the buffer: its bytes rounded up, for an all-to-all to equal blocks.
[[nodiscard]] std::size_t realElementsOf(const Collective& collective, std::uint32_t ranks);

// Wraps round, where a sum overflows.
void addElements(std::span<std::int64_t> sum, std::span<const std::int64_t> more);

// Begins when it is made. Refers to all it is given; the spans have the sizes that the script names.
class BufferCollective {
public:
    // `entry` is logged for it: `peer` and `subject` are the caller's, `tag` and `purpose` those of its messages.
    BufferCollective(LoggedRank& rank, const CollectiveScript& script, std::span<std::int64_t> buffer,
                     std::span<std::int64_t> staging, RankEvent entry);

    [[nodiscard]] std::uint32_t event() const { return event_; }
    // Does what can be done without waiting. Returns true if the rank has left the collective.
    bool advance();
    void await() {
        rank_.await(event_, [this] { return advance(); });
    }

private:
    void beginStep();
    void endStep();
    [[nodiscard]] std::span<std::int64_t> placeOf(const CollectiveScript::Message& message) const {
        return (message.staged ? staging_ : buffer_).subspan(message.at, message.count);
    }

    LoggedRank& rank_;
    const CollectiveScript& script_;
    std::span<std::int64_t> buffer_, staging_;
    std::uint32_t event_ = 0;
    std::size_t step_ = 0;
    std::uint32_t firstMessage_ = 0, messages_ = 0;  // the events of the step under way
};

}  // namespace loom
