// Programs of ranks in Lua: the script runs once for each rank, and what it calls of the table `mpi` is recorded.
#pragma once

#include <string_view>

#include "core/features/ranks/model/rank_source.h"

namespace loom {

// Whether the content calls a function of `mpi`.
bool looksLikeRankLua(std::string_view content);
Result<RankJob> readRankLua(std::string_view script, const RankSource& source);

}  // namespace loom
