// People at work: each answers the items of one lease, one after another, until it is done or runs out.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/features/crowd/model/person_answer.h"
#include "sim/features/crowd/driver/gold_items.h"
#include "sim/features/crowd/driver/item_tracker.h"
#include "sim/features/crowd/driver/roster.h"

namespace loom {

// Its arguments must outlive it.
class CrowdLeases {
public:
    CrowdLeases(SystemRuntime& runtime, CrowdBoard& board, ItemTracker& tracker, GoldItems& known, Roster& roster);

    // The tracker has lent the items among `tasks`, and their price is pledged.
    void begin(std::uint32_t person, std::vector<std::uint32_t> tasks);
    // Shows their next item to the people who have none before them. Returns false if there were none.
    bool showNext();
    // The person goes on with the next item.
    void withdraw(AttemptId attempt, Reason reason);
    // The failure plan has ended the attempt, which also ends the lease.
    void attemptFailed(AttemptId attempt, Reason reason);
    void endAll();

    [[nodiscard]] std::uint32_t active() const { return active_; }
    // Grows with every lease.
    [[nodiscard]] std::uint64_t begun() const { return begun_; }

private:
    struct Row {
        std::vector<std::uint32_t> tasks;  // empty: no lease
        std::size_t next = 0;              // index of the first task not shown yet
        AttemptId attempt;                 // set while an item is shown
        Ticket lease, timeLimit;
        Label label = 0;  // the label that the attempt will give
        Practice practice;
    };

    [[nodiscard]] PersonReply replyTo(std::uint32_t task, std::uint32_t person) const;
    [[nodiscard]] NodeId nodeOf(std::uint32_t person) const { return plan_.people[person].node; }
    [[nodiscard]] TaskId shownTo(std::uint32_t person) const { return runtime_.facts(rows_[person].attempt).task; }
    void show(std::uint32_t person);
    void work(std::uint32_t person);
    void answer(std::uint32_t person);
    void skip(std::uint32_t person, CrowdRule rule, Reason reason);
    void takeBackShown(std::uint32_t person, Reason reason);
    void takeBack(std::uint32_t person, std::uint32_t task, bool wasShown);
    void runOut(std::uint32_t person);
    void end(std::uint32_t person);
    void close(std::uint32_t person);

    SystemRuntime& runtime_;
    CrowdBoard& board_;
    const CrowdPlan& plan_;
    ItemTracker& tracker_;
    GoldItems& known_;
    Roster& roster_;
    std::vector<Row> rows_;               // by person
    std::vector<std::uint32_t> between_;  // people between two items
    std::uint32_t active_ = 0;
    std::uint64_t begun_ = 0;
};

}  // namespace loom
