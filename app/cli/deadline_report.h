// `sweep --deadline`: how often each point is in time, and what a run costs.
#pragma once

#include <optional>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "sim/sweep/sweep.h"

namespace loom::cli {

struct DeadlineTerms {
    double deadline = 0;            // s
    std::optional<double> price{};  // of a node for an hour
};

// None without a deadline. Errors name the option.
Result<std::optional<DeadlineTerms>> readDeadlineTerms(const std::string& deadline, const std::string& price);
// To the rows that rowsJson() made of `result`.
void addDeadlineColumns(nlohmann::ordered_json& rows, const SweepResult& result, const DeadlineTerms& terms);
void printDeadlineRows(const SweepPlan& plan, const SweepResult& result, const DeadlineTerms& terms);

}  // namespace loom::cli
