#include "sim/features/planning/words/cluster_report.h"
#include "sim/features/planning/words/answer_notes.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/io/report/report.h"
#include "core/io/text/shell_text.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/verdict/kept_answer.h"
#include "sim/features/planning/words/advice.h"
#include "sim/features/planning/words/bottleneck.h"
#include "sim/features/planning/words/cluster_summary.h"
#include "sim/features/planning/words/first_answers.h"
#include "sim/features/planning/words/judged_figure.h"
#include "sim/features/planning/words/past_report.h"
#include "sim/features/planning/words/plan_evidence.h"
#include "sim/features/planning/words/plan_tables.h"
#include "sim/features/planning/words/purchase_summary.h"
#include "sim/features/planning/words/remarks.h"
#include "sim/features/planning/words/sentence.h"
#include "sim/features/planning/words/simulated_purchase_summary.h"
#include "sim/features/planning/words/wait_report.h"

namespace loom {

namespace {

constexpr std::size_t kMaxShownCells = 40, kMaxShownCauses = 3;

ReportValue gridCellData(const ClusterStudy& study, const PlanResult& result, std::size_t index, bool isOnFrontier) {
    const PlanQuestion& question = result.question;
    const PlanOutcome& cell = result.outcomes[index];
    ReportValue row;
    for (const Setting& setting : result.chosenFor(index)) {
        const double number = settingNumber(setting.value);
        row[setting.path] = std::isnan(number) ? setting.value : number < 1e15 ? ReportValue::wholeIfExact(number) : number;
    }
    row.merge(ReportValue::object(
        {{"verdict", verdictOfCell(result, index)}, {"enough", cell.enough}, {"frontier", isOnFrontier}, {"nodes", cell.nodes}}));
    if (question.variesOnlyMinimum()) row[kClusterNodes] = cell.nodes;
    row.merge(planShareData(cell));
    for (std::size_t i = 0; i < cell.goals.size(); ++i) row[question.goals[i].measure.name] = cell.goals[i].median();
    for (std::size_t i = 0; i < cell.goals.size(); ++i) {
        const PlanMeasure& measure = question.goals[i].measure;
        if (cell.goals[i].isByFormula) row["simulated " + measure.name] = cell.goals[i].ofUsualRun;
        if (!measure.error.isKnown()) continue;
        row["simulated " + measure.name] = cell.goals[i].simulated;
        row["low " + measure.name] = result.predicted(index, i).low;
        row["high " + measure.name] = result.predicted(index, i).high;
    }
    if (question.objective && cell.runs > 0) row["objective"] = cell.objective;
    row["time"] = cell.runs > 0 ? cell.median() : ReportValue();
    row["time95"] = cell.runs > 0 ? cell.time.back() : ReportValue();
    row["cost"] = cell.cost;
    row["command"] = commandOfCell(study, cell, cell.usualRun);
    if (question.countsMonths()) row[kPlanMonthlyCost] = cell.comparedCost;
    // Up to version 1.8 the default goal was on one of these two metrics, so scripts expect them.
    if (study.usualGoal && cell.runs > 0) {
        if (!question.limitsEnd()) row[kPlanEnd] = cell.length;
        if (const std::optional<double> wait = cell.observedMean(question, kQueueWait)) row[kQueueWait] = *wait;
        row[question.timeMeasure().name] = cell.median();
    }
    if (question.countsMonths() && cell.runs > 0) {
        row["offeredLoad"] = std::max(cell.bounds.coreLoad, cell.bounds.linkLoad);
        row["overloaded"] = cell.isOverloaded;
    }
    if (!cell.failure.empty()) row["failure"] = cell.failure;
    return row;
}

constexpr Text kNodesAreShards("Each node is one shard%hint{; --shards FOLDER writes their lists}.");

Message noteOnKeptAnswer(const ClusterStudy& study, const PlanResult& result) {
    const PlanKeys& kept = result.question.subject->file->plan;
    if (!study.keptGoals || !result.settled) return {};
    return keptAnswerSentence(kept, kept.contains("result") && cellOfKeptResult(result, kept.at("result")) == result.chosen);
}

Message independenceSentence(const ClusterStudy& study, const PlanResult& result) {
    if (study.independentNodes == 0) return {};
    return Message("The file has no dependencies. If all tasks are independent, %1 would need only %2; %3.",
                   {nodesPhrase(study.independentNodes), formatDuration(study.independentTime),
                    result.question.subject->scenario->report.replay.value_or(RecordedReplay()).missingDependencies});
}

Messages notesOfStudy(const ClusterStudy& study, const PlanResult& result) {
    Messages notes = notesOnAnswer(result);
    if (study.independentNodes > 0) notes.insert(notes.begin(), independenceSentence(study, result));
    if (!study.shards.empty())
        notes.insert(notes.end(), {kNodesAreShards, study.result->question.subject->scenario->report.replay->listAdvice});
    if (Message kept = noteOnKeptAnswer(study, result); !kept.empty()) notes.push_back(std::move(kept));
    return notes;
}

Report answerOfStudy(const ClusterStudy& study, const PlanResult& result) {
    const PlanSummary bought = study.purchase ? summaryOf(*study.purchase, result) : PlanSummary();
    const Messages notes = study.purchase ? bought.warnings : notesOfStudy(study, result);
    const Evidence evidence = evidenceOf(result);
    Report report = study.purchase ? reportOf(bought, result) : describeAnswer(result, study.limit, notes, evidence);
    if (!study.purchase) report.back().lines(caveatsOnAnswer(result));
    ReportValue& data = report.front().data;
    data = planHeadData(result, sentenceOf(study));
    data["met"] = meetsGoals(study);
    data["notes"] = notes;
    Messages shortcomings;
    for (const Shortcoming& each : result.usualRun.shortcomings) shortcomings.push_back(each.clause);
    if (result.answer().isOverloaded && result.answer().bounds.systemOverload.empty())
        shortcomings.push_back(overloadClause(result.answer()));
    if (!result.usualRun.linkWarning.empty()) shortcomings.push_back(result.usualRun.linkWarning);
    data["shortcomings"] = shortcomings;
    if (!evidence.sentences().empty()) data["evidence"] = planEvidenceData(evidence);
    data["answer"] = gridCellData(study, result, result.chosen, ranges::count(result.frontier(), result.chosen) > 0);
    if (const Message order = orderOfPlan(result); !order.empty()) data["order"] = order;
    for (const TestShard& shard : study.shards)
        data["shards"].add(ReportValue::object({{"time", shard.time}, {"tests", shard.tests}}));
    if (study.limit) data["limit"] = limitSentence(result, *study.limit);
    return report;
}

// Of a large grid, those that differ from the answer along one axis and lie near it.
std::vector<std::size_t> cellsToShow(const PlanResult& result, bool all) {
    std::set<std::size_t> shown;
    if (all || result.outcomes.size() <= kMaxShownCells)
        for (std::size_t cell = 0; cell < result.outcomes.size(); ++cell) shown.insert(cell);
    const std::vector<Axis>& axes = result.question.axes;
    for (std::size_t axis = 0; axis < axes.size(); ++axis) {
        const std::vector<std::string>& values = axes[axis].values;
        const auto own = ranges::find(values, result.varied(result.chosen)[axis].value) - values.begin();
        for (auto value = std::max<std::ptrdiff_t>(0, own - 6); value < std::min(std::ssize(values), own + 7); ++value)
            shown.insert(result.along(result.chosen, axis, static_cast<std::size_t>(value)));
    }
    return {shown.begin(), shown.end()};
}

ReportSection gridSection(const ClusterStudy& study, const PlanResult& result, bool all) {
    const std::vector<std::size_t> shown = cellsToShow(result, all || study.purchase), frontier = result.frontier();
    ReportSection section;
    section.table(planCellsTable(result, shown, true));
    if (shown.size() < result.outcomes.size())
        section.line(Message("These are the %1 of %2 configurations next to the answer%hint{; --all or --csv prints all}.",
                             {shown.size(), result.outcomes.size()}));
    std::set<std::string> causes;  // each is said once, with the first configuration that has it
    for (const std::size_t index : shown) {
        const PlanOutcome& cell = result.outcomes[index];
        if (cell.runs == 0 || cell.unfinished < cell.runs || cell.tooSmall || causes.size() == kMaxShownCauses) continue;
        if (causes.insert(cell.failure.english()).second)
            section.line(Message(Text("With %1: %2", "plan"), {settingsText(result.varied(index)), cell.failure}));
    }
    if (result.outcomes.size() > 1) section.table(planFrontierTable(result));
    if (study.purchase) section.blocks.clear();  // the table of offers has the same rows
    section.data["cells"] = ReportValue::listOnDemand(result.outcomes.size(), [&study, &result, frontier](std::size_t index) {
        return gridCellData(study, result, index, ranges::count(frontier, index) > 0);
    });
    section.data["frontier"] = frontier;
    return section;
}

ReportSection commandsOfAnswer(const ClusterStudy& study, const PlanResult& result) {
    const PlanOutcome& answer = result.answer();
    ReportSection section;
    if (answer.nodes == 0) return section;
    section.line(
        Message("%select{A typical %2 and the worst of %3|This opens it as a run}1%hint{ (--csv has the command of every "
                "configuration)}:",
                {answer.worstRun == answer.usualRun, runNoun(result.question, false), answer.runs}));
    section.command(commandOfCell(study, answer, answer.usualRun));
    if (answer.worstRun != answer.usualRun) section.command(commandOfCell(study, answer, answer.worstRun));
    // Where the plan has shared the links, the command does too.
    if (const std::size_t goal = chartedGoal(result);
        answer.bounds.sharedTime == 0 && (answer.fixed || answer.isOverloaded || answer.goals[goal].isByFormula))
        section.line(joinSentences(runBesidePlan(result, answer, goal, false)));
    for (const PolicyChange& change : result.policies) {
        section.line(Message("If you %1:", {policyPhrase(change)}));
        section.command(commandOfCell(study, change.outcome, change.outcome.usualRun));
    }
    return section;
}

ReportSection optionsAndGroups(const ClusterStudy& study, const PlanResult& result) {
    ReportSection section;
    if (!study.waits) return section;
    section.data["options"] = ReportValue::list();
    for (const PlanOption& option :
         study.purchase && !study.purchase->terms.keepsToday ? std::vector<PlanOption>() : optionsOf(result)) {
        const std::string command = commandOfCell(study, *option.outcome, option.outcome->usualRun);
        section.data["options"].add(ReportValue::object({{"action", option.action},
                                                         {"promised", option.outcome->enough},
                                                         {"nodes", option.outcome->nodes},
                                                         {"addedMonthlyCost", option.addedCost},
                                                         {"time", option.time.value},
                                                         {"low", option.time.low},
                                                         {"high", option.time.high},
                                                         {"command", command}}));
    }
    const ReportTable groups = groupForecastTable(result, result.chosen);
    section.data["groups"] = groups.data();
    section.table(groups);
    return section;
}

ReportSection weighedAssumptions(const PlanResult& result, const std::vector<PlanAssumption>& assumptions) {
    const PlanQuestion& question = result.question;
    const double periods = question.countsMonths() ? result.answer().length / kSecondsInMonth : 1;  // in the answer's run
    ReportSection section;
    section.table(planAssumptionsTable(question, assumptions));
    section.data["assumptions"] = ReportValue::list();
    for (const PlanAssumption& assumption : assumptions) {
        ReportValue cases;
        for (const AssumptionCase& each : assumption.cases)
            cases.add(ReportValue::object({{"factor", each.factor},
                                           {"share", each.outcome.share()},
                                           {"time", each.outcome.median()},
                                           {"nodes", each.nodes > 0 ? std::lround(each.nodes.value_or(0)) : ReportValue()},
                                           {"cost", each.cost * periods},
                                           {kPlanMonthlyCost, question.countsMonths() ? each.cost : ReportValue()}}));
        section.data["assumptions"].add(ReportValue::object({{"name", assumptionName(assumption.kind)}, {"cases", cases}}));
    }
    return section;
}

}  // namespace

bool meetsGoals(const ClusterStudy& study) {
    assert(study.result);
    return study.purchase ? study.purchase->meetsGoals() : study.result->answer().enough;
}

Message sentenceOf(const ClusterStudy& study) {
    assert(study.result);
    return study.purchase ? sentenceOfPurchase(summaryOf(*study.purchase, *study.result)) : planSentence(*study.result);
}

PlanSummary summaryOf(const ClusterStudy& study) {
    assert(study.result);
    PlanSummary summary = study.purchase ? summaryOf(*study.purchase, *study.result) : summaryOf(*study.result, study.limit);
    summary.trust = joinSentences({summary.trust, independenceSentence(study, *study.result)});
    if (!study.shards.empty())
        summary.warnings.insert(summary.warnings.begin(),
                                {kNodesAreShards, study.result->question.subject->scenario->report.replay->listAdvice});
    summary.warnings.insert(summary.warnings.begin(), noteOnKeptAnswer(study, *study.result));
    return summary;
}

Report reportOfStage(const ClusterStudy& study, PlanStage stage, bool allCells) {
    if (stage == PlanStage::explained && study.waits) return {waitCausesSection(*study.waits)};
    if (stage == PlanStage::replayed && study.past) {
        ReportSection section = pastReplaySection(*study.past, study.usualGoal);
        if (study.past->run->scenario->report.isOfOneRun()) section.blocks.clear();  // the answer has a sentence on it
        return {section};
    }
    if (stage == PlanStage::fitted && study.fit) return {pastFitSection(*study.fit)};
    if (!study.result) return {};
    const PlanResult& result = *study.result;
    if (stage == PlanStage::answered) return answerOfStudy(study, result);
    if (stage == PlanStage::checked)
        return {planCheckSection(result, study.check), optionsAndGroups(study, result), gridSection(study, result, allCells),
                commandsOfAnswer(study, result)};
    if (stage == PlanStage::weighed) return {weighedAssumptions(result, study.assumptions)};
    return {};
}

std::string commandOfCell(const ClusterStudy& study, const PlanOutcome& cell, std::size_t run) {
    if (!study.result) return {};
    const PlanSubject& subject = *study.result->question.subject;
    const PlanPoint point = changedPoint(study.fitted, cell.point);
    std::vector<std::string> words = study.input.runWords();
    for (std::string& word : study.input.optionWords(point)) words.push_back(std::move(word));
    for (const Setting& setting : point) {
        const bool ofAll = setting.path == kPlanScheduler && !subject.file->workloads.empty();
        words.insert(words.end(), {ofAll ? "--scheduler" : "--set", ofAll ? setting.value : setting.path + "=" + setting.value});
    }
    if (cell.bounds.sharedTime > 0) words.insert(words.end(), {"--network", "max-min"});
    if (!cell.fixed) words.insert(words.end(), {"--seed", std::to_string(subject.file->seed + run)});
    return shellLine(words);
}

Message preliminarySentence(const ClusterStudy& study) {
    if (study.preliminary) return preliminarySentence(*study.preliminary);
    return study.previewed ? firstEstimateOf(*study.previewed, study.waits.get()) : Message();
}

}  // namespace loom
