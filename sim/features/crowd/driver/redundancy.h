// Whether an item has answers enough, by the parameter `redundancy`.
#pragma once

#include <cstdint>

#include "core/features/crowd/system/crowd_messages.h"
#include "sim/features/crowd/driver/crowd_board.h"

namespace loom {

struct ItemRuling {
    std::uint32_t more = 0;  // the fewest further answers that could decide it; 0 if it is decided
    Label label = kNoLabel;  // the leading label
    bool tied = false;
    CrowdRule rule = CrowdRule::byCount;  // the rule that decides it
    double measure = 0;                   // the third amount of that rule
};

// An item needs the answer of at least one person. Neither `most` nor `ties` is applied.
[[nodiscard]] ItemRuling ruleOnItem(const CrowdBoard& board, std::uint32_t item, std::uint64_t seed);

}  // namespace loom
