// Offers of nodes in a spreadsheet, with one row for each.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace loom {

inline constexpr Text kOfferWithOpenPrice("the offer '%1' cannot be compared, because its price is '%2'");

// The price list that the sheet stands for, as JSON. The place of an error is a line.
Result<std::string> pricesOfOfferSheet(std::string_view content, Messages& warnings);

// The keys of an offer in a price list that a table shows, in the order of its columns.
inline constexpr const char* kOfferKeys[]{"name",    "cores",    "memory",  "gpus",  "purchase",    "lifetime",
                                          "perHour", "perMonth", "perYear", "terms", "reclaimEvery"};
// The cells of that table, row after row. `monthly` has each offer's cost, which is shown in place of the prices of its parts.
std::vector<std::string> cellsOfOffers(const std::string& list, const std::vector<double>& monthly);
// The list with the offers of `edited`, which keep what the table does not show. Empty if no price is left.
std::string withEditedOffers(const std::string& list, const std::string& edited);

}  // namespace loom
