// The text language of ranks; resources/manual/reference/mpi-programs.md is its manual.
#pragma once

#include <string_view>

#include "core/features/ranks/model/rank_source.h"

namespace loom {

// Whether one of the first lines begins like a statement.
bool looksLikeRankText(std::string_view content);
Result<RankJob> readRankText(std::string_view text, const RankSource& source);

}  // namespace loom
