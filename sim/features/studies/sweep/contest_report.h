// A contest for people and for programs: standings, head to head, performance profile.
#pragma once

#include "core/io/report/report.h"
#include "sim/features/studies/sweep/contest.h"

namespace loom {

// A row for each contestant, best mean rank first.
ReportTable contestStandings(const Contest& contest);
// Its data are the key "contest", unless there is no case. People see nothing of one contestant or one case, and head to head
// only for up to twelve contestants.
ReportSection contestSection(const Contest& contest);

}  // namespace loom
