// The columns of a sweep that --measure asks for, and those of jobs and of the bill.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "sim/sweep/sweep.h"

namespace loom::cli {

struct SweptCase {
    std::string name;  // empty where it is the only one
    const SweepPlan* plan = nullptr;
    const SweepResult* result = nullptr;
};

// NAME and NAME.ci95 of each measure; "currency" and "example" where the row has a bill.
void addSweptMeasures(const SweepRow& row, nlohmann::ordered_json& json);
// A table of its own after a blank line; nothing where there are no such columns.
void printSweptMeasures(const std::vector<SweptCase>& cases);
// An error for each measure that was asked for and that no row has; the command's exit status.
int measuresStatus(const std::vector<SweptCase>& cases);

}  // namespace loom::cli
