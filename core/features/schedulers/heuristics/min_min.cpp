#include "core/features/schedulers/heuristics/ready_count.h"
#include "core/features/schedulers/heuristics/ready_pool.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

// Min-min and max-min: Ibarra, Kim 1977; Maheswaran et al., JPDC 59(2), 1999. For graphs the ready set is refreshed after
// every task, or emptied before newly ready tasks join.
class PairScheduler final : public StaticScheduler {
public:
    PairScheduler(PairRule rule, ReadySet ready) : rule_(rule), ready_(ready) {}

    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        const bool small = rule_ == PairRule::minMin;
        const Rationale reason{small ? Message("the ready task and node with the earliest finish time (EFT) are paired")
                                     : Message("the ready task whose earliest finish time (EFT) is latest goes to its best node"),
                               kEftScore};
        PartialSchedule schedule(view, Fill::append, reason, log);
        ReadyPool pool(schedule, small ? ReadyPool::Pick::smallest : ReadyPool::Pick::largest);
        std::vector<TaskId> next;  // ready, but not yet in the pool
        const auto add = [&](TaskId task) { next.push_back(task); };
        ReadyCount count(schedule.graph(), add);
        std::size_t inPool = 0;
        while ((inPool > 0 || !next.empty()) && !schedule.cancelled()) {
            if (inPool == 0 || ready_ == ReadySet::refresh) {
                for (const TaskId task : next) inPool += pool.add(task) ? 1 : 0;
                next.clear();
            }
            const std::optional<ReadyPool::Choice> choice = pool.take();
            if (!choice) continue;
            --inPool;
            schedule.place(choice->task, choice->best, choice->best.finish.seconds());
            schedule.eachTaken([&](NodeId node) { pool.nodeTaken(node); });
            count.placed(choice->task, add);
        }
        schedule.emit(placements);
    }

private:
    PairRule rule_;
    ReadySet ready_;
};

}  // namespace

SchedulerPtr makePairScheduler(PairRule rule, ReadySet ready) { return std::make_unique<PairScheduler>(rule, ready); }

}  // namespace loom
