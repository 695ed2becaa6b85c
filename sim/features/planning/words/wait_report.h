// The split of the recorded waiting as a sentence, a table and data.
#pragma once

#include "core/io/report/report.h"
#include "sim/features/planning/subject/waits/wait_causes.h"

namespace loom {

Text titleOf(WaitCause cause);
// "all jobs", or the title of the group.
Message titleOf(const GroupWaits& waits);

// Whether more nodes would help, and the shares of the main causes. It has no full stop.
Message waitVerdict(const GroupWaits& waits);
// The verdict on all jobs, the limits that they met, and what the table leaves out.
Messages waitSentences(const WaitSplit& split);
// A row for all jobs and for each group that is shown. A terminal gets bars of characters as its chart.
ReportTable waitCausesTable(const WaitSplit& split, ReportMedium medium);
// For a terminal. Programs get every group, under the key "waiting".
ReportSection waitCausesSection(const WaitSplit& split);

// `limit` is that of exceededLimitOf().
Message exceededLimitSentence(const Message& limit);
// How much the waits varied between the months, weeks or days of the log.
Message variationSentence(std::span<const PastJob> jobs);

}  // namespace loom
