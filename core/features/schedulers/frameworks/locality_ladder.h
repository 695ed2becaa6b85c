// Spark's delay scheduling: how far from their data the tasks of one stage may start. After getAllowedLocalityLevel,
// resetDelayScheduleTimer and recomputeLocality of TaskSetManager.scala.
#pragma once

#include <array>
#include <bitset>
#include <cstddef>
#include <cstdint>

#include "core/base/time.h"

namespace loom {

// TaskLocality.scala, nearest first.
enum class SparkLevel : std::uint8_t { process, node, noPreference, rack, any };
inline constexpr std::array kSparkLevels = {SparkLevel::process, SparkLevel::node, SparkLevel::noPreference, SparkLevel::rack,
                                            SparkLevel::any};

struct SparkWaits {
    Time process, node, rack;

    [[nodiscard]] Time at(SparkLevel level) const;
};

class LocalityLadder {
public:
    using Levels = std::bitset<kSparkLevels.size()>;

    LocalityLadder(const SparkWaits& waits, Time now) : waits_(waits), reset_(now) {}

    // The scheduler waits only at levels where some task could start.
    [[nodiscard]] bool uses(SparkLevel level) const { return level == SparkLevel::any || used_[index(level)]; }
    void use(SparkLevel level) { used_.set(index(level)); }
    // Executors have come or gone. With `backToNew`, a nearer level that has become usable is tried first (SPARK-31837).
    void useOnly(Levels levels, bool backToNew);

    // Advances past levels at which no task waits or whose wait has expired.
    template <class AnyWaitsAt>
    SparkLevel allowed(Time now, AnyWaitsAt anyWaitsAt) {
        for (; level_ != SparkLevel::any; level_ = kSparkLevels[index(level_) + 1]) {
            if (!uses(level_)) continue;
            if (!anyWaitsAt(level_)) {
                reset_ = now;
                continue;
            }
            if (now < next()) break;
            reset_ = next();
            expired_.set(index(level_));
        }
        return level_;
    }
    // Restarts the locality wait at `level`.
    void reset(SparkLevel level, Time now);
    // The time at which allowed() moves on to the next level.
    [[nodiscard]] Time next() const { return level_ == SparkLevel::any ? Time::never() : reset_ + waits_.at(level_); }
    [[nodiscard]] SparkLevel level() const { return level_; }
    // The total of the expired waits at levels nearer than `level`.
    [[nodiscard]] Time waitedBefore(SparkLevel level) const;

    static std::size_t index(SparkLevel level) { return static_cast<std::size_t>(level); }

private:
    void goBackTo(SparkLevel level);

    SparkWaits waits_;
    Time reset_;
    SparkLevel level_ = SparkLevel::process;
    Levels used_, expired_;
};

}  // namespace loom
