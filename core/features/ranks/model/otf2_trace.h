// An OTF2 trace, as Score-P or EZTrace writes it, as a job: its calls of MPI, and the time between them as computing.
#pragma once

#include <string_view>

#include "core/features/ranks/model/rank_source.h"

namespace loom {

// `anchor` is the content of NAME.otf2. NAME.def and the folder NAME must be beside it.
Result<RankJob> readOtf2Trace(std::string_view anchor, const RankSource& source);

}  // namespace loom
