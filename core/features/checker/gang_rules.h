// The checker's rules for tasks that must begin and fail together.
#pragma once

#include <array>
#include <map>
#include <set>

#include "core/results/trace/checker/checker_part.h"

namespace loom {

class GangStartRules : CheckerPart {
public:
    enum Change : std::uint8_t { began, failed, retried };

    GangStartRules(CheckerState& state, const TaskLedger& ledger);
    void touchGang(TaskId task, Change change);
    void checkTouched();
    [[nodiscard]] bool anyTouched() const { return !touched_.empty(); }

private:
    void checkGang(std::string_view word);

    struct Gang {
        std::vector<TaskId> members;
        std::array<std::set<TaskId>, 3> changes;  // in this instant, by Change
    };
    const TaskLedger& ledger_;
    std::map<std::string_view, Gang> gangs_;  // by TaskTerms::together
    std::set<std::string_view> touched_;      // checked when the instant is over, because its records may come in any order
};

}  // namespace loom
