// Troubles in words, which are the same in every view.
#pragma once

#include "app/common/picture/failure_history.h"

namespace loom {

// Such as "paused" and "wrongly suspected".
Message troubleName(Trouble trouble);
Messages troublesOf(const FailureHistory& history, NodeId node, Time time);

}  // namespace loom
