// Work without a task: processes compute on cores of their node, which tasks cannot have meanwhile.
#pragma once

#include <cstdint>
#include <vector>

#include "core/model/process/program.h"
#include "sim/logic/booking/bookings.h"
#include "sim/loop/logic.h"

namespace loom {

// The work of a process is the activity of the same number. The population and the bookings must outlive it.
class ProcessWork {
public:
    ProcessWork(const Population& population, Bookings& bookings);

    // How many numbers of activities it uses, from 0.
    [[nodiscard]] std::uint32_t activities() const { return static_cast<std::uint32_t>(rows_.size()); }
    // The process works for `work` once it has its cores. Returns false if it takes no cores.
    bool ask(ProcessId process, Time work);
    void beginGranted(Context& context);
    // The work is through or has failed. Returns whose it was.
    ProcessId end(ActivityId activity, Context& context);
    void nodeDown(NodeId node) { bookings_->withdrawClaims(node); }

private:
    struct Row {
        Time work;
        std::vector<LaneRun> taskSlots;
    };
    const Population* population_;
    Bookings* bookings_;
    std::vector<Row> rows_;  // by process; empty where none takes cores
};

}  // namespace loom
