// The metrics and tables of a stream job's run.
#pragma once

#include "core/features/streams/stream_history.h"
#include "core/features/streams/stream_job.h"
#include "core/systems/system.h"

namespace loom {

std::vector<Figure> streamingFigures(const StreamJob& job, const StreamHistory& history);
std::vector<ReportTable> streamingTables(const StreamJob& job, const StreamHistory& history);
Message streamingSummary(std::span<const Figure> figures);

}  // namespace loom
