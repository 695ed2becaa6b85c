// The sections of a plan's report on the replay of a log and on its fit.
#pragma once

#include "core/io/report/report.h"
#include "sim/features/planning/subject/calibrate/past_fit.h"
#include "sim/features/planning/subject/calibrate/past_replay.h"

namespace loom {

// The headline and the findings; with `showsGroups` also the table of where the difference lies.
ReportSection pastReplaySection(const PastReplay& replay, bool showsGroups);
ReportSection pastFitSection(const PastFit& fit);

}  // namespace loom
