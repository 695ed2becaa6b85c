// The logs of all ranks read together: which send met which receive, and who waited for whom.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/features/ranks/real/logged_rank.h"
#include "sim/features/ranks/real/trace_script.h"

namespace loom {

// The wait states are those of Scalasca: late sender, late receiver, wait at N x N. The logs must outlive it.
class MatchedLogs {
public:
    // One collective of one communicator.
    struct Meeting {
        const RankEvent* entry = nullptr;  // of the rank that came last
        std::uint32_t lastIn = 0, lastOut = 0, ranks = 0;
        std::int64_t begin = 0, end = 0;  // the first entry and the last exit
    };
    // The part of an await in which the other side had not begun.
    struct Delay {
        std::uint32_t rank = 0, culprit = 0;
        AttemptPhase phase = AttemptPhase::waiting;
        const RankEvent* awaited = nullptr;
        std::int64_t begin = 0, end = 0;
    };

    explicit MatchedLogs(const std::vector<RankLog>& logs);

    [[nodiscard]] const std::vector<Meeting>& meetings() const { return meetings_; }
    [[nodiscard]] const std::vector<Delay>& delays() const { return delays_; }
    // By step, when the last rank has logged its mark.
    [[nodiscard]] std::vector<std::int64_t> stepEnds() const;
    // Adds all phases and flows. Add a system's rules first, so that they precede what they explain.
    void tell(TraceScript& script) const;

private:
    static constexpr std::uint32_t kUnmatched = 0xFFFFFFFFU;

    void matchMessages();
    void findMeetings();
    [[nodiscard]] Delay delayOf(std::uint32_t rank, const RankEvent& await) const;
    void tellAwait(TraceScript& script, std::uint32_t rank, const RankEvent& await) const;

    const std::vector<RankLog>& logs_;
    std::vector<std::vector<std::uint32_t>> partners_;  // by rank and event: the peer's event, or the meeting
    std::vector<Meeting> meetings_;
    std::vector<Delay> delays_;
};

}  // namespace loom
