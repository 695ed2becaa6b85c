#include "core/results/causes/change_reason.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/model/record/record_scan.h"
#include "core/results/causes/run_facts.h"
#include "core/results/trace/committed_spans.h"
#include "core/results/trace/limiting_path.h"
#include "core/results/trace/metrics/metrics.h"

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

Message because(const Message& clause) { return Message("The main reason is that %1.", {clause}); }

ChangeReason reasonByCause(const Run& run, const Run& baseline, const std::string& metric, bool isWorse) {
    const GapCause cause = isWorse ? causeOfGap(run, baseline, metric) : causeOfGap(baseline, run, metric);
    if (cause.clause.empty()) return {};
    return isWorse ? ChangeReason{because(cause.clause), false, cause}
                   : ChangeReason{Message("In the baseline, %1.", {cause.clause})};
}

class PathComparison {
public:
    PathComparison(const Run& run, const Run& baseline)
        : now_(run),
          before_(baseline),
          delay_(now_.metrics.makespan - before_.metrics.makespan),
          hasPlainTasks_(!run.scenario->system && !baseline.scenario->system) {}

    // What only a change of the scenario can bring about comes first.
    [[nodiscard]] ChangeReason reason() const {
        if (now_.path.chain.empty() || before_.path.chain.empty()) return {};
        if (const Message clause = lostNode(); !clause.empty()) return {because(clause)};
        if (const Message clause = hasPlainTasks_ && hasOtherCores() ? rounds() : Message(); !clause.empty())
            return {because(clause), true};
        if (const Message clause = hasPlainTasks_ ? standstill() : Message(); !clause.empty()) return {because(clause)};
        if (const Message clause = hasPlainTasks_ ? commonFactor() : Message(); !clause.empty()) return {because(clause)};
        if (delay_ == 0) return {};
        const ChangeReason found = reasonByCause(now_.run, before_.run, "makespan", delay_ > 0);
        return found.sentence.empty() ? ChangeReason{because(largestPart())} : found;
    }

private:
    [[nodiscard]] bool hasOtherCores() const { return now_.platform.totalCores() != before_.platform.totalCores(); }

    [[nodiscard]] Message rounds() const {
        const TaskRounds now = now_.rounds(), before = before_.rounds();
        if (now.rounds == 0 || before.rounds == 0 || now.kind != before.kind) return {};
        const Message tasks = now.kind.empty() || now.tasks == now_.graph.taskCount()
                                  ? Message("the %1 tasks", {now.tasks})
                                  : Message("the %1 “%2” tasks", {now.tasks, now.kind});
        const double explained = (static_cast<double>(now.rounds) - static_cast<double>(before.rounds)) * before.seconds;
        if (std::abs(explained - delay_) < (1 - kMainShare) * std::abs(delay_))
            return Message("%1 take %2 %plural{round|rounds}2 instead of %3", {tasks, now.rounds, before.rounds});
        const bool areFewest = (now.rounds - 1) * now_.platform.totalCores() < now.tasks;
        if (now.rounds != before.rounds || !areFewest || std::abs(delay_) > before.seconds / 4) return {};
        return Message("%1 still take %2 %plural{round|rounds}2", {tasks, now.rounds});
    }

    // Empty unless only this run has given up a node.
    [[nodiscard]] Message lostNode() const {
        const auto lost = ranges::find_if(
            now_.cutOff, [&](const Record& down) { return ranges::count(before_.cutOff, down.subject, &Record::subject) == 0; });
        if (lost == now_.cutOff.end() || delay_ <= 0) return {};
        return Message("%1 is cut off, and counts as lost only at %2",
                       {now_.platform.node(lost->node()).name, formatDuration(lost->time.seconds())});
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

    // The part of the critical path, as `analyze` has them, that has moved most in the direction of the end.
    [[nodiscard]] Message largestPart() const {
        struct Part {
            Text pattern;
            double PathTimes::*time;
        };
        const Part part = std::ranges::max(
            std::array{Part{Text("work takes %1"), &PathTimes::work},
                       Part{Text("waiting for data takes %1"), &PathTimes::waitingForData},
                       Part{Text("waiting for a core takes %1"), &PathTimes::waitingForCore},
                       Part{Text("time outside the tasks takes %1"), &PathTimes::beforeRelease},
                       Part{Text("lost work and recovery take %1"), &PathTimes::failures}},
            {}, [&](const Part& each) { return (now_.path.total.*each.time - before_.path.total.*each.time) * delay_; });
        return Message("on the critical path, %1",
                       {Message(part.pattern, {insteadOf(now_.path.total.*part.time, before_.path.total.*part.time)})});
    }

    PathFacts now_, before_;
    double delay_;        // s by which the run ends after its baseline
    bool hasPlainTasks_;  // an attempt under a system also fetches and waits
};

}  // namespace

ChangeReason changeReasonOf(const Run& run, const Run& baseline, const std::string& metric) {
    for (const Run* each : {&run, &baseline})
        if (each->world != WorldKind::simulated || !each->complete() || each->detail != RecordDetail::full) return {};
    if (metric == "makespan") return PathComparison(run, baseline).reason();
    const Result<MeasureValue> now = RunMeasures(run).value(metric), before = RunMeasures(baseline).value(metric);
    return now && before && now->value != before->value ? reasonByCause(run, baseline, metric, now->value > before->value)
                                                        : ChangeReason();
}

}  // namespace loom
