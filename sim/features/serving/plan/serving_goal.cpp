#include "sim/features/serving/plan/serving_goal.h"

#include <map>

#include "core/base/typed_text.h"

namespace loom {

namespace {

constexpr const char* kGoalStatistics[]{"mean", "p50", "p95", "p99", "max"};
constexpr const char* kGoalLatencies[]{"Latency", "Ttft", "Tpot", "Itl"};

std::string latencyMeasureName(int statistic, int latency) {
    return std::string("system.") + kGoalStatistics[statistic] + kGoalLatencies[latency];
}

// By their spellings in lower case.
std::map<std::string, PlanMeasure> servingMeasuresByWord(bool hasTokens) {
    std::map<std::string, PlanMeasure> measures{{kPlanEnd, {kPlanEnd, MeasureUnit::seconds}}};
    const auto add = [&](const std::string& name, MeasureUnit unit) {
        return measures[lowerCase(name)] = measures[lowerCase(name.substr(name.find('.') + 1))] = {name, unit};
    };
    for (int latency = 0; latency < (hasTokens ? 4 : 1); ++latency) {
        const std::string word = lowerCase(kGoalLatencies[latency]);
        for (int statistic = 0; statistic < 5; ++statistic)
            for (const std::string& rest : {"(" + word + ")", " " + word})
                measures[kGoalStatistics[statistic] + rest] = add(latencyMeasureName(statistic, latency), MeasureUnit::seconds);
        measures[word] = measures["p99" + word];
    }
    add(kFailedRequestsMeasure, MeasureUnit::count);
    add(kSloAttainmentMeasure, MeasureUnit::share);
    add("system.goodput", MeasureUnit::perSecond);
    add("system.throughput", MeasureUnit::perSecond);
    if (hasTokens) add("system.outputThroughput", MeasureUnit::perSecond);
    return measures;
}

}  // namespace

Result<PlanGoal> parseServingGoal(std::string_view text, bool hasTokens) {
    const std::map<std::string, PlanMeasure> measures = servingMeasuresByWord(hasTokens);
    Error unknown = failure(
        "a model server's goal limits the mean, p50, p95, p99 or max of %select{latency|ttft, tpot, itl or latency}1, as in "
        "'p99(latency) < 2 s', or asks for at least some sloAttainment, goodput or throughput",
        {hasTokens});
    const std::string typed = lowerCase(plainTyped(withoutQuotes(text)));
    PlanSubject subject;
    bool isKnown = typed.starts_with("end ");
    for (const auto& [word, measure] : measures) {
        subject.partUnits[word] = measure.unit;
        isKnown = isKnown || typed.starts_with(word);
    }
    if (!isKnown) return unknown;
    Result<PlanGoal> goal = parsePlanGoal(typed, subject, std::nullopt, {});
    if (!goal) return goal;
    const auto known = measures.find(lowerCase(goal->measure.name));
    if (known == measures.end()) return unknown;
    goal->measure = known->second;
    const bool isCount = goal->measure.unit == MeasureUnit::count;
    if (goal->wantsLess() != (isCount || goal->measure.isTime())) return unknown;
    if (goal->relation == GoalRelation::equal) goal->relation = GoalRelation::atMost;
    return goal;
}

Message servingMeasurePhrase(const PlanMeasure& measure) {
    for (int latency = 0; latency < 4; ++latency)
        for (int statistic = 0; statistic < 5; ++statistic)
            if (measure.name == latencyMeasureName(statistic, latency))
                return Message(
                    "%select{mean|median|p95|p99|longest}1 %select{end-to-end latency|time to first token|time per output "
                    "token|inter-token latency}2",
                    {statistic, latency});
    if (measure.name == kFailedRequestsMeasure) return Message("number of failed requests");
    if (measure.name == kSloAttainmentMeasure) return Message("SLO attainment");
    return Message::verbatim(measure.name.substr(measure.name.find('.') + 1));
}

}  // namespace loom
