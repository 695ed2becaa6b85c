// The kinds of failure that the menu offers.
#pragma once

#include <vector>

#include <QString>

#include "core/base/function.h"
#include "core/scenario/scenario.h"

namespace loom {

struct TypicalFailure {
    QString title{};
    bool beginsGroup = false;
    // Appends a failure within a run of `seconds`. Returns false if the scenario lacks the racks, links, tasks or programs for
    // it; `plan` must then be discarded.
    Function<bool(FailurePlan& plan, const Scenario& scenario, double seconds)> add{};
};

std::vector<TypicalFailure> typicalFailures();

}  // namespace loom
