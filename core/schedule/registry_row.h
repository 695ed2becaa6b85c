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

// Families in files of their own.
void addClusteringRows(std::vector<SchedulerRow>& rows);  // and newer list schedulers
void addSearchRows(std::vector<SchedulerRow>& rows);
void addParametricRows(std::vector<SchedulerRow>& rows);
void addOnlineRows(std::vector<SchedulerRow>& rows);
void addOffloadingRows(std::vector<SchedulerRow>& rows);
void addDeviceRows(std::vector<SchedulerRow>& rows);
void addBatchRows(std::vector<SchedulerRow>& rows);
void addNamedRows(std::vector<SchedulerRow>& rows);  // policies of named systems

ParamDef timeOf(std::string_view name, std::string_view value, double low, double high, std::string_view help);  // s
ParamDef readySetParam();
ReadySet readySetOf(const Params& params);

}  // namespace loom
