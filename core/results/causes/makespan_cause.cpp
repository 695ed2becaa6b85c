// Why one run ends later than another. Each possible cause gets an estimate of the seconds that it explains: from the chain of
// attempts that leads to the end, or from the cluster's capacity that it takes, whichever is more.
#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/model/graph/job_cores.h"
#include "core/results/causes/schedule_facts.h"
#include "core/scenario/workload/greedy_schedule.h"

namespace loom {

namespace {

using Kind = GapCause::Kind;
using causes::NodeHistory;
using causes::ScheduleFacts;
using causes::Stretch;
using causes::Suspect;

class MakespanCauses {
public:
    MakespanCauses(const RunFacts& worse, const RunFacts& better) : worse_(worse), better_(better) {}

    // The order of the tasks explains what no other cause does, because a task's late start is also the effect of each of them.
    [[nodiscard]] GapCause find() const {
        constexpr double kLeastShare = 1.0 / 3;
        if (!(gap() > 0) || worse_.path.empty()) return {};
        if (2 * (worse_.slowdown.seconds - better_.slowdown.seconds) >= gap()) return causeInSlowdown(worse_);
        const Suspect main = std::ranges::max(
            std::array{failures(), idleNode(), longerTasks(false), suspectInLinks(worse_, better_), newDependency(), moreTasks()},
            {}, &Suspect::seconds);
        // Where the runs nearly tie, something else has made up for a cause that is far larger than their gap.
        if (200 * gap() < worse_.run.totals.lastCommit.seconds() && kLeastShare * main.seconds > gap()) return {};
        if (main.seconds >= kLeastShare * gap()) return unmasked(main.cause);
        if (const Suspect last = longerTasks(true); last.seconds >= kLeastShare * gap()) return unmasked(last.cause);
        for (const GapCause& cause :
             {causeInCores(worse_, better_), unusedNode(), causeInOrder(worse_, better_), causeInLateData(worse_, better_)})
            if (cause.kind != Kind::none) return cause;
        return main.seconds > 0 ? main.cause : GapCause();
    }

private:
    [[nodiscard]] double gap() const { return (worse_.run.totals.lastCommit - better_.run.totals.lastCommit).seconds(); }
    [[nodiscard]] const std::string& nameOf(NodeId node) const { return worse_.platform.node(node).name; }

    [[nodiscard]] const ScheduledTask* otherRunOf(TaskId task) const { return worse_.runIn(better_, task); }
    [[nodiscard]] double excessOf(TaskId task) const {
        const ScheduledTask* other = otherRunOf(task);
        return other != nullptr ? worse_.secondsOf(task) - (other->finish - other->start).seconds() : 0;
    }

    // A task may take longer mostly because of a pause or a slow-down, which another task has met in the better run.
    [[nodiscard]] GapCause unmasked(const GapCause& cause) const {
        const bool isSlowed = (cause.kind == Kind::slowNode || cause.kind == Kind::longerTasks) &&
                              cause.task == worse_.slowdown.task && 2 * worse_.slowdown.ofWorst >= excessOf(cause.task) &&
                              !better_.slowdown.tasks.contains(worse_.counterpart(cause.task));
        return isSlowed ? causeInSlowdown(worse_) : cause;
    }

    // The s that the chain's tasks within the stretch lose, as they do not run on this node.
    [[nodiscard]] double excessAwayFrom(NodeId node, const Stretch& within) const {
        double sum = 0;
        for (const ChainStep& step : worse_.chain)
            if (const ScheduledTask* other = otherRunOf(step.task); other != nullptr && other->node == worse_.counterpart(node) &&
                                                                    step.node != node && step.begin >= within.begin &&
                                                                    step.end <= within.end)
                sum += std::max(0.0, excessOf(step.task));
        return sum;
    }

    [[nodiscard]] Suspect failures() const {
        Suspect down;
        double allDown = 0;
        for (std::size_t n = 0; n < worse_.nodes.size(); ++n) {
            const NodeId node(n), other = worse_.counterpart(node);
            const NodeHistory& own = worse_.nodes[n];
            // An outage that both runs have lasts longer in the longer one.
            const bool isShared =
                other.valid() && !own.outages.empty() &&
                overlapOf(own.outages, {Time::zero(), better_.run.totals.lastCommit}) ==
                    overlapOf(better_.nodes[other.index()].outages, {Time::zero(), better_.run.totals.lastCommit});
            if (isShared || own.outages.empty()) continue;
            // The cores of a node are missed only while tasks wait, and its speed only by the tasks that it would have run.
            double missed = 0, slowed = 0;
            for (const Stretch& outage : own.outages) {
                missed += overlapOf(worse_.queued, outage) * worse_.platform.node(node).cores;
                slowed += excessAwayFrom(node, outage);
            }
            const double seconds = std::max(
                slowed,
                worse_.shareOf(node, std::min(missed, own.down - (other.valid() ? better_.nodes[other.index()].down : 0))));
            allDown += seconds;
            if (seconds <= down.seconds) continue;
            const Stretch longest = std::ranges::max(own.outages, {}, &Stretch::seconds);
            down = {seconds,
                    {Kind::downNode,
                     Message("%1 is down for %2, so its work waits or moves to other nodes",
                             {nameOf(node), formatDuration(own.down / worse_.platform.node(node).cores)}),
                     node, longest.begin, longest.end}};
        }
        const double lost = std::max((worse_.split[PathPart::wasted] - better_.split[PathPart::wasted]).seconds(),
                                     (worse_.lostWork - better_.lostWork) / worse_.platform.totalCores());
        const double recovery = (worse_.split[PathPart::recovering] - better_.split[PathPart::recovering]).seconds();
        // A repeated task may also wait for a core, which the chain through cores counts as the work of others.
        const double onPath = (pathSplitOf(worse_.path).lost() - pathSplitOf(better_.path).lost()).seconds();
        // The wait for a repetition has cost nothing if each repeated task still ends no later than in the better run.
        const bool isInTime = !worse_.repeated.empty() && ranges::all_of(worse_.repeated, [&](TaskId task) {
            return otherRunOf(task) != nullptr && worse_.tasks[task.index()].finish <= otherRunOf(task)->finish;
        });
        const double all = isInTime ? (worse_.lostWork - better_.lostWork) / worse_.platform.totalCores() + std::max(0.0, allDown)
                                    : std::max(onPath, std::max(0.0, lost) + std::max({0.0, allDown, recovery}));
        if (worse_.lost.empty() || (down.seconds > 0 && std::max(allDown, recovery) > lost))
            return {down.seconds > 0 ? all : 0, down.cause};
        const Bar longest = std::ranges::max(worse_.lost, {}, [](const Bar& bar) { return bar.end - bar.begin; });
        const Message tasks = worse_.tasksPhrase(longest.task, worse_.repeated.size());
        const std::vector<Stretch>& outages = worse_.nodes[longest.node.index()].outages;
        const auto outage = ranges::upper_bound(outages, longest.begin, {}, &Stretch::end);
        const bool isOneCrash = outage != outages.end() && ranges::all_of(worse_.lost, [&](const Bar& bar) {
                                    return bar.node == longest.node && bar.begin <= outage->begin;
                                });
        // Where both runs repeat the task, they differ in how soon they do.
        if (const ScheduledTask* other = otherRunOf(longest.task), &own = worse_.tasks[longest.task.index()];
            isOneCrash && other != nullptr && other->start < own.start &&
            (lost <= 0 || 2 * (own.start - other->start).seconds() >= gap()) &&
            better_.repeated.contains(worse_.counterpart(longest.task)))
            return {all,
                    {Kind::lostWork,
                     Message("after %2 fails, %1 starts again at %3", {worse_.nameOf(longest.task), nameOf(longest.node),
                                                                       insteadOf(own.start.seconds(), other->start.seconds())}),
                     own.node, longest.end, own.start, longest.task}};
        const Message clause =
            isOneCrash ? Message("%1 %plural{runs|run}2 again, because %3 fails at %4",
                                 {tasks, worse_.repeated.size(), nameOf(longest.node), formatDuration(outage->begin.seconds())})
                       : Message("%1 %plural{loses|lose}2 work and %plural{runs|run}2 again", {tasks, worse_.repeated.size()});
        return {all, {Kind::lostWork, clause, longest.node, longest.begin, longest.end, longest.task}};
    }

    // The s that the path's tasks wait within an idle stretch of a node, as far as they would end sooner there and do so in the
    // better run.
    [[nodiscard]] double needlessWaitIn(NodeId node, const Stretch& idle) const {
        double sum = 0;
        for (auto wait = ranges::upper_bound(worse_.waits, idle.begin, {}, &Stretch::end);
             wait != worse_.waits.end() && wait->begin < idle.end; ++wait) {
            const ScheduledTask &own = worse_.tasks[wait->task.index()], *other = otherRunOf(wait->task);
            if (other == nullptr) continue;
            const Time begin = std::max({wait->begin, idle.begin, worse_.earliestInputsAt(node, wait->task)});
            const double there =
                worse_.secondsOf(wait->task) * worse_.platform.node(own.node).speed / worse_.platform.node(node).speed;
            sum += std::max(0.0, std::min({(std::min(wait->end, idle.end) - begin).seconds(),
                                           (own.finish - begin).seconds() - there, (own.finish - other->finish).seconds(),
                                           worse_.waitOf(wait->task) - better_.waitOf(worse_.counterpart(wait->task))}));
        }
        return sum;
    }

    // A node that the better run leaves idle too may be too slow or too far away, so only work that it does there counts.
    [[nodiscard]] Suspect idleNode() const {
        Suspect best;
        double movedWork = 0, longestWait = 0;
        Stretch idle;
        for (std::size_t n = 0; n < worse_.nodes.size(); ++n) {
            const NodeId node(n), other = worse_.counterpart(node);
            if (!worse_.platform.computes(node)) continue;
            const double moved =
                other.valid() ? (better_.nodes[other.index()].busy - worse_.nodes[n].busy) / worse_.platform.node(node).cores : 0;
            if (!(moved > 0) || worse_.nodes[n].idle.empty()) continue;
            const auto waitIn = [&](const Stretch& stretch) { return needlessWaitIn(node, stretch); };
            const Stretch own = std::ranges::max(worse_.nodes[n].idle, {}, waitIn);
            const double wait = waitIn(own);
            if (wait > 0) movedWork += moved;
            longestWait = std::max(longestWait, wait);
            if (std::min(wait, moved) <= best.seconds) continue;
            best = {std::min(wait, moved), {Kind::idleNode, {}, node}};
            idle = own;
        }
        if (best.seconds == 0) return best;
        const NodeId node = best.cause.node;
        best.seconds = std::min(longestWait, movedWork);
        // A node that idles for much of the run also explains why its tasks are slower elsewhere.
        if (3 * idle.seconds() > worse_.run.totals.lastCommit.seconds()) best.seconds += excessAwayFrom(node, idle);
        best.cause = causeInIdleness(node, idle);
        return best;
    }

    // No order helps much where the last node's own work outlasts the better run. That run has then given work to a node which
    // idles here while tasks wait, though these need not be on the critical path.
    [[nodiscard]] GapCause unusedNode() const {
        const NodeId last = worse_.chain.back().node;
        const double work = worse_.busyTimeOf(last);
        if (3 * (work - better_.run.totals.lastCommit.seconds()) < gap()) return {};
        double longest = gap() / 3;
        std::optional<std::pair<NodeId, Stretch>> found;
        for (std::size_t n = 0; n < worse_.nodes.size(); ++n) {
            const NodeId node(n), other = worse_.counterpart(node);
            if (!other.valid() || !worse_.platform.computes(node)) continue;
            const double moved = (better_.nodes[other.index()].busy - worse_.nodes[n].busy) / worse_.platform.node(node).cores;
            for (const Stretch& idle : worse_.nodes[n].idle)
                if (const double seconds = std::min(moved, overlapOf(worse_.queued, idle)); seconds > longest)
                    std::tie(longest, found) = std::pair(seconds, std::pair(node, idle));
        }
        if (!found) return {};
        const auto& [node, idle] = *found;
        if (2 * overlapOf(worse_.queued, idle) >= idle.seconds()) return causeInIdleness(node, idle);
        return causeInShares(worse_, better_, last, node, idle);
    }

    [[nodiscard]] GapCause causeInIdleness(NodeId node, const Stretch& idle) const {
        double fastest = 0, slowest = HUGE_VAL;
        for (std::size_t n = 0; n < worse_.nodes.size(); ++n) {
            if (!worse_.platform.computes(NodeId(n))) continue;
            fastest = std::max(fastest, worse_.platform.node(NodeId(n)).speed);
            slowest = std::min(slowest, worse_.platform.node(NodeId(n)).speed);
        }
        const bool isFastest = worse_.platform.node(node).speed == fastest && fastest > slowest;
        const double queued = overlapOf(worse_.queued, idle);
        const Message clause =
            idle.followsRepair || queued > 0.95 * idle.seconds()
                ? Message("%select{|the fast node }2%1 stays idle for %3%select{, although tasks wait| after its repair}4",
                          {nameOf(node), isFastest, formatDuration(idle.seconds()), idle.followsRepair})
                : Message("tasks wait %3 for a core, while %select{|the fast node }2%1 stays idle",
                          {nameOf(node), isFastest, formatDuration(queued)});
        const auto firstWait = ranges::upper_bound(worse_.queued, idle.begin, {}, &Stretch::end);
        const bool marksAll = idle.followsRepair || queued > 0.95 * idle.seconds() || queued == 0;
        return {Kind::idleNode, clause, node, marksAll ? idle.begin : std::max(idle.begin, firstWait->begin), idle.end};
    }

    // Using a slow node costs no capacity, so only the time beyond what its speed explains counts for that.
    // `ofEnd` takes the end of the chain that loses most, whatever the tasks before it have gained.
    [[nodiscard]] Suspect longerTasks(bool ofEnd) const {
        std::vector<TaskId> onChain, slowed;
        double ofChain = 0, ofCapacity = 0;
        std::pair<double, std::size_t> end;  // its excess, and how many of `onChain` it has
        std::vector<bool> isOnPath(worse_.tasks.size());
        for (const ChainStep& step : worse_.path) isOnPath[step.task.index()] = true;
        // A node that works no more than in the better run has only exchanged tasks, which delays just those that others need.
        // On other nodes, the last tasks that make up the gap count; other nodes have made up for the earlier ones.
        // Nor does a task count if an equal one takes as long on the better run's chain, and ends no sooner.
        const auto hasTwin = [&](const ChainStep& step) {
            const auto twin = ranges::lower_bound(better_.chain, step.end, {}, &ChainStep::end);
            return twin != better_.chain.end() && twin->end - twin->begin >= step.end - step.begin &&
                   better_.graph.work(twin->task) == worse_.graph.work(step.task);
        };
        const auto counts = [&](const ChainStep& step) {
            const NodeId other = worse_.counterpart(step.node);
            return step.end == worse_.tasks[step.task.index()].finish && !hasTwin(step) &&
                   (isOnPath[step.task.index()] || !other.valid() ||
                    (ofChain < gap() && worse_.nodes[step.node.index()].busy > better_.nodes[other.index()].busy));
        };
        for (auto step = worse_.chain.rbegin(); step != worse_.chain.rend(); ++step)
            if (const double excess = counts(*step) ? excessOf(step->task) : 0; std::abs(excess) > 1e-6) {
                ofChain += excess;
                if (excess > 0) onChain.push_back(step->task);
                if (ofChain > end.first) end = {ofChain, onChain.size()};
            }
        if (ofEnd) onChain.resize(end.second);
        if (ofEnd) return onChain.empty() ? Suspect() : Suspect{end.first, causeInTasks(onChain)};
        for (std::size_t i = 0; i < worse_.tasks.size(); ++i) {
            const TaskId task(i);
            const ScheduledTask* other = otherRunOf(task);
            if (other == nullptr || !worse_.graph.runtimes(task).empty() || !worse_.graph.accelerator(task).empty()) continue;
            const NodeId node = worse_.tasks[i].node, same = worse_.counterpart(node);
            const double speed = same.valid() ? better_.platform.node(same).speed : worse_.platform.node(node).speed;
            const double excess = worse_.secondsOf(task) -
                                  (other->finish - other->start).seconds() * better_.platform.node(other->node).speed / speed;
            ofCapacity += worse_.shareOf(node, excess * exactJobCores(worse_.graph, task));
            if (excess > 1e-6 && excessOf(task) > 0) slowed.push_back(task);
        }
        const std::vector<TaskId>& tasks = ofChain >= ofCapacity ? onChain : slowed;
        return tasks.empty() ? Suspect() : Suspect{std::max(ofChain, ofCapacity), causeInTasks(tasks)};
    }

    // Names the one task or the one node that has most of the excess, if there is one.
    [[nodiscard]] GapCause causeInTasks(std::vector<TaskId> tasks) const {
        constexpr double kMainShare = 0.6;
        std::map<NodeId, double> byNode;
        double all = 0;
        for (const TaskId task : tasks) {
            byNode[worse_.tasks[task.index()].node] += excessOf(task);
            all += excessOf(task);
        }
        const auto [node, ofNode] = *std::ranges::max_element(byNode, {}, [](const auto& each) { return each.second; });
        const bool isOneNode = ofNode >= kMainShare * all;
        if (isOneNode) ranges::erase_if(tasks, [&, main = node](TaskId task) { return worse_.tasks[task.index()].node != main; });
        const TaskId worst = std::ranges::max(tasks, {}, [&](TaskId task) { return excessOf(task); });
        if (excessOf(worst) >= kMainShare * all) tasks = {worst};
        double seconds = 0, excess = 0;
        for (const TaskId task : tasks)
            std::tie(seconds, excess) = std::pair(seconds + worse_.secondsOf(task), excess + excessOf(task));
        const ScheduledTask& own = worse_.tasks[worst.index()];
        const NodeId there = otherRunOf(worst)->node;
        const bool isOtherNode =
            there != worse_.counterpart(own.node) || better_.platform.node(there).speed > worse_.platform.node(own.node).speed;
        const bool hasOtherSize =
            worse_.graph.terms(worst).isMoldable() && better_.platform.node(there).speed <= worse_.platform.node(own.node).speed;
        if (hasOtherSize && tasks.size() == 1)
            return {
                Kind::longerTasks,
                Message("%1 gets fewer parts, taking %2", {worse_.tasksPhrase(worst, 1), insteadOf(seconds, seconds - excess)}),
                own.node,
                own.start,
                own.finish,
                worst};
        const bool isElsewhere = isOtherNode && !otherRunOf(worst)->isKilled && !hasOtherSize &&
                                 worse_.graph.work(worst) == better_.graph.work(worse_.counterpart(worst));
        return {isElsewhere ? Kind::slowNode : Kind::longerTasks,
                Message(isElsewhere && tasks.size() == 1 ? Text("%1 runs on the slower node %3, taking %4")
                        : isElsewhere                    ? Text("%1 take %4 on %select{slower nodes|the slower %3}5")
                                                         : Text("%1%select{| on %3}5 %plural{takes|take}2 %4"),
                        {worse_.tasksPhrase(worst, tasks.size()), tasks.size(), nameOf(own.node),
                         insteadOf(seconds, seconds - excess), isOneNode}),
                own.node,
                own.start,
                own.finish,
                worst};
    }

    [[nodiscard]] Suspect newDependency() const {
        Suspect best;
        for (std::size_t i = 1; i < worse_.path.size() && &worse_.graph != &better_.graph; ++i) {
            const ChainStep &before = worse_.path[i - 1], &step = worse_.path[i];
            const ScheduledTask* other = otherRunOf(step.task);
            if (other == nullptr || otherRunOf(before.task) == nullptr || step.cause != ChainCause::input ||
                ranges::count(better_.graph.predecessors(worse_.counterpart(step.task)), worse_.counterpart(before.task)) > 0)
                continue;
            if (const double delay = (before.end - std::min(before.end, other->start)).seconds(); delay > best.seconds)
                best = {delay,
                        {Kind::serial,
                         Message("%2 %select{depends on|gets its slot in a pool from}3 %1, so they run one after the other",
                                 {worse_.nameOf(before.task), worse_.nameOf(step.task), hasPools(worse_.run.scenario->report)}),
                         before.node, before.begin, before.end, step.task}};
        }
        return best;
    }

    [[nodiscard]] Suspect moreTasks() const {
        if (worse_.tasks.size() <= better_.tasks.size()) return {};
        double ofChain = 0, ofCapacity = 0;
        const auto newWork = [&](const ChainStep& step) {
            return worse_.counterpart(step.task).valid() ? 0 : step.useful.seconds();
        };
        for (const ChainStep& step : worse_.chain) ofChain += newWork(step);
        for (std::size_t i = 0; i < worse_.tasks.size(); ++i)
            if (const TaskId task(i); !worse_.counterpart(task).valid() && worse_.tasks[i].node.valid())
                ofCapacity += worse_.shareOf(worse_.tasks[i].node, worse_.secondsOf(task) * exactJobCores(worse_.graph, task));
        if (const ChainStep& longest = *std::ranges::max_element(worse_.chain, {}, newWork);
            2 * newWork(longest) > std::max(ofChain, ofCapacity))
            return {std::max(ofChain, ofCapacity),
                    {Kind::moreTasks,
                     Message("the further task %1 takes %2", {worse_.nameOf(longest.task), formatDuration(newWork(longest))}),
                     longest.node, longest.begin, longest.end, longest.task}};
        return {std::max(ofChain, ofCapacity),
                {Kind::moreTasks, Message("there are %1 tasks instead of %2", {worse_.tasks.size(), better_.tasks.size()})}};
    }

    ScheduleFacts worse_, better_;
};

}  // namespace

GapCause causeOfMakespan(const RunFacts& worse, const RunFacts& better) { return MakespanCauses(worse, better).find(); }

}  // namespace loom
