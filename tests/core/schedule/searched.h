// The plan of a searching scheduler, with its report.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "core/schedule/scheduler.h"
#include "core/schedule/search_report.h"

namespace loom::test {

struct Searched {
    std::vector<Placement> placements;
    double makespan = 0;
    SearchReport report;
};

inline Searched search(const std::string& form, const Estimator& estimate, std::uint64_t seed = 1) {
    const std::unique_ptr<Scheduler> scheduler = std::move(*makeScheduler(*parseSpec(form)));
    const View view{estimate, Time::zero(), {}, {}, nullptr, seed};
    Searched out;
    scheduler->plan(view, out.placements, nullptr);
    out.makespan = plannedMakespan(out.placements).seconds();
    out.report = *searchReport(*scheduler);
    return out;
}

}  // namespace loom::test
