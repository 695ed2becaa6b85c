#include "core/results/trace/explain/task_reasons.h"

#include <algorithm>
#include <numeric>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

bool losesPlace(TaskEvent event) {
    return event == TaskEvent::attemptLost || event == TaskEvent::attemptFailed || event == TaskEvent::takenOff ||
           event == TaskEvent::outputLost || event == TaskEvent::inputLost || event == TaskEvent::givenUp ||
           event == TaskEvent::groupFailed || event == TaskEvent::schedulerLost || event == TaskEvent::preempted ||
           event == TaskEvent::tryEnded || event == TaskEvent::lossNoticed || event == TaskEvent::dropped;
}

}  // namespace

const MadeDecision* TaskReasons::inForce(Time now) const {
    const TaskStep* placed = nullptr;
    bool anywhere = false;
    for (const TaskStep& step : steps) {
        if (step.at > now && (anywhere || step.event == TaskEvent::added)) break;
        if (step.event == TaskEvent::placed) {
            placed = &step;
            anywhere = true;
        } else if (losesPlace(step.event)) {
            placed = nullptr;
        }
    }
    if (placed == nullptr) return nullptr;
    // The plan for an addition is made before its tasks are placed.
    const bool withAddition = steps.front().event == TaskEvent::added && !placed->again;
    const auto made = std::find_if(decisions.rbegin(), decisions.rend(), [&](const MadeDecision& each) {
        return (withAddition ? each.at <= placed->at : each.at == placed->at) && each.decision.chosen == placed->node;
    });
    return made == decisions.rend() ? nullptr : &*made;
}

const MadeDecision* TaskReasons::behind(const TaskMoment& moment) const {
    if (!moment.beside) {
        const MadeDecision* made = inForce(moment.at);
        return made != nullptr && made->decision.chosen == moment.node ? made : nullptr;
    }
    const auto made = std::find_if(secondAttempts.rbegin(), secondAttempts.rend(), [&](const MadeDecision& each) {
        return each.at <= moment.at && each.decision.chosen == moment.node;
    });
    return made == secondAttempts.rend() ? nullptr : &*made;
}

const TaskStep* TaskReasons::lastLoss(Time now) const {
    const auto loss = std::find_if(steps.rbegin(), steps.rend(),
                                   [&](const TaskStep& step) { return step.at <= now && losesPlace(step.event); });
    return loss == steps.rend() ? nullptr : &*loss;
}

Time TaskReasons::heldFor(std::size_t hold) const {
    if (!holds[hold].lasts()) return Time::zero();
    const auto placed = ranges::upper_bound(decisions, holds[hold].at, {}, &MadeDecision::at);
    const Time end = placed == decisions.end() ? Time::never() : placed->at;
    return (hold + 1 < holds.size() ? std::min(end, holds[hold + 1].at) : end) - holds[hold].at;
}

std::vector<std::size_t> TaskReasons::mainHolds(std::size_t most) const {
    std::vector<std::size_t> numbers(holds.size());
    std::iota(numbers.begin(), numbers.end(), 0);
    ranges::erase_if(numbers, [&](std::size_t i) { return holds[i].lasts() && heldFor(i) == Time::zero(); });
    stableSort(numbers, std::greater(), [&](std::size_t i) { return holds[i].lasts() ? heldFor(i) : Time::never(); });
    numbers.resize(std::min(most, numbers.size()));
    std::ranges::sort(numbers);
    return numbers;
}

}  // namespace loom
