#include "core/results/trace/metrics/stage_waits.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

StageWaits::StageWaits(const TaskGraph& graph, const Trace& trace, const std::vector<Bar>& bars)
    : graph_(graph), bars_(bars), commits_(graph.kindCount()) {
    for (std::size_t i = 0, count = trace.size(); i < count; ++i) {
        const Record& record = trace[i];
        if (record.subject >= graph.taskCount()) continue;
        if (record.kind == RecordKind::phaseEntered && record.b < kAttemptPhases) {
            Phases& phases = phases_[{record.task(), record.extra}];
            const auto phase = static_cast<AttemptPhase>(record.b);
            // An attempt that waits and then fetches has waited for another stage, even if it has no flow of its own.
            if (phase == AttemptPhase::fetching && !phases.empty() && phases.back().second == AttemptPhase::waiting)
                shuffling_.insert(graph.kind(record.task()));
            phases.emplace_back(record.time, phase);
        }
        if (record.kind != RecordKind::flowSize || i + 1 == count || trace[i + 1].kind != RecordKind::flowBegin) continue;
        const FlowPurpose purpose = flowPurposeOf(trace[i + 1]);
        if (purpose == FlowPurpose::shuffle || purpose == FlowPurpose::messages) shuffling_.insert(graph.kind(record.task()));
    }
    for (std::uint32_t i = 0; i < bars.size(); ++i)
        if (bars[i].kind == BarKind::compute && !bars[i].isPart)
            commits_[graph.kind(bars[i].task).index()].emplace_back(bars[i].end, i);
    for (auto& commits : commits_) std::sort(commits.begin(), commits.end());
}

const StageWaits::Phases& StageWaits::phasesOf(const Bar& bar) const {
    static const Phases kNoPhases;
    const auto found = phases_.find({bar.task, bar.attempt});
    return found == phases_.end() ? kNoPhases : found->second;
}

std::optional<std::uint32_t> StageWaits::lastFeeder(const Bar& own, Time by) const {
    const KindId kind = graph_.kind(own.task);
    std::optional<std::uint32_t> last;
    if (!shuffling_.contains(kind)) return last;
    for (const TaskId parent : graph_.predecessors(own.task)) {
        if (graph_.kind(parent) == kind) continue;
        const auto& commits = commits_[graph_.kind(parent).index()];
        const auto later = ranges::upper_bound(commits, std::pair(by, Record::kNone));
        if (later != commits.begin() && (!last || std::prev(later)->first > bars_[*last].end)) last = std::prev(later)->second;
    }
    return last;
}

Time StageWaits::fetchedUntil(const Bar& own) const {
    Time until = own.end;
    const Phases& phases = phasesOf(own);
    for (auto each = phases.rbegin(); each != phases.rend(); until = each++->first)
        if (each->second == AttemptPhase::fetching) return until;
    return own.begin;
}

Time StageWaits::busyUntil(const Bar& bar) const {
    const Phases& phases = phasesOf(bar);
    return !phases.empty() && phases.back().second == AttemptPhase::waiting ? phases.back().first : bar.end;
}

std::uint32_t StageWaits::awaited(std::uint32_t bar) const {
    const Bar& own = bars_[bar];
    if (own.kind != BarKind::compute || busyUntil(own) == own.end) return bar;
    const auto& commits = commits_[graph_.kind(own.task).index()];
    for (auto each = ranges::lower_bound(commits, std::pair(own.end, 0U)); each != commits.end() && each->first == own.end;
         ++each)
        if (busyUntil(bars_[each->second]) > busyUntil(bars_[bar])) bar = each->second;
    return bar;
}

std::map<AttemptPhase, Time> StageWaits::timeByPhase(const Bar& own, Time since) const {
    const Phases& phases = phasesOf(own);
    std::map<AttemptPhase, Time> times;
    for (std::size_t i = 0; i < phases.size(); ++i) {
        const Time begin = std::max(phases[i].first, since), end = i + 1 < phases.size() ? phases[i + 1].first : own.end;
        if (end > begin) times.try_emplace(phases[i].second, Time::zero()).first->second += end - begin;
    }
    return times;
}

void StageWaits::split(const Bar& own, ChainStep& step) const {
    for (const auto& [phase, time] : timeByPhase(own, step.begin)) {
        if (isWork(phase)) continue;
        (isIdling(phase) ? step.waitingWithin : step.movingWithin) += time;
        step.useful = step.useful - time;
    }
}

}  // namespace loom
