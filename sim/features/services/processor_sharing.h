// Work that shares some cores evenly, at a speed that may change: processor sharing, kept in virtual time.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <queue>
#include <utility>
#include <vector>

#include "core/base/time.h"

namespace loom {

class ProcessorSharing {
public:
    // A single item takes the share `alone` of its time. That share rises linearly, and is 1 from `full` items on.
    explicit ProcessorSharing(double cores, double alone = 1, double full = 1) : cores_(cores), alone_(alone), full_(full) {}

    // `seconds` is the time on a core of its own at the speed 1.
    void add(std::uint32_t item, double seconds, Time now) {
        advance(now);
        ends_.emplace(done_ + seconds, item);
    }
    void setSpeed(double speed, Time now) {
        advance(now);
        speed_ = speed;
    }
    // When the first item ends if nothing changes.
    [[nodiscard]] Time nextEnd() const {
        return ends_.empty() || speed_ == 0 ? Time::never()
                                            : since_ + Time::fromSeconds(std::max(0.0, ends_.top().first - done_) / rate());
    }
    // Takes that item, at its end.
    std::uint32_t take(Time now) {
        advance(now);
        const std::uint32_t item = ends_.top().second;
        ends_.pop();
        return item;
    }
    void clear() { ends_ = {}; }

private:
    [[nodiscard]] double rate() const {
        const auto items = static_cast<double>(ends_.size());
        const double rate = speed_ * std::min(1.0, cores_ / items);
        return alone_ < 1 && items < full_ ? rate / (alone_ + (1 - alone_) * (items - 1) / (full_ - 1)) : rate;
    }
    void advance(Time now) {
        done_ = ends_.empty() ? 0 : done_ + (now - since_).seconds() * rate();
        since_ = now;
    }

    using End = std::pair<double, std::uint32_t>;
    double cores_, alone_, full_, speed_ = 1;
    double done_ = 0;  // s of work that each item has received since there was none
    Time since_;
    std::priority_queue<End, std::vector<End>, std::greater<>> ends_;
};

}  // namespace loom
