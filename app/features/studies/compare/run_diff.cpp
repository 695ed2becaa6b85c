#include "app/features/studies/compare/run_diff.h"

#include "app/common/picture/selection.h"
#include "core/base/ranges.h"
#include "sim/analysis/explain/reasons.h"

namespace loom {

namespace {

std::optional<Decision> decisionOf(const RunPtr& run, TaskId task) {
    // An explanation ends by cancelling its control, so it cannot share one.
    RunControl control;
    if (run->world == WorldKind::real || !task.valid()) return std::nullopt;
    const Result<std::optional<Decision>> decision = explainPlacement(run->scenario, task, control);
    return decision ? *decision : std::nullopt;
}

// The last decision that sent the task to `node` before it began there.
std::optional<Decision> laterDecisionOf(const RunPtr& run, TaskId task, NodeId node, Time begin) {
    RunControl control;
    const Result<TaskReasons> reasons = explainTask(*run, task, control);
    if (!reasons) return std::nullopt;
    const MadeDecision* last = nullptr;
    for (const auto* list : {&reasons->decisions, &reasons->secondAttempts})
        for (const MadeDecision& made : *list)
            if (made.decision.chosen == node && made.at <= begin && (last == nullptr || made.at >= last->at)) last = &made;
    return last != nullptr ? std::optional(last->decision) : std::nullopt;
}

}  // namespace

void RunDiff::setRuns(const RunPtr& a, const RunPtr& b) {
    if (difference_ && difference_->a == a && difference_->b == b) return;
    difference_ = nullptr;
    decisions_.reset();
    parting_ = -1;
    compareJob_.cancel();
    explainJob_.cancel();
    if (a && b)
        compareJob_.compute([this, a, b](RunControl& control, const BackgroundJob::Post&) {
            return [this, made = makeDifference(a, b, control.progress)] {
                difference_ = made;
                emit changed();
            };
        });
    emit changed();
}

const Parting* RunDiff::step(int direction, Time cursor) {
    if (!difference_ || difference_->partings.empty()) return nullptr;
    const std::vector<Parting>& all = difference_->partings;
    const auto count = static_cast<int>(all.size());
    int next = parting_ + direction;
    if (parting_ < 0 || cursor != all[static_cast<std::size_t>(parting_)].at) {
        const auto after = ranges::find_if(all, [&](const Parting& p) { return direction > 0 ? p.at > cursor : p.at >= cursor; });
        next = static_cast<int>(after - all.begin()) - (direction > 0 ? 0 : 1);
        if (direction > 0 && cursor == Time::zero()) next = 0;
        // After playback the cursor is at the end, so the first step wraps around.
        if (parting_ < 0 && (next < 0 || next >= count)) next = direction > 0 ? 0 : count - 1;
    }
    if (next < 0 || next >= count) return nullptr;
    parting_ = next;
    const Parting& found = all[static_cast<std::size_t>(next)];
    explain(found);
    return &found;
}

void RunDiff::explain(const Parting& divergence) {
    decisions_.reset();
    explainJob_.compute(
        [this, a = difference_->a, b = difference_->b, at = divergence](RunControl& control, const BackgroundJob::Post&) {
            const TaskId same = counterpartOf(at.task, *a->scenario, *b->scenario).task();
            PartedDecisions both{at.task, at.later ? laterDecisionOf(a, at.task, at.a, at.beginA) : decisionOf(a, at.task), {}};
            if (!control.progress.cancelled())
                both.b = at.later ? laterDecisionOf(b, same, at.b, at.beginB) : decisionOf(b, same);
            return [this, both] {
                decisions_ = both;
                emit changed();
            };
        });
    emit changed();
}

}  // namespace loom
