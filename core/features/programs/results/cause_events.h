// Chooses the events of a run that explain why a check failed.
#pragma once

#include <optional>

#include "core/features/programs/results/program_checks.h"

namespace loom {

inline constexpr std::size_t kMaxCauseRows = 30;

struct CauseEvent {
    std::size_t record = 0;
    Text what = {};
};

struct CauseEvents {
    std::vector<CauseEvent> chosen;  // in the order of the run
    std::size_t total = 0;           // before choosing, and without repeats
    std::size_t repeats = 0;         // messages that say the same as an earlier one, such as heartbeats
};

// Takes the operations in conflict and their retries, the messages that carry their values, the last news before a crash, the
// late answers that may have ended a retry before a stall, and the latest faults, changes of role and messages in the causal past
// of the record. It leaves out the program that the scenario names "observer", but for the record itself.
CauseEvents causeEventsOf(const Run& run, std::size_t record, std::size_t most = kMaxCauseRows);

// The worst check of a finished run; none if it has no rules. An error of a program counts as invalid, and names no rule.
std::optional<ProgramCheck> worstCheckOf(const Run& run);

}  // namespace loom
