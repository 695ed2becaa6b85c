#include "sim/programs/flood_guard.h"

#include <algorithm>
#include <utility>

namespace loom {

namespace {

// Each limit is about a hundred times what a large run needs.
constexpr std::uint64_t kMostAtOneInstant = 1'000'000;      // or a hundred for each process, where that is more
constexpr std::uint64_t kMostWithoutProgress = 20'000'000;  // in a run without a time limit

}  // namespace

FloodGuard::FloodGuard(std::size_t processes, bool hasTimeLimit)
    : mostAtOneInstant_(std::max<std::uint64_t>(kMostAtOneInstant, 100 * processes)), hasTimeLimit_(hasTimeLimit) {}

bool FloodGuard::countMessage(Time now) {
    if (std::exchange(instant_, now) != now) atThisInstant_ = 0;
    ++messages_;
    return ++atThisInstant_ >= mostAtOneInstant_ || (!hasTimeLimit_ && messages_ - atProgress_ >= kMostWithoutProgress);
}

std::string FloodGuard::failure(const std::string& process, bool isDetector) const {
    if (atThisInstant_ >= mostAtOneInstant_)
        return "the process '" + process + "' and those it speaks with have sent " + std::to_string(mostAtOneInstant_) +
               " messages without any time passing";
    if (isDetector)
        return "the failure detector has sent 20,000,000 messages while no task began, saved or ended; give it a longer interval";
    return "processes such as '" + process +
           "' have sent 20,000,000 messages while nothing that must be done got on; a time limit (\"until\") ends such a run";
}

}  // namespace loom
