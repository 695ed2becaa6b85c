// Offers side by side: the cheapest number of each, the cheapest mix, and how long each lasts as the load grows.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "sim/features/planning/question/purchase_terms.h"
#include "sim/features/planning/search/mix_search.h"

namespace loom {

inline constexpr std::size_t kMaxDatedOptions = 6;

// Months count from the record's end.
struct PurchaseOption {
    Mix mix{};  // all 0: today's cluster
    double price = 0, monthly = 0, total = 0;
    MixOutcome outcome{};  // at the horizon
    // The first month in which it misses the goals; beyond Purchase::lastMonth if it never does. None if it was not sought.
    std::optional<int> missedFrom{};
    int earliest = 0, latest = 0;   // the same at the ends of the range
    std::map<int, double> curve{};  // its value by month

    [[nodiscard]] bool isToday() const { return std::ranges::max(mix) == 0; }
};

struct Purchase {
    PurchaseTerms terms{};
    std::vector<PurchaseOption>
        options{};      // the answer, the other purchases by their cost, and then today's cluster if there is one
    int lastMonth = 0;  // that was looked at
    std::optional<int> missedIfFaster{};  // the answer's month, if the load grows half as fast again
    std::optional<double> headroom{};     // without growth: the factor on the load that the answer is known to bear
    std::optional<MixOutcome> now{};      // of today's cluster and load
    // The least of the rises that were tried at which another mix is cheaper.
    struct PriceRise {
        std::size_t offer = 0;
        double share = 0;
        Mix cheaper{};
    };
    std::optional<PriceRise> priceRise{};
    bool isExhaustive = true;    // see MixSearch
    bool reclaimsMatter = true;  // false if no cheaper mix was found without them

    [[nodiscard]] const PurchaseOption& answer() const { return options.front(); }
    [[nodiscard]] const PurchaseOption* today() const;
    [[nodiscard]] bool isWithinBudget(const PurchaseOption& option) const;
    // No number of its offer is enough, so its own is only the last that was tried.
    [[nodiscard]] bool isHopeless(const PurchaseOption& option) const {
        return !option.outcome.enough && !terms.seeksBest && !option.isToday() && &option != &answer();
    }
    [[nodiscard]] bool meetsGoals() const { return answer().outcome.enough && isWithinBudget(answer()); }
    [[nodiscard]] bool buys(const PurchaseOption& option) const;
    [[nodiscard]] bool hasSpot(const PurchaseOption& option) const;
    // The cheapest option that only rents and meets the goals, if possible without spot nodes; may be null.
    [[nodiscard]] const PurchaseOption* rental() const;
    // The months from which on the option has cost less than that rental, also if it is bought again before the horizon.
    // Infinite if its last lifetime ends before that. None without both.
    [[nodiscard]] std::optional<double> breakEven(const PurchaseOption& option) const;
    [[nodiscard]] double costOver(const PurchaseOption& option, double months) const;
    // What the answer costs in each year until the horizon.
    [[nodiscard]] std::vector<double> costByYear() const;
};

// How a load is judged: by simulation, or by packing its pods.
struct PurchaseJudge {
    Function<MixOutcome(const Mix&, double demand)> outcome;  // `demand` is a factor on today's
    double cores = 1;                                         // that today's load needs, roughly
    std::size_t affordableRuns = SIZE_MAX;
    bool canGrow = true;
    Function<MixOutcome(const Mix&, double demand)> withoutReclaims{};  // if no spot node were ever reclaimed; may be null
};
// Blocks. To be cancelled, the judge answers at once that every mix is enough.
Purchase choosePurchase(const PurchaseTerms& terms, const PurchaseJudge& judge);

}  // namespace loom
