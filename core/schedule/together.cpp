#include "core/schedule/together.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include "core/schedule/partial_schedule.h"

namespace loom {

namespace {

class Gatherer {
public:
    Gatherer(const View& view, std::span<const Placement> plan, DecisionLog* log)
        : schedule_(view, Fill::insertion,
                    {"the node planned, as soon as there is room; those that begin together when all have room", "EFT"}, nullptr),
          log_(log),
          graph_(view.estimate.graph()),
          rows_(graph_.taskCount()) {
        schedule_.tell(log_);
        std::vector<Placement> sorted(plan.begin(), plan.end());
        std::stable_sort(sorted.begin(), sorted.end(), [](const Placement& a, const Placement& b) { return a.start < b.start; });
        for (std::size_t i = sorted.size(); i-- > 0;) rows_[sorted[i].task.index()] = Row{sorted[i].node, i};
        std::map<std::string_view, std::size_t> groups;
        for (std::size_t t = 0; t < rows_.size(); ++t) {
            const std::string_view word = graph_.terms(TaskId(t)).together;
            rows_[t].point = word.empty() ? points_.size() : groups.try_emplace(word, points_.size()).first->second;
            if (rows_[t].point == points_.size()) points_.emplace_back();
            Point& point = points_[rows_[t].point];
            point.members.emplace_back(t);
            point.missing += graph_.predecessors(TaskId(t)).size();
            point.turn = std::max(point.turn, rows_[t].turn);
        }
    }

    void run(std::vector<Placement>& out) {
        std::set<std::pair<std::size_t, std::size_t>> ready;  // by turn
        for (std::size_t p = 0; p < points_.size(); ++p)
            if (points_[p].missing == 0) ready.emplace(points_[p].turn, p);
        while (!ready.empty() && !schedule_.cancelled()) {
            const Point& point = points_[ready.begin()->second];
            ready.erase(ready.begin());
            // A task that the plan left out has no turn: its group cannot begin.
            if (point.turn == kNoTurn || !place(point.members)) continue;
            for (const TaskId task : point.members)
                for (const TaskId child : graph_.successors(task)) {
                    const std::size_t next = rows_[child.index()].point;
                    if (--points_[next].missing == 0) ready.emplace(points_[next].turn, next);
                }
        }
        schedule_.emitAsPlaced(out);
    }

private:
    static constexpr std::size_t kNoTurn = ~std::size_t{0};
    struct Row {
        NodeId node;
        std::size_t turn = kNoTurn;  // position in the plan, by start
        std::size_t point = 0;
    };
    // A task, or those that begin together.
    struct Point {
        std::vector<TaskId> members{};
        std::size_t missing = 0;  // parents not placed, of all members
        std::size_t turn = 0;     // of the last member
    };

    bool place(std::vector<TaskId> members) {
        if (members.size() == 1) return placeOnOrElse(schedule_, members[0], rows_[members[0].index()].node, 0);
        // What is large finds room first.
        std::stable_sort(members.begin(), members.end(), [this](TaskId a, TaskId b) { return sizeOf(a) > sizeOf(b); });
        for (Time start = Time::zero(); !start.isNever() && !schedule_.cancelled(); start = changeAfter(members, start)) {
            for (const TaskId task : members) start = std::max(start, soonest(task, start));
            if (start.isNever()) return false;
            PartialSchedule trial = schedule_;
            trial.tell(nullptr);
            if (!placeAllAt(trial, members, start)) continue;
            return placeAllAt(schedule_, members, start);
        }
        return false;
    }
    [[nodiscard]] std::uint64_t sizeOf(TaskId task) const { return std::uint64_t{graph_.cores(task)} * graph_.terms(task).parts; }
    // The first moment from `start` on at which some node has room for the task alone.
    [[nodiscard]] Time soonest(TaskId task, Time start) const {
        Time first = Time::never();
        for (const NodeId node : schedule_.workers())
            first = std::min(first, schedule_.candidate(task, node, std::max(start, schedule_.dataReady(task, node))).start);
        return first;
    }
    bool placeAllAt(PartialSchedule& schedule, const std::vector<TaskId>& members, Time start) const {
        return std::all_of(members.begin(), members.end(), [&](TaskId task) { return placeAt(schedule, task, start); });
    }
    // On its own node if that has room then, else where it ends first.
    bool placeAt(PartialSchedule& schedule, TaskId task, Time start) const {
        const NodeId own = rows_[task.index()].node;
        Candidate best;
        for (const NodeId node : schedule.workers()) {
            const Candidate option = schedule.candidate(task, node, std::max(start, schedule.dataReady(task, node)));
            if (option.start != start || (best.node == own && best.node.valid())) continue;
            if (node == own || option.finish < best.finish) best = option;
        }
        if (best.finish.isNever()) return false;
        schedule.place(task, best, 0);
        return true;
    }
    // Something ends, or inputs arrive; never() when nothing does any more.
    [[nodiscard]] Time changeAfter(const std::vector<TaskId>& members, Time start) const {
        Time next = Time::never();
        const auto note = [&](Time time) { next = time > start ? std::min(next, time) : next; };
        for (std::size_t t = 0; t < rows_.size(); ++t) note(schedule_.finish(TaskId(t)));
        for (const TaskId task : members)
            for (const NodeId node : schedule_.workers()) note(schedule_.dataReady(task, node));
        return next;
    }

    PartialSchedule schedule_;
    DecisionLog* log_;
    const TaskGraph& graph_;
    std::vector<Row> rows_;  // by task
    std::vector<Point> points_;
};

}  // namespace

void beginTogether(const View& view, std::span<const Placement> plan, DecisionLog* log, std::vector<Placement>& out) {
    Gatherer(view, plan, log).run(out);
}

}  // namespace loom
