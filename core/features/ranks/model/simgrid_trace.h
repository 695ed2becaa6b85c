// SimGrid's time-independent traces: a line "RANK ACTION ARGUMENTS" for each call, in one file or in those of a list.
#pragma once

#include <string_view>

#include "core/features/ranks/model/rank_source.h"

namespace loom {

bool looksLikeSimgridTrace(std::string_view content);
// Every line is one path.
bool looksLikeFileList(std::string_view content);

Result<RankJob> readSimgridTrace(std::string_view content);
// Looks for each file beside the list, under its whole path and under every suffix of that path.
Result<RankJob> readSimgridTraceList(std::string_view list, const RankSource& source);

}  // namespace loom
