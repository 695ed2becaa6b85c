// The tasks of one attempt of a stage: which of them takes a slot that is offered. After TaskSetManager.scala.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "core/base/id.h"
#include "core/features/schedulers/frameworks/locality_ladder.h"

namespace loom {

// Where executors are, as the driver believes. A node has at most one.
struct SparkSites {
    static constexpr std::uint32_t kNoRack = ~std::uint32_t{0};

    std::vector<std::uint32_t> rackOf;  // by node
    std::vector<bool> alive;            // by node
    std::vector<std::uint32_t> aliveInRack;
};

// Where a task would rather run.
struct SparkPlaces {
    std::vector<NodeId> nodes = {};
    bool cached = false;  // the executors have the data cached
};

struct SparkSetName {
    std::uint32_t stage = 0, attempt = 0;
    std::uint32_t job = 0;  // numbered in the order of submission
    std::uint32_t pool = 0;
};

// Tasks are numbered from 0 within the set. The sites must outlive it.
class SparkTaskSet {
public:
    struct Rules {
        SparkWaits waits;
        bool legacyReset = false;
        bool backToNewLevels = true;  // Spark's behaviour since 3.1
        bool oneByOne = false;        // each task but the first waits for admit()
    };
    struct Launch {
        std::uint32_t index = 0;
        SparkLevel level = SparkLevel::any;
        bool speculative = false;
        Time patience = {};  // time that the set has spent at nearer levels
        // Since the task became pending: the time, other launches, and offers that were declined.
        Time waited = {};
        std::uint32_t passedBy = 0, declined = 0;
    };
    struct Answer {
        std::optional<Launch> launch = {};
        bool rejected = false;                         // tasks are pending, and none took the slot at any level
        std::optional<std::uint32_t> declinedBy = {};  // the first of them, the first time that it waits for locality
    };
    using MayRun = Function<bool(std::uint32_t index)>;

    SparkTaskSet(SparkSetName name, std::vector<SparkPlaces> places, const SparkSites& sites, const Rules& rules, Time now);

    // Offers one slot. Regular tasks go before speculative ones.
    Answer offer(NodeId node, SparkLevel farthest, Time now, const MayRun& mayRun = nullptr);
    // After a round of offers, for the rule of 3.1: the clock starts anew only if no slot was left idle since the last full
    // round.
    void roundEnded(std::optional<SparkLevel> nearest, bool rejected, bool allFreeSlots, Time now);
    void executorAdded() { reviewLevels(); }
    void executorLost(NodeId node);

    // The task is held back no longer.
    void admit(std::uint32_t index, Time now);
    // An attempt has ended without a result. The task is pending again unless it is done or a copy runs.
    void ended(std::uint32_t index, Time now);
    // The task's partition has been made, by an attempt of this set or of an earlier one.
    void done(std::uint32_t index);
    // The task's output is lost while the set still runs.
    void reopen(std::uint32_t index, Time now);
    // The running task may get a speculative attempt on a node where it has not run.
    void markSpeculatable(std::uint32_t index);
    // Returns the failures of the task so far.
    std::uint32_t countFailure(std::uint32_t index) { return ++rows_[index].failures; }
    // Returns how many tasks are kept off the node now.
    std::size_t exclude(std::uint32_t index, NodeId node);
    // The set launches nothing more.
    void close();

    [[nodiscard]] const SparkSetName& name() const { return name_; }
    [[nodiscard]] std::uint32_t size() const { return static_cast<std::uint32_t>(rows_.size()); }
    [[nodiscard]] bool isClosed() const { return closed_; }
    [[nodiscard]] bool isComplete() const { return done_ == size(); }
    [[nodiscard]] bool hasPending() const { return !closed_ && pending_ + speculatable_ > 0; }
    [[nodiscard]] bool isPending(std::uint32_t index) const {
        return !closed_ && !rows_[index].done && !rows_[index].held && rows_[index].copies == 0;
    }
    [[nodiscard]] bool isHeld(std::uint32_t index) const { return index < size() && rows_[index].held; }
    [[nodiscard]] bool mayBeMarked(std::uint32_t index) const;
    [[nodiscard]] bool isExcluded(std::uint32_t index, NodeId node) const;
    // The task that is next in line.
    [[nodiscard]] std::optional<std::uint32_t> firstPending();
    [[nodiscard]] std::uint32_t running() const { return running_; }
    [[nodiscard]] std::uint32_t failures(std::uint32_t index) const { return rows_[index].failures; }
    [[nodiscard]] const LocalityLadder& ladder() const { return ladder_; }

    static constexpr std::size_t kFailedTasksThatExclude = 2;  // spark.excludeOnFailure.stage.maxFailedTasksPerExecutor

private:
    struct Row {
        SparkPlaces places;
        std::vector<NodeId> ranOn = {};
        Time since = {};
        std::uint32_t launchesBefore = 0, declinesBefore = 0;
        std::uint32_t copies = 0, failures = 0;
        bool done = false, held = false, speculatable = false, hasDeclined = false;
    };
    // Stacks, by level and by node or rack. Entries that are out of date go when they come to the top.
    using Stack = std::vector<std::uint32_t>;
    using Stacks = std::array<std::map<std::uint32_t, Stack>, kSparkLevels.size()>;

    void push(Stacks& stacks, std::uint32_t index);
    void makePending(std::uint32_t index, Time now);
    void unmark(Row& row);
    void reviewLevels();
    [[nodiscard]] bool anyWaitsAt(SparkLevel level);
    std::optional<std::uint32_t> take(Stack& stack, NodeId node, bool speculative, const MayRun& mayRun);
    std::optional<Launch> dequeue(NodeId node, SparkLevel farthest, bool speculative, const MayRun& mayRun);
    void launch(Launch& launch, NodeId node, Time now);

    SparkSetName name_;
    const SparkSites& sites_;
    Rules rules_;
    LocalityLadder ladder_;
    std::vector<Row> rows_;
    Stacks regular_, copies_;
    std::map<NodeId, std::set<std::uint32_t>> excluded_;
    std::uint32_t pending_ = 0, speculatable_ = 0, running_ = 0, done_ = 0;
    std::uint32_t launches_ = 0, declines_ = 0;
    bool closed_ = false, noRejectsSinceReset_ = true;
};

}  // namespace loom
