// What each member thinks of each other one, read from the records of a run. Metrics and invariant checks are built on it; the
// processes do not know it.
#pragma once

#include <optional>
#include <vector>

#include "core/base/flat_map.h"
#include "core/features/programs/protocols/membership/membership.h"

namespace loom::membership {

struct Opinion {
    Verdict verdict = Verdict::alive;
    std::uint32_t incarnation = 0;
    Time since = Time::zero();
};

class Opinions {
public:
    struct Change {
        std::uint32_t observer = 0, subject = 0;
        Opinion before, after;
    };

    explicit Opinions(const ProgramInstance& instance);

    // Returns the opinion that the record changes, if any. Pass the records in order.
    std::optional<Change> read(const Record& record);

    [[nodiscard]] bool has(std::uint32_t process) const { return process - first_ < members_.size(); }
    [[nodiscard]] std::uint32_t memberOf(std::uint32_t process) const { return process - first_; }
    [[nodiscard]] std::size_t size() const { return members_.size(); }
    [[nodiscard]] bool isUp(std::uint32_t member) const { return members_[member].up; }
    [[nodiscard]] std::uint32_t upCount() const { return up_; }
    [[nodiscard]] Opinion of(std::uint32_t observer, std::uint32_t subject) const;
    // How many live members consider `subject` suspect or dead, and how many consider it dead.
    [[nodiscard]] std::uint32_t doubters(std::uint32_t subject) const { return members_[subject].suspectedBy + deaths(subject); }
    [[nodiscard]] std::uint32_t deaths(std::uint32_t subject) const { return members_[subject].deadTo; }
    // How many members `observer` considers dead.
    [[nodiscard]] std::uint32_t missedBy(std::uint32_t observer) const { return members_[observer].misses; }

private:
    struct Member {
        bool up = false;
        std::uint32_t meant = 0;
        std::uint32_t suspectedBy = 0, deadTo = 0, misses = 0;
        FlatMap<std::uint32_t, Opinion> opinions;  // by subject; only opinions that differ from the initial one
    };
    void count(std::uint32_t observer, std::uint32_t subject, Verdict verdict, std::uint32_t by);

    std::uint32_t first_;
    std::uint32_t up_ = 0;
    std::vector<Member> members_;
};

}  // namespace loom::membership
