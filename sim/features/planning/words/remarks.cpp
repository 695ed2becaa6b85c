#include "sim/features/planning/words/remarks.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/model/graph/graph_measures.h"
#include "core/model/platform/edge_devices.h"
#include "core/results/trace/metrics/job_times.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/operations/recorded_stays.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/sites/deployment.h"
#include "core/scenario/workload/measured_model.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/scheduler.h"
#include "core/systems/system.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/judged_figure.h"

namespace loom {

namespace {

constexpr double kNoticeableFactor = 1.05;

// "the job is done at 5:48 and p95(wait) is 7 min", of the usual run.
Message standingClause(const PlanQuestion& question, const PlanOutcome& cell) {
    if (cell.isOverloaded) return Message("the backlog grows without end");
    Messages parts;
    for (std::size_t i = 0; i < cell.goals.size(); ++i) {
        const PlanGoal& goal = question.goals[i];
        const Message value = planValueText(cell.goals[i].median(), goal.measure, question);
        addOnce(parts, goal.measure.isEnd() ? Message("the job %select{is done at|takes}2 %1", {value, goal.clock.empty()})
                                            : Message(Text("%1 is %2", "plan"), {question.titleOf(goal.measure), value}));
    }
    return joinAsList(parts);
}

Message remarkOnCell(const PlanQuestion& question, const PlanOutcome& cell) {
    if (cell.unfinished == cell.runs) return {};
    if (cell.isSteadyState) return steadyStateSentence(question, cell);
    if (cell.fixed) return Message("That is %select{not enough|enough}1.", {cell.enough});
    if (cell.unfinished == 0) return {Text("Usually %1.", "plan"), {standingClause(question, cell)}};
    return Message("%1 of %2 %3 do not finish: %4.", {cell.unfinished, cell.runs, runNoun(question, true), cell.failure});
}

bool hasUsualRun(const PlanOutcome& cell) { return cell.runs > 0 && std::isfinite(cell.median()); }

// Compares today's cluster with one of ten more nodes, which is the first question about a log.
Message todayAndMoreSentence(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    if (!subject.isJobQueue || !result.question.variesOnlyNodes()) return {};
    const auto ofSize = [&](double nodes) {
        return ranges::find_if(result.outcomes,
                               [&](const PlanOutcome& each) { return each.nodes == nodes && hasUsualRun(each); });
    };
    const auto today = ofSize(subject.cluster.nodes), more = ofSize(tenNodesMore(subject));
    if (today == result.outcomes.end() || more == result.outcomes.end()) return {};
    return Message("With today's %1 %2; with %3 more %4.", {nodesPhrase(today->nodes), standingClause(result.question, *today),
                                                            more->nodes - today->nodes, standingClause(result.question, *more)});
}

// A size that costs less than the answer's, or else the one from which more nodes hardly help.
Message otherSizeSentence(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    const auto timeOf = [&](const PlanOutcome& cell) {
        const PlanGoal* goal = question.timeGoal();
        return goal != nullptr ? cell.goals[static_cast<std::size_t>(goal - question.goals.data())].judged : cell.median();
    };
    const PlanOutcome *cheapest = &result.answer(), *fastest = cheapest, *largest = cheapest;
    for (const PlanOutcome& cell : result.outcomes) {
        if (!hasUsualRun(cell)) continue;
        if (cell.enough && cell.comparedCost < cheapest->comparedCost) cheapest = &cell;
        if (timeOf(cell) < timeOf(*fastest)) fastest = &cell;
        if (cell.nodes > largest->nodes) largest = &cell;
    }
    const bool isCheapest = question.objective && question.objective->isCost();
    if (!isCheapest && !result.cheaper && cheapest->comparedCost * kNoticeableFactor < result.answer().comparedCost)
        return Message("With %1 the goals %select{seem to be|are}3 met too, and for less: %2.",
                       {nodesPhrase(cheapest->nodes), costWithPeriod(question, *cheapest), cheapest->isProven(question.share)});
    std::uint32_t knee = fastest->nodes;
    for (const PlanOutcome& cell : result.outcomes)
        if (hasUsualRun(cell) && timeOf(cell) <= timeOf(*fastest) * kNoticeableFactor) knee = std::min(knee, cell.nodes);
    if (knee == largest->nodes || question.subject->isJobQueue) return {};
    if (question.countsMonths() && question.timeMeasure().isEnd()) return {};  // a steady load ends when its input does
    return Message("Beyond %1, no size tried gains over 5 %.", {nodesPhrase(knee)});
}

Message planningOnceSentence(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    const PlanPoint& point = result.answer().point;
    const auto choosesScheduler = [](const Axis& axis) { return axis.path == kPlanScheduler && axis.values.size() > 1; };
    if (subject.file->system || ranges::any_of(result.question.axes, choosesScheduler) ||
        quantityAt(point, kClusterMttf, Dimension::time, subject.cluster.mttf) == 0)
        return {};
    std::vector<Spec> used = schedulersInUse(*subject.file);
    if (const auto set = ranges::find(point, kPlanScheduler, &Setting::path); set != point.end())
        if (const Result<Spec> spec = parseSpec(set->value)) used = {*spec};
    for (const Spec& spec : used)
        if (const Result<std::unique_ptr<Scheduler>> scheduler = makeScheduler(spec); scheduler && (*scheduler)->isStatic())
            return Message("%1 plans once, before any node fails; an online scheduler such as fifo may need fewer nodes.",
                           {spec.name});
    return {};
}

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
    if (ranges::any_of(question.settings, [](const Setting& each) { return each.path.ends_with("workload.tasks"); }))
        notes.push_back(Message("More jobs were drawn than in a plain run, so that the queue settles."));
    if (mayOverlookDroppedTasks(question))
        notes.push_back(
            Message("Times leave out the requests of devices that have left or run out of battery; add the goal 'dropped < 1' to "
                    "count them."));
    if (result.settled && answer.enough && !answer.isProven(question.share))
        notes.push_back(answer.runs == question.maxRuns && answer.runs < kMaxRunsOfCell && question.share < 1
                            ? Message("More runs%hint{ (--runs)} would narrow the interval; a larger configuration is safer.")
                            : Message("A larger configuration is safer."));
    if (const Axis* size = question.sizeAxis();
        size != nullptr && answer.enough && !result.rival && (!question.growsSizes || result.isCutShort)) {
        const auto axis = static_cast<std::size_t>(size - question.axes.data());
        const double cores = quantityAt(answer.point, kClusterCores, Dimension::number, subject.cluster.cores);
        if (result.along(result.chosen, axis, 0) == result.chosen && answer.nodes > leastNodesFor(subject, cores))
            notes.emplace_back(kFewerNotTried);
    }
    if (result.settled && answer.enough && question.growsSizes && question.objective && question.objective->isEnd() &&
        subject.roomyNodes == 0 && result.chosen + 1 == result.outcomes.size())
        notes.emplace_back(kMoreNotTried);
    if (result.isCutShort) notes.emplace_back(kFewRunsAffordable);
    return notes;
}

Messages remarksOnAnswer(const PlanResult& result, const SettingNames& names) {
    const PlanQuestion& question = result.question;
    const Message today = todayAndMoreSentence(result);
    Messages all{today};
    if (!result.answer().enough) return all;
    if (!result.answer().fixed) all.push_back(remarkOnCell(question, result.answer()));
    if (question.axes.size() != 1 || question.axes[0].path == kDeploymentPath) return all;
    for (const std::size_t near : {result.chosen - 1, result.chosen + 1}) {
        if (near >= result.outcomes.size() || near == result.rival) continue;
        const PlanOutcome& cell = result.outcomes[near];
        const bool isSaid = !today.empty() && cell.nodes == question.subject->cluster.nodes;
        if (!cell.enough && cell.runs > 0 && !isSaid)
            all.push_back(cellSentence(question, cellPhrase(result, near, names), cell));
    }
    if (question.variesOnlyNodes() && hasUsualRun(result.answer())) all.push_back(otherSizeSentence(result));
    return all;
}

ReportSection describeCell(const PlanQuestion& question, const Message& name, const PlanOutcome& cell) {
    ReportSection section;
    section.lines({cellSentence(question, name, cell), remarkOnCell(question, cell)});
    return section;
}

ReportSection describeRuns(const PlanResult& result, const SettingNames& names) {
    const PlanOutcome& answer = result.answer();
    ReportSection section;
    if (result.steady()) {
        section.lines({Text("One run per column"), Text("Nothing is random, so every other seed gives the same run.")});
        return section;
    }
    section.line(Message(Text("%1 %2 simulated", "plan"), {result.runs, runNoun(result.question, true)}));
    if (answer.isSteadyState) {
        section.line(steadyStateSentence(result.question, answer));
        return section;
    }
    section.line(Message("With %1 the share lies between %2 and %3 (95 % interval).",
                         {cellLabel(result, result.chosen, names), percentPhrase(answer.interval.low),
                          percentPhrase(std::min(1.0, std::ceil(answer.interval.high * 100 - 1e-9) / 100))}));
    if (answer.firstRun > 0) section.line(Message("It comes from %1 runs that had no part in the choice.", {answer.runs}));
    return section;
}

Message orderOfPlan(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    if (subject.file->system || subject.tasks == 0 || ranges::count(result.answer().point, kPlanScheduler, &Setting::path) > 0)
        return {};
    return orderSentence(*subject.scenario);
}

Messages caveatsOnAnswer(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    const PlanPoint& point = result.answer().point;
    const auto setsMemory = [](const Setting& each) {
        return each.path.starts_with("platform") && each.path.ends_with("memory");
    };
    Messages all;
    if (const double speed = speedOfAnswer(result); hasWorkloadSource<FileReference>(*subject.file) && speed != 1e9)
        all.push_back(Message(kOtherSpeed, {formatQuantity(speed, Dimension::speed)}));
    const auto variesSpeed = [](const Axis& axis) { return axis.path == kClusterSpeed || axis.path == "platform.speed"; };
    bool needsDevices = false;
    for (std::size_t task = 0; task < subject.scenario->graph->taskCount() && !needsDevices; ++task)
        needsDevices = !subject.scenario->graph->accelerator(TaskId(task)).empty();
    if (needsDevices && ranges::any_of(result.question.axes, variesSpeed))
        all.push_back(Message("The speed is that of the cores, so tasks on GPUs take as long as before."));
    if (subject.taskMemory > 0 && quantityAt(point, kClusterMemory, Dimension::memory, subject.cluster.memory) == 0 &&
        ranges::none_of(point, setsMemory))
        all.push_back(Message("Memory is taken to be unlimited; a task needs up to %1.",
                              {formatQuantity(subject.taskMemory, Dimension::memory)}));
    if (const Message& link = result.usualRun.linkWarning; !link.empty() && result.answer().bounds.sharedTime == 0)
        all.push_back(Message("The simulation may be too fast: %1%hint{; --network max-min shares links}.", {link}));
    if (Message once = planningOnceSentence(result); !once.empty()) all.push_back(std::move(once));
    if (subject.cluster.routesChange) all.push_back(Message("Transfers take the shortest routes, not this cluster's own."));
    if (Message order = orderOfPlan(result); !order.empty()) all.push_back(std::move(order));
    return all;
}

// Of several sizes that cannot run, the largest says what is lacking.
Messages cannotRunSentences(const PlanResult& result, const PlanSummary& summary) {
    Messages all;
    for (const SummaryPoint& point : summary.points) {
        if (point.source >= result.outcomes.size()) continue;
        const PlanOutcome& cell = result.outcomes[point.source];
        if (cell.nodes > 0 || cell.tooSmall) continue;
        if (result.question.sizeAxis() != nullptr) all.clear();
        all.push_back(Message(Text("With %1: %2", "plan"), {point.name, cell.failure}));
    }
    return all;
}

Message assumedGoalSentence(const PlanSubject& subject) {
    return Message("No goal was given, so this assumes %hint{--goal }'%1'.", {usualGoal(subject)});
}

Message measuredJobSentence(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    const auto at = [&](const char* path, const char* other, double today) {
        return quantityAt(result.answer().point, path, Dimension::number,
                          quantityAt(result.answer().point, other, Dimension::number, today));
    };
    const double cores = at(kClusterCores, "platform.cores", subject.cluster.cores);
    Message source = measurementSentence(*subject.file, speedOfAnswer(result), cores);
    if (!hasMeasuredTimes(*subject.file) || subject.isMixed) return source;
    if (subject.scenario->system != nullptr) {
        const std::string* workers = std::get<Spec>(subject.file->workload).find("workers");
        if (workers == nullptr) return source;
        const double count = at("workload.workers", "workload.workers", settingNumber(*workers));
        const double longest = subject.file->of<MeasuredModel>().longest;
        const Message tail(
            "The times are assumed to be lognormal, so a high percentile may be longer: one input of the sample took %1.",
            {formatDuration(longest)});
        return joinSentences({longest > 0 ? tail : Message(),
                              Message("An instance has %1 %plural{worker|workers}1.", {std::llround(count)}), source});
    }
    const double items = at("workload.items", "workload.images", static_cast<double>(itemsOfTasks(*subject.scenario->graph)));
    return joinSentences({Message("The job has %1 %plural{item|items}3, and a node has %2 %plural{core|cores}2.",
                                  {formatNumber(items, 15), std::llround(cores), std::llround(items)}),
                          source});
}

Message assumedClusterSentence(const PlanSubject& subject) {
    if (!subject.assumesCluster || countsInstances(subject)) return {};
    if (subject.file->taskChanges.contention.cores > 0)
        return subject.cluster.cores > 1 ? Message("A node has %1 cores, as in the record.", {subject.cluster.cores}) : Message();
    if (const double recorded = subject.scenario->recordedMakespan.value_or(0);
        recorded > 0 && subject.scenario->report.isOfOneRun())
        return Message(
            "The recorded run took %1 on %2 %plural{core|cores}2, and takes %3 here; tasks are assumed to take as long on any "
            "number.%select{%hint{ 'clusterloom analyze' tries other numbers of cores.}|}4",
            {formatDuration(recorded), subject.cores, formatDuration(subject.makespan, 3, recorded),
             subject.cluster.workersAreCores()});
    return Message("Today's cluster is assumed to have %1 %plural{node|nodes}1, with %2 %plural{core|cores}2 in all.",
                   {subject.cluster.nodes, subject.cores});
}

}  // namespace loom
