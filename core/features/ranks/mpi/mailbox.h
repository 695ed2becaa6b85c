// Which message meets which receive, at one rank (the MPI standard, sections 3.2.4 and 3.5).
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/message.h"
#include "core/features/ranks/model/rank_job.h"

namespace loom {

// Source and tag of a receive may be RankOperation::kAny.
struct Envelope {
    std::uint32_t group = 0, source = 0, tag = 0;
    friend auto operator<=>(const Envelope&, const Envelope&) = default;
};

// Of all that match, the oldest is taken, so messages do not overtake each other. Messages and receives are numbers of the
// caller's. Each call takes O(log n) in those that wait.
class Mailbox {
public:
    // The receive that takes the message; none if the message waits.
    std::optional<std::uint32_t> offer(const Envelope& envelope, std::uint32_t message);
    // The message that the receive takes; none if the receive waits.
    std::optional<std::uint32_t> ask(const Envelope& pattern, std::uint32_t receive);
    // The messages that wait, oldest first.
    [[nodiscard]] std::vector<std::uint32_t> unreceived() const;

private:
    using Place = std::pair<Envelope, std::uint64_t>;  // a pattern and the position in the order of arrival
    struct Waiting {
        Envelope envelope;
        std::uint32_t number = 0;
    };
    using Queue = std::map<Place, Waiting>;

    template <class Visit>
    void forEachPattern(const Envelope& envelope, Visit visit) const;
    void allowShapeOf(const Envelope& pattern);

    Queue messages_;  // each message is listed under every matching pattern of a shape in use
    Queue receives_;
    std::uint64_t arrivals_ = 0;
    unsigned shapes_ = 1;  // a bit for each way in which receives have used wildcards; the first is for none
};

}  // namespace loom
