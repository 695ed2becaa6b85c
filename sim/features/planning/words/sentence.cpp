#include "sim/features/planning/words/sentence.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <map>
#include <memory>
#include <utility>

#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/io/fields/number_walk.h"
#include "core/io/report/number_formats.h"
#include "core/results/trace/metrics/job_times.h"
#include "core/scenario/scenario_fields.h"
#include "core/scenario/sites/deployment.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/advice.h"
#include "sim/features/planning/words/bottleneck.h"
#include "sim/features/planning/words/deployment_choice.h"
#include "sim/features/planning/words/judged_figure.h"
#include "sim/features/planning/words/plan_evidence.h"
#include "sim/features/planning/words/plan_summary.h"

namespace loom {

namespace {

constexpr Text kInNodeHours("%1 node-hours", "plan");

// Rounds outwards to whole percent, or to tenths where it is narrow.
Message intervalPhrase(const ShareInterval& interval) {
    const double scale = interval.high - interval.low < 0.02 ? 1000 : 100;
    return Message("95 % interval %1 to %2", {formatNumber(std::floor(interval.low * scale + 1e-9) * 100 / scale),
                                              formatNumber(std::ceil(interval.high * scale - 1e-9) * 100 / scale)});
}

// Runs that reach the share asked for do not prove that the configuration does.
Message doubtPhrase(const PlanQuestion& question, const PlanOutcome& cell) {
    if (!cell.enough || cell.interval.low >= question.share) return {};
    return Message(", so perhaps less than the %1 % asked for", {formatNumber(question.share * 100)});
}

// "one night in 10", "in 61 % of nights".
Message missPhrase(const PlanQuestion& question, const PlanOutcome& cell) {
    const double missed = 1 - cell.share();
    if (cell.met == 0) return Message("in all %1 %2 tried", {cell.runs, runNoun(question, true)});
    if (missed > 0.3) return {Text("in %1 % of %2", "missed"), {std::lround(missed * 100), runNoun(question, true)}};
    return {Text("one %1 in %2", "missed"), {runNoun(question, false), std::lround(1 / missed)}};
}

Message settingsPhrase(const PlanPoint& settings, const SettingNames& names) {
    if (!names) return Message::verbatim(settingsText(settings));
    Messages parts;
    for (const Setting& setting : settings) parts.push_back(names(setting));
    return joinMessages(parts, Text("%1, %2", "list"));
}

// How often the configuration meets the goals, or with which values where nothing is random, and what it costs.
// The value of the goal `advised` has been said before.
Message goalsMetClause(const PlanQuestion& question, const Message& name, const PlanOutcome& cell,
                       std::optional<std::size_t> advised = {}) {
    const bool hasOneValue = cell.fixed || cell.isSteadyState;
    Messages goals;
    for (std::size_t i = 0; i < question.goals.size(); ++i) {
        const PlanGoal& goal = question.goals[i];
        goals.push_back(goalPhrase(goal, question, cell.nodes == 1));
        if (hasOneValue && !goal.measure.isCost() && i != advised)
            goals.back() += Message(Text(" (%1)", "plan"), {planValueText(cell.goals[i].median(), goal.measure, question)});
    }
    const bool hasCost = hasUsefulCost(question, cell);
    if (hasOneValue)
        return {Text("%1 %2%select{|, for %3}4", "goals met"),
                {name, joinAsList(goals), costWithPeriod(question, cell), hasCost}};
    return {Text("%1 %2 in %3 of %4 (%5%6)%select{|, %7}8", "goals met"),
            {name, joinAsList(goals), percentPhrase(cell.share()), runNoun(question, true), intervalPhrase(cell.interval),
             doubtPhrase(question, cell), costWithPeriod(question, cell), hasCost}};
}

Message rivalPhrase(const PlanResult& result, const SettingNames& names) {
    if (!result.rival) return {};
    const std::size_t index = *result.rival;
    const PlanOutcome& rival = result.outcomes[index];
    const Axis* sizes = result.question.sizeAxis();
    if (sizes == nullptr)
        return Message("; with %1 they %2", {settingsPhrase({result.varied(index).front()}, names),
                                             shortOfGoalsPhrase(result.question, rival, false)});
    const std::string size =
        rival.nodes > 0 ? std::to_string(rival.nodes) : ranges::find(rival.point, sizes->path, &Setting::path)->value;
    return {Text("; %1 %2", "fewer nodes"), {size, shortOfGoalsPhrase(result.question, rival, size == "1")}};
}

// The number of nodes would mislead where it changes in the run, or adds up the tiers of an edge platform.
bool hasNoFixedSize(const PlanQuestion& question) {
    return question.sizeAxis() == nullptr && (question.subject->file->autoscaling.rule || question.subject->hasClients);
}

Message enoughSentence(const PlanResult& result, const SettingNames& names) {
    const PlanQuestion& question = result.question;
    const PlanOutcome& cell = result.answer();
    const Text subject = names ? Text("With %1, the %plural{node|nodes}2", "plan") : Text("Nodes with %1", "plan");
    const Message name = hasNoFixedSize(question) && !question.variesOnlyMinimum()
                             ? Message(subject, {settingsPhrase(result.varied(result.chosen), names), cell.nodes})
                             : cellPhrase(result, result.chosen, names);
    const std::optional<std::size_t> advised = goalOfAdvisedPurchase(result);
    Message text = goalsMetClause(question, name, cell, advised);
    if (const std::optional<PlanMeasure>& least = question.objective; least && !least->isCost() && least->name != "nodes")
        text += Message(", with the least %1 (%2)", {question.titleOf(*least), planValueText(cell.objective, *least, question)});
    if (!advised) return Message("%1%2.", {text, rivalPhrase(result, names)});
    // A promise has the value on today's nodes too.
    const PlanOutcome* today = todayIn(result);
    assert(today != nullptr);
    const bool isRivalSaid = cell.fixed && result.rival && result.outcomes[*result.rival].nodes == today->nodes;
    if (!isRivalSaid) text += rivalPhrase(result, names);
    return Message("%1; today's cluster costs %2.", {text, costWithPeriod(question, *today)});
}

Message nothingEnoughSentence(const PlanResult& result, const SettingNames& names) {
    const PlanOutcome& cell = result.answer();
    const PlanQuestion& question = result.question;
    const Message best = nearMissPhrase(question, cell);
    if (result.settled && question.subject->waits && result.openGoal())
        return Message("At best, %1 %2.", {cellPhrase(result, result.chosen, names), best});
    const bool onlySize = question.axes.size() == 1 && question.sizeAxis() != nullptr && cell.nodes > 0;
    const bool doubtful = ranges::any_of(result.outcomes, [&](const PlanOutcome& each) {
        return !each.fixed && each.met > 0 && each.interval.high >= question.share;
    });
    return Message(
        "%select{Nothing that was tried|No size up to %2}1 %select{can|was seen to|is predicted to}3 %4%5; at best, %6 %7.",
        {onlySize, sizePhrase(*question.subject, std::ranges::max(result.outcomes, {}, &PlanOutcome::nodes).nodes),
         question.subject->record != nullptr ? 2
         : doubtful                          ? 1
                                             : 0,
         goalsPhrase(question),
         cell.fixed || cell.isSteadyState
             ? Message()
             : Message(Text(" in %1 % of %2", "asked for"), {formatNumber(question.share * 100), runNoun(question, true)}),
         cellPhrase(result, result.chosen, names), best});
}

std::string planCostDigits(double cost, const PlanQuestion& question) {
    return question.currency.empty() && cost < 1000 ? formatNumber(cost, 3) : moneyDigits(cost);
}

Message costInUnit(const std::string& digits, const PlanQuestion& question) {
    return question.currency.empty() ? Message(kInNodeHours, {digits}) : Message::verbatim(digits + " " + question.currency);
}

}  // namespace

Message percentPhrase(double share) {
    return {kInPercent, {formatNumber(share > 0.99 ? std::floor(share * 1000 + 1e-9) / 10 : std::floor(share * 100 + 1e-9))}};
}

std::string moneyDigits(double amount) {
    if (!std::isfinite(amount)) return kNoFigure;
    const int decimals = amount >= 20 || amount <= 0 ? 0 : std::clamp(1 - static_cast<int>(std::floor(std::log10(amount))), 2, 9);
    char digits[400];
    std::snprintf(digits, sizeof digits, "%.*f", decimals, amount);
    return digits;
}

Message pathTitle(const std::string& path, ScenarioFile file) {
    const std::string key = path.substr(path.rfind('.') + 1), owner = path.substr(0, path.rfind('.'));
    if (path == kAutoscalerMinimum) return Text("minimum nodes");
    if (key == "mttf" || key == "mttr") return Message("mean time to %select{repair|failure}1", {key == "mttf"});
    NumberSearch search{path};
    NumberWalk(search).fields([&](Fields& fields) { describeScenarioFile(fields, file); });
    if (search.found.empty()) return parameterTitle(key);
    Messages owners = search.found.front().owners;
    std::erase(owners, Message());
    if (owners.empty() || owner == "platform" || owner == "system" || owner == "workload") return search.found.front().title;
    return {Text("%1 (%2)", "owner of a setting"), {search.found.front().title, owners.back()}};
}

SettingNames usualSettingNames(const ScenarioFile& file) {
    return [&file, titles = std::make_shared<std::map<std::string, Message>>()](const Setting& setting) {
        if (setting.path == "workload.assume.months") return Message("the demand after %1 months", {setting.value});
        if (setting.path == kDeploymentPath) return Message("the deployment '%1'", {setting.value});
        if (!titles->contains(setting.path)) (*titles)[setting.path] = pathTitle(setting.path, file);
        return Message("%1 set to %2", {titles->at(setting.path), setting.value});
    };
}

Message nodesPhrase(std::uint32_t nodes) { return {Text("%1 %plural{node|nodes}1", "plan"), {nodes}}; }

bool countsWorkers(const PlanSubject& subject) {
    const std::optional<RecordedReplay>& replay = subject.scenario->report.replay;
    return replay && !replay->hasTests && subject.cluster.cores == 1;
}

Text sizeTitle(const PlanSubject& subject) {
    return countsInstances(subject) ? Text("instances") : countsWorkers(subject) ? Text("workers") : Text("nodes");
}

Message sizePhrase(const PlanSubject& subject, std::uint32_t nodes) {
    if (countsInstances(subject)) return Message("%1 %plural{instance|instances}1", {nodes});
    return countsWorkers(subject) ? Message(Text("%1 %plural{worker|workers}1", "plan"), {nodes}) : nodesPhrase(nodes);
}

Text runNoun(RunWord word, bool plural) {
    constexpr Text kRunNouns[][2]{
        {Text("run", "one run"), Text("runs", "many runs")},     {Text("night", "one run"), Text("nights", "many runs")},
        {Text("day", "one run"), Text("days", "many runs")},     {Text("week", "one run"), Text("weeks", "many runs")},
        {Text("month", "one run"), Text("months", "many runs")}, {Text("year", "one run"), Text("years", "many runs")}};
    return kRunNouns[static_cast<std::size_t>(word)][plural ? 1 : 0];
}

Text runNoun(const PlanQuestion& question, bool plural) { return runNoun(runWordOf(*question.subject, question.begins), plural); }

Message planCostText(double cost, const PlanQuestion& question) {
    if (!std::isfinite(cost)) return Message::verbatim(kNoFigure);
    if (question.currency.empty() && cost > 0 && cost < 0.01) return Message("%1 node-seconds", {formatNumber(3600 * cost, 3)});
    // Whole units could cross a budget.
    const double budget = question.limitOn(question.costMeasure());
    return costInUnit(budget > 0 && std::abs(cost - budget) < 1 ? formatAmount(cost) : planCostDigits(cost, question), question);
}

bool hasUsefulCost(const PlanQuestion& question, const PlanOutcome& cell) {
    constexpr double kLeastNodeHours = 0.1;
    const auto isOnCost = [](const PlanGoal& goal) { return goal.measure.isCost(); };
    const bool repeatsSize = question.countsMonths() && question.variesOnlyNodes() && !question.subject->file->autoscaling.rule;
    return !question.currency.empty() || !(repeatsSize || cell.comparedCost < kLeastNodeHours) ||
           ranges::any_of(question.goals, isOnCost);
}

// The cost of a stream of jobs means nothing without its period.
Message costWithPeriod(const PlanQuestion& question, const PlanOutcome& cell) {
    Message cost = planCostText(cell.comparedCost, question);
    if (question.countsMonths()) return {Text("%1 a %2", "cost"), {cost, runNoun(RunWord::month, false)}};
    if (question.subject->isJobQueue) return {Text("%1 over %2", "cost"), {cost, formatQuantity(cell.length, Dimension::time)}};
    if (cell.fixed) return cost;
    return {Text("%1 a %2", "cost"), {cost, runNoun(question, false)}};
}

Message planValueText(double value, const PlanMeasure& measure, const PlanQuestion& question) {
    if (!std::isfinite(value)) return Message::verbatim(kNoFigure);
    if (measure.isCost()) return planCostText(value, question);
    if (question.showsOnClock(measure) && question.begins) return Message::verbatim(finishTimeText(*question.begins, value));
    switch (measure.unit) {
        case MeasureUnit::seconds:
            return Message::verbatim(durationBesideGoal(value, question.limitOn(measure), 3));
        case MeasureUnit::coreSeconds:
            return {Text("%1 core-hours", "plan"), {formatNumber(value / 3600, 4)}};
        case MeasureUnit::nodeSeconds:
            return {kInNodeHours, {formatNumber(value / 3600, 4)}};
        default:
            return Message::verbatim(formatMeasure({value, measure.unit}, question.currency));
    }
}

Message goalPhrase(const PlanGoal& goal, const PlanQuestion& question, bool singular) {
    Message limit = goal.clock.empty() ? planValueText(goal.limit, goal.measure, question) : Message::verbatim(goal.clock);
    // A budget is said as it was given: rounded, it would be another goal.
    if (goal.measure.isCost() && std::strtod(planCostDigits(goal.limit, question).c_str(), nullptr) != goal.limit)
        limit = costInUnit(formatNumber(goal.limit, 12), question);
    if (goal.measure.name == kPlanCost && question.countsMonths()) limit = Message("%1 for the simulated period", {limit});
    if (goal.isDeadline())
        return Message("%select{finish|finishes}2 %select{by|within}3 %1", {limit, singular, goal.clock.empty()});
    return Message("%select{keep|keeps}4 %1 %select{below|at most|at|at least|above}3 %2",
                   {question.titleOf(goal.measure), limit, static_cast<int>(goal.relation), singular});
}

Message goalsPhrase(const PlanQuestion& question) {
    Messages goals;
    for (const PlanGoal& goal : question.goals) goals.push_back(goalPhrase(goal, question));
    return joinAsList(goals);
}

Message cellPhrase(const PlanQuestion& question, PlanPoint varied, std::uint32_t nodes, const SettingNames& names) {
    if (nodes == 0) return settingsPhrase(varied, names);
    if (question.variesOnlyMinimum()) return Message("%1 to %2 autoscaled nodes", {varied.front().value, nodes});
    if (countsInstances(*question.subject) && question.subject->file->autoscaling.rule && question.variesOnlyNodes() &&
        question.enlarged.empty())
        return Message("up to %1 autoscaled %plural{instance|instances}1", {nodes});
    if (hasNoFixedSize(question)) return {Text("nodes with %1", "plan"), {settingsPhrase(varied, names)}};
    const Axis* size = question.sizeAxis();
    ranges::erase_if(varied, [&](const Setting& each) { return each.path == (size != nullptr ? size->path : kClusterNodes); });
    Messages others = enlargedPhrases(question);
    if (!varied.empty()) others.push_back(settingsPhrase(varied, names));
    if (others.empty()) return sizePhrase(*question.subject, nodes);
    return {Text("%1 with %2", "plan"),
            {countsInstances(*question.subject) ? sizePhrase(*question.subject, nodes) : nodesPhrase(nodes), joinAsList(others)}};
}

Message cellLabel(const PlanResult& result, std::size_t cell, const SettingNames& names) {
    return names && hasNoFixedSize(result.question) && !result.question.variesOnlyMinimum()
               ? settingsPhrase(result.varied(cell), names)
               : cellPhrase(result, cell, names);
}

Message cellPhrase(const PlanResult& result, std::size_t cell, const SettingNames& names) {
    return cellPhrase(result.question, result.varied(cell), result.outcomes[cell].nodes, names);
}

Message shortOfGoalsPhrase(const PlanQuestion& question, const PlanOutcome& cell, bool singular) {
    if (cell.tooSmall) return Message("%select{are|is}2 too few: %1", {cell.failure, singular});
    if (cell.unfinished == cell.runs)
        return Message("%select{never %select{get|gets}3 to the end|cannot run}2: %1", {cell.failure, cell.nodes == 0, singular});
    if (cell.isOverloaded) return Message("cannot keep up: %1", {overloadClause(cell)});
    const std::size_t weakest = cell.weakestGoal();
    const PlanGoal& goal = question.goals[weakest];
    if (cell.fixed || cell.isSteadyState) {
        const Message value = planValueText(cell.goals[weakest].median(), goal.measure, question);
        if (!goal.measure.isEnd())
            return Message("%select{give|gives}3 %1 %2", {question.titleOf(goal.measure), value, singular});
        return Message("%select{are|is}2 done %select{at|after}3 %1", {value, singular, goal.clock.empty()});
    }
    const Message often = missPhrase(question, cell);
    if (goal.measure.isEnd()) return Message("%select{are|is}2 late %1", {often, singular});
    return Message("%select{miss|misses}4 %select{the goal for %1|that}3 %2",
                   {question.titleOf(goal.measure), often, question.goals.size() == 1, singular});
}

Message shortcomingsSentence(const PlanResult& result) {
    Messages clauses;
    for (const Shortcoming& each : result.usualRun.shortcomings)
        if (!result.answer().isOverloaded || each.clause.english() != result.answer().bounds.systemOverload.english())
            clauses.push_back(each.clause);
    return clauses.empty() ? Message()
                           : Message("In %select{a typical|that}2 run, %1.", {joinAsList(clauses), result.answer().fixed});
}

Message cheaperSentence(const PlanResult& result, const SettingNames& names) {
    if (!result.cheaper) return {};
    const double saving = 1 - result.outcomes[*result.cheaper].comparedCost / result.answer().comparedCost;
    return Message("With %1, it %select{uses %2 % fewer node-hours|costs %2 % less}3 and takes no longer.",
                   {cellLabel(result, *result.cheaper, names), formatNumber(100 * saving, 2),
                    hasUsefulCost(result.question, result.answer())});
}

Message fewerNodesSentence(const PlanResult& result) {
    const PlanOutcome* fewest = &result.answer();
    for (const PlanOutcome& cell : result.outcomes)
        if (cell.enough && cell.nodes < fewest->nodes && cell.fixed) fewest = &cell;
    const std::optional<PlanMeasure>& objective = result.question.objective;
    if (fewest == &result.answer() || !result.question.variesOnlyNodes() || !objective || !objective->isCost()) return {};
    return Message("%1 %plural{is|are}3 enough too, %select{at a cost that is %5 % higher|for %2}4.",
                   {sizePhrase(*result.question.subject, fewest->nodes), costWithPeriod(result.question, *fewest), fewest->nodes,
                    hasUsefulCost(result.question, *fewest),
                    formatNumber(100 * (fewest->comparedCost / result.answer().comparedCost - 1), 2)});
}

Message planSentence(const PlanResult& result, const SettingNames& names) {
    return joinSentences({adviceSentence(result), sizingSentence(result, names)});
}

Message sizingSentence(const PlanResult& result, const SettingNames& names) {
    Message claim = deploymentSentences(result, names);
    if (claim.empty()) claim = result.answer().enough ? enoughSentence(result, names) : nothingEnoughSentence(result, names);
    Messages sentences{result.policies.empty() ? Message() : Message("The other figures are for today's limits and policy."),
                       claim};
    if (result.answer().enough) sentences.push_back(boundSentence(result.question, result.answer(), chartedGoal(result)));
    sentences.insert(sentences.end(), {shortcomingsSentence(result), cheaperSentence(result, names), fewerNodesSentence(result)});
    for (Message& range : rangeSentences(result)) sentences.push_back(std::move(range));
    Message text = result.settled ? Message() : Text("So far: ");
    return text += joinSentences(sentences);
}

Message cellSentence(const PlanQuestion& question, const Message& name, const PlanOutcome& cell) {
    if (cell.enough || (!cell.fixed && cell.met > 0)) return Message("%1.", {goalsMetClause(question, name, cell)});
    const Message shortfall = shortOfGoalsPhrase(question, cell, cell.nodes == 1);
    if (cell.unfinished == cell.runs || !hasUsefulCost(question, cell)) return {Text("%1 %2.", "not enough"), {name, shortfall}};
    return {Text("%1 %2, for %3.", "not enough"), {name, shortfall, costWithPeriod(question, cell)}};
}

Message checkSentence(const PlanResult& result, const PlanCheck& check) {
    const PlanOutcome& fresh = check.fresh;
    if (fresh.fixed && drawsOnlyPlacements(*result.question.subject->scenario))
        return Message("A second seed gives the same result, so no further seeds were tried.");
    if (fresh.fixed) return Message("Nothing is random, so every other seed gives the same run.");
    if (fresh.isSteadyState)
        return Message("No seed changes the formulas' answer. Of %1 single %2 with fresh seeds, %3 met the goals.",
                       {fresh.runs, runNoun(result.question, true), fresh.metAsSimulated});
    const Message verdict =
        check.inside  ? Message("That is inside the answer's interval.")
        : check.holds ? Message("That is outside the answer's interval, but no further from its share than chance explains.")
                      : Message("That contradicts the answer; allow it more runs.");
    const Message cost =
        result.question.countsMonths() ? costWithPeriod(result.question, fresh) : planCostText(fresh.cost, result.question);
    // The cost of a purchase does not depend on the seed.
    return Message("Checked with %1 fresh seeds: %2 % of %3 (%4)%select{, %5|}7. %6",
                   {fresh.runs, formatNumber(fresh.share() * 100, 3), runNoun(result.question, true),
                    intervalPhrase(fresh.interval), cost, verdict, result.question.purchase.has_value()});
}

std::string seedsOfAnswer(const PlanResult& result) {
    const std::uint64_t first = result.question.subject->file->seed + result.answer().firstRun;
    return std::to_string(first) + ".." + std::to_string(first + result.answer().runs - 1);
}

}  // namespace loom
