#include "sim/features/crowd/plan/labelling_question.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/crowd/system/crowd_plan.h"

namespace loom {

namespace {

constexpr const char* kUsualAccuracy = "95 %";
constexpr std::size_t kMaxGivenCells = 64;
// Runs of one configuration, unless they are stated: larger jobs differ less from seed to seed, and take longer.
constexpr std::size_t kMinRunsOfConfig = 20, kDefaultRunsOfConfig = 100, kItemsOfAllRuns = 500'000;

PlanMeasure shareOfWrongLabels() { return {kPlanAccuracy, MeasureUnit::share, true}; }

Status addLabellingGoal(PlanQuestion& question, const char* key, const std::string& relation, const std::string& limit) {
    const Result<PlanGoal> goal = parsePlanGoal(relation + limit, *question.subject, question.begins, question.currency);
    if (!goal) return failureAt(key, goal.error().cause);
    if (!goal->measure.isCost() && (goal->limit <= 0 || goal->limit > 1))
        return failureAt(key, "must be above 0 and at most 100 %; write it as 95 % or 0.95");
    question.goals.insert(question.goals.begin(), *goal);
    return Done{};
}

Status readLabellingGoals(const PlanKeys& keys, PlanQuestion& question) {
    const auto text = [&](const char* key) { return keys.contains(key) ? keys.at(key) : std::string(); };
    if (!text("budget").empty())
        if (Status added = addLabellingGoal(question, "budget", "cost <= ", text("budget")); !added) return added;
    // Without any limit to the cost, the best accuracy has no end.
    const bool isOpen = goalFor(question, ConfigMetric::accuracy) == nullptr && goalFor(question, ConfigMetric::cost) == nullptr;
    if (const std::string accuracy = text("accuracy").empty() && isOpen ? kUsualAccuracy : text("accuracy"); !accuracy.empty())
        if (Status added = addLabellingGoal(question, "accuracy", "accuracy >= ", accuracy); !added) return added;
    if (const Result<DueTime> due = parseDeadline(text("deadline"));
        due && due->from == DueTime::From::beginning && !statesBeginning(question))
        for (PlanGoal& goal : question.goals)
            if (goal.isDeadline()) goal.clock.clear();
    return Done{};
}

}  // namespace

Result<PlanQuestion> labellingQuestionOf(const PlanKeys& keys, const PlanSubjectPtr& subject) {
    const CrowdPlan* crowd = crowdPlanOf(subject->scenario->system.get());
    if (crowd == nullptr) return failure("the scenario has no people who label items");
    if (!subject->partUnits.contains(kPlanAccuracy))
        return failure(
            "no item has a known truth, so no accuracy can be measured; add a column 'truth', or see what more answers "
            "would bring with 'clusterloom labels'");
    PlanKeys common;
    for (const char* key : {"goals", "deadline", "share", "nights", "starts", "vary", "minimise"})
        if (keys.contains(key)) common[key] = keys.at(key);
    common.emplace("nights", std::to_string(std::clamp(kItemsOfAllRuns / std::max(crowd->items(), 1u), kMinRunsOfConfig,
                                                       kDefaultRunsOfConfig)));
    Result<PlanQuestion> question = planQuestionOf(common, subject);
    if (!question) return question;
    if (question->cellCount() > kMaxGivenCells)
        return failureAt("vary",
                         "labelling strategies are searched for every combination, so there may be %1 at most; 'clusterloom "
                         "sweep' runs a grid",
                         {kMaxGivenCells});
    if (!question->objective && !common["minimise"].empty())
        return failureAt("minimise", "a plan for a crowd minimises a metric, such as cost or end");
    if (const Status goals = readLabellingGoals(keys, *question); !goals) return goals.error();
    if (!question->objective)
        question->objective =
            goalFor(*question, ConfigMetric::accuracy) != nullptr ? PlanMeasure{kPlanCost} : shareOfWrongLabels();
    question->observed = {{kPlanAccuracy, MeasureUnit::share},
                          {kPlanCost},
                          {kPlanEnd, MeasureUnit::seconds},
                          {"system.answersPerItem", MeasureUnit::number}};
    if (!crowd->job->models.empty()) question->observed.push_back({"system.modelLabelled", MeasureUnit::count});
    return question;
}

PlanQuestion forBestAccuracy(PlanQuestion question) {
    ranges::erase_if(question.goals, [](const PlanGoal& goal) { return goal.measure.name == kPlanAccuracy; });
    question.objective = shareOfWrongLabels();
    return question;
}

const PlanGoal* goalFor(const PlanQuestion& question, ConfigMetric figure) {
    const auto found = ranges::find_if(question.goals, [figure](const PlanGoal& goal) {
        if (figure == ConfigMetric::accuracy) return goal.measure.name == kPlanAccuracy && !goal.wantsLess();
        return figure == ConfigMetric::end ? goal.isDeadline() : goal.measure.isCost() && goal.relation <= GoalRelation::atMost;
    });
    return found == question.goals.end() ? nullptr : &*found;
}

bool statesBeginning(const PlanQuestion& question) {
    return question.subject->scenario->begins() || question.begins != WallTime{};
}

}  // namespace loom
