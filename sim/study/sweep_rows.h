// The rows of sweeps: computed, as JSON, and what they lack.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>
#include <vector>

#include "sim/study/caller.h"
#include "sim/sweep/sweep.h"

namespace loom {

// As sweep(). What was listed in an option is not the file's fault.
Result<std::vector<SweepResult>> sweepFor(const Caller& caller, std::span<const SweepPlan> plans, RunFarm& farm,
                                          Progress& progress);

// The last columns of CSV and of the table.
struct TimeColumn {
    const char* key;
    const char* title;
    double SweepRow::*value;
};
inline constexpr TimeColumn kTimeColumns[] = {{"meanResponse", "mean response", &SweepRow::meanResponse},
                                              {"p99Response", "p99", &SweepRow::p99Response},
                                              {"planned", "planned", &SweepRow::planned}};

// One object a row. Varied values stand under their path, as numbers in SI base units where they are quantities. Only `times`,
// the processor time of each row, differ from run to run.
nlohmann::ordered_json rowsJson(const SweepResult& result, bool times);
// Of a varied value in rowsJson(); empty where it is no quantity.
std::string unitOfSetting(const Setting& setting);
// "platform.nodes=4, heft, unshared"
std::string pointText(const SweepRow& row);

struct SweptCase {
    std::string name;  // empty where it is the only one
    const SweepPlan* plan = nullptr;
    const SweepResult* result = nullptr;
};

// Null where the row has none of that name.
const SweptMeasure* sweptMeasure(const SweepRow& row, const std::string& name);
// The reason, for each measure that was asked for and that no row has.
std::vector<std::string> lackingMeasures(const std::vector<SweptCase>& cases);

}  // namespace loom
