#include "sim/features/planning/words/remarks.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/results/trace/metrics/job_times.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/sites/deployment.h"
#include "core/scenario/workload/measured_model.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/scheduler.h"
#include "core/systems/system.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/judged_figure.h"
#include "sim/session/recorded_runs.h"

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

// The runs of a measured service have its mean time as it was measured. `workers` are those of an instance.
Message slowerServiceSentence(const PlanResult& result, double workers) {
    const ScenarioFile& file = *result.question.subject->file;
    const PlanOutcome& answer = result.answer();
    const std::string* rate = std::get<Spec>(file.workload).find("rate");
    const Result<double> time = parseQuantity(file.of<MeasuredModel>().work, Dimension::time);
    const double error = errorOfMeanTime(file);
    if (rate == nullptr || !time || error == 0 || !answer.enough) return {};
    const double needed = std::floor(quantityAt(answer.point, "workload.rate", Dimension::number, settingNumber(*rate)) * *time *
                                     (1 + error) * file.of<MeasuredModel>().speed / speedOfAnswer(result) / workers) +
                          1;
    return needed > answer.nodes
               ? Message("If it is that much longer, it takes %1 instances to keep up at all.", {std::llround(needed)})
               : Message("The range leaves that out.");
}

}  // namespace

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
        const Spec& service = std::get<Spec>(subject.file->workload);
        const Message tail =
            service.find("times") != nullptr && service.find("spread") == nullptr
                ? Message("The times are drawn from the measured ones, so rare slower inputs would lengthen a high percentile.")
                : Message(
                      "The times are assumed to be lognormal, so a high percentile may be longer or shorter: one input of the "
                      "sample took %1.",
                      {formatDuration(longest)});
        return joinSentences({longest > 0 ? tail : Message(),
                              Message("An instance has %1 %plural{worker|workers}1.", {std::llround(count)}), source,
                              slowerServiceSentence(result, count)});
    }
    const double items = at("workload.items", "workload.images", static_cast<double>(itemsOfTasks(*subject.scenario->graph)));
    const double memory =
        quantityAt(result.answer().point, kClusterMemory, Dimension::memory,
                   quantityAt(result.answer().point, "platform.memory", Dimension::memory, subject.cluster.memory));
    const FailurePlan& failures = subject.file->failures;
    const bool failsInBundles =
        items > static_cast<double>(subject.tasks) && !(failures.taskErrors.empty() && failures.stragglers.empty());
    const Message bundles(
        "A task that fails or straggles is a bundle of about %1 items, not one item; 'max-partitions' sets the number of tasks.",
        {formatNumber(std::round(items / static_cast<double>(subject.tasks)), 15)});
    const double fitting = subject.taskMemory > 0 ? std::floor(memory / subject.taskMemory) : 0;
    return joinSentences(
        {Message("The job has %1 %plural{item|items}3, and a node has %2 %plural{core|cores}2.",
                 {formatNumber(items, 15), std::llround(cores), std::llround(items)}),
         fitting >= 1 && fitting < cores ? Message("Its memory holds only %1 at once.", {std::llround(fitting)}) : Message(),
         failsInBundles ? bundles : Message(), source});
}

Message assumedClusterSentence(const PlanSubject& subject) {
    if (!subject.assumesCluster || countsInstances(subject)) return {};
    if (subject.file->taskChanges.contention.cores > 0)
        return subject.cluster.cores > 1 ? Message("A node has %1 cores, as in the record.", {subject.cluster.cores}) : Message();
    if (const TaskContention::Record record = recordBeside(*subject.scenario);
        record.time > 0 && subject.scenario->report.isOfOneRun())
        return Message(
            "The recorded run took %1 on %2 %plural{core|cores}2, and takes %3 here%select{| before the correction}5; tasks are "
            "assumed to take as long on any "
            "number.%select{%hint{ 'clusterloom analyze' tries other numbers of cores.}|}4",
            {formatDuration(record.time), record.cores, formatDuration(subject.makespan, 3, record.time),
             subject.cluster.workersAreCores(), subject.errorOfEnd.lengthens()});
    if (subject.statesCluster) return {};
    return Message("Today's cluster is assumed to have %1 %plural{node|nodes}1, with %2 %plural{core|cores}2 in all.",
                   {subject.cluster.nodes, subject.cores});
}

}  // namespace loom
