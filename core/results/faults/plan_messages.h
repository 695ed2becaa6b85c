// A failure plan in words.
#pragma once

#include <string>
#include <vector>

#include "core/scenario/failures/failure_plan.h"

namespace loom {

// A sentence for every entry. `besideAList` of outages, which shows those that happen once at a stated time, they are left out.
std::vector<std::string> failurePlanSentences(const FailurePlan& plan, bool besideAList);

}  // namespace loom
