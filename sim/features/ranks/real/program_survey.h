// What the programs of all ranks need of real ones, found before any runs.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/ranks/mpi/mpi_plan.h"

namespace loom {

struct ProgramSurvey {
    struct Call {
        std::uint32_t group = 0;
        Collective asked;
        CollectiveChoice choice;
        double formulaSeconds = 0;
    };

    std::vector<Call> collectives;  // the distinct collectives
    // By rank and operation: of a collective its place among those, of a message its tag among the real ranks.
    std::vector<std::vector<std::uint32_t>> numbers;
    double largestMessage = 0;  // B; not counting collectives
    double usualBytes = 0, events = 0;
    bool onlyAllReduces = false;  // it has collectives, and all are blocking all-reduces of all ranks
};

// Refuses what real ranks cannot do. `memory` is the B that each may take.
Result<ProgramSurvey> surveyPrograms(const MpiPlan& plan, double memory);

}  // namespace loom
