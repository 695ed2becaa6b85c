#include "core/results/trace/critical_chain.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/model/cost/estimator.h"
#include "core/results/trace/metrics/stage_waits.h"
#include "core/results/trace/timeline.h"
#include "core/scenario/failures/checkpoint_plan.h"
#include "core/systems/system.h"

namespace loom {

namespace {

constexpr std::uint32_t kMostLanes = 1024;  // looked at of one attempt
constexpr double kWholeOfTask = 1e6;              // a task's work, as save points count it

class ChainFinder {
public:
    ChainFinder(const Run& run, bool followsLanes)
        : followsLanes_(followsLanes),
          scenario_(*run.scenario),
          graph_(*run.scenario->graph),
          platform_(*run.scenario->platform),
          timeline_(graph_, platform_, *run.trace),
          commits_(graph_.taskCount()) {
        timeline_.update();
        findLaneRanges();
        std::uint32_t first = 0;  // bar of the attempt
        for (std::uint32_t i = 0; i < timeline_.bars().size(); ++i) {
            const Bar& bar = timeline_.bars()[i];
            if (!bar.isPart) first = i;
            if (bar.kind == BarKind::compute && !bar.isPart) commits_[bar.task.index()].push_back(i);
            if (bar.kind == BarKind::transfer) arrivals_.push_back({bar.data, bar.node, bar.end, bar.begin});
            if (bar.kind == BarKind::down && bar.down == DownCause::failed) outages_.emplace_back(bar.node, bar.begin, bar.end);
            if (!isOfAttempt(bar) || bar.kind == BarKind::running) continue;
            for (const std::uint32_t lane : rangesOf(bar)) lanes_.push_back({bar.node, lane, bar.end, first});
        }
        for (const Record& record : timeline_.additions()) added_[graph_.additionOf(record.task())] = record.time;
        std::sort(arrivals_.begin(), arrivals_.end());
        std::sort(lanes_.begin(), lanes_.end());
        std::sort(outages_.begin(), outages_.end());
        for (const auto& [bar, state] : timeline_.restores()) restoredStates_.emplace(bars()[bar].task, state.done);
        for (const SavePoint& save : timeline_.saves())
            if (restoredStates_.contains({bars()[save.bar].task, save.done})) keptUpTo_[save.bar] = save.done;
        readRetries(*run.trace);
        for (std::size_t i = timeline_.position(); i-- > 0 && lastCommitAt_ == Time::zero();)
            if ((*run.trace)[i].kind == RecordKind::computeEnd) lastCommitAt_ = (*run.trace)[i].time;
        if (scenario_.system != nullptr) stages_.emplace(graph_, *run.trace, bars());
    }

    std::vector<ChainStep> find() const {
        std::vector<ChainStep> chain;
        std::optional<std::uint32_t> bar = lastCommit();
        while (bar && chain.size() < bars().size()) {
            if (stages_) bar = stages_->awaited(*bar);
            const Bar& own = bars()[*bar];
            chain.push_back({own.task, own.node, own.begin, own.end, ChainCause::start, own.begin});
            if (const std::optional<std::uint32_t> feeder = feederWithin(own)) {
                chain.back() = {own.task, own.node, bars()[*feeder].end, own.end, ChainCause::input, Time::zero()};
                splitAttempt(chain.back(), *std::exchange(bar, feeder));
                continue;
            }
            const auto [cause, before] = withRetry(own, *bar, withAddition(own, *bar, precedingOf(own, *bar)));
            chain.back().cause = cause;
            if (before) chain.back().gap = own.begin - bars()[*before].end;
            splitGap(chain.back(), before);
            splitAttempt(chain.back(), *bar);
            bar = before;
        }
        std::reverse(chain.begin(), chain.end());
        if (scenario_.file.modelRevision > ModelRevision::version18) discountRepeatedWork(chain);
        return chain;
    }

private:
    using Before = std::pair<ChainCause, std::optional<std::uint32_t>>;
    using Arrival = std::tuple<DataId, NodeId, Time, Time>;                // data, node, end, begin
    using Held = std::tuple<NodeId, std::uint32_t, Time, std::uint32_t>;  // node, lane, until, bar
    using Outage = std::tuple<NodeId, Time, Time>;                        // node, begin, end

    [[nodiscard]] const std::vector<Bar>& bars() const { return timeline_.bars(); }

    // Lanes between which no attempt begins or ends have the same history, so the first of such a range stands for all.
    void findLaneRanges() {
        rangeStarts_.resize(platform_.nodeCount());
        for (const Bar& bar : bars()) {
            if (!followsLanes_ || !isOfAttempt(bar)) continue;
            std::vector<std::uint32_t>& starts = rangeStarts_[bar.node.index()];
            for (const std::uint32_t lane : {std::uint32_t{bar.lane}, endOfLanes(bar)})
                if (const auto place = ranges::lower_bound(starts, lane); place == starts.end() || *place != lane) starts.insert(place, lane);
        }
    }
    [[nodiscard]] static std::uint32_t endOfLanes(const Bar& bar) { return bar.lane + std::min(bar.lanes, kMostLanes); }
    [[nodiscard]] std::span<const std::uint32_t> rangesOf(const Bar& bar) const {
        const std::vector<std::uint32_t>& starts = rangeStarts_[bar.node.index()];
        return {ranges::lower_bound(starts, std::uint32_t{bar.lane}), ranges::lower_bound(starts, endOfLanes(bar))};
    }

    [[nodiscard]] std::optional<std::uint32_t> lastCommit() const {
        std::optional<std::uint32_t> last;
        for (const auto& commits : commits_)
            for (const std::uint32_t bar : commits)
                if (bars()[bar].end <= lastCommitAt_ && (!last || bars()[bar].end > bars()[*last].end)) last = bar;
        return last;
    }

    // The last commit of a task that an attempt beginning at `time` can have used.
    [[nodiscard]] std::optional<std::uint32_t> commitBefore(TaskId task, Time time) const {
        const auto& commits = commits_[task.index()];
        for (auto bar = commits.rbegin(); bar != commits.rend(); ++bar)
            if (bars()[*bar].end <= time) return *bar;
        return std::nullopt;
    }

    // The commit that an attempt under a system waited for while it fetched.
    [[nodiscard]] std::optional<std::uint32_t> feederWithin(const Bar& own) const {
        const std::optional<std::uint32_t> feeder = stages_ ? stages_->lastFeeder(own, stages_->fetchedUntil(own)) : std::nullopt;
        return feeder && bars()[*feeder].end > own.begin && bars()[*feeder].end < own.end ? feeder : std::nullopt;
    }

    // How an input came to an attempt.
    struct Input {
        std::uint32_t producer = 0;  // bar
        Time asked, there;           // the transfer's begin and end; both the commit where none was needed
    };

    [[nodiscard]] Input arrival(DataId data, const Bar& own, std::uint32_t producer) const {
        const Time commit = bars()[producer].end;
        const auto later = ranges::upper_bound(arrivals_, Arrival{data, own.node, own.begin, Time::never()});
        if (later == arrivals_.begin()) return {producer, commit, commit};
        const auto& [what, where, end, begin] = *std::prev(later);
        if (what != data || where != own.node || end < commit) return {producer, commit, commit};
        return {producer, begin, end};
    }

    // The input that was there last; bars from `self` on are not looked at, as attempts of no length at one instant could
    // otherwise lead round in circles.
    [[nodiscard]] std::optional<Input> lastInput(const Bar& own, std::uint32_t self) const {
        std::optional<Input> last;
        const auto offer = [&](const Input& input) {
            if (!last || input.there > last->there) last = input;
        };
        if (const auto feeder = stages_ ? stages_->lastFeeder(own, own.begin) : std::nullopt; feeder && *feeder < self)
            offer({*feeder, bars()[*feeder].end, bars()[*feeder].end});
        for (const EdgeId edge : graph_.inEdges(own.task)) {
            const auto producer = commitBefore(graph_.source(edge), own.begin);
            if (!producer || *producer >= self) continue;
            offer({*producer, bars()[*producer].end, bars()[*producer].end});
            for (const DataId data : graph_.edgeData(edge)) offer(arrival(data, own, *producer));
        }
        if (!last || (!stages_ && scenario_.file.modelRevision <= ModelRevision::version18)) return last;
        // A system or an online scheduler asks for an old result only when the newer ones are there.
        for (const TaskId parent : graph_.predecessors(own.task))
            if (const auto other = commitBefore(parent, last->asked); other && *other < self)
                if (bars()[*other].end > bars()[last->producer].end) last->producer = *other;
        return last;
    }

    // The attempt that left one of its lanes last.
    [[nodiscard]] std::optional<std::uint32_t> lastOnLanes(std::uint32_t self) const {
        std::optional<std::uint32_t> last = lastOnLanes(bars()[self], self);
        for (std::uint32_t part = self + 1; part < bars().size() && bars()[part].isPart; ++part) {
            const std::optional<std::uint32_t> there = lastOnLanes(bars()[part], self);
            if (there && (!last || bars()[*there].end > bars()[*last].end)) last = there;
        }
        return last;
    }
    [[nodiscard]] std::optional<std::uint32_t> lastOnLanes(const Bar& own, std::uint32_t self) const {
        std::optional<std::uint32_t> last;
        for (const std::uint32_t lane : rangesOf(own)) {
            const Held key{own.node, lane, own.begin, self};
            const auto later = ranges::lower_bound(lanes_, key);
            if (later == lanes_.begin()) continue;
            const auto& [node, number, until, bar] = *std::prev(later);
            if (node != own.node || number != lane || bar >= self) continue;
            if (!last || until > bars()[*last].end) last = bar;
        }
        return last;
    }

    // A transfer that was asked for only when the lane came free waited for the lane, not for its producer.
    [[nodiscard]] Before precedingOf(const Bar& own, std::uint32_t self) const {
        const std::optional<Input> input = lastInput(own, self);
        const std::optional<std::uint32_t> core = followsLanes_ ? lastOnLanes(self) : std::nullopt;
        if (!input && !core) return {ChainCause::start, std::nullopt};
        if (!input) return {ChainCause::core, core};
        if (!core) return {ChainCause::input, input->producer};
        const Time free = bars()[*core].end;
        const Time made = bars()[input->producer].end;
        // A system fetches for a task that waits for a lane, at a time of its own choice.
        const Time soonest = stages_ ? made + (input->there - input->asked) : input->there;
        const bool late = free > soonest || (free > made && input->asked >= free);
        return late ? Before{ChainCause::core, core} : Before{ChainCause::input, input->producer};
    }

    // What was over before the task was added did not hold it up.
    [[nodiscard]] Before withAddition(const Bar& own, std::uint32_t self, const Before& found) const {
        if (added_.empty()) return found;
        const auto piece = added_.find(graph_.additionOf(own.task));
        if (piece == added_.end()) return found;
        const Time added = piece->second;
        if (found.second && bars()[*found.second].end >= added) return found;
        const auto after = piece->first->after.valid() ? commitBefore(piece->first->after, added) : std::nullopt;
        const bool decided = after && *after < self && added > Time::fromSeconds(piece->first->at);
        return {ChainCause::added, decided ? after : std::nullopt};
    }

    // Remembers, for every instant of retries, the attempt that ended last of those that they make up for.
    void readRetries(const Trace& trace) {
        for (std::size_t i = 0; i < timeline_.position(); ++i)
            if (trace[i].kind == RecordKind::taskRetry && trace[i].subject < graph_.taskCount()) {
                retries_.emplace_back(trace[i].task(), trace[i].time);
                if (static_cast<Reason>(trace[i].a) == Reason::preempted) preemptions_.insert(retries_.back());
            }
        if (retries_.empty()) return;
        std::sort(retries_.begin(), retries_.end());
        for (std::uint32_t i = 0; i < bars().size(); ++i) {
            const Bar& bar = bars()[i];
            if (bar.isPart || (bar.kind != BarKind::compute && bar.kind != BarKind::lost)) continue;
            const auto retry = ranges::lower_bound(retries_, std::pair(bar.task, bar.end));
            if (retry == retries_.end() || retry->first != bar.task) continue;
            lostAttempts_.emplace(bar.task, i);
            std::uint32_t& last = lastLost_.try_emplace(retry->second, i).first->second;
            if (bar.end >= bars()[last].end) last = i;
        }
    }

    // What was over before the task had to run again did not hold it up.
    [[nodiscard]] Before withRetry(const Bar& own, std::uint32_t self, const Before& found) const {
        auto retry = ranges::upper_bound(retries_, std::pair(own.task, own.begin));
        while (retry != retries_.begin() && (--retry)->first == own.task) {
            if (found.second && bars()[*found.second].end > retry->second) break;
            // Among dependencies, only the task's own loss leads to its retry.
            std::optional<std::uint32_t> ownLoss;
            for (auto [each, end] = lostAttempts_.equal_range(own.task); each != end && !followsLanes_; ++each)
                if (each->second < self && bars()[each->second].end <= retry->second) ownLoss = each->second;
            if (ownLoss) return {ChainCause::retry, ownLoss};
            const auto lost = lastLost_.find(retry->second);
            if (lost != lastLost_.end() && lost->second < self && (followsLanes_ || stages_)) return {ChainCause::retry, lost->second};
        }
        return found;
    }

    // The node's last outage that began by `time`; null if there is none.
    [[nodiscard]] const Outage* outageBy(NodeId node, Time time) const {
        const auto later = ranges::upper_bound(outages_, Outage{node, time, Time::never()});
        return later != outages_.begin() && std::get<NodeId>(*std::prev(later)) == node ? &*std::prev(later) : nullptr;
    }

    // A committed result was safe until its node failed.
    [[nodiscard]] Time momentOfLoss(const Bar& lost, Time noticedBy) const {
        const Outage* outage = lost.kind == BarKind::compute ? outageBy(lost.node, noticedBy) : nullptr;
        return outage != nullptr ? std::max(lost.end, std::get<1>(*outage)) : lost.end;
    }

    [[nodiscard]] bool wasRestored(TaskId task) const {
        const auto state = restoredStates_.lower_bound({task, 0});
        return state != restoredStates_.end() && state->first == task;
    }

    // A task that is preempted and resumed has lost nothing, and only waits for a core.
    [[nodiscard]] bool isSuspended(const Bar& bar) const { return preemptions_.contains({bar.task, bar.end}) && wasRestored(bar.task); }

    void splitGap(ChainStep& step, std::optional<std::uint32_t> before) const {
        if (step.cause == ChainCause::retry && before && !isSuspended(bars()[*before])) {
            step.recovering = followsLanes_ ? step.begin - momentOfLoss(bars()[*before], step.begin) : step.gap;
            return;
        }
        Time since = step.begin - step.gap;
        if (const Outage* outage = outageBy(step.node, step.begin); outage != nullptr && std::get<2>(*outage) > since) {
            const Time repaired = std::min(std::get<2>(*outage), step.begin);
            step.recovering = repaired - std::max(since, std::get<1>(*outage));
            since = repaired;
        }
        std::vector<std::pair<Time, Time>> transfers;
        for (const DataId data : graph_.inputs(step.task)) {
            const auto later = ranges::upper_bound(arrivals_, Arrival{data, step.node, step.begin, Time::never()});
            if (later == arrivals_.begin()) continue;
            const auto& [what, where, end, begin] = *std::prev(later);
            if (what == data && where == step.node) transfers.emplace_back(begin, end);
        }
        std::sort(transfers.begin(), transfers.end());
        for (const auto& [begin, end] : transfers) {
            if (end <= since) continue;
            step.moving += end - std::max(begin, since);
            step.moved = since = end;
        }
    }

    void splitAttempt(ChainStep& step, std::uint32_t bar) const {
        const std::vector<std::uint32_t>& commits = commits_[step.task.index()];
        const bool counts = !commits.empty() && commits.back() == bar;
        const Time length = step.end - step.begin;
        if (!savePointsOf(scenario_, step.task).isOn() && !wasRestored(step.task)) {
            step.useful = counts ? length : Time::zero();
            if (counts && stages_) stages_->split(bars()[bar], step);
            return;
        }
        double from = 0, to = counts ? kWholeOfTask : 0;
        if (const auto restored = timeline_.restores().find(bar); restored != timeline_.restores().end()) {
            step.restoring = restored->second.at - step.begin;
            from = restored->second.done;
        }
        if (const auto kept = keptUpTo_.find(bar); kept != keptUpTo_.end() && !counts) to = kept->second;
        const Time work = trueComputeTime(graph_, platform_, step.task, step.node);
        if (to > from && !work.isNever())
            step.useful = std::min(length - step.restoring, Time::fromSeconds(work.seconds() * (to - from) / kWholeOfTask));
    }

    // Of the step's useful time, what a lost attempt of its task had done before and no checkpoint kept.
    [[nodiscard]] Time repeatedIn(const ChainStep& step) const {
        Time repeated = Time::zero();
        for (auto [each, end] = lostAttempts_.equal_range(step.task); each != end; ++each) {
            const Bar& lost = bars()[each->second];
            if (lost.end > step.begin) continue;
            ChainStep earlier{lost.task, lost.node, lost.begin, lost.end, ChainCause::start, Time::zero()};
            splitAttempt(earlier, each->second);
            repeated = std::max(repeated, lost.end - lost.begin - earlier.useful - earlier.restoring);
        }
        return std::min(repeated, step.useful);
    }

    // Work that is done again is wasted once: in the lost attempts as far as they are on the chain, and else in the repetition.
    void discountRepeatedWork(std::vector<ChainStep>& chain) const {
        Time counted = Time::zero();
        for (ChainStep& step : chain) {
            // Among dependencies, the gap before a retry counts as recovery, and holds the lost attempts of the task's successors.
            if (!followsLanes_ && step.cause == ChainCause::retry) counted += step.recovering;
            const std::vector<std::uint32_t>& commits = commits_[step.task.index()];
            if (commits.empty() || bars()[commits.back()].end != step.end) {
                counted += step.end - step.begin - step.useful - step.restoring;
                continue;
            }
            const Time repeated = repeatedIn(step), known = std::min(repeated, counted);
            counted = counted - known;
            step.useful = step.useful - (repeated - known);
        }
    }

    bool followsLanes_;
    const Scenario& scenario_;
    const TaskGraph& graph_;
    const Platform& platform_;
    Timeline timeline_;
    std::optional<StageWaits> stages_;                 // under a system
    std::vector<std::vector<std::uint32_t>> commits_;  // by task: bars, in order
    std::vector<Arrival> arrivals_;                    // sorted
    Time lastCommitAt_ = Time::zero();                 // votes, which have bars like commits, may follow it
    std::map<const Addition*, Time> added_;
    std::vector<std::vector<std::uint32_t>> rangeStarts_;  // by node; sorted
    std::vector<Held> lanes_;                          // sorted
    std::vector<Outage> outages_;                      // sorted
    std::vector<std::pair<TaskId, Time>> retries_;     // sorted
    std::set<std::pair<TaskId, Time>> preemptions_;
    std::multimap<TaskId, std::uint32_t> lostAttempts_;  // the bars after which a task had to run again
    std::map<Time, std::uint32_t> lastLost_;           // by instant of retries: a bar
    std::set<std::pair<TaskId, std::uint32_t>> restoredStates_;  // with their progress
    std::map<std::uint32_t, std::uint32_t> keptUpTo_;            // by bar: its furthest state that another attempt went on from
};

}  // namespace

std::vector<ChainStep> criticalChain(const Run& run) {
    std::optional<std::vector<ChainStep>> own = firstAnswer(coreFeatures(), &CoreFeature::criticalChain, run);
    return own ? std::move(*own) : ChainFinder(run, true).find();
}

std::vector<ChainStep> dependencyChain(const Run& run) {
    std::optional<std::vector<ChainStep>> own = firstAnswer(coreFeatures(), &CoreFeature::criticalChain, run);
    return own ? std::move(*own) : ChainFinder(run, false).find();
}

}  // namespace loom
