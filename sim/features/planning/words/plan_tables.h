// The answer and the tables of a plan for a cluster, as people read them on the command line and in the window.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "core/io/report/evidence.h"
#include "core/io/report/report.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {

// The sentence, the limit and the notes, with the evidence as details; then a section of the remarks.
Report describeAnswer(const PlanResult& result, const std::optional<PlanLimit>& limit, const Messages& notes,
                      const Evidence& evidence, const SettingNames& names = {});

// Whether the configurations have different numbers of nodes that no varied value states, as when the cluster follows the
// workload.
bool hasImpliedSizes(const PlanResult& result);

// A row for each of these configurations, which begins with its varied values. Without `withRuns` it is narrower: it leaves out
// the number of runs, and the verdict where it has the share of the runs that meet the goals.
ReportTable planCellsTable(const PlanResult& result, const std::vector<std::size_t>& cells, bool withRuns);
ReportTable planFrontierTable(const PlanResult& result);
ReportTable planAssumptionsTable(const PlanQuestion& question, const std::vector<PlanAssumption>& assumptions);

// "enough", "too small" ...
Text verdictOfCell(const PlanResult& result, std::size_t index);
// "failure rate".
Text assumptionName(AssumptionKind kind);

// The parts of such tables. Times are those of PlanQuestion::timeMeasure(). They are written like the goal, or without one in the
// unit that suits `longest`, so that a column can be compared at a glance.
ReportColumn planTimeColumn(const PlanQuestion& question, bool isMedian);
ReportCell planTimeCell(const PlanQuestion& question, double seconds, double longest);
// The greater of `longest` and the configuration's median, if it has one.
double longerMedian(double longest, const PlanOutcome& cell);
ReportColumn planShareColumn();
inline constexpr Text kPlanCostTitle("cost");
ReportCell planShareCell(const PlanOutcome& cell);
ReportColumn planCostColumn(const PlanQuestion& question);
ReportCell planCostCell(const PlanQuestion& question, double cost);

}  // namespace loom
