// How the rows of the registry are written; registry.cpp puts the families together.
#pragma once

#include <vector>

#include "core/base/function.h"
#include "core/base/param_defs.h"
#include "core/schedule/schedulers.h"

namespace loom {

// A row and what makes it.
struct SchedulerRow {
    RegistryEntry entry;
    Function<Result<SchedulerPtr>(const Params&)> make;
};

void addOnlineRows(std::vector<SchedulerRow>& rows);

ParamDef timeOf(std::string_view name, std::string_view value, double low, double high, std::string_view help);  // s

}  // namespace loom
