#include "sim/features/planning/words/answer_notes.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/model/graph/graph_measures.h"
#include "core/model/platform/edge_devices.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/operations/recorded_stays.h"
#include "core/scenario/sites/deployment.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/scheduler.h"
#include "core/systems/system.h"
#include "sim/features/planning/subject/calibrate/past_replay.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/remarks.h"

namespace loom {

namespace {

constexpr Text kLostFailures("This cluster lacks what %1 of the %2 stated failures name, so they are left out.");
constexpr Text kFewRunsAffordable("Few runs were affordable%hint{; --runs buys more}.");
constexpr Text kNeverRepaired("Failed nodes are never repaired, so the load must fit those that are left after a month.");
constexpr Text kKeepsFirstNodes("Smaller sizes keep the first nodes of the platform's list, so list the fastest first.");
constexpr Text kRecordedUtilisation(
    "The log records a utilisation of %1 where its replay gives %2, and the plan does not correct that.");
constexpr Text kIdleCores("The utilisation counts cores, and no step computes on one, so it is 0; state that a step 'computes'.");
constexpr Text kFewerNotTried("Fewer nodes were not tried.");
constexpr Text kPriceOfNode("The price is taken to be that of one node with %1 cores for an hour.");
constexpr Text kInstancesNotSought(
    "The number of instances was not searched, so fewer may be enough%hint{; add --vary nodes=… to search it}.");
constexpr Text kMoreNotTried("More nodes were not tried, and may be faster still.");

// Empty if the configuration has the stated failures as they are.
Message changedFailuresSentence(const PlanSubject& subject, const PlanOutcome& cell) {
    const FailurePlan& stated = subject.file->failures;
    if (stated.empty() || cell.nodes == 0 || cell.nodes >= subject.cluster.nodes) return {};
    PlanPoint size = cell.point;
    ranges::erase_if(size, [](const Setting& each) { return each.path != kClusterNodes && each.path != kClusterAdd; });
    const Result<ScenarioFile> file = scenarioOfRun(subject, size, 0);
    if (!file || file->failures == stated) return {};
    const auto count = [](const FailurePlan& plan) {
        return plan.crashes.size() + plan.random.size() + plan.slowdowns.size() + plan.cuts.size() + plan.randomCuts.size() +
               plan.partitions.size() + plan.pauses.size() + plan.restarts.size() + plan.taskErrors.size() +
               plan.stragglers.size() + plan.corruption.size();
    };
    const std::size_t lost = count(stated) - std::min(count(stated), count(file->failures));
    return lost == 0 ? Message("Failures of nodes that this cluster lacks happen to other nodes.")
                     : Message(kLostFailures, {lost, count(stated)});
}

constexpr Text kOnePriceForAllNodes(
    "A node costs the same here whatever its cores, which favours large ones%hint{; --prices gives each size its price}.");
constexpr Text kWaitUntilLastStart("A wait lasts until a task's last start, so it includes the attempts that failed.");

bool countsLostAttemptsAsWait(const PlanQuestion& question) {
    const FailurePlan& failures = question.subject->file->failures;
    return question.subject->scenario->system == nullptr &&
           !(failures.crashes.empty() && failures.random.empty() && failures.spot.empty() && failures.taskErrors.empty()) &&
           ranges::any_of(question.goals, [](const PlanGoal& goal) {
               return goal.measure.name.contains("(wait)") || goal.measure.name == "meanWait";
           });
}

// The longest chain rules out the deadline, but is no bound on all runs, because its tasks are drawn at random.
bool isChainOfOneSeed(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    const double chain = question.subject->longestChain;
    if (question.axes.size() != 1 || question.sizeAxis() == nullptr || result.answer().met > 0) return false;
    for (std::size_t i = 0; i < question.goals.size(); ++i)
        for (const PlanOutcome& cell : result.outcomes)
            if (const PlanGoal& goal = question.goals[i]; cell.runs > 1 && !goal.measure.error.isKnown() &&
                                                          goal.endsBefore(chain) &&
                                                          cell.goals[i].quantiles.front() < 0.999 * chain)
                return true;
    return false;
}

// Whether two tasks that cannot stand for each other have equally long chains ahead, by which list schedulers order them.
bool hasTiedTasks(const TaskGraph& graph) {
    const auto work = [&](TaskId task) { return graph.work(task); };
    const auto free = [](EdgeId) { return 0.0; };
    const std::vector<double> ahead = upwardRanks(graph, work, free), behind = downwardRanks(graph, work, free);
    const auto traits = [&](TaskId task) {
        return std::tuple(graph.work(task), graph.cores(task), graph.memory(task), behind[task.index()]);
    };
    std::map<double, TaskId> first;
    for (std::size_t i = 0; i < ahead.size(); ++i)
        if (traits(first.try_emplace(ahead[i], TaskId(i)).first->second) != traits(TaskId(i))) return true;
    return false;
}

// The answer or the size below it ends so near the deadline that the scheduler's ties may decide between them.
Message tiesSentence(const PlanResult& result) {
    constexpr double kNarrowMargin = 0.03;  // of the time allowed; assumed
    const PlanQuestion& question = result.question;
    const PlanSubject& subject = *question.subject;
    const auto isNarrow = [&](std::size_t index) {
        const PlanOutcome& cell = result.outcomes[index];
        for (std::size_t i = 0; i < cell.goals.size() && cell.fixed; ++i)
            if (const PlanGoal& goal = question.goals[i];
                goal.isDeadline() && std::abs(cell.goals[i].judged - goal.limit) < kNarrowMargin * goal.limit)
                return true;
        return false;
    };
    if (!hasWorkloadSource<FileReference>(*subject.file) || orderOfPlan(result).empty() ||
        !(isNarrow(result.chosen) || isNarrow(result.rival.value_or(result.chosen))))
        return {};
    const Result<std::unique_ptr<Scheduler>> scheduler = makeScheduler(subject.file->scheduler);
    if (!scheduler || !(*scheduler)->isStatic() || !hasTiedTasks(*subject.scenario->graph)) return {};
    return Message(
        "The decision is close, and %1 takes tasks of equal priority in the order of the file; another order may change "
        "the answer.",
        {subject.file->scheduler.name});
}

// A configuration that empties the batteries early would look fast and cheap.
bool mayOverlookDroppedTasks(const PlanQuestion& question) {
    const Scenario& scenario = *question.subject->scenario;
    const auto mayGoDown = [](const EdgeDevice& device) { return device.power.wattHours > 0 || !device.leaves.isNever(); };
    const auto countsThem = [](const PlanGoal& goal) {
        return goal.measure.name == "dropped" || goal.measure.name == "missedDeadlines";
    };
    const EdgeDevices* devices = scenario.platform->edgeDevices();
    return devices != nullptr && ranges::any_of(devices->all(), mayGoDown) && ranges::none_of(question.goals, countsThem);
}

// Whether a smaller size of a builder's nodes lacks one that is faster than one that it keeps.
bool keepsSlowerNodes(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    const Platform& platform = *subject.scenario->platform;
    if (!std::holds_alternative<Spec>(subject.file->platform) || result.answer().nodes > subject.cluster.nodes ||
        result.question.sizeAxis() == nullptr)
        return false;
    for (std::size_t n = 1; n < platform.nodeCount(); ++n)
        if (platform.computes(NodeId(n)) && platform.node(NodeId(n)).speed > platform.node(NodeId(n - 1)).speed) return true;
    return false;
}

// Empty unless a goal is on the utilisation, and the replay of the log is notably off in it.
Message recordedUtilisationSentence(const PlanQuestion& question) {
    constexpr double kNotableGap = 0.02;
    const bool isAsked = ranges::any_of(question.goals, [](const PlanGoal& goal) { return goal.measure.name == "utilisation"; });
    const std::optional<PastComparison> past =
        isAsked && question.subject->run ? compareWithPast(*question.subject->run) : std::nullopt;
    if (!past || std::abs(past->simulatedUtilisation - past->recordedUtilisation) < kNotableGap) return {};
    return {kRecordedUtilisation,
            {Message(kInPercent, {formatNumber(100 * past->recordedUtilisation, 3)}),
             Message(kInPercent, {formatNumber(100 * past->simulatedUtilisation, 3)})}};
}

// Which runs and sizes the search has left out.
void addNotesOnSearch(const PlanResult& result, Messages& notes) {
    const PlanQuestion& question = result.question;
    const PlanSubject& subject = *question.subject;
    const PlanOutcome& answer = result.answer();
    if (result.settled && answer.enough && !answer.isProven(question.share))
        notes.push_back(answer.runs == question.maxRuns && answer.runs < kMaxRunsOfCell && question.share < 1
                            ? Message("More runs%hint{ (--runs)} would narrow the interval; a larger configuration may be safer.")
                            : Message("A larger configuration may be safer."));
    if (const Axis* size = question.sizeAxis();
        size != nullptr && answer.enough && !result.rival && (!question.growsSizes || result.isCutShort)) {
        const auto axis = static_cast<std::size_t>(size - question.axes.data());
        const double cores = coresAt(subject, answer.point);
        if (result.along(result.chosen, axis, 0) == result.chosen && answer.nodes > leastNodesFor(subject, cores))
            notes.emplace_back(kFewerNotTried);
    }
    const auto setsInstances = [](const Axis& axis) { return axis.path.ends_with("instances"); };
    if (countsInstances(subject) && answer.enough && !question.axes.empty() && question.sizeAxis() == nullptr &&
        ranges::none_of(question.axes, setsInstances))
        notes.emplace_back(kInstancesNotSought);
    // The search doubles the fastest size unless that would pass its limit.
    if (const PlanOutcome& largest = result.outcomes.back();
        result.settled && answer.enough && question.growsSizes && question.objective && question.objective->isEnd() &&
        largest.enough && largest.nodes < 2 * answer.nodes && (subject.roomyNodes == 0 || largest.nodes < subject.roomyNodes))
        notes.emplace_back(kMoreNotTried);
    if (result.isCutShort) notes.emplace_back(kFewRunsAffordable);
}

}  // namespace

Messages notesOnAnswer(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    const PlanSubject& subject = *question.subject;
    const PlanOutcome& answer = result.answer();
    Messages notes;
    if (question.assumesGoals) notes.push_back(assumedGoalSentence(subject));
    if (const double usable = subject.file->batch.usable; todayIn(result) != nullptr && (1 - usable) * subject.cluster.nodes >= 1)
        notes.push_back(Message("Only %1 of today's nodes, and of any that are added, are taken to be usable.",
                                {Message(kInPercent, {formatNumber(100 * usable, 3)})}));
    if (Message ties = tiesSentence(result); !ties.empty()) notes.push_back(std::move(ties));
    if (keepsSlowerNodes(result)) notes.emplace_back(kKeepsFirstNodes);
    if (Message recorded = recordedUtilisationSentence(question); !recorded.empty()) notes.push_back(std::move(recorded));
    for (std::size_t i = 0; i < question.goals.size() && countsInstances(subject); ++i)
        if (question.goals[i].measure.name == "utilisation" && answer.goals[i].judged == 0) notes.emplace_back(kIdleCores);
    if (isChainOfOneSeed(result))
        notes.push_back(
            Message("The limit of %1 is that of the scenario's seed. Other seeds draw other tasks, and some end sooner.",
                    {formatDuration(subject.longestChain)}));
    if (question.variesOnlyNodes() &&
        ranges::any_of(question.goals, [](const PlanGoal& goal) { return goal.measure.isMonthlyCost(); }))
        notes.push_back(Message("The limit on the monthly cost is for all nodes, including today's."));
    if (const SystemPlan* system = subject.scenario->system.get();
        system != nullptr && !system->stays.empty() && keepsRecordedStays(*subject.file) && question.sizeAxis() != nullptr)
        notes.push_back(
            Message("The log's own executors are paid only while they existed, and those of other sizes for the whole run."));
    if (const auto cores = ranges::find(question.settings, kClusterCores, &Setting::path); cores != question.settings.end())
        notes.push_back(Message("A node has %1 %plural{core|cores}1%select{.|, which the widest task needs.}2",
                                {cores->value, settingNumber(cores->value) == subject.leastCores}));
    const auto variesCores = [](const Axis& axis) { return axis.path == kClusterCores || axis.path == "platform.cores"; };
    if (!question.byPrices && question.objective && question.objective->isCost() && ranges::any_of(question.axes, variesCores))
        notes.emplace_back(kOnePriceForAllNodes);
    else if (subject.scenario->report.replay && question.price > 0 && !question.byPrices && !question.currency.empty() &&
             coresAt(subject, answer.point) > 1)
        notes.push_back({kPriceOfNode, {formatNumber(coresAt(subject, answer.point))}});
    const auto namesExample = [](const Setting& each) { return each.path == "prices" && each.value.starts_with("example:"); };
    if (question.byPrices && (usesExamples(*subject.scenario) || ranges::any_of(answer.point, namesExample)))
        notes.push_back(Message("The prices are examples."));
    if (!question.byPrices && ranges::count(question.axes, kDeploymentPath, &Axis::path) > 0)
        notes.push_back(
            Message("Without prices, all nodes cost the same and traffic is free; try the prices example:multi-cloud."));
    const auto movesFailures = [&](const PlanOutcome& cell) { return !changedFailuresSentence(subject, cell).empty(); };
    if (Message changed = changedFailuresSentence(subject, answer); !changed.empty())
        notes.push_back(std::move(changed));
    else if (!subject.file->failures.crashes.empty() && ranges::any_of(result.outcomes, movesFailures))
        notes.emplace_back(kMovedFailures);
    if (question.limitsEnd() && subject.run != nullptr && subject.scenario->work.arrives &&
        subject.scenario->graph->edgeCount() == 0)
        notes.push_back(Message("Tasks keep their recorded submission times, however large or fast the cluster is."));
    if (ranges::count(question.axes, kClusterMttr, &Axis::path) > 0 &&
        ranges::count(question.axes, kClusterMttf, &Axis::path) == 0 &&
        quantityAt(answer.point, kClusterMttf, Dimension::time, subject.cluster.mttf) == 0)
        notes.push_back(Message("The time to repair has no effect, because no node fails at random."));
    if (const auto staysDown =
            [](const RandomFailures& rule) { return rule.meanTimeToFailure > 0 && rule.meanTimeToRepair == 0; };
        answer.bounds.coreLoad > 0 && ranges::any_of(subject.file->failures.random, staysDown))
        notes.emplace_back(kNeverRepaired);
    if (ranges::any_of(question.settings, [](const Setting& each) { return each.path.ends_with("workload.tasks"); }))
        notes.push_back(Message("More jobs were drawn than in a plain run, so that the queue settles."));
    if (countsLostAttemptsAsWait(question)) notes.emplace_back(kWaitUntilLastStart);
    if (mayOverlookDroppedTasks(question))
        notes.push_back(
            Message("Times leave out the requests of devices that have left or run out of battery; add the goal 'dropped < 1' to "
                    "count them."));
    addNotesOnSearch(result, notes);
    return notes;
}

bool mayChangeDecision(const Message& note, const PlanResult& result) {
    return note.is(kLostFailures) || note.is(kFewRunsAffordable) || note.is(kMoreNotTried) || note.is(kNeverRepaired) ||
           note.is(kKeepsFirstNodes) || note.is(kPriceOfNode) || note.is(kInstancesNotSought) || note.is(kRecordedUtilisation) ||
           note.is(kIdleCores) || note.is(kOnePriceForAllNodes) || note.is(kWaitUntilLastStart) ||
           (note.is(kFewerNotTried) && result.isCutShort);
}

}  // namespace loom
