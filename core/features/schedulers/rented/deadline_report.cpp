#include "core/features/schedulers/rented/deadline_report.h"

#include <algorithm>

#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/schedulers/rented/renting_schedulers.h"
#include "core/io/text/due_time.h"
#include "core/results/bill/bill.h"
#include "core/results/trace/task_fates.h"
#include "core/scenario/operations/money_amount.h"

namespace loom {

namespace {

bool leavesTasksUndone(const RunMeasures& of) {
    return of.metrics().committed < of.metrics().tasks && taskFates(of.run()).dropped > 0;
}

std::optional<double> readDeadlineSuccess(const RunMeasures& of) {
    const std::optional<double> due = schedulerDeadline(*of.run().scenario, of.run().scenario->file.scheduler);
    if (!due) return std::nullopt;
    return of.run().complete() && !leavesTasksUndone(of) && of.metrics().makespan <= *due ? 1 : 0;
}

// In s.
std::optional<double> deadlineOfQuestion(const ScenarioFile& file) {
    const Result<DueTime> due = parseDeadline(file.plan.contains("deadline") ? file.plan.at("deadline") : "");
    if (!due || (!file.begins && due->from != DueTime::From::beginning)) return std::nullopt;
    const Result<double> seconds = due->after(file.begins.value_or(WallTime{}));
    return seconds ? std::optional(*seconds) : std::nullopt;
}

std::optional<MoneyAmount> statedBudgetOf(const Scenario& scenario) {
    for (const char* key : {"horizon", "growth", "today"})
        if (scenario.file.plan.contains(key)) return std::nullopt;  // the budget is that of a purchase
    const Result<MoneyAmount> money = parseMoneySum(scenario.file.plan.contains("budget") ? scenario.file.plan.at("budget") : "");
    return money ? std::optional(*money) : std::nullopt;
}

std::optional<double> budgetOfQuestion(const Scenario& scenario) {
    const std::optional<MoneyAmount> money = statedBudgetOf(scenario);
    const std::string currency = money ? currencyOf(scenario) : "";
    if (!money || currency.empty() || (!money->currency.empty() && money->currency != currencyCode(currency)))
        return std::nullopt;
    return money->amount;
}

// The deadlines of a queue's jobs are no constraint, as its metric is how many of them are missed.
bool hasBindingTasks(const Scenario& scenario) { return !scenario.work.isQueue() && scenario.graph->hasDeadlines(); }

bool plansForDeadline(const Spec& scheduler) {
    const auto entry = ranges::find(schedulerRegistry(), scheduler.name, &RegistryEntry::name);
    return entry != schedulerRegistry().end() && ranges::count(entry->params, "deadline-factor", &ParamDef::name) > 0;
}

std::optional<double> readConstraintsMet(const RunMeasures& of) {
    if (!hasConstraints(*of.run().scenario)) return std::nullopt;
    return breaksConstraints(of) ? 0 : 1;
}

ReportSection plannedDeadlineSection(const RunSectionInput& in) {
    ReportSection section;
    const std::optional<double> own = schedulerDeadline(in.scenario(), in.scenario().file.scheduler),
                                due = own || !hasConstraints(in.scenario()) ? own : deadlineOfQuestion(in.scenario().file);
    const std::optional<double> budget = hasConstraints(in.scenario()) ? budgetOfQuestion(in.scenario()) : std::nullopt;
    if (const Result<MeasureValue> cost = budget ? in.measures.value("cost") : Error{}; budget && cost)
        section.paragraph(Message("The run %select{stays within the budget of %2|exceeds the budget of %2 by %3}1.",
                                  {cost->value > *budget, formatMoney(*budget, currencyOf(in.scenario())),
                                   formatMoney(cost->value - *budget, currencyOf(in.scenario()))}));
    if (statedBudgetOf(in.scenario()) && !budgetOfQuestion(in.scenario()))
        section.paragraph(Message("The budget is not checked, because the run has no prices in its currency."));
    if (!due) return section;
    const double late = in.measures.metrics().makespan - *due;
    if (leavesTasksUndone(in.measures))
        section.paragraph(Message("The run misses the deadline of %1, because tasks were dropped.", {roughDuration(*due)}));
    else if (late > 0)
        section.paragraph(Message("The run misses the deadline of %1 by %2.", {roughDuration(*due), roughDuration(late)}));
    else
        section.paragraph(Message("The run meets the deadline of %1.", {roughDuration(*due)}));
    if (own) section.data["schedulerDeadline"] = *own;
    return section;
}

}  // namespace

std::optional<double> schedulerDeadline(const Scenario& scenario, const Spec& scheduler) {
    if (scenario.system != nullptr || !scenario.members.empty() || !scenario.graph->additions().empty()) return std::nullopt;
    if (!plansForDeadline(scheduler)) return std::nullopt;
    const auto entry = ranges::find(schedulerRegistry(), scheduler.name, &RegistryEntry::name);
    const Result<Params> params = checkParams(scheduler, *entry);
    if (!params || scenario.graph->taskCount() == 0) return std::nullopt;
    const Estimator estimate = scenario.estimator();
    return std::ranges::max(PlanDeadline::of(*params).dueTimes({estimate, Time::zero(), {}, {}})).seconds();
}

bool hasConstraints(const Scenario& scenario) {
    if (scenario.system != nullptr || scenario.graph->taskCount() == 0) return false;
    return plansForDeadline(scenario.file.scheduler) || hasBindingTasks(scenario) || deadlineOfQuestion(scenario.file) ||
           budgetOfQuestion(scenario);
}

Message unusedBudgetWarning(const Scenario& scenario) {
    if (!statedBudgetOf(scenario) || budgetOfQuestion(scenario)) return {};
    return Message("the budget has no effect on the ranking, because %select{the prices are in %2|there are no prices}1",
                   {currencyOf(scenario).empty(), currencyOf(scenario)});
}

bool breaksConstraints(const RunMeasures& measures) {
    const Scenario& scenario = *measures.run().scenario;
    if (!hasConstraints(scenario)) return false;
    // A queue may reject jobs to stay within a budget, but not to end in time.
    if (leavesTasksUndone(measures) && (!scenario.work.isQueue() || deadlineOfQuestion(scenario.file))) return true;
    const auto exceeds = [&](const char* metric, std::optional<double> limit) {
        const Result<MeasureValue> found = limit ? measures.value(metric) : Error{};
        return found && found->value > *limit;
    };
    return !measures.run().complete() || exceeds("makespan", schedulerDeadline(scenario, scenario.file.scheduler)) ||
           exceeds("makespan", deadlineOfQuestion(scenario.file)) || exceeds("cost", budgetOfQuestion(scenario)) ||
           (hasBindingTasks(scenario) && exceeds("missedDeadlines", 0));
}

void addDeadlineMetric(Listing<MeasureDef>& metrics) {
    const auto detail = [](const Scenario& scenario) {
        return std::min(hasBindingTasks(scenario) ? RecordDetail::tasks : RecordDetail::none,
                        budgetOfQuestion(scenario) ? detailToMeasure(scenario, "cost") : RecordDetail::none);
    };
    metrics.add("missedDeadlines",
                {{kConstraintsMetric, Text("deadline and budget met"), MeasureUnit::share, Better::more,
                  "of the runs, those that keep the deadlines of the workflow and of its scheduler, and the budget",
                  readConstraintsMet, MeasureListing::onRequest,
                  Text("a deadline of a workflow, of its scheduler or of the key 'plan', or a budget"), detail}});
    metrics.add("missedDeadlines", {{"deadlineSuccessRate", Text(), MeasureUnit::share, Better::more,
                                     "of the runs, those that end by the deadline of their scheduler", readDeadlineSuccess,
                                     MeasureListing::onRequest, Text("a scheduler with a deadline, such as ic-pcp")}});
}

void addDeadlineSection(Listing<RunSection>& sections) {
    sections.add("metrics",
                 {{"schedulerDeadline", [](const RunSectionInput& in) { return in.run().complete(); }, plannedDeadlineSection}});
}

}  // namespace loom
