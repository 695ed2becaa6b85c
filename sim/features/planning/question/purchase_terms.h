// What a purchase is asked under: the offers, the growth of the load, the horizon and the budget.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/scenario/operations/billing_tariff.h"
#include "sim/features/planning/question/plan_keys.h"

namespace loom {

inline constexpr double kAssumedReclaimTime = kSecondsInDay;  // s between two reclaims of a spot node
inline constexpr double kMaxGrowthFactor = 100;

// Money is in the currency of the terms, and is that of one node.
struct Offer {
    std::string name{};  // empty for more of today's nodes, if they are all alike
    InstanceType size{};
    bool isCopy = false;  // it stands for more of today's nodes of one kind
    bool isPriced = false, isSpot = false;
    double price = 0, monthly = 0;          // to buy it; its rent or running cost
    double lifetime = 0, reclaimEvery = 0;  // see NodePrice
    std::string like{}, assumedGpuType{};   // in a simulation: the node whose partitions it joins, and what it takes from it
    std::string partition{};                // that node's, if the cluster has others too

    [[nodiscard]] bool isBought() const { return price > 0 && lifetime < kLongestLifetime; }
    [[nodiscard]] double monthsOfLife() const { return lifetime > 0 ? lifetime : kAssumedLifetime; }
    // How many of so many spot nodes a plan must do without: three times the average number that is away, and at least one.
    [[nodiscard]] std::uint32_t reclaimedOf(std::uint32_t nodes) const;
    // What is paid in the first months. It is bought again whenever its lifetime ends within them.
    [[nodiscard]] double costOver(double months) const;
};
// A node of that size at the prices of the row, which may be null.
Offer offerOf(std::string name, const InstanceType& size, const NodePrice* row);
// The instance types of a list.
std::vector<Offer> offersIn(const PriceList& prices);

struct Growth {
    double share = 0, months = kMonthsInYear;  // the load grows by that share in so many months
    [[nodiscard]] double factorAfter(double later) const;
    [[nodiscard]] Growth halfAsFastAgain() const { return {1.5 * share, months}; }
};
// "10 % a year", "2%/month"; without a period it is that of a year.
Result<Growth> parseGrowth(std::string_view text);

struct Budget {
    double amount = 0, months = 0;  // for so many months; 0: in all
    std::string currency{};
};
// "100,000 EUR", "5000 EUR a month", "60k EUR/year".
Result<Budget> parseBudget(std::string_view text);

struct PurchaseTerms {
    std::vector<Offer> offers{};
    std::string currency{};
    Growth growth{};
    int horizon = 0;  // months; 0 where rents are compared for one month of today's load
    bool assumesHorizon = false;
    std::optional<double> budget{};  // for the paid months
    bool seeksBest = false;          // the question is what the budget can do, and not what meets a goal
    std::uint32_t today = 0;         // nodes; 0 if there is no cluster yet
    bool keepsToday = true;
    std::optional<WallTime> recordEnd{};  // month 0
    bool statesBegin = false;             // that date follows from the scenario's "begins", and not from a record

    [[nodiscard]] double paidMonths() const { return std::max(1, horizon); }
    [[nodiscard]] bool isPriced() const;
};

// The first of the keys that only a purchase reads, or "growth" for a growth that the workload assumes without months; or null.
const char* keyOfPurchase(const PlanKeys& keys, const ScenarioFile& file);
// Completes terms that have their offers, currency and today's nodes. An error's place is the key.
Result<PurchaseTerms> readPurchaseTerms(PurchaseTerms terms, const PlanKeys& keys, const ScenarioFile& file);

}  // namespace loom
