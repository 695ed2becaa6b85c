#include "core/features/studies/run_gap.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <cmath>
#include <map>
#include <tuple>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/model/graph/job_cores.h"
#include "core/results/bill/bill_report.h"
#include "core/results/causes/task_schedule.h"
#include "core/results/trace/limiting_path.h"
#include "core/results/trace/metrics/bounds.h"

namespace loom {

namespace {

// Sums the amounts of two runs by name: those of the worse run count as positive, and those of the better one as negative.
class GapLedger {
public:
    // The task with the greatest `weight` stands for its part.
    void add(const Message& name, double amount, TaskId task = {}, double weight = 0) {
        if (amount == 0) return;
        Entry& entry = entries_.try_emplace(name.english(), Entry{{name}}).first->second;
        entry.part.amount += amount;
        if (amount > 0 && weight > entry.weight) std::tie(entry.part.task, entry.weight) = std::pair(task, weight);
    }

    // From now on, the computing of each kind is a part of its own. The graphs must outlive the ledger.
    void splitSteps(const TaskGraph& worse, const TaskGraph& better) {
        for (const auto& [graph, side] : {std::pair(&worse, 1), {&better, 2}})
            for (std::size_t kind = 0; kind < graph->kindCount(); ++kind) sidesOfKind_[graph->kindName(KindId(kind))] |= side;
    }

    // `name` is that of the part unless the steps are split.
    void addComputing(const Message& name, const TaskGraph& graph, TaskId task, double amount) {
        const std::string_view kind = graph.kindName(graph.kind(task));
        if (sidesOfKind_.empty()) return add(name, amount);
        add(Message("%select{|the extra step |the missing step |}2%1", {shortStepName(kind), sidesOfKind_.at(kind)}), amount);
    }

    [[nodiscard]] std::vector<GapPart> parts() const {
        constexpr std::size_t kMostParts = 5;
        std::vector<GapPart> all;
        double largest = 0;
        for (const auto& [name, entry] : entries_) largest = std::max(largest, std::abs(entry.part.amount));
        for (const auto& [name, entry] : entries_)
            if (std::abs(entry.part.amount) > std::max(1e-9, 1e-7 * largest)) all.push_back(entry.part);
        stableSort(all, {}, [](const GapPart& part) { return -std::abs(part.amount); });
        for (; all.size() > kMostParts; all.pop_back())
            all[kMostParts - 1] = {kAllElse, all[kMostParts - 1].amount + all.back().amount};
        return all;
    }

private:
    struct Entry {
        GapPart part;
        double weight = 0;
    };
    std::map<std::string, Entry> entries_;
    std::map<std::string_view, int> sidesOfKind_;  // 1: only the worse run has it, 2: only the better one, 3: both
};

std::string_view kindOfTaskIn(const Run& run, TaskId task) {
    return run.scenario->graph->kindName(run.scenario->graph->kind(task));
}

Time endOfWork(const Run& run) { return run.totals.lastCommit; }

// The tasks whose waits grow most get parts of their own. Where each path has only one task of a kind, the two are set against
// each other, although they may be different tasks.
void splitCriticalPaths(const Run& worse, const Run& better, GapLedger& ledger) {
    constexpr std::size_t kNamedTasks = 3;
    constexpr double kLeastShare = 0.05;
    const std::array sides{std::tuple(&worse, limitingPathOf(worse), 1), std::tuple(&better, limitingPathOf(better), -1)};
    std::map<std::string_view, std::array<std::vector<TaskId>, 2>> ofKind;
    for (const auto& [run, path, sign] : sides)
        for (const ChainStep& step : path.chain) ofKind[kindOfTaskIn(*run, step.task)][sign > 0 ? 0 : 1].push_back(step.task);
    const auto nameOf = [&](const Run& run, TaskId task) {
        const auto& [ofWorse, ofBetter] = ofKind[kindOfTaskIn(run, task)];
        return ofWorse.size() == 1 && ofBetter.size() == 1 ? worse.scenario->graph->name(ofWorse[0])
                                                           : run.scenario->graph->name(task);
    };
    std::map<std::string_view, double> growth;
    for (const auto& [run, path, sign] : sides)
        for (std::size_t i = 0; i < path.chain.size(); ++i)
            growth[nameOf(*run, path.chain[i].task)] += sign * (path.times[i].waitingForCore + path.times[i].waitingForData);
    std::vector<std::pair<std::string_view, double>> named(growth.begin(), growth.end());
    const double least = kLeastShare * std::abs((endOfWork(worse) - endOfWork(better)).seconds());
    ranges::erase_if(named, [&](const auto& each) { return each.second <= least; });
    stableSort(named, {}, [](const auto& each) { return -each.second; });
    double room = 0;  // a wait that has only moved to another task explains nothing
    for (const auto& [name, seconds] : growth) room += 1.5 * seconds;
    std::size_t count = 0;
    for (; count < std::min(named.size(), kNamedTasks) && named[count].second <= room; ++count) room -= named[count].second;
    named.resize(count);

    // Under a system, a task also waits for start-ups and for other tasks.
    const bool hasSystem = worse.scenario->system != nullptr || better.scenario->system != nullptr;
    for (const auto& [run, path, sign] : sides) {
        for (std::size_t i = 0; i < path.chain.size(); ++i) {
            const TaskId task = path.chain[i].task;
            const std::string_view name = nameOf(*run, task);
            const bool isNamed = ranges::any_of(named, [&](const auto& each) { return each.first == name; });
            for (const auto& [cause, wait] :
                 {std::pair(hasSystem ? 2 : 0, path.times[i].waitingForCore), {1, path.times[i].waitingForData}})
                ledger.add(isNamed
                               ? Message("%2 waits%select{ for a core| for data|}1",
                                         {cause, labelOfTask(name, kindOfTaskIn(*run, task))})
                               : Message("%select{other |}2tasks wait%select{ for a core| for data|}1", {cause, named.empty()}),
                           sign * wait, task, wait);
            ledger.addComputing(Text("computing on the path"), *run->scenario->graph, task, sign * path.times[i].work);
        }
        ledger.add(Text("failures and recovery"), sign * path.total.failures);
        const Time after = endOfWork(*run) - (path.chain.empty() ? Time::zero() : path.chain.back().end);
        ledger.add(Text("time outside the tasks"), sign * (path.total.beforeRelease + after.seconds()));
    }
}

// At each moment a core computes, or it idles for one of three causes. The means over the cores add up to the makespan.
void splitCoreTime(const Run& run, int sign, GapLedger& ledger) {
    enum Demand : std::size_t { computes, fetches, isReady, kDemands };
    const TaskGraph& graph = *run.scenario->graph;
    const std::vector<ScheduledTask> tasks = taskScheduleOf(run);
    std::vector<std::tuple<Time, Demand, double>> changes;
    for (std::size_t index = 0; index < tasks.size(); ++index) {
        const ScheduledTask& task = tasks[index];
        for (const auto& [begin, end, demand] : {std::tuple(task.ready, task.fetchBegin, isReady),
                                                 {task.fetchBegin, task.fetchEnd, fetches},
                                                 {task.fetchEnd, task.start, isReady},
                                                 {task.start, task.finish, computes}}) {
            if (begin == end) continue;
            changes.emplace_back(begin, demand, exactJobCores(graph, TaskId(index)));
            changes.emplace_back(end, demand, -exactJobCores(graph, TaskId(index)));
        }
    }
    std::sort(changes.begin(), changes.end());

    const std::vector<ChainStep> chain = dependencyChain(run);
    const double cores = run.scenario->platform->totalCores();
    std::array<double, kDemands> demanded{};
    std::vector<std::array<double, kDemands + 1>> seconds(chain.size());  // by step of the critical path; the last is the rest
    std::size_t step = 0;
    Time now = changes.empty() ? Time::zero() : std::get<Time>(changes.front());
    const Time last = changes.empty() ? Time::zero() : std::get<Time>(changes.back());
    ledger.add(Text("time outside the tasks"), sign * (now + (endOfWork(run) - last)).seconds());
    for (const auto& [time, demand, change] : changes) {
        while (step + 1 < chain.size() && chain[step].end < time) ++step;
        double left = cores;
        for (std::size_t use = 0; use <= kDemands; ++use) {
            const double taken = use < kDemands ? std::clamp(demanded[use], 0.0, left) : left;
            seconds[step][use] += taken / cores * (time - now).seconds();
            left -= taken;
        }
        now = time;
        demanded[demand] += change;
    }
    double computing = 0;
    for (step = 0; step < chain.size(); ++step) {
        const TaskId task = chain[step].task;
        const std::string kind = shortStepName(kindOfTaskIn(run, task));
        const Message names[]{
            Text("cores idle while data moves"), Text("cores idle although tasks are ready"),
            graph.kindCount() > 1 ? Message("cores idle until %1 ends", {kind}) : Text("cores idle as no task is ready")};
        for (std::size_t use = fetches; use <= kDemands; ++use)
            ledger.add(names[use - fetches], sign * seconds[step][use], task, seconds[step][use]);
        computing += seconds[step][computes];
    }
    const auto coreSecondsOf = [&](std::size_t task) {
        return (tasks[task].finish - tasks[task].start).seconds() * exactJobCores(graph, TaskId(task));
    };
    double all = 0;
    for (std::size_t task = 0; task < tasks.size(); ++task) all += coreSecondsOf(task);
    for (std::size_t task = 0; task < tasks.size() && all > 0; ++task)
        ledger.addComputing(Text("computing"), graph, TaskId(task), sign * computing * coreSecondsOf(task) / all);
}

bool isLimitedByLoad(const Run& run) {
    const Scenario& scenario = *run.scenario;
    if (scenario.system != nullptr || !scenario.file.failures.empty()) return false;
    const RunMeasures measures(run);
    // The split treats all cores alike, so the load must be the limit even if all were as fast as the fastest.
    const double load = areaTimeAtTopSpeed(*scenario.graph, *scenario.platform).seconds();
    return measures.metrics().committed > 0 && load > measures.metrics().criticalPathSeconds * (1 + 1e-6);
}

// A request ends with a small task that takes its result home, and is decided by the task before it.
TaskId mainTaskOf(const TaskGraph& graph, TaskId last) {
    TaskId main = last;
    for (const TaskId before : graph.predecessors(last))
        if (graph.release(before) == graph.release(last) && graph.work(before) > graph.work(main)) main = before;
    return main;
}

// Jobs are grouped at the medians of their run times and cores. Those that are all alike go by their node in the worse run.
class JobGroups {
public:
    JobGroups(const Run& run, const std::vector<ScheduledTask>& tasks, const JobValues& jobs) : run_(run), tasks_(tasks) {
        const TaskGraph& graph = *run.scenario->graph;
        std::vector<double> lengths, widths;
        const TaskId first = mainTaskOf(graph, jobs.values.front().first);
        for (const auto& [last, value] : jobs.values) {
            const TaskId job = mainTaskOf(graph, last);
            if (!tasks[job.index()].node.valid()) continue;
            lengths.push_back(lengthOf(job));
            widths.push_back(exactJobCores(graph, job));
            areAlike_ = areAlike_ && graph.work(job) == graph.work(first) && widths.back() == widths.front();
        }
        if (lengths.empty()) return;
        std::ranges::sort(lengths);
        std::ranges::sort(widths);
        length_ = lengths[(lengths.size() - 1) / 2];
        width_ = widths[(widths.size() - 1) / 2];
        hasWider_ = widths.back() > width_;
    }

    // Group 0 has the jobs that the worse run lacks or does not finish.
    [[nodiscard]] std::size_t of(TaskId job) const {
        if (!tasks_[job.index()].node.valid()) return 0;
        if (areAlike_) return 1 + tasks_[job.index()].node.index();
        return 1 + (lengthOf(job) > length_ ? 1 : 0) + (exactJobCores(*run_.scenario->graph, job) > width_ ? 2 : 0);
    }

    [[nodiscard]] Message nameOf(std::size_t group) const {
        if (group-- == 0) return Text("unfinished jobs");
        if (areAlike_) return Message("jobs that run on %1", {run_.scenario->platform->node(NodeId(group)).name});
        const Message length("jobs %select{up to|over}1 %2", {group % 2, formatDuration(length_)});
        return hasWider_ ? Message("%1, cores %select{≤|>}2 %3", {length, group / 2, formatNumber(width_)}) : length;
    }

private:
    [[nodiscard]] double lengthOf(TaskId job) const { return (tasks_[job.index()].finish - tasks_[job.index()].start).seconds(); }

    const Run& run_;
    const std::vector<ScheduledTask>& tasks_;
    double length_ = 0, width_ = 0;
    bool areAlike_ = true, hasWider_ = false;
};

// Returns the name of the mean that it has split.
std::string splitJobs(const Run& worse, const Run& better, const std::string& metric, GapLedger& ledger) {
    const TaskGraph &graph = *worse.scenario->graph, &otherGraph = *better.scenario->graph;
    const std::vector<ScheduledTask> tasks = taskScheduleOf(worse);
    const JobValues jobs = jobValuesOf(graph, tasks, metric), others = jobValuesOf(otherGraph, taskScheduleOf(better), metric);
    if (jobs.values.empty() || others.values.empty()) return jobs.metric;
    const JobGroups groups(worse, tasks, jobs);
    std::vector<double> losses(tasks.size());
    std::map<std::size_t, GapPart> parts;
    for (const auto& [job, value] : jobs.values) losses[job.index()] = value / static_cast<double>(jobs.values.size());
    for (const auto& [other, value] : others.values) {
        const TaskId job = &graph == &otherGraph ? other : graph.find(otherGraph.name(other)).value_or(TaskId());
        (job.valid() ? losses[job.index()] : parts[0].amount) -= value / static_cast<double>(others.values.size());
    }
    for (std::size_t job = 0; job < losses.size(); ++job) {
        GapPart& part = parts[groups.of(mainTaskOf(graph, TaskId(job)))];
        part.amount += losses[job];
        if (!part.task.valid() || losses[job] > losses[part.task.index()]) part.task = TaskId(job);
    }
    for (const auto& [group, part] : parts)
        ledger.add(groups.nameOf(group), part.amount, group > 0 ? mainTaskOf(graph, part.task) : TaskId(), 1);
    return jobs.metric;
}

void splitBill(const Run& run, int sign, GapLedger& ledger) {
    for (const BillItem& item : billOf(run).value_or(Bill()).items)  // the title of nodes has their number, which may differ
        ledger.add(
            item.part == BillPart::nodes ? Message("nodes%select{: %2|}1", {item.name.empty(), item.name}) : billItemTitle(item),
            sign * item.cost);
}

}  // namespace

bool mayHaveParts(const Scenario& scenario, const std::string& metric) {
    if (metric == "cost") return true;
    if (hasKeyMeasures(scenario)) return scenario.system != nullptr && !scenario.system->replicas.empty();
    return scenario.graph->taskCount() > 0 && (metric == kMakespanMetric || parseTaskStatistic(metric) ||
                                               metric == "missedDeadlines" || metric.ends_with("RequestTime"));
}

RunGap gapBetween(const Run& worse, const Run& better, const std::string& metric, bool bySteps) {
    assert(worse.complete() && better.complete());
    RunGap gap;
    for (const Run* run : {&worse, &better})
        if (run->detail == RecordDetail::none || !mayHaveParts(*run->scenario, metric)) return gap;
    GapLedger ledger;
    if (bySteps) ledger.splitSteps(*worse.scenario->graph, *better.scenario->graph);
    if (metric == "cost") {
        gap = {RunGap::Kind::other, RankMetric(metric, worse.scenario.get())};
        splitBill(worse, 1, ledger);
        splitBill(better, -1, ledger);
    } else if (hasKeyMeasures(*worse.scenario) || hasKeyMeasures(*better.scenario)) {
        gap = {RunGap::Kind::other, RankMetric(metric, worse.scenario.get())};
        gap.metric.unit = MeasureUnit::seconds;
        for (const auto& [run, sign] : {std::pair(&worse, 1), {&better, -1}})
            for (const auto& [phase, seconds] : requestLatenciesOf(*run, metric).phases) ledger.add(phase, sign * seconds);
    } else if (metric != kMakespanMetric) {
        gap = {RunGap::Kind::other, RankMetric(splitJobs(worse, better, metric, ledger))};
    } else if (isLimitedByLoad(worse) && isLimitedByLoad(better)) {
        gap.kind = RunGap::Kind::load;
        splitCoreTime(worse, 1, ledger);
        splitCoreTime(better, -1, ledger);
    } else {
        splitCriticalPaths(worse, better, ledger);
    }
    if (const Result<MeasureValue> value = RunMeasures(better).value(gap.metric.name)) gap.metric.typical = value->value;
    gap.parts = ledger.parts();
    for (const GapPart& part : gap.parts) gap.total += part.amount;
    return gap;
}

Message gapSentence(const RunGap& gap, const std::string& nameOfWorse) {
    if (!(gap.total > 1e-9)) return {};
    // Parts are named until they come near the total, so a large gain is not left out.
    Messages named;
    double sum = 0;
    for (const GapPart& part : gap.parts) {
        named.push_back(Message("%1 (%2)", {part.name, gap.signedText(part.amount)}));
        sum += part.amount;
        if (std::abs(sum - gap.total) < 0.3 * gap.total) break;
    }
    return Message("%1 loses %2 %select{on the critical path|on the average core|in %4}3: %5.",
                   {nameOfWorse, gap.metric.text(gap.total), static_cast<int>(gap.kind), gap.metric.title,
                    joinMessages(named, Text("%1; %2"))});
}

Message reasonSentence(const RunGap& gap, const GapCause& cause, const std::string& nameOfWorse) {
    if (!cause.clause.empty()) return Message("Under %1, %2.", {nameOfWorse, cause.clause});
    if (!(gap.total > 1e-9)) return {};
    const GapPart& largest =
        *std::ranges::max_element(gap.parts, {}, [](const GapPart& part) { return part.name.is(kAllElse) ? 0 : part.amount; });
    if (gap.kind == RunGap::Kind::other && gap.parts.size() == 2 && largest.amount > 1.1 * gap.total) {
        const GapPart& other = gap.parts[&largest == gap.parts.data() ? 1 : 0];
        return Message("The largest loss of %1 is this: %2 (%3), which its %4 (%5) partly offsets.",
                       {nameOfWorse, largest.name, gap.signedText(largest.amount), other.name, gap.signedText(other.amount)});
    }
    return Message("The largest loss of %1 is this: %2 (%3).", {nameOfWorse, largest.name, gap.signedText(largest.amount)});
}

ExplainedWait explainWait(const Run& run, TaskId task, const TaskReasons& reasons) {
    const Scenario& scenario = *run.scenario;
    const std::vector<ScheduledTask> tasks = taskScheduleOf(run);
    const ScheduledTask& own = tasks[task.index()];
    if (!own.node.valid()) return {};
    const auto nameOf = [&](std::size_t index) {
        return labelOfTask(scenario.graph->name(TaskId(index)), kindOfTaskIn(run, TaskId(index)));
    };
    const std::string& node = scenario.platform->node(own.node).name;
    Messages said{Message("%1 is ready at %2, and starts on %3 %select{at once|%5 later}4.",
                          {nameOf(task.index()), formatDuration(own.ready.seconds()), node, own.start > own.ready,
                           formatDuration((own.start - own.ready).seconds())})};
    if (const double fetching = (own.fetchEnd - own.fetchBegin).seconds(); fetching > 0.1 * (own.start - own.ready).seconds())
        said.push_back(Message("Its data moves for %1.", {formatDuration(fetching)}));
    // A job of a batch queue waits for the whole cluster.
    const bool isQueued = !reasons.holds.empty();
    std::vector<std::pair<Time, std::size_t>> instead;
    for (std::size_t other = 0; other < tasks.size(); ++other)
        if (const Time overlap = std::min(own.start, tasks[other].finish) - std::max(own.ready, tasks[other].start);
            overlap > Time::zero() && (isQueued || tasks[other].node == own.node))
            instead.emplace_back(overlap, other);
    if (!instead.empty())
        said.push_back(
            Message("Meanwhile %select{%2|the cluster}1 runs %3%select{| and %5 more}4.",
                    {isQueued, node, nameOf(std::ranges::max(instead).second), instead.size() > 1, instead.size() - 1}));
    Message rule;
    if (const MadeDecision* decision = reasons.inForce(own.start)) rule = decision->decision.rule;
    Time longest;
    for (std::size_t hold = 0; hold < reasons.holds.size(); ++hold)
        if (reasons.heldFor(hold) > longest)
            std::tie(longest, rule) = std::pair(reasons.heldFor(hold), sentenceOf(reasons.holds[hold], scenario));
    if (!rule.empty()) said.push_back(Message("The rule: %1.", {rule}));
    return {own.ready, own.node, joinSentences(said)};
}

}  // namespace loom
