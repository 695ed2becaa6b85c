// Conservative backfilling (Mu'alem, Feitelson, IEEE TPDS 12(6), 2001): every job is given the earliest hole when it arrives.
// When one ends, all are rescheduled in queue order, which delays none of them.
#include <algorithm>
#include <unordered_map>

#include "core/features/jobs/schedule/batch_scheduler.h"
#include "core/features/jobs/schedule/node_profiles.h"
#include "core/schedule/capacity_profile.h"
#include "core/schedule/part_capacity.h"

namespace loom {

namespace {

class Conservative final : public BatchScheduler {
public:
    using BatchScheduler::BatchScheduler;

    [[nodiscard]] Time wakeAt() const override { return wakeAt_; }

private:
    // Reserves cores from `start` to `end`, on particular nodes if the policy reserves machines.
    struct Reservation {
        Time start = {}, end = {};
        std::uint32_t cores = 0;
        TaskPlacement placed = {};
        NodeProfiles::Allocation allocation = {};  // of `placed`
    };

    // Partitions need reservations per node, because a total core count says nothing about them.
    [[nodiscard]] bool byMachines() const { return options().backfill == Backfill::conservativeMachines || partitions().any(); }

    void serve() override {
        if (queue().empty()) {
            wakeAt_ = Time::never();
            return;
        }
        if (hasUnexpectedChange() || outdated_ || wakeAt_ < view().now) rebuild();
        all_.forgetBefore(view().now);
        nodes_.forgetBefore(view().now);
        if (loose_) compress();
        reserveForNew();
        // At the reservation limit, later jobs move up as others start, and may start at once.
        while (startDue() && std::exchange(full_, false)) {
            if (outdated_) rebuild();
            reserveForNew();
        }
    }

    void ended(const RunningJob& ran) override {
        if (!hasUnexpectedChange() && !outdated_ && ran.end > view().now)
            vacate({view().now, ran.end, ran.cores, {}, allocationOf(ran.placed)});
        loose_ = loose_ || ran.end > view().now || moved_;
    }

    void dropped(TaskId task) override { outdated_ = reservations_.erase(task.value) > 0 || outdated_; }

    [[nodiscard]] NodeProfiles::Allocation allocationOf(const TaskPlacement& placed) const {
        NodeProfiles::Allocation allocation;
        if (!byMachines()) return allocation;
        auto coresOn =
            alike().memoised(placed.task, [&](NodeId node) { return coresOfPart(view().estimate, placed.task, node); });
        for (const NodeParts& each : placed.nodes)
            nodes_.add(allocation, each.node, std::uint64_t{each.parts} * coresOn(each.node));
        return allocation;
    }
    void occupy(const Reservation& block) {
        all_.occupy(block.start, block.end, block.cores);
        nodes_.occupy(block.start, block.end, block.allocation);
    }
    void vacate(const Reservation& block) {
        all_.vacate(block.start, block.end, block.cores);
        nodes_.vacate(block.start, block.end, block.allocation);
    }

    // Called after anything that the profiles did not foresee. Makes all reservations again in order of time.
    void rebuild() {
        const Platform& platform = view().estimate.platform();
        std::vector<std::uint64_t> cores(platform.nodeCount()), used(cores.size());
        for (const auto& [key, each] : running())
            for (const NodeParts& where : each.placed.nodes)
                used[where.node.index()] +=
                    std::uint64_t{where.parts} * coresOfPart(view().estimate, each.placed.task, where.node);
        std::uint64_t total = 0;
        for (std::size_t n = 0; n < cores.size(); ++n) {
            // With a delayed view, the scheduler may have placed more cores than the node has.
            total += cores[n] = std::max<std::uint64_t>(view().nodes[n].up ? platform.lanes(NodeId(n)) : 0, used[n]);
        }
        all_ = CapacityProfile(total);
        if (byMachines()) nodes_ = NodeProfiles(cores);
        // Taking all cores for good, and giving them back in order of time, changes one step for each job.
        for (const auto& [key, each] : running()) occupy({view().now, Time::never(), each.cores, {}, allocationOf(each.placed)});
        for (const auto& [key, each] : running())
            if (!each.end.isNever()) vacate({each.end, Time::never(), each.cores, {}, allocationOf(each.placed)});
        std::vector<std::pair<Time, TaskId>> byTime;
        queue().scan([&](const QueuedJob& each) {
            if (const auto found = reservations_.find(each.task.value); found != reservations_.end())
                byTime.emplace_back(found->second.start, each.task);
            return byTime.size() < reservations_.size();
        });
        std::ranges::stable_sort(byTime, {}, &std::pair<Time, TaskId>::first);
        reservations_.clear();
        for (const auto& [start, task] : byTime) reserve(job(task));
        outdated_ = false;
        loose_ = true;
    }

    // Sets found_ to the lowest-numbered nodes with room from `start` for the whole estimate. Returns the cores that the job
    // takes there, or 0 if too few nodes have room.
    std::uint32_t findNodes(const QueuedJob& waiting, Time start) {
        const TaskId task = waiting.task;
        if (!nodes_.search(start, start + waiting.estimate, waiting.width, partitions().maskOf(task))) return 0;
        const Estimator& estimate = view().estimate;
        const TaskTerms& terms = estimate.graph().terms(task);
        auto limitsOn = alike().memoised(
            task, [&](NodeId node) { return std::pair(coresOfPart(estimate, task, node), partsOnIdle(estimate, task, node)); });
        std::uint32_t missing = terms.parts, cores = 0;
        found_.clear();
        nodes_.forEachFree([&](NodeId node, std::uint64_t free) {
            const auto [part, most] = limitsOn(node);
            const auto fitting = static_cast<std::uint32_t>(part > 1 ? free / part : free);
            const std::uint32_t parts = terms.partsTaken(std::min(std::min(missing, most), fitting));
            if (parts > 0) found_.emplace_back() = {node, parts};
            cores += parts * part;
            return (missing -= parts) > 0;
        });
        return missing == 0 ? cores : 0;
    }

    // Moves a reservation that occupies nothing to the earliest hole, or to never() where there is none. Returns whether its time
    // or its nodes have changed.
    bool moveToHole(const QueuedJob& waiting, Reservation& hole) {
        const Time before = std::exchange(hole.start, view().now);
        while (!(hole.start = all_.earliest(hole.start, waiting.estimate, waiting.width)).isNever() && byMachines()) {
            hole.cores = findNodes(waiting, hole.start);
            if (hole.cores > 0) break;
            hole.start = nodes_.nextStart();
        }
        hole.end = hole.start + waiting.estimate;
        if (hole.start.isNever() || found_ == hole.placed.nodes) return hole.start != before;
        hole.placed.nodes = found_;
        hole.allocation = allocationOf(hole.placed);
        return true;
    }

    void reserve(const QueuedJob& waiting) {
        if (isAtLimit(waiting) || waiting.width > all_.capacity() || !couldRun(waiting.task)) return;
        Reservation hole{{}, {}, waiting.width, {waiting.task, {}}};
        moveToHole(waiting, hole);
        if (hole.end.isNever()) return;
        occupy(hole);
        reservations_.emplace(waiting.task.value, std::move(hole));
    }

    // Calls act(job, its reservation) in the order of the queue.
    template <class Act>
    void forEachReserved(Act act) {
        std::size_t left = reservations_.size();
        queue().scan([&](const QueuedJob& each) {
            if (const auto found = reservations_.find(each.task.value); found != reservations_.end()) {
                --left;
                act(each, found->second);
            }
            return left > 0;
        });
    }

    void compress() {
        loose_ = moved_ = false;
        forEachReserved([&](const QueuedJob& each, Reservation& reservation) {
            vacate(reservation);
            moved_ = moveToHole(each, reservation) || moved_;
            occupy(reservation);
        });
    }

    void reserveForNew() {
        queue().scan([&](const QueuedJob& each) {
            full_ = reservations_.size() >= options().depth;
            if (!full_ && waits(each.task) && !reservations_.contains(each.task.value)) reserve(each);
            return !full_;
        });
    }

    // Places the job on its reserved machines, or on any if those lack a resource that the profiles do not count.
    [[nodiscard]] JobPlacement placementFor(const Reservation& due) const {
        const TaskId task = due.placed.task;
        if (!byMachines() || isInGang(task)) return findPlacement(task);
        JobPlacement placed = findPlacementOn(due.placed);
        return placed.empty() ? findPlacement(task) : placed;
    }

    // Returns whether any job has started.
    bool startDue() {
        wakeAt_ = Time::never();
        std::vector<TaskId> started;
        bool blocked = false;
        forEachReserved([&](const QueuedJob& each, const Reservation& reservation) {
            if (reservation.start > view().now) {
                wakeAt_ = std::min(wakeAt_, reservation.start);
            } else if (JobPlacement placed = waits(each.task) && !isAtLimit(each) ? placementFor(reservation) : JobPlacement();
                       placed.empty()) {
                blocked = true;
            } else {
                const bool asReserved = byMachines() ? placed.front().nodes == reservation.placed.nodes
                                                     : !view().estimate.graph().terms(each.task).wholeNodes;
                outdated_ = outdated_ || !asReserved || isInGang(each.task);
                for (const TaskPlacement& member : placed) started.push_back(member.task);
                start(std::move(placed), Text("the job starts at its reservation, in the first gap that delays no earlier job"));
            }
        });
        for (const TaskId task : started) reservations_.erase(task.value);
        // A job that is due and cannot start waits for something to end. Waking before that would only push all reservations on.
        if (blocked) wakeAt_ = Time::never();
        outdated_ = outdated_ || blocked;
        return !started.empty();
    }

    Hold holdOf(const QueuedJob& waiting) override {
        const auto found = reservations_.find(waiting.task.value);
        if (found == reservations_.end())
            return {.kind = Hold::Kind::unplanned, .cores = static_cast<std::uint32_t>(options().depth)};
        const Reservation& reservation = found->second;
        Hold hold{.kind = Hold::Kind::noRoom, .cores = widthOf(waiting.task), .free = freeCoresFor(waiting.task)};
        if (reservation.start <= view().now) return hold;
        hold.kind = Hold::Kind::reserved;
        hold.until = reservation.start;
        for (const NodeParts& each : reservation.placed.nodes) hold.nodes.push_back(each.node);
        return hold;
    }

    CapacityProfile all_{0};
    NodeProfiles nodes_;  // empty unless machines are reserved
    std::vector<NodeParts> found_;
    std::unordered_map<std::uint32_t, Reservation> reservations_;  // by task
    bool full_ = false;                                            // some jobs lack a reservation only because of the depth limit
    bool outdated_ = true;  // the profiles no longer match the running jobs and reservations
    bool loose_ = false;    // some reservation may be able to move earlier
    bool moved_ = false;    // a reservation moved in the last pass, so others may move in the next
    Time wakeAt_ = Time::never();
};

}  // namespace

SchedulerPtr makeConservative(const BatchOptions& options) { return std::make_unique<Conservative>(options); }

}  // namespace loom
