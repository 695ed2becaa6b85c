#include "core/results/trace/explain/change_reason.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/model/record/record_scan.h"
#include "core/results/trace/committed_spans.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/path_split.h"
#include "core/scenario/cluster/check_devices.h"

namespace loom {

namespace {

constexpr double kMainShare = 2.0 / 3;  // of a difference; a smaller part does not explain it alone

// Independent tasks of one kind and about one length, which the cores work off together.
struct TaskRounds {
    std::string kind{};
    std::size_t tasks = 0, rounds = 0;
    double seconds = 0;  // of the longest task
};

struct PathFacts {
    explicit PathFacts(const Run& run)
        : graph(*run.scenario->graph),
          platform(*run.scenario->platform),
          chain(criticalChain(run)),
          split(pathSplitOf(run)),
          spans(committedSpans(run)),
          attempts(graph.taskCount()),
          usesDevices(recordsDevicePhases(*run.scenario)) {
        std::set<TaskId> retried;
        for (const Record& record :
             RecordScan(*run.trace, {RecordKind::computeBegin, RecordKind::taskRetry}, 0, run.trace->size())) {
            if (record.subject >= attempts.size()) continue;
            if (record.kind == RecordKind::computeBegin) {
                ++attempts[record.subject];
                if (retried.contains(record.task())) repeated.insert(record.task());
            } else if (attempts[record.subject] > 0) {
                retried.insert(record.task());
            }
        }
        if (!repeated.empty()) wastedSeconds = computeMetrics(run).wastedSeconds;
    }

    // None for a task with several attempts, of which the last may have done only a part.
    [[nodiscard]] std::optional<double> secondsOf(std::optional<TaskId> task) const {
        if (!task || attempts[task->index()] != 1 || spans[task->index()].finish.isNever()) return std::nullopt;
        return (spans[task->index()].finish - spans[task->index()].start).seconds();
    }

    [[nodiscard]] std::size_t waitsForCores() const {
        return ranges::count_if(chain,
                                [](const ChainStep& step) { return step.cause == ChainCause::core && step.gap == step.moving; });
    }

    [[nodiscard]] bool dependsOnItself(KindId kind) const {
        std::vector<TaskId> open;
        std::vector<bool> isReached(graph.taskCount());
        for (std::size_t task = 0; task < graph.taskCount(); ++task)
            if (graph.kind(TaskId(task)) == kind) open.emplace_back(task);
        for (std::size_t i = 0; i < open.size(); ++i)
            for (const TaskId next : graph.successors(open[i])) {
                if (graph.kind(next) == kind) return true;
                if (!isReached[next.index()]) open.push_back(next);
                isReached[next.index()] = true;
            }
        return false;
    }

    // Of the kind that takes most of the critical path; without rounds if its tasks do not run that way.
    [[nodiscard]] TaskRounds rounds() const {
        std::vector<double> onPath(graph.kindCount());
        for (const ChainStep& step : chain) onPath[graph.kind(step.task).index()] += (step.end - step.begin).seconds();
        const KindId kind(static_cast<std::size_t>(std::ranges::max_element(onPath) - onPath.begin()));
        std::vector<CommittedSpan> own;
        for (std::size_t task = 0; task < graph.taskCount(); ++task)
            if (graph.kind(TaskId(task)) == kind) own.push_back(spans[task]);
        stableSort(own, {}, &CommittedSpan::finish);
        if (own.size() < 2 || own.back().finish.isNever() || dependsOnItself(kind)) return {};
        TaskRounds found{std::string(graph.kindName(kind)), own.size()};
        double shortest = split.total().seconds();
        Time free = Time::zero();
        for (const CommittedSpan& span : own) {
            shortest = std::min(shortest, (span.finish - span.start).seconds());
            found.seconds = std::max(found.seconds, (span.finish - span.start).seconds());
            if (span.start < free) continue;
            ++found.rounds;
            free = span.finish;
        }
        // Tasks may also follow each other because their inputs come late; then the path does not lead through them all.
        const std::size_t steps = ranges::count_if(chain, [&](const ChainStep& step) {
            return graph.kind(step.task) == kind && (step.end - step.begin).seconds() >= shortest;
        });
        const bool waitsForRepair = ranges::any_of(chain, [&](const ChainStep& step) {
            return step.cause != ChainCause::retry && step.recovering.seconds() >= shortest;
        });
        return (steps == found.rounds || waitsForRepair) && found.seconds <= 1.25 * shortest ? found : TaskRounds();
    }

    const TaskGraph& graph;
    const Platform& platform;
    std::vector<ChainStep> chain;
    PathSplit split;
    std::vector<CommittedSpan> spans;
    std::vector<std::uint32_t> attempts;  // by task
    std::set<TaskId> repeated;            // tasks that began again after a loss
    double wastedSeconds = 0;
    bool usesDevices;  // a task that seems to wait for a core may wait for a device
};

class PathComparison {
public:
    PathComparison(const Run& run, const Run& baseline, const SecondsFormat& format)
        : now_(run),
          before_(baseline),
          format_(format),
          delay_((now_.split.total() - before_.split.total()).seconds()),
          hasPlainTasks_(!run.scenario->system && !baseline.scenario->system) {}

    [[nodiscard]] ChangeReason reason() const {
        if (now_.chain.empty() || before_.chain.empty()) return {};
        if (const Message clause = hasPlainTasks_ ? rounds() : Message(); !clause.empty()) return {because(clause), true};
        if (const Message clause = hasPlainTasks_ ? standstill() : Message(); !clause.empty()) return {because(clause)};
        return {delay_ == 0 ? Message() : because(largestParts())};
    }

private:
    struct Part {
        double seconds = 0;  // positive if it moves the end in the direction in which the end has moved
        Message clause{};
    };

    static Message because(const Message& clause) { return Message("The main reason is that %1.", {clause}); }
    static Message both(const Message& first, const Message& second) {
        return Message(Text("%1, and %2", "reasons"), {first, second});
    }
    [[nodiscard]] Message times(double now, double before) const {
        return Message(Text("%1 instead of %2", "times"), {format_(now, before), format_(before, now)});
    }
    [[nodiscard]] bool hasOtherCores() const { return now_.platform.totalCores() != before_.platform.totalCores(); }
    [[nodiscard]] Message withRepeats(const Message& clause) const {
        if (delay_ < 0 || now_.repeated.size() <= before_.repeated.size()) return clause;
        if (now_.wastedSeconds - before_.wastedSeconds < kMainShare * delay_) return clause;
        return both(Message("%1 %select{more |}2%plural{task runs|tasks run}1 again",
                            {now_.repeated.size() - before_.repeated.size(), before_.repeated.empty()}),
                    clause);
    }

    [[nodiscard]] Message rounds() const {
        const TaskRounds now = now_.rounds(), before = before_.rounds();
        if (now.rounds == 0 || before.rounds == 0 || now.kind != before.kind) return {};
        const Message tasks = now.kind.empty() || now.tasks == now_.graph.taskCount()
                                  ? Message("the %1 tasks", {now.tasks})
                                  : Message("the %1 “%2” tasks", {now.tasks, now.kind});
        const double explained = (static_cast<double>(now.rounds) - static_cast<double>(before.rounds)) * before.seconds;
        if (std::abs(explained - delay_) < (1 - kMainShare) * std::abs(delay_))
            return withRepeats(Message("%1 take %2 %plural{round|rounds}2 instead of %3", {tasks, now.rounds, before.rounds}));
        const bool areFewest = (now.rounds - 1) * now_.platform.totalCores() < now.tasks;
        if (now.rounds != before.rounds || !areFewest || std::abs(delay_) > before.seconds / 4) return {};
        Message still("%1 still take %2 %plural{round|rounds}2", {tasks, now.rounds});
        if (std::abs(delay_) < 0.001 * before_.split.total().seconds()) return still;
        return hasOtherCores() ? both(still, parts().front().clause) : Message();
    }

    // Why the end has not moved.
    [[nodiscard]] Message standstill() const {
        const auto isSameStep = [&](const ChainStep& a, const ChainStep& b) {
            return now_.graph.name(a.task) == before_.graph.name(b.task) && a.begin == b.begin && a.end == b.end;
        };
        if (delay_ != 0) return {};
        if (now_.repeated.size() > before_.repeated.size() &&
            ranges::none_of(now_.chain, [&](const ChainStep& step) { return now_.repeated.contains(step.task); }))
            return Message("the work that is done again is not on the critical path");
        if (hasOtherCores() && now_.waitsForCores() + before_.waitsForCores() == 0)
            return Message("no task on the critical path waits for a core in either run");
        if (std::ranges::equal(now_.chain, before_.chain, isSameStep))
            return Message("the tasks on the critical path run at the same times as before");
        return {};
    }

    // The factor by which all tasks have become longer; 0 if they have none in common.
    [[nodiscard]] double commonFactor() const {
        double factor = 0;
        for (std::size_t task = 0; task < now_.graph.taskCount(); ++task) {
            const std::optional<double> now = now_.secondsOf(TaskId(task)),
                                        before = before_.secondsOf(before_.graph.find(now_.graph.name(TaskId(task))));
            if (!now || !before) return 0;
            if (factor == 0 && *before > 0) factor = *now / *before;
            if (std::abs(*now - factor * *before) > 0.001 * *now) return 0;
        }
        return factor;
    }

    // How the same tasks differ in length. The longer path is the one to explain, so they are taken from that.
    [[nodiscard]] Part taskLengths(bool hasGrown) const {
        const PathFacts &longer = hasGrown ? now_ : before_, &shorter = hasGrown ? before_ : now_;
        std::vector<const ChainStep*> changed;
        double slow = 0, fast = 0;
        for (const ChainStep& step : longer.chain) {
            const std::optional<double> here = longer.secondsOf(step.task),
                                        there = shorter.secondsOf(shorter.graph.find(longer.graph.name(step.task)));
            if (!here || !there || *here == *there) continue;
            changed.push_back(&step);
            slow += *here;
            fast += *there;
        }
        if (changed.empty()) return {};
        if (const double factor = commonFactor(); factor > 0 && std::abs(factor - 1) > 0.01)
            return {slow - fast, Message("every task takes %1 times as long", {formatNumber(factor, 3)})};
        const ChainStep& first = *changed.front();
        Message tasks = changed.size() == 1
                            ? Message::verbatim(longer.graph.name(first.task))
                            : Message("%1 tasks of the %select{former |}2critical path", {changed.size(), hasGrown});
        if (hasGrown && ranges::all_of(changed, [&](const ChainStep* step) { return step->node == first.node; }))
            tasks = Message(Text("%1 on %2", "tasks on a node"), {tasks, now_.platform.node(first.node).name});
        return {slow - fast,
                Message("%1 %plural{takes|take}3 %2", {tasks, hasGrown ? times(slow, fast) : times(fast, slow), changed.size()})};
    }

    [[nodiscard]] Message computing() const {
        const double now = now_.split[PathPart::computing].seconds(), before = before_.split[PathPart::computing].seconds();
        Message plain("computing on the critical path takes %1", {times(now, before)});
        if (!hasPlainTasks_) return plain;
        if (const Part lengths = taskLengths(now > before); lengths.seconds > kMainShare * std::abs(now - before))
            return lengths.clause;
        const std::size_t waits = now_.waitsForCores(), waited = before_.waitsForCores();
        if (now_.usesDevices || waits == waited || (waits > waited) != (now > before)) return plain;
        return Message("the critical path has %1 %plural{wait|waits}1 for a free core instead of %2, with %3 of computing",
                       {waits, waited, times(now, before)});
    }

    // They add up to the difference of the two ends. The largest comes first.
    [[nodiscard]] std::vector<Part> parts() const {
        const auto shift = [&](Time now, Time before) { return (delay_ < 0 ? before - now : now - before).seconds(); };
        const auto part = [&](const Text& pattern, Time now, Time before) {
            return Part{shift(now, before), Message(pattern, {times(now.seconds(), before.seconds())})};
        };
        const PathSplit &now = now_.split, &before = before_.split;
        std::vector<Part> all{
            {shift(now[PathPart::computing], before[PathPart::computing]), computing()},
            part(Text("moving data on the critical path takes %1"), now[PathPart::moving], before[PathPart::moving]),
            part(Text("waiting on the critical path takes %1"), now[PathPart::waiting], before[PathPart::waiting]),
            part(Text("wasted work and recovery on the critical path take %1"), now.lost(), before.lost())};
        stableSort(all, [](const Part& a, const Part& b) { return a.seconds > b.seconds; });
        return all;
    }

    [[nodiscard]] Message largestParts() const {
        const std::vector<Part> all = parts();
        if (all[0].seconds < kMainShare * std::abs(delay_)) return both(all[0].clause, all[1].clause);
        if (-all.back().seconds > all[0].seconds / 2) return Message("%1, although %2", {all[0].clause, all.back().clause});
        return withRepeats(all[0].clause);
    }

    PathFacts now_, before_;
    const SecondsFormat& format_;
    double delay_;        // s by which the run ends after its baseline
    bool hasPlainTasks_;  // an attempt under a system also fetches and waits
};

}  // namespace

ChangeReason changeReasonOf(const Run& run, const Run& baseline, const SecondsFormat& format) {
    for (const Run* each : {&run, &baseline})
        if (each->world != WorldKind::simulated || !each->complete() || each->detail != RecordDetail::full) return {};
    return PathComparison(run, baseline, format).reason();
}

}  // namespace loom
