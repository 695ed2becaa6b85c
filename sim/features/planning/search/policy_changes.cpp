#include "sim/features/planning/search/policy_changes.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/jobs/schedule/job_limits.h"
#include "core/results/trace/metrics/job_times.h"
#include "sim/features/planning/search/added_nodes.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/subject/waits/wait_causes.h"

namespace loom {

namespace {

constexpr double kLeastShareOfRemedy = 0.05;  // of the waiting; no runs are spent on a smaller cause
constexpr std::size_t kRunsOfPolicy = 100;

// Whether the cause matters to the jobs of a goal that is missed today, or of the goal that the advice is on.
bool mattersToGoals(WaitCause cause, const PlanQuestion& question, const PlanOutcome& today) {
    for (std::size_t i = 0; i < question.goals.size(); ++i)
        if ((i == goalToAdviseOn(question, today) || !question.goals[i].isMetBy(today.goals[i].median())) &&
            waitsOfGoal(question, i).share(cause) >= kLeastShareOfRemedy)
            return true;
    return false;
}

// The limits of the simulated cluster that held the recorded jobs back, the gravest first. One that the log exceeds would have
// done so.
std::vector<JobLimit> limitsToRaise(const PlanQuestion& question, const PlanOutcome& today) {
    const PlanSubject& subject = *question.subject;
    Messages texts = mattersToGoals(WaitCause::limit, question, today) ? subject.waits->limits : Messages();
    if (const Message& exceeded = subject.waits->exceededLimit; !exceeded.empty() && ranges::count(texts, exceeded) == 0)
        texts.insert(texts.begin(), exceeded);
    if (texts.empty()) return {};
    const TaskGraph& graph = *subject.scenario->graph;
    const JobLimits limits(graph, subject.file->batch);
    std::set<const JobLimit*> used;
    for (std::size_t task = 0; task < graph.taskCount(); ++task)
        for (const LimitCounter& each : limits.countersOf(TaskId(task))) used.insert(each.limit);
    std::vector<JobLimit> found;
    for (const Message& text : texts)
        for (const JobLimit* limit : used)
            if (limit->text == text) found.push_back(*limit);
    return found;
}

bool takesOrder(const Spec& policy) {
    const std::string* order = policy.find("order");
    return (policy.name.starts_with("easy") || policy.name == "fcfs") && (order == nullptr || *order != "shortest");
}

// From today's size to just below the answer's.
std::vector<std::string> sizesWorthAPolicy(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    const std::uint32_t most =
        result.answer().enough ? result.answer().nodes - 1 : std::ranges::max(result.outcomes, {}, &PlanOutcome::nodes).nodes;
    std::vector<std::string> sizes;
    for (std::uint32_t nodes = subject.cluster.nodes; nodes <= most; nodes += subject.cluster.nodeStep)
        if (sizes.empty() || nodes - settingNumber(sizes.back()) >= sizeResolutionAt(nodes, subject))
            sizes.push_back(settingText(nodes));
    return sizes;
}

// The kinds of nodes to add are chosen again, because the policy may have hidden which of them are scarce.
Result<PlanOutcome> leastSizeUnder(const PlanPoint& policy, const PlanResult& result, RunCache& cache, Progress& progress) {
    const std::vector<std::string> sizes = sizesWorthAPolicy(result);
    if (sizes.empty()) return PlanOutcome{};
    PlanQuestion question = result.question;
    question.settings = changedPoint(question.settings, policy);
    PlanRunner runner(question, cache, progress);
    if (const std::optional<Setting> added = chooseAddedNodes(runner)) question.settings = question.pointWith({*added});
    const std::size_t runs = std::min(kRunsOfPolicy, question.maxRuns);
    std::optional<PlanOutcome> least = runner.outcomeUnlessShort(question.pointWith({{kClusterNodes, sizes.back()}}), runs);
    if (least && least->enough) least = runner.leastEnough(question.settings, kClusterNodes, sizes, 0, runs);
    if (!runner.status()) return runner.status().error();
    return least.value_or(PlanOutcome{});
}

}  // namespace

Status findPolicyChanges(PlanResult& result, RunCache& cache, Progress& progress) {
    std::vector<PolicyChange> changes;
    const PlanOutcome* today = todayIn(result);
    if (today == nullptr || today->enough) return Done{};
    const PlanSubject& subject = *result.question.subject;
    Status status = Done{};
    const auto suffices = [&](PolicyChange change, const PlanPoint& policy) {
        if (!status) return false;
        const Result<PlanOutcome> least = leastSizeUnder(policy, result, cache, progress);
        if (!least) status = least.error();
        if (!least || !least->enough) return false;
        change.outcome = *least;
        changes.push_back(std::move(change));
        return true;
    };
    // A usable share may also stand for fragmentation, which nobody can lift. So the log must show nodes that stood idle.
    if (const GroupWaits& waits = waitsOfGoal(result.question, goalToAdviseOn(result.question, *today));
        subject.file->batch.usable < 1 && waits.besideIdleNodes > kLeastShareOfRemedy * waits.total())
        suffices({PolicyChange::Kind::idleNodesUsed}, {{"usable", "1"}});
    const std::vector<JobLimit> limits = limitsToRaise(result.question, *today);
    for (const std::uint64_t factor : {2, 8}) {
        PlanPoint raised;
        for (const JobLimit& limit : limits) raised.push_back({limit.path, std::to_string(factor * limit.most)});
        if (limits.empty() ||
            suffices({PolicyChange::Kind::raisedLimits, limits[0].text, factor * limits[0].most, limits.size() - 1}, raised))
            break;
    }
    if (mattersToGoals(WaitCause::wideJob, result.question, *today) && subject.file->scheduler.name == "fcfs" &&
        ranges::count(result.question.settings, kPlanScheduler, &Setting::path) == 0)
        suffices({PolicyChange::Kind::backfilling},
                 {{kPlanScheduler, Spec{"easy-count", subject.file->scheduler.arguments}.text()}});
    // Without requested times, a real scheduler cannot know which jobs are short.
    if (Spec ordered = subject.file->scheduler; changes.empty() && statesEstimates(*subject.scenario->graph) &&
                                                takesOrder(ordered) &&
                                                ranges::count(result.question.settings, kPlanScheduler, &Setting::path) == 0) {
        ordered.set("order", "shortest");
        const PlanPoint policy{{kPlanScheduler, ordered.text()}};
        PlanRunner runner(result.question, cache, progress);
        if (!suffices({PolicyChange::Kind::shortJobsFirst}, policy))
            if (const auto alone = runner.outcomeUnlessShort(changedPoint(today->point, policy),
                                                             std::min(kRunsOfPolicy, result.question.maxRuns)))
                result.vainPolicy = {.kind = PolicyChange::Kind::shortJobsFirst, .outcome = *alone};
    }
    if (!progress.cancelled()) result.policies = std::move(changes);
    return status;
}

}  // namespace loom
