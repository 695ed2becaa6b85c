#include "sim/features/planning/words/judged_figure.h"
#include "core/scenario/workload/measured_model.h"

#include <cmath>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "sim/features/planning/words/bottleneck.h"
#include "sim/features/planning/words/plan_summary.h"
#include "sim/features/planning/words/sentence.h"
#include "sim/session/recorded_runs.h"

namespace loom {

namespace {

Message titleOfGoal(const PlanQuestion& question, const PlanMeasure& measure) {
    if (!measure.isEnd()) return question.titleOf(measure);
    return question.showsOnClock(measure) ? Text("finish time") : Text("makespan");
}

}  // namespace

std::size_t chartedGoal(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    if (const PlanOutcome* today = todayIn(result)) return goalToAdviseOn(question, *today);
    // Tables have a column for the cost in any case.
    if (const PlanOutcome& answer = result.answer();
        !answer.enough && !answer.goals.empty() &&
        (question.timeGoal() == nullptr || !question.goals[answer.weakestGoal()].measure.isCost()))
        return answer.weakestGoal();
    return question.timeGoal() != nullptr ? static_cast<std::size_t>(question.timeGoal() - question.goals.data()) : 0;
}

Message judgedTitle(const PlanResult& result, std::size_t goal) {
    const PlanQuestion& question = result.question;
    Message title = titleOfGoal(question, question.goals[goal].measure);
    if (result.steady()) return title;
    if (result.answer().isSteadyState) return Message("%1 in the steady state", {title});
    return {Text("%1 in %2 % of %3", "judged"), {title, formatNumber(100 * question.share), runNoun(question, true)}};
}

Message steadyStateSentence(const PlanQuestion& question, const PlanOutcome& cell) {
    if (!cell.isSteadyState) return {};
    return Message(
        "The figures are long-run values of an M/M/c queue. Single %3 vary: on %5, %1 of %2 met the %plural{goal|goals}4.",
        {cell.metAsSimulated, cell.runs, runNoun(question, true), question.goals.size(), nodesPhrase(cell.nodes)});
}

// Runs are too few while even the worst of them lies below the quantile with a probability above 5 %: fewer than 59 for 95 %.
Message fewRunsPhrase(const PlanQuestion& question, const PlanOutcome& cell, std::size_t goal) {
    constexpr std::size_t kManyRuns = 100;
    const GoalOutcome& figures = cell.goals[goal];
    const bool isExact =
        cell.fixed || cell.isSteadyState || (figures.isByFormula && figures.quantiles.front() == figures.quantiles.back());
    if (isExact || cell.runs >= kManyRuns || std::pow(question.share, cell.runs) <= 0.05) return {};
    return {Text("only %1 %2", "few runs"), {cell.runs, runNoun(question, cell.runs > 1)}};
}

Message nearMissPhrase(const PlanQuestion& question, const PlanOutcome& cell) {
    Message miss = shortOfGoalsPhrase(question, cell, cell.nodes == 1);
    if (cell.goals.empty() || cell.isOverloaded || !question.goals[cell.weakestGoal()].measure.isCost()) return miss;
    Messages met, missed;
    for (std::size_t i = 0; i < question.statedGoals().size(); ++i) {
        if (i == cell.weakestGoal()) continue;
        if (reachesShare(cell.goals[i].met, cell.runs, question.share))
            met.push_back(goalPhrase(question.goals[i], question, cell.nodes == 1));
        else
            missed.push_back(goalPhrase(question.goals[i], question));
    }
    if (!missed.empty())
        miss = Message("%1, and %select{are|is}3 not enough to %2 either", {miss, joinAsList(missed), cell.nodes == 1});
    return met.empty() ? miss : Message(Text("%1, but %2", "goals"), {joinAsList(met), miss});
}

bool isBestCase(const PlanQuestion& question, const PlanOutcome& cell) {
    const PlanSubject& subject = *question.subject;
    const double cores = coresAt(subject, cell.point);
    return isBestCase(*subject.scenario, cell.nodes * cores) || exceedsSlowedWorkers(*subject.file, cores);
}

Message singleRunSentence(const PlanQuestion& question, const PlanOutcome& cell, std::size_t goal, const std::string& figure) {
    if (cell.goals[goal].judged != cell.goals[goal].simulated && question.goals[goal].measure.error.recordedNodes > 0)
        return Message("Corrected by the log's record, the simulation gives %1.", {figure});
    if (!boundSentence(question, cell, goal).empty()) return Message("Expect %1 or more.", {figure});
    return Message(isBestCase(question, cell) ? Text("That gives at best %1.") : Text("The simulation gives %1."), {figure});
}

Message changedLogSentence(const PlanQuestion& question) {
    const ScenarioFile& file = *question.subject->file;
    const auto* log = std::get_if<FileReference>(&file.workload);
    const PlanMeasure time = question.timeMeasure();
    const bool isFaster = !file.taskChanges.speedups.empty();
    if (log == nullptr || time.error.recordedNodes == 0 || (!isFaster && log->assume.demand.total() == 1)) return {};
    PlanQuestion spelt = question;
    spelt.spellsOutMetrics = true;
    return Message(
        "The log records a %1 of %2; the figures here, also for today's nodes, are predictions for the stated "
        "%select{demand|speed-up}3.",
        {spelt.titleOf(time), formatDuration(time.error.recorded), isFaster});
}

Message recordSentence(const PlanQuestion& question, const PlanOutcome& cell) {
    const bool isLengthened = !question.subject->misfit.empty() && question.subject->errorOfEnd.lengthens();
    return joinSentences(
        {changedLogSentence(question), question.subject->misfit,
         isLengthened ? Text("The plan's times are longer by that ratio, and at least by that difference.") : Message(),
         isBestCase(question, cell) && question.subject->scenario->report.replay
             ? Text("Tasks may slow each other; a second run on another number of workers would tell%hint{ (--also)}.")
             : Message()});
}

Message minimisedSentence(const PlanResult& result, std::size_t goal) {
    const PlanQuestion& question = result.question;
    const std::optional<PlanMeasure>& least = question.objective;
    if (!least || least->isCost() || least->name == "nodes" || *least == question.goals[goal].measure) return {};
    return Message("They have the least %1, %2.",
                   {question.titleOf(*least), planValueText(result.answer().objective, *least, question)});
}

Messages runBesidePlan(const PlanResult& result, const PlanOutcome& cell, std::size_t goal, bool isWorst) {
    const PlanQuestion& question = result.question;
    const PlanMeasure& measure = question.goals[goal].measure;
    const GoalOutcome& figures = cell.goals[goal];
    const double own = isWorst ? figures.ofWorstRun : figures.ofUsualRun;
    // A prediction with a wide range has two digits on its card.
    const auto text = [&](double value) {
        return measure.error.recordedNodes > 0 && measure.isTime() && std::isfinite(value)
                   ? Message::verbatim(durationBesideGoal(value, question.goals[goal].limit, 2))
                   : planValueText(value, measure, question);
    };
    const Message title = titleOfGoal(question, measure), ofRun = text(own), ofPlan = text(figures.judged);
    if (!std::isfinite(own) || (ofRun == ofPlan && !cell.isOverloaded)) return {};
    Message why = boundSentence(question, cell, goal);
    if (cell.isOverloaded) return {Message("In this run the %1 is %2, because its arrivals end.", {title, ofRun}), why};
    if (measure.error.recordedNodes > 0)
        why = Message("The log records %1 where its replay gives %2, so the plan corrects each simulation by the record.",
                      {text(measure.error.recorded), text(measure.error.replayed)});
    else if (!question.subject->misfit.empty())
        why = recordSentence(question, cell);
    else if (!measure.error.ratios.empty())
        why = Message("The plan corrects each simulation by the %select{recorded runs|further logs}1.",
                      {question.subject->scenario->system != nullptr});
    if (cell.isSteadyState)
        why = joinSentences({why, steadyStateSentence(question, cell)});
    else if (!cell.fixed && (why.empty() || figures.judged != figures.median()))
        why = joinSentences({why, Message("The plan's figure holds in %1 % of %2, and this is %select{a typical|the worst}3 one.",
                                          {formatNumber(100 * question.share), runNoun(question, true), isWorst})});
    return {Message("In this run the %1 is %2, and the plan says %3.", {title, ofRun, ofPlan}), why};
}

}  // namespace loom
