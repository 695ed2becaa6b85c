// Troubles in words, which are the same in every view.
#pragma once

#include "app/common/picture/failure_history.h"

namespace loom {

// Such as "paused" and "wrongly suspected".
Message troubleName(Trouble trouble);
Messages troublesOf(const FailureHistory& history, NodeId node, Time time);
// The worst comes first. The list is never empty.
Messages blockTroubles(std::uint32_t underReplicated, std::uint32_t missing, std::uint32_t lost);

}  // namespace loom
