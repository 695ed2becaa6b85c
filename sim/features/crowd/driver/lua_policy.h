// Policies that users write: a script in Lua that defines urgency(), choose() or enough(). The manual is
// resources/manual/how-to/write-a-crowd-policy.md.
#pragma once

#include <cstdint>
#include <memory>

#include "sim/features/crowd/driver/asking_policy.h"
#include "sim/features/crowd/driver/crowd_board.h"

namespace loom {

// Runs the top level of the script of the board's plan. The board must outlive it. Errors, also later ones, name file and line.
Result<std::unique_ptr<AskingPolicy>> makeLuaPolicy(const CrowdBoard& board, std::uint64_t seed);

// Checks that the script of a crowd's plan can be loaded. Plans without a script, those of other systems and null pass.
Status checkLuaPolicy(const SystemPlan* plan);

}  // namespace loom
