// Prices and budgets, read from what people type.
#pragma once

#include <string>
#include <string_view>

#include "core/base/result.h"

namespace loom {

struct MoneyAmount {
    double amount = 0;
    std::string currency{};  // "EUR" also for "€"; may be empty
    bool hourly = false;     // it was written as a rate
    bool perGpu = false;     // the rate is per GPU
};
// "50", "50 EUR", "$50", "0.48 EUR/h".
Result<MoneyAmount> parseMoneyAmount(std::string_view text);
// The same for a budget, which refuses a rate.
Result<MoneyAmount> parseMoneySum(std::string_view text);

// Removes "a month", "/year" and the like from the end, or their Chinese from the beginning, and returns that period in months; 0
// if there is none.
double takePeriod(std::string& text);

}  // namespace loom
