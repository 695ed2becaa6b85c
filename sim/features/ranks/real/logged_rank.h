// One rank of a real run. It notes what it does in memory; the trace is made of all ranks' logs afterwards.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/progress.h"
#include "core/systems/system_records.h"
#include "sim/parallel/processes/backoff.h"
#include "sim/parallel/processes/group_clock.h"

namespace loom {

struct RankEvent {
    enum class Kind : std::uint8_t {
        phase,       // from `begin` on
        send,        // from its start until it is known to be done
        receive,     // timed like `send`
        collective,  // from entry to exit; `peer` is the communicator
        await,       // the rank stands still for the event `subject`
        mark,        // a moment that the job names by `subject`
    };
    static constexpr std::int64_t kOpen = -1;

    Kind kind = Kind::phase;
    AttemptPhase phase = AttemptPhase::computing;
    FlowPurpose purpose = FlowPurpose::messages;
    bool synchronous = false;
    std::uint32_t peer = 0, tag = 0;
    std::uint32_t subject = 0;  // for a send or collective: a number that the job chooses
    std::uint64_t bytes = 0;
    std::int64_t begin = 0, end = kOpen;  // ns since the first rank began
};
// Events are sorted by their begin.
using RankLog = std::vector<RankEvent>;

// The limit on the events of all ranks together; each takes about 500 B until the trace is made.
inline constexpr double kMaxRankEvents = 2e6;

// An event is named by its place in the log. Its arguments must outlive it.
class LoggedRank {
public:
    // A wait of more than `patience` s ends the run: no correct program would take so long.
    LoggedRank(ProcessGroup& group, const Progress& progress, double patience);

    [[nodiscard]] ProcessGroup& group() const { return group_; }
    [[nodiscard]] const RankEvent& event(std::uint32_t index) const { return log_[index]; }
    // False once the run is cancelled or given up; nothing waits then.
    bool goesOn();

    // All ranks call these two together. The logs are by rank, and for rank 0 alone.
    void start();
    std::vector<RankLog> finish();

    std::uint32_t open(RankEvent event);
    void close(std::uint32_t index) { log_[index].end = clock_.now(); }
    void enter(AttemptPhase phase) { open({.phase = phase}); }
    void mark(std::uint32_t subject) { open({.kind = RankEvent::Kind::mark, .subject = subject}); }
    // `message` names peer, tag and purpose.
    std::uint32_t send(RankEvent message, std::span<const std::byte> bytes);
    std::uint32_t receive(std::uint32_t from, std::uint32_t tag, std::span<std::byte> room);
    // Tests a send or receive that is open.
    bool isDone(std::uint32_t index);

    // Waits until `isOver()`, which moves the rank's messages on and must close the event.
    template <class Test>
    void await(std::uint32_t index, Test isOver) {
        if (log_[index].end != RankEvent::kOpen) return;
        const std::uint32_t waiting = open({.kind = RankEvent::Kind::await, .subject = index});
        for (Backoff backoff(Patience::spin); !isOver(); backoff.pause()) watch(waiting);
        close(waiting);
    }
    void await(std::uint32_t message) {
        await(message, [&] { return isDone(message); });
    }

private:
    void watch(std::uint32_t waiting);

    ProcessGroup& group_;
    const Progress& progress_;
    GroupClock clock_;
    double patience_;
    RankLog log_;
    std::vector<ProcessGroup::Request> requests_;  // by event
};

[[nodiscard]] inline double loggedSeconds(std::int64_t from, std::int64_t to) {
    return Time::fromNanoseconds(to - from).seconds();
}
// The seconds from the first rank's start to the last one's end, of what finish() gave.
[[nodiscard]] double loggedSeconds(const std::vector<RankLog>& logs);

}  // namespace loom
