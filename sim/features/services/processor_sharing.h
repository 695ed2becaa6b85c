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
    explicit ProcessorSharing(double cores) : cores_(cores) {}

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
    [[nodiscard]] double rate() const { return speed_ * std::min(1.0, cores_ / static_cast<double>(ends_.size())); }
    void advance(Time now) {
        done_ = ends_.empty() ? 0 : done_ + (now - since_).seconds() * rate();
        since_ = now;
    }

    using End = std::pair<double, std::uint32_t>;
    double cores_, speed_ = 1;
    double done_ = 0;  // s of work that each item has received since there was none
    Time since_;
    std::priority_queue<End, std::vector<End>, std::greater<>> ends_;
};

}  // namespace loom
