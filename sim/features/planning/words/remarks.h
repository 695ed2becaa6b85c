// What a plan for a cluster says beside its answer, a sentence each.
#pragma once

#include "core/io/report/report.h"
#include "sim/features/planning/words/plan_summary.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {

inline constexpr Text kOtherSpeed("Durations in a file count for cores of 1 Gflop/s; these have %1.");

// How the usual run ends, and where one value is varied, how today's cluster and the configurations beside the answer do.
Messages remarksOnAnswer(const PlanResult& result, const SettingNames& names = {});
// The sentence on a configuration that is called `name`; then whether it is enough, how its usual run ends, or how many do not
// end.
ReportSection describeCell(const PlanQuestion& question, const Message& name, const PlanOutcome& cell);
// How many runs were simulated, and how sure that makes the answer.
ReportSection describeRuns(const PlanResult& result, const SettingNames& names);
// Where the model of the answer's cluster may mislead, the gravest first.
Messages caveatsOnAnswer(const PlanResult& result);
// The first of them: the order in which tasks start. Empty under a system, and where the question sets the scheduler.
Message orderOfPlan(const PlanResult& result);

// Says which goals stand in for the user's.
Message assumedGoalSentence(const PlanSubject& subject);
// Empty unless the cluster is a default, or was inferred from a log.
Message assumedClusterSentence(const PlanSubject& subject);
// The size of a measured job and of its nodes, and where its times come from. May be empty.
Message measuredJobSentence(const PlanResult& result);
// Why points of the summary have no figures.
Messages cannotRunSentences(const PlanResult& result, const PlanSummary& summary);

}  // namespace loom
