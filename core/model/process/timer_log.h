// The next timer of each process over time, for pictures. Timers have no records, so that fingerprints do not depend on them.
#pragma once

#include <vector>

#include "core/model/process/message_log.h"

namespace loom {

// One thread calls note(); any number may call the const functions without locks. It ends after a bounded amount of work, so that
// long runs do not pay for it.
class TimerLog {
public:
    struct Entry {
        ProcessId process;
        Time time;  // it holds from then until the process's next entry
        Countdown countdown;
    };

    explicit TimerLog(std::size_t processes) : processes_(processes) {}

    // Reads the requests that a process makes at `now`, up to its first piece of work. `life` counts its restarts.
    void note(ProcessId id, std::uint32_t life, const Process& process, const Requests& requests, Time now);

    [[nodiscard]] std::size_t size() const { return entries_.size(); }
    [[nodiscard]] Entry operator[](std::size_t index) const;

private:
    struct Timers {
        std::uint32_t life = 0;
        std::vector<std::pair<WaitId, Countdown>> pending;
        Countdown shown;
    };

    std::vector<Timers> processes_;
    std::size_t steps_ = 0;
    MessageLog entries_;
};

}  // namespace loom
