// HBMCT: Sakellariou, Zhao, HCW at IPDPS 2004. Tasks by decreasing rank_u are cut into groups of mutually independent tasks.
// In each group every task goes to the node where it would complete first; then, while the completion of the whole group
// drops, one task moves away from the node that completes last: each of its tasks is thought of on the node where it would
// complete soonest, and the move that leaves the group complete first is made. The part of the group on a node always runs
// by earliest start, anew after every change. O(g m) a move for a group of g tasks where nodes have one core.
#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/search_budget.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

// The part of a group on one node, in the order it runs: by when the inputs are there, then by index.
struct HbmctPart {
    std::vector<std::size_t> members;
    // On a node that runs one task after another: when it is idle before each member and after the last, and what the members from
    // each on make of the time x at which the first of them could start: max(x + length, least). So what a task more or less
    // means for the end is known without running through the part again. Empty on other nodes.
    std::vector<Time> idle;
    std::vector<Time> length, least;  // made when they are asked for
    bool isSummed = false;            // they are up to date
};

// The tasks of one group on their nodes, in thought.
class Group {
public:
    // `progress`, which may be null, goes on from `before` by as much as there are tasks.
    Group(const PartialSchedule& schedule, const std::vector<TaskId>& tasks, Progress* progress, std::uint64_t before) : schedule_(schedule), workers_(schedule.workers()) {
        for (const TaskId task : tasks) {
            Member member{task, {}, kNowhere};
            schedule.dataReady(task, member.ready);
            members_.push_back(std::move(member));
        }
        for (const NodeId node : workers_)
            for (const TaskId task : tasks) durations_.push_back(schedule.estimate().computeTime(task, node));
        parts_.resize(workers_.size());
        ends_.resize(workers_.size(), Time::zero());
        for (std::uint64_t i = 0; i < members_.size() && !schedule.cancelled(); ++i) {
            settle(i);
            // Where nodes have several cores every task is run through with all before it.
            if (progress != nullptr) progress->advanceTo(before + i * i / members_.size());
        }
    }

    // Moves tasks from the node that completes last while that makes the group complete sooner.
    void balance() {
        while (!schedule_.cancelled() && moveOne()) {
        }
    }
    // Every task with its node, the tasks of a node in the order they run.
    [[nodiscard]] std::vector<std::pair<TaskId, NodeId>> placed() const {
        std::vector<std::pair<TaskId, NodeId>> out;
        for (std::size_t w = 0; w < parts_.size(); ++w)
            for (const std::size_t i : parts_[w].members) out.emplace_back(members_[i].task, workers_[w]);
        return out;
    }

private:
    static constexpr std::size_t kNowhere = ~std::size_t{0};
    struct Member {
        TaskId task;
        std::vector<Time> ready;  // by worker
        std::size_t worker;
    };

    [[nodiscard]] Time duration(std::size_t member, std::size_t worker) const {
        return durations_[worker * members_.size() + member];
    }
    [[nodiscard]] bool isSerial(std::size_t worker) const {
        return !schedule_.isScarce() && schedule_.estimate().platform().lanes(workers_[worker]) == 1;
    }
    // When the node completes the members, `more` among them at its place and `less` left out; zero() without any. Stops when
    // that is not before `limit`.
    [[nodiscard]] Time runThrough(std::size_t worker, std::size_t more, std::size_t less, Time limit) const {
        SlotTimeline slots = schedule_.timeline(workers_[worker]);
        Time end = Time::zero();
        const auto run = [&](std::size_t member) {
            const Time lasts = duration(member, worker);
            const Needs needs = schedule_.needs(members_[member].task, workers_[worker]);
            const Time start = slots.earliest(members_[member].ready[worker], lasts, needs);
            slots.occupy(start, lasts, needs);
            end = std::max(end, start + lasts);
        };
        const std::vector<std::size_t>& members = parts_[worker].members;
        const std::size_t place = more == kNowhere ? kNowhere : placeOf(worker, more);
        for (std::size_t i = 0; i < members.size() && end < limit; ++i) {
            if (i == place) run(more);
            if (members[i] != less) run(members[i]);
        }
        if (place == members.size() && end < limit) run(more);
        return end;
    }
    // Where the member would stand in the node's part.
    [[nodiscard]] std::size_t placeOf(std::size_t worker, std::size_t member) const {
        const auto before = [&](std::size_t a, std::size_t b) {
            const Time x = members_[a].ready[worker];
            const Time y = members_[b].ready[worker];
            return x != y ? x < y : members_[a].task < members_[b].task;
        };
        const std::vector<std::size_t>& members = parts_[worker].members;
        return static_cast<std::size_t>(ranges::lower_bound(members, member, before) - members.begin());
    }
    // When the node would complete its part with one member more; not before `limit` if it would not be sooner.
    [[nodiscard]] Time endWith(std::size_t worker, std::size_t member, Time limit) {
        if (!isSerial(worker)) return runThrough(worker, member, kNowhere, limit);
        const HbmctPart& part = summed(worker);
        const std::size_t place = placeOf(worker, member);
        const Time idle = part.members.empty() ? idleAtFirst(worker) : part.idle[place];
        const Time end = std::max(idle, members_[member].ready[worker]) + duration(member, worker);
        return place == part.members.size() ? end : std::max(end + part.length[place], part.least[place]);
    }
    // The same without the member at `place`.
    [[nodiscard]] Time endWithout(std::size_t worker, std::size_t place, Time limit) {
        if (parts_[worker].members.size() == 1) return Time::zero();
        if (!isSerial(worker)) return runThrough(worker, kNowhere, parts_[worker].members[place], limit);
        const HbmctPart& part = summed(worker);
        if (place + 1 == part.members.size()) return part.idle[place];
        return std::max(part.idle[place] + part.length[place + 1], part.least[place + 1]);
    }
    [[nodiscard]] Time idleAtFirst(std::size_t worker) const {
        return schedule_.timeline(workers_[worker]).earliest(Time::zero(), Time::zero(), 1);
    }
    // The part has changed from `place` on.
    void renew(std::size_t worker, std::size_t place) {
        HbmctPart& part = parts_[worker];
        const std::size_t count = part.members.size();
        part.isSummed = false;
        if (!isSerial(worker) || count == 0) {
            ends_[worker] = runThrough(worker, kNowhere, kNowhere, Time::never());
            return;
        }
        part.idle.resize(count + 1);
        if (place == 0) part.idle[0] = idleAtFirst(worker);
        for (std::size_t i = place; i < count; ++i)
            part.idle[i + 1] = std::max(part.idle[i], members_[part.members[i]].ready[worker]) + duration(part.members[i], worker);
        ends_[worker] = part.idle[count];
    }
    const HbmctPart& summed(std::size_t worker) {
        HbmctPart& part = parts_[worker];
        if (std::exchange(part.isSummed, true)) return part;
        part.length.resize(part.members.size());
        part.least.resize(part.members.size());
        Time length;
        Time least;
        for (std::size_t i = part.members.size(); i-- > 0;) {
            length = part.length[i] = duration(part.members[i], worker) + length;
            least = part.least[i] = std::max(members_[part.members[i]].ready[worker] + length, least);
        }
        return part;
    }
    // The other node on which the task would complete first behind the part there; kNowhere if there is none.
    [[nodiscard]] std::size_t bestOther(std::size_t member) const {
        std::size_t best = kNowhere;
        Time soonest = Time::never();
        for (std::size_t w = 0; w < workers_.size(); ++w) {
            if (w == members_[member].worker) continue;
            const Time lasts = duration(member, w);
            if (lasts.isNever() || members_[member].ready[w].isNever()) continue;
            const Needs needs = schedule_.needs(members_[member].task, workers_[w]);
            const Time free = schedule_.timeline(workers_[w]).earliest(members_[member].ready[w], lasts, needs);
            const Time finish = std::max(free, ends_[w]) + lasts;
            if (finish >= soonest) continue;
            soonest = finish;
            best = w;
        }
        return best;
    }
    void put(std::size_t member, std::size_t worker) {
        const std::size_t place = placeOf(worker, member);
        std::vector<std::size_t>& members = parts_[worker].members;
        members.insert(members.begin() + static_cast<std::ptrdiff_t>(place), member);
        members_[member].worker = worker;
        renew(worker, place);
    }
    void settle(std::size_t member) {
        const std::size_t worker = schedule_.canPlace(members_[member].task) ? bestOther(member) : kNowhere;
        if (worker != kNowhere) put(member, worker);
    }
    bool moveOne() {
        const auto last = static_cast<std::size_t>(std::max_element(ends_.begin(), ends_.end()) - ends_.begin());
        if (ends_.empty() || ends_[last] == Time::zero()) return false;
        std::size_t mover = kNowhere;
        std::size_t target = kNowhere;
        Time best = ends_[last];
        const std::vector<std::size_t>& leaving = parts_[last].members;
        for (std::size_t i = 0; i < leaving.size(); ++i) {
            const std::size_t worker = bestOther(leaving[i]);
            if (worker == kNowhere) continue;
            Time end = Time::zero();
            for (std::size_t w = 0; w < ends_.size(); ++w)
                if (w != last && w != worker) end = std::max(end, ends_[w]);
            if (end < best) end = std::max(end, endWith(worker, leaving[i], best));
            if (end < best) end = std::max(end, endWithout(last, i, best));
            if (end >= best) continue;
            best = end;
            mover = i;
            target = worker;
        }
        if (mover == kNowhere) return false;
        const std::size_t member = leaving[mover];
        parts_[last].members.erase(leaving.begin() + static_cast<std::ptrdiff_t>(mover));
        renew(last, mover);
        put(member, target);
        return true;
    }

    const PartialSchedule& schedule_;
    const std::vector<NodeId>& workers_;
    std::vector<Member> members_;
    std::vector<Time> durations_;  // by worker, then by member
    std::vector<HbmctPart> parts_;  // by worker
    std::vector<Time> ends_;   // by worker; zero without a part
};

class Hbmct final : public StaticScheduler, public Watchable {
public:
    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        const Rationale reason{
            Message("independent tasks, grouped by rank_u, go where they finish first, then move off the node that ends last"),
            kEftScore};
        PartialSchedule schedule(view, Fill::append, reason, log);
        priorities_ = meanUpwardRanks(view.estimate, Averaging::pairs);
        std::vector<TaskId> group;
        std::uint64_t placed = 0;
        if (watch_.progress != nullptr) watch_.progress->begin(priorities_.size());
        std::vector<bool> inGroup(priorities_.size(), false);
        const auto close = [&] {
            placeGroup(schedule, group, placed);
            placed += group.size();
            for (const TaskId task : group) inGroup[task.index()] = false;
            group.clear();
        };
        for (const TaskId task : priorityOrder(schedule.graph(), priorities_)) {
            if (schedule.cancelled()) return;
            const TaskSpan parents = schedule.graph().predecessors(task);
            if (ranges::any_of(parents, [&](TaskId p) { return inGroup[p.index()]; })) close();
            group.push_back(task);
            inGroup[task.index()] = true;
        }
        close();
        schedule.emit(placements);
    }

private:
    void placeGroup(PartialSchedule& schedule, const std::vector<TaskId>& tasks, std::uint64_t before) const {
        Group group(schedule, tasks, watch_.progress, before);
        group.balance();
        for (const auto& [task, node] : group.placed())
            schedule.place(task, schedule.candidate(task, node, schedule.dataReady(task, node)), priorities_[task.index()]);
    }
};

}  // namespace

SchedulerPtr makeHbmct() { return std::make_unique<Hbmct>(); }

}  // namespace loom
