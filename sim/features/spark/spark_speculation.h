// Which running tasks may get a speculative attempt. Follows checkSpeculatableTasks of TaskSetManager.scala.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <queue>
#include <vector>

#include "core/base/function.h"
#include "sim/features/spark/spark_offers.h"

namespace loom {

// Looks fall on multiples of the interval, and those that could find nothing are left out. Its arguments must outlive it.
class SparkSpeculation {
public:
    struct Calls {
        Function<double(AttemptId)> inputRate;  // B/s of a running attempt
        Function<void(SparkStageAttempt&)> marked;
    };

    SparkSpeculation(SystemRuntime& runtime, const SparkPlan& plan, Calls calls);

    void started(SparkStageAttempt& set, AttemptId attempt, std::uint32_t index);
    // The attempt has made its partition from so many B.
    void succeeded(const SparkStageAttempt& set, AttemptId attempt, double inputBytes);
    void ended(const SparkStageAttempt& set, AttemptId attempt);
    void closed(const SparkStageAttempt& set) { watches_.erase(set.name().stage); }

private:
    struct Running {
        std::uint32_t index = 0;
        bool spared = false;  // it has been found efficient
    };
    struct Watch {
        SparkStageAttempt* set = nullptr;
        std::map<AttemptId, Running> running = {};  // oldest first
        // The seconds of the attempts that have succeeded: the lower half, and the rest.
        std::priority_queue<double> shorter = {};
        std::priority_queue<double, std::vector<double>, std::greater<>> longer = {};
        double bytes = 0, seconds = 0;  // totals of the successful attempts
    };

    Watch* watchOf(const SparkStageAttempt& set);
    [[nodiscard]] double median(const Watch& watch) const;
    void lookAfter(Time time);
    void look(Watch& watch);
    bool isSpared(const Watch& watch, AttemptId attempt, Running& running, Time limit);

    SystemRuntime& runtime_;
    const SparkPlan& plan_;
    const SparkSpeculationSettings& settings_;
    Calls calls_;
    std::uint32_t slotsOfExecutor_ = 1;
    std::map<std::uint32_t, Watch> watches_;  // by stage, of sets that are not closed
    Time due_ = Time::never();
    Ticket timer_;
};

}  // namespace loom
