#include "core/features/schedulers/frameworks/locality_ladder.h"

namespace loom {

Time SparkWaits::at(SparkLevel level) const {
    if (level == SparkLevel::process) return process;
    if (level == SparkLevel::node) return node;
    return level == SparkLevel::rack ? rack : Time::zero();
}

void LocalityLadder::useOnly(Levels levels, bool backToNew) {
    while (!uses(level_)) level_ = kSparkLevels[index(level_) + 1];
    const Levels nearer((1U << index(level_)) - 1);
    const Levels before = used_ & nearer, after = levels & nearer;
    used_ = levels;
    if (!backToNew || after.count() <= before.count()) return;
    for (const SparkLevel level : kSparkLevels)
        if (after[index(level)] && !before[index(level)]) return goBackTo(level);
}

void LocalityLadder::reset(SparkLevel level, Time now) {
    goBackTo(level);
    reset_ = now;
}

void LocalityLadder::goBackTo(SparkLevel level) {
    level_ = level;
    expired_ &= Levels((1U << index(level)) - 1);
}

Time LocalityLadder::waitedBefore(SparkLevel level) const {
    Time waited;
    for (std::size_t i = 0; i < index(level); ++i)
        if (expired_[i]) waited += waits_.at(kSparkLevels[i]);
    return waited;
}

}  // namespace loom
