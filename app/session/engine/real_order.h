// The options of a real run. Its result is in real_answer.h.
#pragma once

#include <cstdint>
#include <memory>

namespace loom {

struct RealOrder {
    std::uint32_t oneIn = 1;   // all three answers use 1/oneIn of the job
    bool anyLength = false;    // run the job even if it takes over a minute
    bool isWatched = false;    // show it as it goes on; a job of built-in images grows until it takes some seconds
    bool isConfirmed = false;  // the user has agreed that the scenario's command runs
};

struct RealAnswer;
using RealAnswerPtr = std::shared_ptr<const RealAnswer>;

}  // namespace loom
