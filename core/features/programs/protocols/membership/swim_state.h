// What one SWIM member believes about the others, and the suspicions that it is timing.
#pragma once

#include "core/base/flat_map.h"
#include "core/features/programs/protocols/membership/swim.h"
#include "core/model/laws/protocols.h"

namespace loom::membership {

// Members that are alive in their first incarnation have no entry, which avoids quadratic memory.
class MemberTable {
public:
    struct Entry {
        Verdict verdict = Verdict::alive;
        bool forgotten = false;  // dead for so long that size() no longer counts it
        std::uint32_t incarnation = 0;
        Time since;
    };

    explicit MemberTable(std::uint32_t members) : size_(members) {}

    [[nodiscard]] std::uint32_t size() const { return size_; }
    [[nodiscard]] std::vector<std::uint32_t> listed() const;  // the members with an entry, ascending
    [[nodiscard]] const Entry* find(std::uint32_t member) const;
    [[nodiscard]] std::uint32_t incarnationOf(std::uint32_t member) const;

    // Returns the verdict that the news replaces.
    Verdict update(const News& news, Time now);
    // Gives the member an incarnation above its present one and above `accused`, and returns it.
    std::uint32_t renew(std::uint32_t member, std::uint32_t accused);
    void forgetDead(Time now, Time after);

private:
    FlatMap<std::uint32_t, Entry> entries_;  // by member
    std::uint32_t size_;
};

// Each suspected member has one timer, at whose end it is declared dead.
class Suspicions {
public:
    void begin(const News& news, const laws::SuspicionTimer& timer, ProcessContext& context);
    // Every further accuser shortens the timer. Returns false if the news adds nothing.
    bool confirm(const News& news, ProcessContext& context);
    // Does nothing if the member is not suspected.
    void end(std::uint32_t member, ProcessContext& context);
    [[nodiscard]] std::optional<std::uint32_t> memberOf(WaitId wait) const;

private:
    struct Suspicion {
        Time began;
        WaitId wait = 0;
        laws::SuspicionTimer timer;
        std::vector<std::uint32_t> accusers;
    };
    void await(Suspicion& suspicion, std::uint32_t member, ProcessContext& context);

    FlatMap<std::uint32_t, Suspicion> suspicions_;  // by member
    FlatMap<WaitId, std::uint32_t> suspicionWaits_;
};

}  // namespace loom::membership
