// The checker's rules for attempts: timeouts, backoff, budget and breaker, votes and checksums, shedding and giving up.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/results/trace/run.h"

namespace loom {

// Keeps a reference to the run.
class RetryRules {
public:
    struct Breach {
        const char* rule = nullptr;  // null if no rule is broken
        std::string text = {};
    };

    explicit RetryRules(const Run& run);
    // Takes the records in order; their ids must be in range.
    Breach read(const Record& record);
    [[nodiscard]] bool isDropped(TaskId task) const { return !rows_.empty() && rows_[task.index()].dropped; }
    [[nodiscard]] bool anyDropped() const { return anyDropped_; }
    // The attempt that the record ends has cast a vote.
    [[nodiscard]] bool hasVoted(const Record& end) const { return vote_.subject == end.subject && vote_.extra == end.extra; }

private:
    struct Row {
        Time tryBegan = Time::never();  // never(): no attempt is open
        Time backoffEnds;               // earliest time at which the backoff may end
        std::uint16_t failures = 0;
        std::uint32_t votes = 0;  // of this attempt
        bool tried = false, queued = false, everCommitted = false, dropped = false;
    };
    struct Client {              // of a workload
        std::size_t queued = 0;  // tasks that are ready and have no node
        std::size_t firstTries = 0, retries = 0;
        bool breakerOpen = false;
    };

    Breach ready(const Record& record);
    Breach retry(const Record& record);
    Breach commit(const Record& record);
    Breach drop(const Record& record);
    [[nodiscard]] bool mayDrop(const Record& record) const;
    Breach checkQueues();
    void setQueued(TaskId task, bool queued);
    [[nodiscard]] Time leastWait(std::uint16_t failures) const;
    [[nodiscard]] Time deadlineOf(TaskId task) const;
    [[nodiscard]] Breach breach(const char* rule, TaskId task, const std::string& text) const;
    Client& clientOf(TaskId task);

    const Scenario& scenario_;
    const ScenarioFile& file_;
    bool exactTimes_;
    std::vector<Row> rows_;  // by task; empty where the scenario says nothing of attempts
    std::vector<Client> clients_;
    std::set<std::size_t> overfull_;  // workloads whose queue is too long, which is allowed only within an instant
    std::set<std::pair<TaskId, std::uint16_t>> corrupt_;
    Record vote_;  // the latest resultChecked record
    Time now_;
    bool anyDropped_ = false;
};

}  // namespace loom
