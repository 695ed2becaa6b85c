// The bytes that a stream job sends between nodes, from the recorded rates of its operators and the nodes of their subtasks.
#pragma once

#include "core/features/streams/streaming_plan.h"

namespace loom {

// The plan must outlive the result.
std::unique_ptr<RecordSink> makeStreamTraffic(const StreamingPlan& plan, const TrafficListener& listener);

}  // namespace loom
