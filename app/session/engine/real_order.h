// How a real run is asked for. What comes of it is in real_answer.h.
#pragma once

#include <cstdint>
#include <memory>

namespace loom {

struct RealOrder {
    std::uint32_t oneIn = 1;  // part of the job that all three answers take
    bool anyLength = false;   // also when it takes over a minute
};

struct RealAnswer;
using RealAnswerPtr = std::shared_ptr<const RealAnswer>;

}  // namespace loom
