#include "core/scenario/operations/money_amount.h"

#include <utility>

#include "core/base/money_text.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/scenario/operations/billing_tariff.h"

namespace loom {

Result<MoneyAmount> parseMoneyAmount(std::string_view typed) {
    const std::string plain = plainTyped(withoutQuotes(typed));
    std::string_view text = plain;
    for (const std::string_view rate : {"/h", "/hour", " an hour", " per hour", "/GPU-hour", " a GPU-hour", " per GPU-hour"})
        if (text.ends_with(rate)) text.remove_suffix(rate.size());
    const bool hourly = text.size() < plain.size();
    const std::size_t first = text.find_first_of("0123456789.-");
    std::size_t last = text.find_last_of("0123456789");
    if (last == std::string_view::npos) return failure("'%1' is not an amount of money, such as 50 EUR", {plain.substr(0, 80)});
    // A multiplier may follow the digits: "15M USD", but not "15MXN".
    const std::string_view behind = text.substr(last + 1);
    if (behind.find_first_of("kKMBG") == 0 && (behind.size() == 1 || behind[1] == ' ')) ++last;
    const Result<double> amount = parseQuantity(text.substr(first, last + 1 - first), Dimension::number);
    if (!amount) return amount.error();
    const std::string_view before = trim(text.substr(0, first));
    std::string_view after = trim(text.substr(last + 1));
    double scale = 1;
    const std::string word = lowerCase(after.substr(0, after.find(' ')));
    for (const auto& [name, size] : {std::pair("thousand", 1e3), {"million", 1e6}, {"m", 1e6}, {"billion", 1e9}, {"bn", 1e9}})
        if (word == name) scale = size;
    if (scale > 1) after = trim(after.substr(word.size()));
    if ((!before.empty() && !after.empty()) || after.find_first_of("/ %") != std::string_view::npos)
        return failure("'%1' is not an amount of money, such as 50 EUR", {plain.substr(0, 80)});
    return MoneyAmount{*amount * scale, currencyCode(before.empty() ? after : before), hourly, plain.ends_with("GPU-hour")};
}

Result<MoneyAmount> parseMoneySum(std::string_view text) {
    Result<MoneyAmount> money = parseMoneyAmount(text);
    if (money && money->hourly) return failure("'%1' is a rate, and the limit is for the whole run", {text});
    return money;
}

double takePeriod(std::string& text) {
    for (const auto& [word, months] : {std::pair<std::string_view, double>("每月", 1), {"每年", kMonthsInYear}})
        if (text.starts_with(word)) {
            text = trim(std::string_view(text).substr(word.size()));
            return months;
        }
    const std::string small = lowerCase(text);
    for (const auto& [word, months] : {std::pair<std::string_view, double>("month", 1),
                                       {"mo", 1},
                                       {"year", kMonthsInYear},
                                       {"yr", kMonthsInYear},
                                       {"y", kMonthsInYear},
                                       {"月", 1},
                                       {"年", kMonthsInYear}})
        for (const std::string link : {" a ", " per ", " each ", " / ", "/"})
            if (small.ends_with(link + std::string(word))) {
                text = trim(std::string_view(text).substr(0, text.size() - link.size() - word.size()));
                return months;
            }
    return 0;
}

}  // namespace loom
