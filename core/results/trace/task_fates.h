// What retries, copies, checksums, shedding and giving up made of the tasks of a run.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "core/results/trace/run.h"

namespace loom {

struct TaskFates {
    // Counts of tasks.
    std::size_t tasks = 0;
    std::size_t tried = 0;      // were ready at least once
    std::size_t committed = 0;  // and need not run again
    std::size_t wrong = 0;      // of these: corrupt, or computed from what was
    std::size_t corrupt = 0;    // wrong tasks in which the corruption began
    std::size_t good = 0;       // of the committed: right, and in time where they have a deadline
    std::size_t dropped = 0;
    std::size_t shedForGood = 0, givenUp = 0, failedForGood = 0, droppedWithOthers = 0, rejected = 0;  // the dropped by cause
    bool knowsWrong = true;  // false without the records of corrupt transfers; then `wrong` is 0 and `good` is too high
    // Attempts.
    std::size_t tries = 0;    // attempts that the circuit breaker let through
    std::size_t retries = 0;  // of these: after a counted failure
    std::size_t timeouts = 0;
    std::size_t shed = 0;
    std::size_t refused = 0;  // attempts that the circuit breaker refused
    std::size_t breakerOpenings = 0;
    std::size_t caught = 0;       // corrupt results that a checksum or a vote kept from committing
    double abandonedSeconds = 0;  // core-seconds that attempts computed after their timeout
    double seconds = 0;           // until the last task committed or was dropped; all of a run that did not get so far

    // Attempts for each task that was tried.
    [[nodiscard]] std::optional<double> amplification() const {
        return tried > 0 ? std::optional(static_cast<double>(tries) / static_cast<double>(tried)) : std::nullopt;
    }
    // Correct and timely tasks per second.
    [[nodiscard]] double goodput() const { return seconds > 0 ? static_cast<double>(good) / seconds : 0; }
};

// One pass over the records. Of a run that kept none, only the numbers of dropped tasks are known.
TaskFates taskFates(const Run& run);

// The jobs that the scheduler did not admit.
std::size_t rejectedJobs(const Run& run);

// The scenario has a key that is about attempts, or task errors or corruption.
bool triesMatter(const ScenarioFile& file);

// "912 of 1000 tasks finished; 88 were dropped: 60 shed, 28 given up". Empty where none was dropped and none is wrong.
Message fatesSentence(const TaskFates& fates);

// The share of all work that was not dropped; of the tasks, where they state none.
double shareNotDropped(const Run& run);

}  // namespace loom
