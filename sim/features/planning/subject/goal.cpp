#include "sim/features/planning/subject/goal.h"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <utility>
#include <vector>

#include "core/base/join.h"
#include "core/base/money_text.h"
#include "core/base/nearest.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/results/measures/task_statistic.h"
#include "core/scenario/operations/money_amount.h"
#include "core/systems/system.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/subject/waits/job_groups.h"

namespace loom {

namespace {

constexpr Text kGoalExamples("write it as 'p95(wait) < 10 min', 'end before 06:00' or 'cost <= 50 EUR'");

bool isDigitOrPoint(char c) { return std::isdigit(static_cast<unsigned char>(c)) != 0 || c == '.'; }

// "100 core-hours", "3 node h": a time with the word `of` before its unit.
Result<double> parseTimeOfMany(std::string_view text, const std::string& of) {
    std::string time = lowerCase(text);
    for (const std::string& word : {of + "-", of})
        if (const std::size_t at = time.find(word); at != std::string::npos) time.erase(at, word.size());
    if (time.find("core") != std::string::npos || time.find("node") != std::string::npos)
        return failure("this metric counts %select{node|core}1-hours, which '%2' does not", {of == "core", text});
    return parseQuantity(time, Dimension::time);
}

Result<double> parseCostLimit(std::string_view text, const std::string& currency) {
    if (currency.empty() && lowerCase(text).find("node") != std::string::npos) {
        const Result<double> time = parseTimeOfMany(text, "node");
        return time ? Result<double>(*time / 3600) : time;
    }
    if (currency.empty())
        return failure("a cost needs 'prices' in the scenario or the price of a node for an hour; or write node-hours");
    const Result<MoneyAmount> money = parseMoneySum(text);
    if (!money) return money.error();
    if (!money->currency.empty() && money->currency != currencyCode(currency))
        return failure("the prices are in %1, not in %2", {currency, money->currency});
    return money->amount;
}

Result<double> parseScaled(std::string_view text, std::initializer_list<std::pair<const char*, double>> units) {
    const std::size_t end = text.find_last_of("0123456789") + 1;
    Result<double> number = parseQuantity(text.substr(0, end), Dimension::number);
    if (!number || *number == 0) return number;
    for (const auto& [unit, size] : units)
        if (sameWord(trim(text.substr(end)), unit)) return *number * size;
    return failure("'%1' needs one of the units %2", {text, joinTexts(units, ", ", [](const auto& unit) { return unit.first; })});
}

Result<double> parseMeasureLimit(std::string_view text, MeasureUnit unit) {
    Result<double> bare = parseQuantity(text, Dimension::number);
    const bool unitless = bare && *bare > 0 && isDigitOrPoint(text.back());
    switch (unit) {
        case MeasureUnit::seconds:
        case MeasureUnit::coreSeconds:
        case MeasureUnit::nodeSeconds:
            if (unitless) return failure("'%1' needs a unit, such as s, min or h", {text});
            if (unit == MeasureUnit::seconds) return parseQuantity(text, Dimension::time);
            return parseTimeOfMany(text, unit == MeasureUnit::coreSeconds ? "core" : "node");
        case MeasureUnit::bytes:
            return parseQuantity(text, Dimension::bytes);
        case MeasureUnit::share:
            if (unitless && *bare > 1) return failure("a share runs from 0 to 1; write '%1 %'", {text});
            return bare;
        case MeasureUnit::perSecond: {
            const std::size_t slash = text.find('/');
            if (slash == std::string_view::npos) return bare;
            const Result<double> count = parseQuantity(text.substr(0, slash), Dimension::number);
            const Result<double> time = parseQuantity("1 " + std::string(text.substr(slash + 1)), Dimension::time);
            return !count ? count : !time ? time : Result<double>(*count / *time);
        }
        case MeasureUnit::joules:
            return parseScaled(
                text,
                {{"J", 1}, {"kJ", 1e3}, {"MJ", 1e6}, {"GJ", 1e9}, {"Wh", 3600}, {"kWh", 3.6e6}, {"MWh", 3.6e9}, {"GWh", 3.6e12}});
        case MeasureUnit::watts:
            return parseScaled(text, {{"W", 1}, {"kW", 1e3}, {"MW", 1e6}});
        case MeasureUnit::grams:
            for (const std::string_view gas : {"co2e", "co2eq", "co2-eq", "co2"})
                if (lowerCase(text).ends_with(gas)) text.remove_suffix(gas.size());
            return parseScaled(trim(text), {{"g", 1}, {"kg", 1e3}, {"t", 1e6}});
        default:
            if (unit == MeasureUnit::count && text.ends_with('%')) return failure("this metric is a count, not a share");
            return bare;
    }
}

// A system's metric may go without its prefix, and a latency as "p99" or "p99(latency)".
std::optional<PlanMeasure> systemMeasureOf(std::string_view word, const PlanSubject& subject) {
    std::string key = lowerCase(word);
    std::erase_if(key, [](char c) { return c == ' ' || c == '(' || c == ')'; });
    for (const auto& [name, unit] : subject.partUnits)
        if (lowerCase(name) == "system." + key || lowerCase(name) == "system." + key + "latency") return PlanMeasure{name, unit};
    return std::nullopt;
}

Result<PlanMeasure> simulatedMeasureOf(std::string_view typed, const PlanSubject& subject) {
    const std::string word(trim(plainTyped(typed)));
    for (const char* end : {"end", "ends", "done", "finish", "time"})
        if (sameWord(word, end)) return PlanMeasure{kPlanEnd, MeasureUnit::seconds};
    for (const char* cost : {kPlanCost, "costs", "price"})
        if (sameWord(word, cost)) return PlanMeasure{kPlanCost, MeasureUnit::number};
    if (const auto figure = subject.partUnits.find("system." + word); subject.ofPeople && figure != subject.partUnits.end())
        return PlanMeasure{figure->first, figure->second};
    if (subject.ofPeople && sameWord(word, "accuracy")) return PlanMeasure{kPlanAccuracy, MeasureUnit::share};
    const std::optional<PlanMeasure> own = systemMeasureOf(word, subject);
    if (own && countsInstances(subject)) return *own;
    for (const MeasureDef& measure : measureTable())
        if (sameWord(word, measure.name) || (!measure.alias.empty() && sameWord(word, measure.alias)))
            return PlanMeasure{measure.name, measure.unit};
    if (const std::optional<TaskStatistic> statistic = parseTaskStatistic(word)) {
        const bool time = statistic->quantity == TaskQuantity::wait || statistic->quantity == TaskQuantity::response;
        return PlanMeasure{word, time ? MeasureUnit::seconds : MeasureUnit::number};
    }
    if (const auto part = subject.partUnits.find(word); part != subject.partUnits.end()) return PlanMeasure{word, part->second};
    if (own) return *own;
    // The latency of a request is its response time, unless a system has a latency of its own.
    if (const std::size_t at = lowerCase(word).find("latency"); at != std::string::npos && !subject.file->system)
        if (const std::string response = std::string(word).replace(at, 7, "response"); parseTaskStatistic(response))
            return PlanMeasure{response, MeasureUnit::seconds};
    if (countsInstances(subject) && lowerCase(word).starts_with("spike"))
        return failure("the service has no metric '%1'; 'spikeP99' needs a stated spike", {word.substr(0, 80)});
    std::vector<std::string> known = measureNames();
    known.insert(known.end(), {"end", kPlanCost});
    for (const auto& [name, unit] : subject.partUnits) known.push_back(name);
    const std::string statistic = word.substr(0, word.find('('));
    for (const char* quantity : {"(wait)", "(response)", "(slowdown)", "(boundedSlowdown)"})
        known.push_back((parseTaskStatistic(statistic + quantity) ? statistic : "p95") + quantity);
    std::vector<std::string> ofParts;  // "latency" may mean system.p99Latency
    for (const auto& [name, unit] : subject.partUnits)
        if (!word.empty() && !name.starts_with("formula.") && lowerCase(name).ends_with(lowerCase(word))) ofParts.push_back(name);
    const Message hint =
        ofParts.empty() ? didYouMean(word, known) : Message("; this scenario has %1", {joinTexts(ofParts, ", ")});
    return failure("unknown metric '%1'%2",
                   {word.substr(0, 80), hint.empty() ? Message("; 'clusterloom metrics' lists them") : hint});
}

Result<PlanMeasure> groupMeasureOf(std::string_view word, const PlanSubject& subject) {
    const std::optional<GroupMetric> metric = parseGroupMetric(word);
    if (!metric || subject.scenario == nullptr)
        return failure("write the metric of a group as 'p95(wait)[partition=NAME]'; gpu, account, qos and size also name groups");
    const Result<std::vector<bool>> members = membersOf(metric->group, *subject.scenario->graph);
    if (!members) return members.error();
    return PlanMeasure{.name = metric->name(),
                       .unit = simulatedMeasureOf(metric->statistic, subject)->unit,
                       .error = errorOfLog(subject, metric->statistic, *members)};
}

}  // namespace

Result<PlanMeasure> planMeasureOf(std::string_view word, const PlanSubject& subject) {
    if (word.ends_with(']')) return groupMeasureOf(word, subject);
    Result<PlanMeasure> measure = simulatedMeasureOf(word, subject);
    if (!measure) return measure;
    if (measure->isMonthlyCost() && !subject.isSteadyLoad)
        return failure("a plan has a monthly cost only for requests of devices, streams and job queues; use 'cost'");
    measure->error = errorOfLog(subject, measure->name);
    if (measure->isEnd() && subject.errorOfEnd != ModelError()) measure->error = subject.errorOfEnd;
    if (measure->isEnd() && subject.scenario != nullptr && subject.scenario->system != nullptr)
        measure->error = {.factor = subject.scenario->system->errorFactor, .ratios = subject.errorOfEnd.ratios};
    return measure;
}

const char* PlanGoal::sign() const {
    constexpr const char* kSigns[]{"<", "<=", "=", ">=", ">"};
    return kSigns[static_cast<std::size_t>(relation)];
}

bool PlanGoal::isMetBy(double value) const {
    switch (relation) {
        case GoalRelation::below:
            return value < limit;
        case GoalRelation::atMost:
            return value <= limit;
        case GoalRelation::equal:
            return value == limit;
        case GoalRelation::atLeast:
            return value >= limit;
        case GoalRelation::above:
            break;
    }
    return value > limit;
}

std::string goalText(const PlanGoal& goal, double limit) {
    const std::string value = goal.measure.isTime()                     ? formatStatedDuration(limit)
                              : goal.measure.unit == MeasureUnit::share ? formatNumber(100 * limit) + " %"
                                                                        : formatNumber(limit);
    return goal.measure.name + " " + goal.sign() + " " + value;
}

Result<PlanGoal> withDueTime(PlanGoal goal, const DueTime& due, std::optional<WallTime> begins) {
    if (!begins && due.from != DueTime::From::beginning)
        return failure("a time of day needs the time at which the work begins (--begins 22:00, or 'begins' in the scenario)");
    const Result<double> limit = due.after(begins.value_or(WallTime{}));
    if (!limit) return limit.error();
    goal.limit = *limit;
    if (!begins) return goal;
    const WallTime end{begins->seconds + *limit, begins->dated && due.from != DueTime::From::anyWeek};
    goal.clock = due.from == DueTime::From::beginning ? clockOfDeadline(*begins, *limit)
                 : due.from == DueTime::From::anyDay  ? clockFace(end)
                                                      : formatWallTime(end);
    return goal;
}

Result<PlanGoal> parsePlanGoal(std::string_view typed, const PlanSubject& subject, std::optional<WallTime> begins,
                               const std::string& currency) {
    const std::optional<GoalParts> parts = splitGoal(typed);
    if (!parts) return failure("a goal compares a metric with a limit; %1", {kGoalExamples});
    const std::string_view left = parts->metric, right = parts->limit;
    if (left.empty() || right.empty()) return failure(kGoalExamples);
    const Result<PlanMeasure> measure = planMeasureOf(left, subject);
    if (!measure) return measure.error();
    PlanGoal goal{*measure, parts->relation};
    const bool namesEnd = (measure->isEnd() && !sameWord(left, kPlanEnd)) || left.ends_with(".end");
    if (measure->isTime() && (parts->isOfClock() || (namesEnd && parts->word != " within "))) {
        if (const Result<DueTime> due = parseDueTime(right)) return withDueTime(goal, *due, begins);
        if (right.find(':') != std::string_view::npos) return failure("'%1' is not a time of day", {right});
    }
    std::string amount(right);
    if (const double months = measure->isCost() ? takePeriod(amount) : 0; months > 0) {
        const Result<PlanMeasure> monthly = planMeasureOf(kPlanMonthlyCost, subject);
        const Result<double> limit = monthly ? parseCostLimit(amount, currency) : monthly.error();
        if (!limit) return limit.error();
        goal.measure = *monthly;
        goal.limit = *limit / months;
        return goal;
    }
    const bool ofMoney = measure->isCost() || measure->unit == MeasureUnit::money;
    const Result<double> limit = ofMoney ? parseCostLimit(right, currency) : parseMeasureLimit(right, measure->unit);
    if (!limit) return limit.error();
    // Simulated times are whole nanoseconds, so the rounding of another unit must not put a limit just below one.
    goal.limit = measure->isTime() && *limit > 1e-3 && *limit < 1e6 ? Time::fromSeconds(*limit).seconds() : *limit;
    return goal;
}

std::string finishTimeText(WallTime begins, double seconds) {
    if (seconds <= kSecondsInDay) return clockFace(begins.plus(seconds));
    // Without a date, a day of the week would not tell which week is meant.
    if (!begins.dated && seconds >= 7 * kSecondsInDay) return formatDuration(seconds);
    return formatWallTime(begins.plus(std::ceil(seconds / 60) * 60));
}

std::string clockFace(WallTime time) {
    const std::string text = formatTimeOfDay(std::fmod(std::ceil(time.secondsOfDay() / 60 - 1e-9) * 60, kSecondsInDay));
    return text.starts_with('0') ? text.substr(1) : text;
}

std::string clockOfDeadline(WallTime begins, double deadline) {
    const WallTime end = begins.plus(deadline);
    return deadline <= kSecondsInDay && std::fmod(end.secondsOfDay(), 60) == 0 ? clockFace(end) : std::string();
}

}  // namespace loom
