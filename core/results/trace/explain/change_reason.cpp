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
#include "core/results/trace/limiting_path.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/scenario/cluster/check_devices.h"

namespace loom {

namespace {

constexpr double kMainShare = 2.0 / 3;  // of a difference; a smaller part does not explain it alone
constexpr double kUnnamedShare = 0.1;   // of a difference; the times that a sentence names add up to the rest

// Independent tasks of one kind and about one length, which the cores work off together.
struct TaskRounds {
    std::string kind{};
    std::size_t tasks = 0, rounds = 0;
    double seconds = 0;  // of the longest task
};

struct PathFacts {
    explicit PathFacts(const Run& of)
        : run(of),
          graph(*run.scenario->graph),
          platform(*run.scenario->platform),
          path(limitingPathOf(run)),
          metrics(computeMetrics(run)),
          spans(committedSpans(run)),
          attempts(graph.taskCount()) {
        using enum RecordKind;
        std::set<TaskId> retried;
        for (const Record& record : RecordScan(*run.trace, {computeBegin, taskRetry, nodeDown}, 0, run.trace->size())) {
            if (record.kind == nodeDown && static_cast<Reason>(record.a) == Reason::linkFailed) cutOff.push_back(record);
            if (record.kind == nodeDown || record.subject >= attempts.size()) continue;
            if (record.kind == computeBegin) {
                ++attempts[record.subject];
                if (retried.contains(record.task())) repeated.insert(record.task());
            } else if (attempts[record.subject] > 0) {
                retried.insert(record.task());
            }
        }
        // Tasks may be dropped, and jobs may end, after the last commit.
        if (!path.chain.empty()) path.total.beforeRelease += std::max(0.0, metrics.makespan - path.chain.back().end.seconds());
    }

    // None for a task with several attempts, of which the last may have done only a part.
    [[nodiscard]] std::optional<double> secondsOf(std::optional<TaskId> task) const {
        if (!task || attempts[task->index()] != 1 || spans[task->index()].finish.isNever()) return std::nullopt;
        return (spans[task->index()].finish - spans[task->index()].start).seconds();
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

    // Of the kind that takes most of the chain through inputs and cores; without rounds if its tasks do not run that way.
    [[nodiscard]] TaskRounds rounds() const {
        const std::vector<ChainStep> chain = criticalChain(run);
        std::vector<double> onPath(graph.kindCount());
        for (const ChainStep& step : chain) onPath[graph.kind(step.task).index()] += (step.end - step.begin).seconds();
        const KindId kind(static_cast<std::size_t>(std::ranges::max_element(onPath) - onPath.begin()));
        std::vector<CommittedSpan> own;
        for (std::size_t task = 0; task < graph.taskCount(); ++task)
            if (graph.kind(TaskId(task)) == kind) own.push_back(spans[task]);
        stableSort(own, {}, &CommittedSpan::finish);
        if (own.size() < 2 || own.back().finish.isNever() || dependsOnItself(kind)) return {};
        TaskRounds found{std::string(graph.kindName(kind)), own.size()};
        double shortest = metrics.makespan;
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

    const Run& run;
    const TaskGraph& graph;
    const Platform& platform;
    LimitingPath path;
    Metrics metrics;
    std::vector<CommittedSpan> spans;
    std::vector<std::uint32_t> attempts;  // by task
    std::set<TaskId> repeated;            // tasks that began again after a loss
    std::vector<Record> cutOff;           // the records by which nodes were given up
};

class PathComparison {
public:
    PathComparison(const Run& run, const Run& baseline, const SecondsFormat& format)
        : now_(run),
          before_(baseline),
          format_(format),
          delay_(now_.metrics.makespan - before_.metrics.makespan),
          hasPlainTasks_(!run.scenario->system && !baseline.scenario->system) {}

    [[nodiscard]] ChangeReason reason() const {
        if (now_.path.chain.empty() || before_.path.chain.empty()) return {};
        if (const Message clause = lostNode(); !clause.empty()) return {because(clause)};
        if (const Message clause = hasPlainTasks_ ? rounds() : Message(); !clause.empty()) return {because(clause), true};
        if (const Message clause = hasPlainTasks_ ? standstill() : Message(); !clause.empty()) return {because(clause)};
        if (const Message clause = hasPlainTasks_ ? commonFactor() : Message(); !clause.empty()) return {because(clause)};
        return {delay_ == 0 ? Message() : because(withRepeats(largestParts()))};
    }

private:
    struct Part {
        double seconds = 0;  // by which it has grown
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
        if (now_.metrics.wastedSeconds - before_.metrics.wastedSeconds < kMainShare * delay_) return clause;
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
        if (std::abs(delay_) < 0.001 * before_.metrics.makespan) return still;
        return hasOtherCores() ? both(still, largestParts()) : Message();
    }

    // Empty unless only this run has given up a node. The stall alone explains a delay of about its length.
    [[nodiscard]] Message lostNode() const {
        const auto lost = ranges::find_if(
            now_.cutOff, [&](const Record& down) { return ranges::count(before_.cutOff, down.subject, &Record::subject) == 0; });
        if (lost == now_.cutOff.end() || delay_ <= 0) return {};
        const double timeout = now_.run.scenario->file.failures.stallTimeout;
        const Message clause("%1 is cut off, and counts as lost only at %2, after a transfer has stalled for %3",
                             {now_.platform.node(lost->node()).name, format_(lost->time.seconds(), 0), format_(timeout, 0)});
        return timeout >= kMainShare * delay_ ? clause : both(clause, largestParts());
    }

    // Why the end has not moved.
    [[nodiscard]] Message standstill() const {
        const auto isSameStep = [&](const ChainStep& a, const ChainStep& b) {
            return now_.graph.name(a.task) == before_.graph.name(b.task) && a.begin == b.begin && a.end == b.end;
        };
        if (delay_ != 0) return {};
        if (now_.repeated.size() > before_.repeated.size() &&
            ranges::none_of(now_.path.chain, [&](const ChainStep& step) { return now_.repeated.contains(step.task); }))
            return Message("the work that is done again is not on the critical path");
        if (hasOtherCores() && now_.path.total.waitingForCore + before_.path.total.waitingForCore == 0)
            return Message("no task on the critical path waits for a core in either run");
        if (std::ranges::equal(now_.path.chain, before_.path.chain, isSameStep))
            return Message("the tasks on the critical path run at the same times as before");
        return {};
    }

    // Empty unless all tasks have changed by one factor that explains the result.
    [[nodiscard]] Message commonFactor() const {
        double factor = 0;
        for (std::size_t task = 0; task < now_.graph.taskCount(); ++task) {
            const std::optional<double> now = now_.secondsOf(TaskId(task)),
                                        before = before_.secondsOf(before_.graph.find(now_.graph.name(TaskId(task))));
            if (!now || !before) return {};
            if (factor == 0 && *before > 0) factor = *now / *before;
            if (std::abs(*now - factor * *before) > 0.001 * *now) return {};
        }
        const double explained = (factor - 1) * (before_.path.total.work + before_.path.total.waitingForCore);
        if (std::abs(explained - delay_) >= (1 - kMainShare) * std::abs(delay_)) return {};
        return Message("every task takes %1 times as long", {formatNumber(factor, 3)});
    }

    // How the same tasks differ in length. The path with more work is the one to explain, so they are taken from that.
    [[nodiscard]] Part taskLengths(bool hasGrown) const {
        const PathFacts &longer = hasGrown ? now_ : before_, &shorter = hasGrown ? before_ : now_;
        std::vector<const ChainStep*> changed;
        double slow = 0, fast = 0;
        for (const ChainStep& step : longer.path.chain) {
            const std::optional<double> here = longer.secondsOf(step.task),
                                        there = shorter.secondsOf(shorter.graph.find(longer.graph.name(step.task)));
            if (!here || !there || *here == *there) continue;
            changed.push_back(&step);
            slow += *here;
            fast += *there;
        }
        if (changed.empty()) return {};
        const ChainStep& first = *changed.front();
        Message tasks = changed.size() == 1 ? Message::verbatim(shortStepName(longer.graph.name(first.task)))
                                            : Message("%1 %plural{task|tasks}1", {changed.size()});
        if (hasGrown && ranges::all_of(changed, [&](const ChainStep* step) { return step->node == first.node; }))
            tasks = Message(Text("%1 on %2", "tasks on a node"), {tasks, now_.platform.node(first.node).name});
        if (!hasGrown) std::swap(slow, fast);
        return {slow - fast, Message("%1 %plural{takes|take}3 %2", {tasks, times(slow, fast), changed.size()})};
    }

    [[nodiscard]] Part part(const Text& pattern, double PathTimes::*time) const {
        const double now = now_.path.total.*time, before = before_.path.total.*time;
        return {now - before, Message(pattern, {times(now, before)})};
    }

    [[nodiscard]] Part work() const {
        const Part all = part(Text("work takes %1"), &PathTimes::work),
                   tasks = hasPlainTasks_ ? taskLengths(all.seconds > 0) : Part();
        return !tasks.clause.empty() && std::abs(tasks.seconds - all.seconds) < kUnnamedShare / 2 * std::abs(delay_) ? tasks
                                                                                                                     : all;
    }

    // A wait that has grown names the task that waits longest.
    [[nodiscard]] Part wait(const Text& pattern, double PathTimes::*time) const {
        Part all = part(pattern, time);
        const std::vector<PathTimes>& steps = now_.path.times;
        const auto longest = std::ranges::max_element(steps, {}, time);
        const double seconds = (*longest).*time;
        if (all.seconds <= 0 || delay_ < 0 || seconds < kUnnamedShare * now_.path.total.*time) return all;
        const TaskId task = now_.path.chain[static_cast<std::size_t>(longest - steps.begin())].task;
        all.clause = Message("%1 (%2 before %3)", {all.clause, format_(seconds, 0), shortStepName(now_.graph.name(task))});
        return all;
    }

    // The parts are those of `analyze`. The largest ones are named until they add up to the difference of the two ends.
    [[nodiscard]] Message largestParts() const {
        std::vector<Part> all{work(), wait(Text("waiting for data takes %1"), &PathTimes::waitingForData),
                              wait(recordsDevicePhases(*now_.run.scenario) ? Text("waiting for a core or a device takes %1")
                                                                           : Text("waiting for a core takes %1"),
                                   &PathTimes::waitingForCore),
                              part(Text("time outside the tasks takes %1"), &PathTimes::beforeRelease),
                              part(Text("lost work and recovery take %1"), &PathTimes::failures)};
        stableSort(all, [](const Part& a, const Part& b) { return std::abs(a.seconds) > std::abs(b.seconds); });
        Messages causes, against;
        for (double rest = delay_; const Part& each : all) {
            if (std::abs(rest) <= kUnnamedShare * std::abs(delay_) || each.seconds == 0) break;
            (each.seconds * delay_ > 0 ? causes : against).push_back(each.clause);
            rest -= each.seconds;
        }
        constexpr Text kBoth = Text("%1, and %2", "reasons");
        return Message("on the critical path, %1",
                       {joinMessages({joinMessages(causes, kBoth), joinMessages(against, kBoth)}, Text("%1, although %2"))});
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
