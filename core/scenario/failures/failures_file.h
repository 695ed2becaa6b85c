// The key "failures": its declaration, its typical values and its resolution.
#pragma once

#include <optional>
#include <string>

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

void describeFailurePlan(Fields& f, FailurePlan& plan);
void renameFaultDomain(FailurePlan& plan, const std::string& name, const std::string& newName);

// What "typical" stands for as mttf, s: 5 years for a node or a region, 10 for a rack or a domain, 1.5 % of disks a year.
double typicalUptime(FaultScope scope);
// What "typical" stands for as mttr, s: the mean of a log-normal time of median 1 h and sigma 1.2; 4 h for a region.
double typicalDowntime(FaultScope scope);

// When a clock first shows `clock`, in a run that begins at `begins`, or on Monday at midnight.
Result<Time> clockMoment(const std::string& clock, std::optional<WallTime> begins);

// Checks the plan against platform, graph and clock.
Status checkFailures(const Scenario& scenario);
// Like checkFailures(), and warns of faults that have no effect.
Status resolveFailures(Scenario& scenario);
// Whether a scheduler exchanges messages with the nodes.
bool hasSchedulerOnNode(const ScenarioFile& file);
// Checks "failures.messages" of a scenario without processes, in which only schedulers send any.
Status checkSchedulerMessages(const Scenario& scenario);

// The plan with the rows of its log as entries, in the place of the file.
FailurePlan failuresWithoutLogFile(const Scenario& scenario);
// The plan that a run executes: the log is expanded, and clock times are converted to run times.
FailurePlan settledFailures(const Scenario& scenario);

// Whether the plan has something that readers of saved runs up to format 7 do not know.
bool hasNewerFailures(const FailurePlan& plan, const Platform& platform);

// Calls visit(entry's at, its moment, its list's key, its index) for every entry that has them. `Plan` may be const.
template <class Plan, class Visit>
void forEachFaultMoment(Plan& plan, Visit visit) {
    const auto ofList = [&](auto& entries, const char* key) {
        for (std::size_t i = 0; i < entries.size(); ++i) {
            if constexpr (requires { entries[i].of; })
                visit(entries[i].of.at, entries[i].of.moment, key, i);
            else
                visit(entries[i].at, entries[i].moment, key, i);
        }
    };
    ofList(plan.crashes, "crashes");
    ofList(plan.slowdowns, "slowdowns");
    ofList(plan.pauses, "pauses");
    ofList(plan.cuts, "cuts");
    ofList(plan.partitions, "partitions");
    ofList(plan.restarts, "restarts");
    ofList(plan.taskErrors, "taskErrors");
    ofList(plan.stragglers, "stragglers");
    ofList(plan.corruption, "corruption");
}

}  // namespace loom
