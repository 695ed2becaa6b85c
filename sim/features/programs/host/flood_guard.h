// Counts the messages of a run, so that a program that floods it is stopped long before memory is full.
#pragma once

#include <cstdint>
#include <string>

#include "core/scenario/scenario.h"

namespace loom {

class FloodGuard {
public:
    // The scenario must have programs.
    explicit FloodGuard(const Scenario& scenario);

    // Counts one message, and returns whether it is one too many.
    [[nodiscard]] bool countMessage(Time now);
    // A process has finished or done some work.
    void noteProgress() { atProgress_ = messages_; }
    [[nodiscard]] std::uint64_t messages() const { return messages_; }
    // Why the run is stopped, after countMessage() returned true for a message of this process.
    [[nodiscard]] Message failure(const std::string& process, bool isDetector) const;

private:
    std::uint64_t maxAtOneInstant_;
    bool hasTimeLimit_;
    Time partedFrom_;  // from when the network is partitioned for good with nothing else due, or never()
    std::uint64_t messages_ = 0;
    std::uint64_t atProgress_ = 0;  // the value of messages_ at the last progress
    std::uint64_t atThisInstant_ = 0;
    Time instant_ = Time::zero();
};

}  // namespace loom
