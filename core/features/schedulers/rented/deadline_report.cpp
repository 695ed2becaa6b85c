#include "core/features/schedulers/rented/deadline_report.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/schedulers/rented/renting_schedulers.h"

namespace loom {

namespace {

std::optional<double> readDeadlineSuccess(const RunMeasures& of) {
    const std::optional<double> due = schedulerDeadline(*of.run().scenario, of.run().scenario->file.scheduler);
    return due ? std::optional(of.run().complete() && of.metrics().makespan <= *due ? 1.0 : 0.0) : std::nullopt;
}

ReportSection plannedDeadlineSection(const RunSectionInput& in) {
    ReportSection section;
    const std::optional<double> due = schedulerDeadline(in.scenario(), in.scenario().file.scheduler);
    if (!due) return section;
    const double late = in.measures.metrics().makespan - *due;
    section.paragraph(late > 0 ? Message("The run misses the deadline of %1 by %2.", {roughDuration(*due), roughDuration(late)})
                               : Message("The run meets the deadline of %1.", {roughDuration(*due)}));
    section.data["schedulerDeadline"] = *due;
    return section;
}

}  // namespace

std::optional<double> schedulerDeadline(const Scenario& scenario, const Spec& scheduler) {
    if (scenario.system != nullptr || !scenario.members.empty() || !scenario.graph->additions().empty()) return std::nullopt;
    const auto entry = ranges::find(schedulerRegistry(), scheduler.name, &RegistryEntry::name);
    if (entry == schedulerRegistry().end() || ranges::count(entry->params, "deadline-factor", &ParamDef::name) == 0)
        return std::nullopt;
    const Result<Params> params = checkParams(scheduler, *entry);
    if (!params || scenario.graph->taskCount() == 0) return std::nullopt;
    const Estimator estimate = scenario.estimator();
    return std::ranges::max(PlanDeadline::of(*params).dueTimes({estimate, Time::zero(), {}, {}})).seconds();
}

void addDeadlineMetric(Listing<MeasureDef>& metrics) {
    metrics.add("missedDeadlines", {{"deadlineSuccessRate", Text(), MeasureUnit::share, Better::more,
                                     "of the runs, those that end by the deadline of their scheduler", readDeadlineSuccess,
                                     MeasureListing::onRequest, Text("a scheduler with a deadline, such as ic-pcp")}});
}

void addDeadlineSection(Listing<RunSection>& sections) {
    sections.add("metrics",
                 {{"schedulerDeadline", [](const RunSectionInput& in) { return in.run().complete(); }, plannedDeadlineSection}});
}

}  // namespace loom
