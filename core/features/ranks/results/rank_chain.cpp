#include "core/features/ranks/results/rank_chain.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/ranks/gang/rank_rules.h"
#include "core/systems/system.h"
#include "core/systems/system_flows.h"
#include "core/systems/system_reasons.h"

namespace loom {

namespace {

// Stretches of time that do not overlap, added in order.
class TimeSpans {
public:
    // Adds a span, and removes those that begin inside it.
    void add(Time begin, Time end) {
        while (!spans_.empty() && spans_.back().begin >= begin) spans_.pop_back();
        if (!spans_.empty()) begin = std::max(begin, spans_.back().end);
        if (begin < end) spans_.push_back({begin, end, until(begin)});
    }
    [[nodiscard]] Time within(Time begin, Time end) const { return until(end) - until(begin); }

private:
    struct Span {
        Time begin, end, before;
    };
    [[nodiscard]] Time until(Time time) const {
        const auto later = ranges::upper_bound(spans_, time, {}, &Span::begin);
        if (later == spans_.begin()) return Time::zero();
        const Span& span = *std::prev(later);
        return span.before + (std::min(time, span.end) - span.begin);
    }
    std::vector<Span> spans_;
};

// The events that affect all ranks together.
struct GangCourse {
    struct Restart {
        Time stopped, resumed;
        TaskId rank;  // the rank that interrupted the job
    };
    std::vector<Restart> restarts;
    std::vector<std::pair<Time, Time>> samples;  // end and begin
    TimeSpans wasted;                            // saving, and work that was undone

    void read(const Record& rule, double position) {
        switch (static_cast<GangRule>(rule.extra)) {
            case GangRule::runs:
                kept_ = rule.time;
                if (stop_) restarts.push_back({stop_->time, rule.time, stop_->task()});
                return stop_.reset();
            case GangRule::sampleBegins:
                sampleBegun_ = rule.time;
                return;
            case GangRule::sampleEnds:
                return samples.push_back({rule.time, sampleBegun_});
            case GangRule::saves:
                saveBegun_ = savesBegun_[position] = rule.time;
                return;
            case GangRule::written:
                return wasted.add(saveBegun_, rule.time);
            case GangRule::saved:
                if (const auto begun = savesBegun_.extract(position)) kept_ = begun.mapped();
                return;
            case GangRule::nodeStops:
            case GangRule::errorStops:
            case GangRule::cutStops:
            case GangRule::growthStops:
                if (stop_) return;
                stop_ = rule;
                return wasted.add(kept_, rule.time);
            default:
                return;
        }
    }

private:
    Time kept_, sampleBegun_, saveBegun_;
    std::map<double, Time> savesBegun_;
    std::optional<Record> stop_;
};

class RankChainFinder {
public:
    explicit RankChainFinder(const Run& run)
        : plan_(*run.scenario->system),
          ranks_(plan_.graph->taskCount()),
          stretches_(phaseStretches(*run.trace)),
          visited_(ranks_, Time::never()) {
        FlowReader flows;
        for (std::size_t i = 0, count = run.trace->size(); i < count; ++i) read(*run.trace, i, flows);
        stableSort(arrivals_, [](const Arrival& a, const Arrival& b) { return a.receiver < b.receiver; });
        for (const PhaseStretch& stretch : stretches_)
            if (stretch.task.index() < ranks_ && !isIdling(stretch.phase) && shown(stretch.task) == stretch.task)
                busyEnds_.emplace_back(stretch.end, stretch.task);
        std::sort(busyEnds_.begin(), busyEnds_.end());
    }

    std::vector<ChainStep> find() {
        if (!lastCommit_) return {};
        walkBack(shown(lastCommit_->task()), lastCommit_->time);
        std::vector<ChainStep> chain;
        for (auto piece = pieces_.rbegin(); piece != pieces_.rend(); ++piece) {
            const Time before = chain.empty() ? Time::zero() : chain.back().end;
            if (chain.empty() || chain.back().task != piece->rank || piece->begin > before) {
                const ChainCause cause = chain.empty()           ? ChainCause::start
                                         : piece->begin > before ? ChainCause::retry
                                                                 : ChainCause::input;
                chain.push_back(
                    {piece->rank, nodeAt(piece->rank, piece->end), piece->begin, piece->end, cause, piece->begin - before});
                if (cause == ChainCause::retry) chain.back().recovering = chain.back().gap;
            }
            divide(*piece, chain.back());
        }
        return chain;
    }

private:
    struct Arrival {
        TaskId receiver, sender;
        Time begin, end;
    };
    struct Piece {
        TaskId rank;
        Time begin, end;
        AttemptPhase phase = AttemptPhase::waiting;
    };
    using OfRankAt = std::pair<TaskId, Time>;

    void read(const Trace& trace, std::size_t index, FlowReader& flows) {
        const Record& record = trace[index];
        if (const auto flow = flows.read(record); flow && flow->arrived && flow->task.index() < ranks_ && flow->receiver.valid())
            arrivals_.push_back({flow->receiver, flow->task, flow->begin, flow->end});
        const bool ofRank = record.subject < ranks_ && record.a < plan_.platform->nodeCount();
        if (record.kind == RecordKind::computeBegin && ofRank) nodeOfRank_[{record.task(), record.time}] = record.node();
        if (record.kind == RecordKind::computeEnd && ofRank) lastCommit_ = record;
        if (record.kind != RecordKind::ruleApplied || record.extra >= plan_.system->words.rules.size()) return;
        const RuleText& words = plan_.system->words.rules[record.extra];
        if (record.extra < kGangRules) {
            const double position = ruleAmount(trace, index, words, 0);
            course_.read(record, std::isnan(position) ? 0 : position);
        } else if (words.other == Noun::task && record.b < ranks_) {
            blames_.try_emplace({record.task(), record.time}, TaskId(record.b));  // later rules concern its next sends
        }
    }

    [[nodiscard]] TaskId shown(TaskId rank) const { return TaskId(plan_.simulatedFor(rank.value)); }

    [[nodiscard]] NodeId nodeAt(TaskId rank, Time time) const {
        const auto later = nodeOfRank_.lower_bound({rank, time});
        return later != nodeOfRank_.begin() && std::prev(later)->first.first == rank ? std::prev(later)->second
                                                                                     : lastCommit_->node();
    }

    // The rank's last stretch that begins before `time`.
    [[nodiscard]] const PhaseStretch* stretchBefore(TaskId rank, Time time) const {
        const auto later = std::partition_point(stretches_.begin(), stretches_.end(), [&](const PhaseStretch& stretch) {
            return OfRankAt(stretch.task, stretch.begin) < OfRankAt(rank, time);
        });
        return later != stretches_.begin() && std::prev(later)->task == rank ? &*std::prev(later) : nullptr;
    }

    // The last message that reached the rank after `since` and by `time`.
    [[nodiscard]] const Arrival* arrivalWithin(TaskId rank, Time since, Time time) const {
        const auto later = std::partition_point(arrivals_.begin(), arrivals_.end(), [&](const Arrival& arrival) {
            return OfRankAt(arrival.receiver, arrival.end) <= OfRankAt(rank, time);
        });
        if (later == arrivals_.begin()) return nullptr;
        return std::prev(later)->receiver == rank && std::prev(later)->end > since ? &*std::prev(later) : nullptr;
    }

    // Who has ended the rank's wait at `time`: the one that a rule names, else any that was busy until then.
    [[nodiscard]] std::optional<TaskId> culpritOf(const PhaseStretch& wait, Time time) const {
        const auto isFresh = [&](TaskId rank) { return visited_[rank.index()] != time; };
        if (const auto blame = blames_.find({wait.task, time}); blame != blames_.end() && isFresh(shown(blame->second)))
            return shown(blame->second);
        if (const Arrival* arrival = arrivalWithin(wait.task, wait.begin, time); arrival != nullptr && arrival->end == time)
            return std::nullopt;
        const auto busy = ranges::lower_bound(busyEnds_, std::pair(time, TaskId(0U)));
        if (busy != busyEnds_.end() && busy->first == time && isFresh(busy->second)) return busy->second;
        return std::nullopt;
    }

    void walkBack(TaskId rank, Time time) {
        auto restart = course_.restarts.rbegin();
        if (time == Time::zero() || (restart != course_.restarts.rend() && time <= restart->resumed))
            pieces_.push_back({rank, time, time});  // nothing was left to do
        while (time > Time::zero()) {
            const Time floor = restart != course_.restarts.rend() ? restart->resumed : Time::zero();
            if (time <= floor) {
                time = std::min(time, restart->stopped);
                if (restart->rank.index() < ranks_) rank = shown(restart->rank);
                ++restart;
                continue;
            }
            visited_[rank.index()] = time;
            std::tie(rank, time) = stepBack(rank, time, floor);
        }
    }

    // Moves to another rank at the same time, or to an earlier time that is not before `floor`.
    OfRankAt stepBack(TaskId rank, Time time, Time floor) {
        const auto keep = [&](Time begin, AttemptPhase phase) {
            pieces_.push_back({rank, std::max(begin, floor), time, phase});
            return pieces_.back().begin;
        };
        const PhaseStretch* stretch = stretchBefore(rank, time);
        if (stretch == nullptr || stretch->end < time)
            return {rank, keep(stretch == nullptr ? floor : stretch->end, AttemptPhase::waiting)};
        if (isWork(stretch->phase)) return {rank, keep(stretch->begin, stretch->phase)};
        const bool idles = isIdling(stretch->phase);
        if (const std::optional<TaskId> culprit = idles ? culpritOf(*stretch, time) : std::nullopt) return {*culprit, time};
        const Arrival* arrival = arrivalWithin(rank, stretch->begin, time);
        if (arrival != nullptr && arrival->begin < time && (idles ? arrival->end == time : arrival->begin < stretch->begin))
            return {shown(arrival->sender), keep(arrival->begin, AttemptPhase::receiving)};
        return {rank, keep(stretch->begin, stretch->phase)};
    }

    // Pieces come in order of time.
    void divide(const Piece& piece, ChainStep& step) {
        const Time kept = piece.end - piece.begin - course_.wasted.within(piece.begin, piece.end);
        step.end = piece.end;
        if (piece.phase == AttemptPhase::repeating) return divideReused(piece, kept, step);
        const bool works = isWork(piece.phase), idles = isIdling(piece.phase);
        (works ? step.useful : idles ? step.waitingWithin : step.movingWithin) += kept;
        if (piece.phase != AttemptPhase::saving) (works ? working_ : idles ? idling_ : moving_).add(piece.begin, piece.end);
    }

    void divideReused(const Piece& piece, Time kept, ChainStep& step) const {
        const auto later = ranges::upper_bound(course_.samples, std::pair(piece.begin, Time::never()));
        const auto [end, begin] = later == course_.samples.begin() ? std::pair<Time, Time>() : *std::prev(later);
        const double idling = idling_.within(begin, end).seconds(), moving = moving_.within(begin, end).seconds();
        const double whole = working_.within(begin, end).seconds() + idling + moving;
        const Time moved = whole > 0 ? std::min(kept, Time::fromSeconds(kept.seconds() * moving / whole)) : Time::zero();
        const Time idled = whole > 0 ? std::min(kept - moved, Time::fromSeconds(kept.seconds() * idling / whole)) : Time::zero();
        step.movingWithin += moved;
        step.waitingWithin += idled;
        step.useful += kept - moved - idled;
    }

    const SystemPlan& plan_;
    std::size_t ranks_;
    std::vector<PhaseStretch> stretches_;
    std::vector<Time> visited_;      // by rank: when the walk was there last
    std::vector<Arrival> arrivals_;  // by receiver and end
    std::vector<std::pair<Time, TaskId>> busyEnds_;
    std::map<OfRankAt, NodeId> nodeOfRank_;
    std::map<OfRankAt, TaskId> blames_;
    std::optional<Record> lastCommit_;
    GangCourse course_;
    std::vector<Piece> pieces_;  // in reverse order of time
    TimeSpans working_, idling_, moving_;
};

}  // namespace

std::vector<ChainStep> rankChain(const Run& run) { return RankChainFinder(run).find(); }

}  // namespace loom
