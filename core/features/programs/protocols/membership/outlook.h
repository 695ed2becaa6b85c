// Records changes in how a member sees the others.
#pragma once

#include "core/features/programs/protocols/membership/membership.h"

namespace loom::membership {

class Outlook {
public:
    // Call when the member starts. It assumes that all others are alive.
    void begin(ProcessContext& context) { context.enter(seesAll); }
    void judge(std::uint32_t member, Verdict before, Verdict now, std::uint32_t incarnation, ProcessContext& context);
    // The member itself has a new incarnation.
    void renew(std::uint32_t incarnation, ProcessContext& context);

private:
    [[nodiscard]] State state() const { return suspects_ > 0 ? suspectsSome : dead_ > 0 ? missesSome : seesAll; }

    std::uint32_t suspects_ = 0, dead_ = 0;
    std::uint32_t meant_ = 0;
    std::uint32_t incarnation_ = 0;
};

}  // namespace loom::membership
