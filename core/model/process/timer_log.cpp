#include "core/model/process/timer_log.h"

#include "core/base/ranges.h"

namespace loom {

void TimerLog::note(ProcessId id, std::uint32_t life, const Process& process, const Requests& requests, Time now) {
    constexpr std::size_t kMaxSteps = 300'000;
    Timers& own = processes_[id.index()];
    Countdown next;
    if (steps_ < kMaxSteps) {
        if (std::exchange(own.life, life) != life) own.pending.clear();
        for (const Request& request : requests.list) {
            if (request.kind == Request::Kind::spend || steps_ >= kMaxSteps) break;
            if (request.kind == Request::Kind::wait) own.pending.emplace_back(request.value, Countdown{now, now + request.time});
            if (request.kind != Request::Kind::cancel) continue;
            ranges::erase_if(own.pending, [&](const auto& timer) { return timer.first == request.value; });
            steps_ += own.pending.size();
        }
        ranges::erase_if(own.pending, [&](const auto& timer) { return timer.second.due <= now; });
        steps_ += 1 + own.pending.size();
        for (const auto& [wait, timer] : own.pending)
            if (timer.due < next.due) next = timer;
        if (const Countdown stated = process.countdown(); !stated.due.isNever()) next = stated;
    }
    if (std::exchange(own.shown, next) == next) return;
    const auto word = [](Time time) { return static_cast<std::uint64_t>(time.nanoseconds()); };
    entries_.append(std::array<std::uint64_t, 4>{id.value, word(now), word(next.begin), word(next.due)});
}

TimerLog::Entry TimerLog::operator[](std::size_t index) const {
    const Words words = entries_[index];
    const auto time = [&](std::size_t i) { return Time::fromNanoseconds(static_cast<std::int64_t>(words[i])); };
    return {ProcessId(static_cast<std::uint32_t>(words[0])), time(1), {time(2), time(3)}};
}

}  // namespace loom
