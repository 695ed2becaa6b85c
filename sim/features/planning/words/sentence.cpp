#include "sim/features/planning/words/sentence.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/io/report/number_formats.h"
#include "core/results/trace/limiting_path.h"
#include "core/results/trace/metrics/job_times.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/verdict/shards.h"
#include "sim/features/planning/words/advice.h"
#include "sim/features/planning/words/deployment_choice.h"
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
    Messages goals;
    for (std::size_t i = 0; i < question.goals.size(); ++i) {
        const PlanGoal& goal = question.goals[i];
        goals.push_back(goalPhrase(goal, question, cell.nodes == 1));
        if (cell.fixed && !goal.measure.isCost() && i != advised)
            goals.back() += Message(Text(" (%1)", "plan"), {planValueText(cell.goals[i].median(), goal.measure, question)});
    }
    const bool hasCost = hasUsefulCost(question, cell);
    if (cell.fixed)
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
    const Message name = hasNoFixedSize(question)
                             ? Message(subject, {settingsPhrase(result.varied(result.chosen), names), cell.nodes})
                             : cellPhrase(result, result.chosen, names);
    const std::optional<std::size_t> advised = goalOfAdvisedPurchase(result);
    Message text = goalsMetClause(question, name, cell, advised);
    if (const std::optional<PlanMeasure>& least = question.objective; least && !least->isCost() && least->name != "nodes")
        text += Message(", with the least %1 (%2)", {question.titleOf(*least), planValueText(cell.objective, *least, question)});
    if (!advised) return Message("%1%2.", {withReservations(text, result, names), rivalPhrase(result, names)});
    // The advice has the reservations, and a promise has the value on today's nodes too.
    const PlanOutcome* today = todayIn(result);
    assert(today != nullptr);
    const bool isRivalSaid = cell.fixed && result.rival && result.outcomes[*result.rival].nodes == today->nodes;
    if (!isRivalSaid) text += rivalPhrase(result, names);
    return Message("%1; today's cluster costs %2.", {text, costWithPeriod(question, *today)});
}

Message nothingEnoughSentence(const PlanResult& result, const SettingNames& names) {
    const PlanOutcome& cell = result.answer();
    const PlanQuestion& question = result.question;
    const Message best = withReservations(shortOfGoalsPhrase(question, cell, cell.nodes == 1), result, names);
    if (result.settled && question.subject->waits && result.openGoal())
        return Message("At best, %1 %2.", {cellPhrase(result, result.chosen, names), best});
    const bool onlySize = question.axes.size() == 1 && question.sizeAxis() != nullptr && cell.nodes > 0;
    const bool doubtful = ranges::any_of(result.outcomes, [&](const PlanOutcome& each) {
        return !each.fixed && each.met > 0 && each.interval.high >= question.share;
    });
    return Message(
        "%select{Nothing that was tried|No size up to %2}1 %select{can|was seen to|is predicted to}3 %4%5; at best, %6 %7.",
        {onlySize, nodesPhrase(std::ranges::max(result.outcomes, {}, &PlanOutcome::nodes).nodes),
         question.subject->record != nullptr ? 2
         : doubtful                          ? 1
                                             : 0,
         goalsPhrase(question),
         cell.fixed ? Message()
                    : Message(Text(" in %1 % of %2", "asked for"), {formatNumber(question.share * 100), runNoun(question, true)}),
         cellPhrase(result, result.chosen, names), best});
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
                    "on users and queues}1",
                    {static_cast<int>(kind) - static_cast<int>(LimitKind::nodes), limit.lifted.nodes}));
    return joinAsList(phrases);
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

Message nodesPhrase(std::uint32_t nodes) { return {Text("%1 %plural{node|nodes}1", "plan"), {nodes}}; }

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
    return costInUnit(planCostDigits(cost, question), question);
}

bool hasUsefulCost(const PlanQuestion& question, const PlanOutcome& cell) {
    constexpr double kLeastNodeHours = 0.1;
    const auto isOnCost = [](const PlanGoal& goal) { return goal.measure.isCost(); };
    return !question.currency.empty() || !(cell.comparedCost < kLeastNodeHours) || ranges::any_of(question.goals, isOnCost);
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
    if (question.showsOnClock(measure) && question.begins)
        return Message::verbatim(value <= kSecondsInDay ? clockFace(question.begins->plus(value))
                                                        : formatWallTime(question.begins->plus(std::ceil(value / 60) * 60)));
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
    if (hasNoFixedSize(question)) return {Text("nodes with %1", "plan"), {settingsPhrase(varied, names)}};
    const Axis* size = question.sizeAxis();
    ranges::erase_if(varied, [&](const Setting& each) { return each.path == (size != nullptr ? size->path : kClusterNodes); });
    if (varied.empty()) return nodesPhrase(nodes);
    return {Text("%1 with %2", "plan"), {nodesPhrase(nodes), settingsPhrase(varied, names)}};
}

Message cellLabel(const PlanResult& result, std::size_t cell, const SettingNames& names) {
    return names && hasNoFixedSize(result.question) ? settingsPhrase(result.varied(cell), names)
                                                    : cellPhrase(result, cell, names);
}

Message cellPhrase(const PlanResult& result, std::size_t cell, const SettingNames& names) {
    return cellPhrase(result.question, result.varied(cell), result.outcomes[cell].nodes, names);
}

Message shortOfGoalsPhrase(const PlanQuestion& question, const PlanOutcome& cell, bool singular) {
    if (cell.tooSmall) return Message("%select{are|is}2 too few: %1", {cell.failure, singular});
    if (cell.unfinished == cell.runs)
        return Message("%select{never %select{get|gets}3 to the end|cannot run}2: %1", {cell.failure, cell.nodes == 0, singular});
    const std::size_t weakest = cell.weakestGoal();
    const PlanGoal& goal = question.goals[weakest];
    if (cell.fixed) {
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

Message withReservations(Message claim, const PlanResult& result, const SettingNames& names) {
    const PlanQuestion& question = result.question;
    if (!result.shortcomings.empty())
        claim += Message(", %select{and|but}2 %select{in a typical run |}3%1",
                         {joinAsList(result.shortcomings), result.answer().enough, result.answer().fixed});
    if (const std::optional<std::size_t> better = result.settled ? result.dominating() : std::nullopt) {
        const PlanOutcome& cell = result.outcomes[*better];
        claim += Message(
            ", though %1 %select{may|would}4 cost %2 % less and do better (%3)",
            {cellPhrase(result, *better, names), formatNumber(100 * (1 - cell.comparedCost / result.answer().comparedCost), 2),
             planValueText(cell.median(), question.timeMeasure(), question), cell.interval.low >= question.share});
    }
    return claim;
}

Message fewerNodesSentence(const PlanResult& result) {
    const PlanOutcome* fewest = &result.answer();
    for (const PlanOutcome& cell : result.outcomes)
        if (cell.enough && cell.nodes < fewest->nodes && cell.fixed) fewest = &cell;
    const std::optional<PlanMeasure>& objective = result.question.objective;
    if (fewest == &result.answer() || !result.question.variesOnlyNodes() || !objective || !objective->isCost()) return {};
    return Message("%1 %plural{is|are}3 enough too%select{|, for %2}4.",
                   {nodesPhrase(fewest->nodes), costWithPeriod(result.question, *fewest), fewest->nodes,
                    hasUsefulCost(result.question, *fewest)});
}

Message planSentence(const PlanResult& result, const SettingNames& names) {
    return joinSentences({adviceSentence(result), sizingSentence(result, names)});
}

Message sizingSentence(const PlanResult& result, const SettingNames& names) {
    Message claim = deploymentSentences(result, names);
    if (claim.empty()) claim = result.answer().enough ? enoughSentence(result, names) : nothingEnoughSentence(result, names);
    Messages sentences{result.policies.empty() ? Message() : Message("The other figures are for today's limits and policy."),
                       claim};
    sentences.push_back(fewerNodesSentence(result));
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

Message limitSentence(const PlanResult& result, const PlanLimit& limit) {
    const PlanQuestion& question = result.question;
    const Message met = limit.lifted.fixed ? Message(" the goals are met.")
                                           : Message(" the goals are met in %1 of %2.",
                                                     {percentPhrase(limit.lifted.share()), runNoun(question, true)});
    switch (limit.kind) {
        case LimitKind::cannotRun:
            return tooLittleMemorySentence(result);
        case LimitKind::chain:
            if (question.subject->scenario->work.arrives && question.subject->scenario->graph->edgeCount() == 0)
                return Message(
                    "The limit is that tasks keep their submission times on any cluster, so the last cannot end before %1 from "
                    "the start. If they waited for each other, state those dependencies instead.",
                    {formatDuration(question.subject->longestChain)});
            if (const std::string file = longestTestFile(*question.subject->scenario); !file.empty())
                return Message(
                    "The limit is %1, whose tests run on one node%hint{; --assume 'split=*' spreads the tests of each file}.",
                    {file});
            return Message(
                "The limit is the longest chain of tasks, %1 from the start, %2: only shorter tasks or faster cores help.",
                {formatDuration(question.subject->longestChain),
                 mainSteps(stepsOfLongestChain(*question.subject->scenario->graph))});
        case LimitKind::conflict:
            return Message("The goals exclude each other: each is met by some configuration, but none meets all.");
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
        case LimitKind::several:
            return Message("Several causes act together: %1,%2", {remediesPhrase(limit), met});
        case LimitKind::unknown:
            break;
    }
    if (question.subject->record != nullptr || question.subject->isLongLog() || question.subject->isCostly() ||
        !result.policies.empty())
        return {};
    return Message(
        "Neither four times the nodes, ten times the bandwidth, twice the speed nor the end of random failures is enough, alone "
        "or together.");
}

Message checkSentence(const PlanResult& result, const PlanCheck& check) {
    const PlanOutcome& fresh = check.fresh;
    if (fresh.fixed && drawsOnlyPlacements(*result.question.subject->scenario))
        return Message("A second seed gives the same result, so no further seeds were tried.");
    if (fresh.fixed) return Message("Nothing is random, so every other seed gives the same run.");
    return Message(
        "Checked with %1 fresh seeds: %2 % of %3 (%4), %5. %6",
        {fresh.runs, formatNumber(fresh.share() * 100, 3), runNoun(result.question, true), intervalPhrase(fresh.interval),
         result.question.countsMonths() ? costWithPeriod(result.question, fresh) : planCostText(fresh.cost, result.question),
         check.inside  ? Message("That is inside the answer's interval.")
         : check.holds ? Message("That is outside the answer's interval, but no further from its share than chance explains.")
                       : Message("That contradicts the answer; allow it more runs.")});
}

std::string seedsOfAnswer(const PlanResult& result) {
    const std::uint64_t first = result.question.subject->file->seed + result.answer().firstRun;
    return std::to_string(first) + ".." + std::to_string(first + result.answer().runs - 1);
}

}  // namespace loom
