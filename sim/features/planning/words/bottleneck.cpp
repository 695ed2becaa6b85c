#include "sim/features/planning/words/bottleneck.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/results/trace/limiting_path.h"
#include "sim/features/planning/verdict/shards.h"

namespace loom {

namespace {

Message transferClause(const LinkLoad& link) {
    return Message("%1 need %2 to cross the link '%3'",
                   {formatQuantity(link.bytes, Dimension::bytes), formatDuration(link.seconds), link.name});
}

// Empty unless that is why no configuration can run.
Message tooLittleMemorySentence(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    const double memory = quantityAt(result.answer().point, kClusterMemory, Dimension::memory, subject.cluster.memory);
    const bool onlySize = result.question.axes.size() == 1 && result.question.sizeAxis() != nullptr;
    if (!onlySize || result.answer().nodes > 0 || memory == 0 || memory >= subject.taskMemory) return {};
    return Message("No number of nodes can run the job: a task needs %1 of memory.",
                   {formatQuantity(subject.taskMemory, Dimension::memory)});
}

Message remediesPhrase(const PlanLimit& limit) {
    Messages phrases;
    for (const LimitKind kind : limit.together)
        phrases.push_back(
            Message("%select{with %2 nodes|with ten times the bandwidth|without failures|with twice the speed|without the limits "
                    "on users and queues|without the autoscaler's maximum}1",
                    {static_cast<int>(kind) - static_cast<int>(LimitKind::nodes), limit.lifted.nodes}));
    return joinAsList(phrases);
}

// Empty unless a metric of the system misses its goal even without any waiting.
Message workAloneSentence(const PlanQuestion& question) {
    constexpr std::string_view kPrefix = "system.";
    const auto& system = question.subject->scenario->system;
    for (const PlanGoal& goal : question.goals) {
        if (system == nullptr || !goal.measure.name.starts_with(kPrefix) || !goal.wantsLess()) continue;
        const std::optional<double> alone = system->withoutWaiting(goal.measure.name.substr(kPrefix.size()));
        if (alone && !goal.isMetBy(*alone))
            return Message("More instances would not help: even without any waiting, the %1 is %2.",
                           {question.titleOf(goal.measure), planValueText(*alone, goal.measure, question)});
    }
    return {};
}

// The s before any task can start. Tasks that arrive over time have none.
double timeBeforeTasks(const Scenario& scenario) {
    const std::span<const double> releases = scenario.graph->releases();
    return releases.empty() || scenario.work.arrives ? 0 : std::ranges::min(releases);
}

// "10 min of set-up and 2 s outside the tasks".
Message partsBeforeTasks(const Scenario& scenario) {
    const double setup = scenario.file.taskChanges.setup, outside = timeBeforeTasks(scenario) - setup;
    Messages parts;
    if (setup > 0) parts.push_back(Message("%1 of set-up", {formatDuration(setup)}));
    if (outside > 1e-6) parts.push_back(Message("%1 outside the tasks", {formatDuration(outside)}));
    return joinAsList(parts);
}

Message chainSentence(const PlanQuestion& question) {
    const Scenario& scenario = *question.subject->scenario;
    const double chain = question.subject->longestChain, fixed = timeBeforeTasks(scenario);
    if (scenario.work.arrives && scenario.graph->edgeCount() == 0)
        return Message(
            "The limit is that tasks keep their submission times on any cluster, so the last cannot end before %1 from "
            "the start. If they waited for each other, state those dependencies instead.",
            {formatDuration(chain)});
    constexpr double kAnyTask = 1e-9;  // s
    if (fixed > 0 && ranges::any_of(question.goals, [&](const PlanGoal& goal) { return goal.endsBefore(fixed + kAnyTask); }))
        return Message("The limit is the time before the first task, which alone uses up the deadline: %1.",
                       {partsBeforeTasks(scenario)});
    const Message before = timeBeforeTasksSentence(scenario, chain);
    if (const std::string file = longestTestFile(scenario); !file.empty())
        return joinSentences(
            {Message("The limit is %1, whose tests run on one node%hint{; --assume 'split=*' spreads the tests of each file}.",
                     {file}),
             before});
    if (const Message pool = poolSentence(scenario); !pool.empty()) return joinSentences({pool, before});
    return joinSentences({Message("The limit is the longest chain of tasks, %1 from the start, %2%select{|: only shorter tasks "
                                  "or faster cores help}3.",
                                  {formatDuration(chain), mainSteps(stepsOfLongestChain(*scenario.graph)),
                                   before.empty() && !scenario.report.assumesDependencies()}),
                          before});
}

}  // namespace

Message timeBeforeTasksSentence(const Scenario& scenario, double total) {
    constexpr double kNotableShare = 0.1;
    if (!(timeBeforeTasks(scenario) > kNotableShare * total)) return {};
    return Message(timeBeforeTasks(scenario) > 2 * scenario.file.taskChanges.setup && scenario.report.replay
                       ? Text("The time in which no task ran is assumed to stay: %1.")
                       : Text("The time before the first task counts, too: %1."),
                   {partsBeforeTasks(scenario)});
}

Message overloadClause(const PlanOutcome& cell) {
    const RunBounds& bounds = cell.bounds;
    if (!bounds.systemOverload.empty()) return bounds.systemOverload;
    const bool ofCores = bounds.coreLoad >= 1;
    return Message(
        "the backlog grows without end, as the offered load is %1 % of what %select{the link '%3' carries|the cores can do|"
        "the memory allows|the GPUs can do}2",
        {formatNumber(100 * (ofCores ? bounds.coreLoad : bounds.linkLoad), 3), ofCores ? 1 + bounds.resource : 0U,
         bounds.link.name});
}

Message remarkOnVerdict(const PlanResult& result, const PlanOutcome& cell, bool meetsShown) {
    if (cell.isOverloaded) return Text("overloaded", "verdict");
    if (cell.enough) return {};
    // The search spends few runs on sizes above its answer.
    if (result.answer().enough && cell.nodes > result.answer().nodes && !cell.fixed &&
        cell.interval.high >= result.question.share)
        return Text("too few runs to tell");
    if (!meetsShown) return {};
    const std::size_t goal = cell.weakestGoal();
    // Each goal alone may be met often enough, although not all of them together.
    if (result.question.goals[goal].isMetBy(cell.goals[goal].judged)) return Text("misses another goal");
    return Message("misses another goal (%1)", {figureOfGoal(result.question, goal, cell.goals[goal].judged)});
}

Message figureOfGoal(const PlanQuestion& question, std::size_t goal, double value) {
    const PlanMeasure& measure = question.goals[goal].measure;
    return Message("%1: %2", {question.titleOf(measure), planValueText(value, measure, question)});
}

Messages enlargedPhrases(const PlanQuestion& question) {
    Messages phrases;
    for (const SystemResource& each : question.enlarged)
        phrases.push_back(Message("%1 %select{workers|instances}2 in '%3'", {each.size, each.countsInstances, each.name}));
    return phrases;
}

Message systemSentences(const PlanQuestion& question) {
    Messages said, limits;
    if (const Scenario& scenario = *question.subject->scenario; !question.enlarged.empty())
        for (const SystemResource& own : scenario.system->resources(scenario.file))
            if (ranges::count(question.enlarged, own.path, &SystemResource::path) > 0)
                limits.push_back(Message(
                    "'%1' is a bottleneck with today's %2 %select{%plural{worker|workers}2|%plural{instance|instances}2}3",
                    {own.name, own.size, own.countsInstances}));
    if (!limits.empty())
        said.push_back(Message("More instances of the first tier alone would not help: %1.", {joinAsList(limits)}));
    if (question.assumesErrorGoal)
        said.push_back(Message("At most %1 of the requests may fail; a goal on errorRate changes that.",
                               {percentPhrase(question.goals.back().limit)}));
    return joinSentences(said);
}

Message boundSentence(const PlanQuestion& question, const PlanOutcome& cell, std::size_t goal) {
    const PlanMeasure& measure = question.goals[goal].measure;
    if (cell.isOverloaded) return Message("In the long run, %1.", {overloadClause(cell)});
    if (!cell.goals[goal].isByFormula) return {};
    // The bytes of one link explain only a time that is near their own.
    if ((measure.isEnd() || measure.isCost()) && 2 * cell.bounds.link.seconds < cell.bounds.sharedTime)
        return Message("Transfers share their links in these runs, because that delays the job.");
    if (measure.isEnd() || measure.isCost())
        return Message("The simulation is faster than its links allow: %1.", {transferClause(cell.bounds.link)});
    return Message("Formulas correct the short simulation to the steady state, at a load of %1 %.",
                   {formatNumber(100 * cell.bounds.coreLoad, 3)});
}

Message boundOfAnswerSentence(const PlanResult& result, std::size_t goal, const SettingNames& names) {
    const PlanQuestion& question = result.question;
    if (question.variesOnlyMinimum() && question.fillsSizes)
        return Message("The autoscaler's %select{maximum|minimum}1 must rise.",
                       {result.chosen > 0 && !result.outcomes.front().enough});
    std::optional<std::size_t> ruledOut = result.rival;
    if (const PlanOutcome* today = todayIn(result)) ruledOut = static_cast<std::size_t>(today - result.outcomes.data());
    if (!ruledOut || !result.outcomes[*ruledOut].isOverloaded) return boundSentence(question, result.answer(), goal);
    return Message("With %1, %2.", {cellLabel(result, *ruledOut, names), overloadClause(result.outcomes[*ruledOut])});
}

Message limitSentence(const PlanResult& result, const PlanLimit& limit) {
    const PlanQuestion& question = result.question;
    const Message met = limit.lifted.fixed ? Message(" the goals are met.")
                                           : Message(" the goals were met in %1 of %2 trial %3.",
                                                     {limit.lifted.met, limit.lifted.runs, runNoun(question, true)});
    switch (limit.kind) {
        case LimitKind::cannotRun:
            return tooLittleMemorySentence(result);
        case LimitKind::chain:
            return chainSentence(question);
        case LimitKind::conflict:
            return Message("The goals exclude each other: each is met by some configuration, but none meets all.");
        case LimitKind::budget:
            return Message("The budget is the limit: every size that is enough for the work costs more.");
        case LimitKind::overload:
            return workAloneSentence(question);  // the sentence on the nearest configuration names the overload
        case LimitKind::transfer:
            return Message("The limit is a link: %1.", {transferClause(result.usualRun.link)});
        case LimitKind::nodes:
            return Message("The limit is the number of nodes: with %1%2", {limit.lifted.nodes, met});
        case LimitKind::links:
            return Message("The links are the limit: with ten times the bandwidth%1", {met});
        case LimitKind::failures:
            return Message("Failures are the limit: without them%1", {met});
        case LimitKind::speed:
            return Message("The speed of the nodes is the limit: with twice the speed%1", {met});
        case LimitKind::rules:
            return Message("The limits on users and queues hold the jobs back: without them%1", {met});
        case LimitKind::autoscaler:
            return Message("The autoscaler's maximum is the limit: without it%1", {met});
        case LimitKind::several:
            return Message("Several causes act together: %1,%2", {remediesPhrase(limit), met});
        case LimitKind::unknown:
            break;
    }
    if (const PlanOutcome& best = result.answer(); best.unfinished > 0)
        return Message("%1 of %2 runs do not finish: %3.", {best.unfinished, best.runs, best.failure});
    if (question.goals[result.answer().weakestGoal()].wantsBusyCores())
        return Message(
            "No size that keeps up is so busy. Tasks may leave cores free, as they wait for others or do not fill a node.");
    if (question.subject->record != nullptr || question.subject->isLongLog() || question.subject->isCostly() ||
        !result.policies.empty())
        return {};
    if (Message alone = workAloneSentence(question); !alone.empty()) return alone;
    if (const double setup = question.subject->file->taskChanges.setup;
        ranges::any_of(question.goals, [&](const PlanGoal& goal) { return goal.isDeadline() && goal.limit <= setup; }))
        return Message("The set-up alone takes %1.", {formatDuration(setup)});
    for (const WorkloadSpec& workload : question.subject->file->workloads)
        for (const PlanGoal& goal : question.goals)
            if (goal.measure.name == workload.name + ".end" && goal.wantsLess() && goal.limit <= workload.submit)
                return Message("The workload '%1' is only submitted after %2.", {workload.name, formatDuration(workload.submit)});
    if (countsInstances(*question.subject) && question.goals[result.answer().weakestGoal()].measure.name == "system.errorRate")
        return Message(
            "More instances would not help: a request also fails if its work outlasts a timeout, or if it is sent to an instance "
            "that has crashed.");
    if (countsInstances(*question.subject))
        return Message(
            "More instances would not help%select{|: a service ends only after its last request, and 'duration' says for how "
            "long requests arrive}1.",
            {question.limitsEnd() && question.subject->isSteadyLoad});
    if (question.variesOnlyNodes() &&
        ranges::any_of(question.goals, [&](const PlanGoal& goal) { return goal.endsBefore(question.subject->longestChain); }))
        return chainSentence(question);
    return Message(
        "Neither four times the nodes, ten times the bandwidth, twice the speed nor the end of all failures is enough, alone "
        "or together%select{|; another scheduler may help}1.",
        {question.subject->scenario->system == nullptr});
}

}  // namespace loom
