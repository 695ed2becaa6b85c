#include "sim/features/programs/host/process_work.h"

#include <utility>

#include "core/scenario/workload/shapes_in_use.h"

namespace loom {

ProcessWork::ProcessWork(const Population& population, Bookings& bookings)
    : population_(&population), bookings_(&bookings), rows_(takesCores(population) ? population.processes.size() : 0) {}

bool ProcessWork::ask(ProcessId process, Time work) {
    const std::uint32_t cores = population_->programOf(process).cores;
    if (cores == 0) return false;
    rows_[process.index()].work = work;
    bookings_->claim(process, population_->processes[process.index()].node, cores);
    return true;
}

void ProcessWork::beginGranted(Context& context) {
    for (Bookings::Claim& claim : bookings_->takeGranted()) {
        Row& row = rows_[claim.process.index()];
        row.taskSlots = std::move(claim.taskSlots);
        noteLanes(RecordKind::workBegin, claim.process.value, row.taskSlots, context);
        const LaneRun& first = row.taskSlots.front();
        context.request(Compute{ActivityId(claim.process.value), TaskId::none(), first.node, first.lane, 0,
                                laneCount(row.taskSlots), row.work});
    }
}

ProcessId ProcessWork::end(ActivityId activity, Context& context) {
    const Row& row = rows_[activity.index()];
    noteLanes(RecordKind::workEnd, activity.value, row.taskSlots, context);
    bookings_->giveClaimed(row.taskSlots);
    return ProcessId(activity.value);
}

}  // namespace loom
