// The invariants of a stream job: no event is invented or lost, and a restart begins at the latest checkpoint.
#pragma once

#include "core/features/streams/stream_job.h"
#include "core/model/process/program.h"

namespace loom {

std::unique_ptr<RuleFold> streamingRules(std::shared_ptr<const StreamJob> job);

}  // namespace loom
