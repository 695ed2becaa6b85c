// What is read from the configurations of a finished search.
#include <algorithm>
#include <cmath>
#include <numeric>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "sim/features/planning/search/search.h"
#include "sim/features/planning/search/system_resources.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/subject/waits/wait_causes.h"

namespace loom {

Prediction PlanResult::predicted(std::size_t cell, std::size_t goal) const {
    return predictionAt(*question.subject, outcomes[cell].point, outcomes[cell].nodes, question.goals[goal].measure.error,
                        outcomes[cell].goals[goal].simulated);
}

std::optional<std::size_t> PlanResult::openGoal() const {
    std::optional<std::size_t> open;
    if (question.subject->record == nullptr || answer().unfinished == answer().runs || answer().isOverloaded) return open;
    for (std::size_t i = question.goals.size(); i-- > 0;) {
        const PlanGoal& goal = question.goals[i];
        if (goal.isMetBy(answer().goals[i].median())) continue;
        const ModelError& error = goal.measure.error;
        const bool isMostlyUnexplained = question.subject->waits && waitsOfGoal(question, i).share(WaitCause::unexplained) > 0.5;
        // Downtime is inferred from idle nodes, so it is no sure floor in a log whose jobs are mostly held for unknown reasons.
        const bool hangsOnUnexplained = isMostlyUnexplained
                                            ? goal.isMetBy(error.floors.ofLimits)
                                            : goal.isMetBy(error.floors.ofKnown) && !goal.isMetBy(error.floors.ofAll);
        if (!error.isKnown() || !goal.wantsLess() || !(hangsOnUnexplained || goal.isMetBy(predicted(chosen, i).low)))
            return std::nullopt;
        open = i;
    }
    return open;
}

std::pair<std::uint32_t, std::uint32_t> PlanResult::sizeRange() const {
    const Axis* size = question.sizeAxis();
    const auto leastAt = [&](double Prediction::*end) {
        std::uint32_t least = 0;
        for (std::size_t value = 0; size != nullptr && value < size->values.size(); ++value) {
            const std::size_t cell = along(chosen, static_cast<std::size_t>(size - question.axes.data()), value);
            bool meets = outcomes[cell].nodes > 0 && !outcomes[cell].isOverloaded && (least == 0 || outcomes[cell].nodes < least);
            for (std::size_t i = 0; i < question.goals.size() && meets; ++i)
                meets = question.goals[i].isMetBy(predicted(cell, i).*end);
            if (meets) least = outcomes[cell].nodes;
        }
        return least;
    };
    return {leastAt(&Prediction::low), leastAt(&Prediction::high)};
}

bool PlanResult::steady() const {
    return ranges::all_of(outcomes, [](const PlanOutcome& cell) { return cell.fixed || cell.runs == 0; });
}

PlanPoint PlanResult::chosenFor(std::size_t cell) const { return withSizes(varied(cell), question.enlarged); }

std::size_t PlanResult::along(std::size_t cell, std::size_t axis, std::size_t value) const {
    const std::size_t stride = question.strideOfAxis(axis);
    return cell - question.indexOnAxis(axis, cell) * stride + value * stride;
}

std::vector<std::size_t> PlanResult::frontier() const {
    std::vector<std::size_t> order(outcomes.size()), front;
    std::iota(order.begin(), order.end(), 0);
    ranges::erase_if(order, [&](std::size_t cell) {
        return outcomes[cell].runs == 0 || outcomes[cell].isOverloaded || !std::isfinite(outcomes[cell].median());
    });
    // Costs that differ by rounding alone are equal.
    stableSort(order, {}, [&](std::size_t cell) {
        return std::pair(static_cast<float>(outcomes[cell].comparedCost), outcomes[cell].median());
    });
    for (const std::size_t cell : order)
        if (front.empty() || outcomes[cell].median() < outcomes[front.back()].median()) front.push_back(cell);
    return front;
}

const PlanOutcome* todayIn(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    if (!result.settled || !question.subject->waits || !question.variesOnlyNodes() || !question.countsMonths() ||
        question.timeGoal() == nullptr)
        return nullptr;
    const auto found = ranges::find(result.outcomes, question.subject->cluster.nodes, &PlanOutcome::nodes);
    return found == result.outcomes.end() || !std::isfinite(found->median()) ? nullptr : &*found;
}

double speedOfAnswer(const PlanResult& result) {
    const PlanPoint& point = result.answer().point;
    return quantityAt(point, kClusterSpeed, Dimension::speed,
                      quantityAt(point, "platform.speed", Dimension::speed, result.question.subject->cluster.speed));
}

std::size_t goalToAdviseOn(const PlanQuestion& question, const PlanOutcome& today) {
    for (std::size_t i = 0; i < question.goals.size(); ++i)
        if (const PlanGoal& goal = question.goals[i];
            goal.measure.isTime() && goal.wantsLess() && !goal.isMetBy(today.goals[i].median()))
            return i;
    return static_cast<std::size_t>(question.timeGoal() - question.goals.data());
}

const GroupWaits& waitsOfGoal(const PlanQuestion& question, std::size_t goal) {
    const WaitSplit& split = *question.subject->waits;
    const std::optional<GroupMetric> metric = parseGroupMetric(question.goals[goal].measure.name);
    const auto found = metric ? ranges::find(split.groups, metric->group, &GroupWaits::group) : split.groups.end();
    return found == split.groups.end() || found->total() == 0 ? split.all : *found;
}

}  // namespace loom
