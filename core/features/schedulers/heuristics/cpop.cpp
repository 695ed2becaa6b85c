#include "core/features/schedulers/heuristics/critical_pin.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

// Topcuoglu, Hariri, Wu, IEEE TPDS 13(3), 2002.
class Cpop final : public StaticScheduler {
public:
    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        const Rationale reason{Message("in order of rank_u + rank_d, critical-path tasks go to that path's fastest node, others "
                                       "where they finish first"),
                               kEftScore};
        priorities_ = pathLengths(view.estimate);
        PartialSchedule schedule(view, Fill::insertion, reason, log);
        const CriticalPin pin = criticalPin(view.estimate, priorities_);
        const auto choose = [&](TaskId task, std::span<Candidate> options) {
            const Candidate* pinned = pin.option(task, options);
            return pinned != nullptr ? pinned : earliestFinish(options);
        };
        placeInOrder(schedule, priorityOrder(schedule.graph(), priorities_), priorities_, choose);
        schedule.emit(placements);
    }
};

}  // namespace

SchedulerPtr makeCpop() { return std::make_unique<Cpop>(); }

}  // namespace loom
