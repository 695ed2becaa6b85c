// What a capacity plan asks of a stream job, and what holds back a job that does not keep up.
#pragma once

#include "core/features/streams/streaming_plan.h"

namespace loom {

// Limits of latency and lag that a job with enough capacity keeps on nodes like `node`.
std::string defaultStreamGoal(const StreamingPlan& plan, const NodeInfo& node, bool hasFailures);

// Implements SystemPlan::overload().
Message streamOverload(const StreamingPlan& plan, std::span<const Figure> figures);

}  // namespace loom
