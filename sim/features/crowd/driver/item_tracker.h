// What becomes of items: each answer is counted, and the item is decided or queued for more.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/base/function.h"
#include "sim/features/crowd/driver/asking_policy.h"
#include "sim/features/crowd/driver/crowd_board.h"
#include "sim/features/crowd/driver/item_queue.h"
#include "sim/features/crowd/driver/redundancy.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// It ends the attempts that it is given. Refers to all else that it is given.
class ItemTracker {
public:
    // Ends an attempt whose answer is no longer needed, for that reason.
    using Withdraw = Function<void(AttemptId, Reason)>;

    ItemTracker(SystemRuntime& runtime, CrowdBoard& board, ItemQueue& queue, AskingPolicy& policy, Withdraw withdraw);

    // Sends the item to people without a model's guess.
    void open(std::uint32_t item) { review(item, {}); }
    // The models have guessed the attempt's item.
    void guessed(AttemptId attempt);

    // The person's lease holds the item from now on.
    void lend(std::uint32_t item, std::uint32_t person);
    // The lease ends without an answer.
    void takeBack(std::uint32_t item, std::uint32_t person, bool wasShown);
    // Begins a person's attempt at an item, which may be a gold item.
    AttemptId show(std::uint32_t task, NodeId node, SystemRuntime::Then shown);
    void answered(AttemptId attempt, std::uint32_t person, Label label);
    void unanswered(AttemptId attempt, Reason reason);

    // The answers of the person count no more. Decisions that do not stand without them are made again.
    void strike(std::uint32_t person);
    // Every item that is open is decided with what it has, and the tasks that no attempt has committed are dropped.
    void closeAll(bool forLackOfMoney);

    [[nodiscard]] bool isDecided(std::uint32_t item) const { return rows_[item].label.has_value(); }
    [[nodiscard]] std::uint32_t undecided() const { return undecided_; }

private:
    struct Row {
        std::uint32_t wanted = 0;  // further answers, those that are out included
        std::uint8_t lane = 0;
        std::optional<Label> label = {};  // set once the item is decided
        bool dropped = false;             // no attempt of it may begin any more
    };
    struct Need {
        ItemRuling ruling;
        CrowdRule asks = CrowdRule::askedMore;  // why it needs more, if it does
    };

    Need needOf(std::uint32_t item);
    std::uint8_t laneOf(std::uint32_t item, CrowdRule asks);
    void review(std::uint32_t item, AttemptId attempt);
    void requeue(std::uint32_t item);
    void vote(AttemptId attempt, std::uint32_t agreeing);
    void decide(std::uint32_t item, ItemRuling ruling, AttemptId attempt);
    void noteDecision(std::uint32_t item, const ItemRuling& ruling, NodeId node);
    void conclude(std::uint32_t item, Label label, AttemptId attempt, Reason dropped = Reason::notNeeded);
    void settleVotes(std::uint32_t item, Label label);

    SystemRuntime& runtime_;
    CrowdBoard& board_;
    const CrowdSettings& settings_;
    ItemQueue& queue_;
    AskingPolicy& policy_;
    Withdraw withdraw_;
    std::vector<Row> rows_;                          // by item
    std::vector<std::uint32_t> shown_;               // by task: attempts of people under way
    std::vector<std::vector<std::uint32_t>> voted_;  // by person, where answers may be discarded
    bool usesReputations_;
    std::uint32_t undecided_;
};

}  // namespace loom
