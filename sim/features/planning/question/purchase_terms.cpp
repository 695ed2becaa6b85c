#include "sim/features/planning/question/purchase_terms.h"

#include <cmath>

#include "core/base/money_text.h"
#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/scenario/operations/money_amount.h"

namespace loom {
namespace {

constexpr double kUsualHorizon = 3 * kMonthsInYear;

double growthOfWorkload(const ScenarioFile& file) {
    const auto* log = std::get_if<FileReference>(&file.workload);
    return log != nullptr && log->assume.demand.months == 0 ? log->assume.demand.growth : 0;
}

// Offers that are bought are compared over the shortest lifetime, so that none is bought twice.
double assumedHorizon(const PurchaseTerms& terms, bool hasTotalBudget) {
    double shortest = HUGE_VAL;
    bool needsOne = terms.growth.share > 0 || hasTotalBudget;
    for (const Offer& offer : terms.offers) {
        if (offer.isBought()) shortest = std::min(shortest, offer.monthsOfLife());
        needsOne = needsOne || offer.price > 0;
    }
    return std::isfinite(shortest) ? std::floor(shortest + 1e-6) : needsOne ? kUsualHorizon : 0;
}

}  // namespace

std::uint32_t Offer::reclaimedOf(std::uint32_t nodes) const {
    const double away = SpotReclaims().back.seconds() / (reclaimEvery > 0 ? reclaimEvery : kAssumedReclaimTime);
    return isSpot ? static_cast<std::uint32_t>(std::ceil(std::min(1.0, 3 * away) * nodes)) : 0;
}

double Offer::costOver(double months) const { return price * std::ceil(months / monthsOfLife() - 1e-6) + monthly * months; }

Offer offerOf(std::string name, const InstanceType& size, const NodePrice* row) {
    Offer offer{std::move(name), size};
    if (row == nullptr) return offer;
    offer.price = row->purchase;
    offer.monthly = kHoursInMonth * (row->perHour + row->perCoreHour * size.cores + row->perDeviceHour * size.gpus +
                                     row->perGigabyteHour * size.memory / kBytesInGigabyte);
    offer.isPriced = offer.price + offer.monthly > 0;
    offer.isSpot = row->terms == PriceTerms::spot;
    offer.lifetime = row->lifetime;
    offer.reclaimEvery = row->reclaimEvery;
    return offer;
}

std::vector<Offer> offersIn(const PriceList& prices) {
    std::vector<Offer> offers;
    for (const NodePrice& row : prices.nodes)
        if (row.type.cores > 0) offers.push_back(offerOf(row.type.name, row.type, &row));
    return offers;
}

double Growth::factorAfter(double later) const { return std::pow(1 + share, later / months); }

Result<Growth> parseGrowth(std::string_view typed) {
    constexpr double kMaxShare = 4;
    std::string text(trim(plainTyped(typed)));
    const double months = takePeriod(text);
    std::ranges::replace(text, ',', '.');
    Result<double> share = parseQuantity(text, Dimension::number);
    if (share && *share >= 1 && !text.ends_with('%')) *share /= 100;
    if (text.starts_with('-')) return failure("a shrinking load needs the most nodes today, so plan without a growth");
    if (!share || *share < 0 || *share > kMaxShare)
        return failure("'%1' is not a growth of 0 to 400 % by the year or the month, such as '10 % a year' or '2 % a month'",
                       {typed.substr(0, 60)});
    return Growth{*share, months > 0 ? months : kMonthsInYear};
}

Result<Budget> parseBudget(std::string_view typed) {
    std::string text(trim(plainTyped(typed)));
    const double months = takePeriod(text);
    const Result<MoneyAmount> money = parseMoneyAmount(withoutThousandsMark(text));
    if (!money) return money.error();
    if (money->amount <= 0) return failure("a budget must be above 0");
    return Budget{money->amount, money->hourly ? 1 / kHoursInMonth : months, money->currency};
}

bool PurchaseTerms::isPriced() const { return ranges::all_of(offers, &Offer::isPriced); }

const char* keyOfPurchase(const PlanKeys& keys, const ScenarioFile& file) {
    for (const char* key : {"growth", "horizon", "today"})
        if (statesKey(keys, key)) return key;
    return growthOfWorkload(file) > 0 ? "growth" : nullptr;
}

Result<PurchaseTerms> readPurchaseTerms(PurchaseTerms terms, const PlanKeys& keys, const ScenarioFile& file) {
    if (growthOfWorkload(file) > 0 && statesKey(keys, "growth"))
        return failureAt("growth", "the workload already assumes a growth");
    const Result<Growth> growth = statesKey(keys, "growth") ? parseGrowth(keys.at("growth")) : Growth{growthOfWorkload(file), 1};
    if (!growth) return failureAt("growth", growth.error().cause);
    terms.growth = *growth;
    const Result<Budget> budget = statesKey(keys, "budget") ? parseBudget(keys.at("budget")) : Budget{};
    if (!budget) return failureAt("budget", budget.error().cause);
    const Result<double> horizon = statesKey(keys, "horizon") ? parseMonths(keys.at("horizon"))
                                                              : assumedHorizon(terms, budget->amount > 0 && budget->months == 0);
    if (!horizon) return failureAt("horizon", horizon.error().cause);
    terms.horizon = static_cast<int>(std::lround(*horizon));
    terms.assumesHorizon = terms.horizon > 0 && !statesKey(keys, "horizon");
    if (const double factor = terms.growth.factorAfter(terms.horizon); factor > kMaxGrowthFactor)
        return failureAt("growth", "after %1 months the load would be %2 times today's; choose a nearer horizon",
                         {terms.horizon, formatNumber(factor, 3)});
    const auto unpriced = ranges::find(terms.offers, false, &Offer::isPriced);
    if (unpriced != terms.offers.end() && !unpriced->isCopy)
        return failureAt("prices", "the offer '%1' has neither a price nor a rent", {unpriced->name});
    if (budget->amount > 0 && unpriced != terms.offers.end())
        return failureAt("budget", "needs the price of a node%hint{; give offers with --prices, or an hourly --price}");
    if (!budget->currency.empty() && budget->currency != terms.currency)
        return failureAt("budget", "is in %1, and the prices are in %2", {budget->currency, terms.currency});
    if (budget->amount > 0) terms.budget = budget->amount * (budget->months > 0 ? terms.paidMonths() / budget->months : 1);
    if (statesKey(keys, "today") && keys.at("today") != "keep" && keys.at("today") != "replace")
        return failureAt("today", "expected keep or replace");
    if (statesKey(keys, "today")) terms.keepsToday = keys.at("today") == "keep";
    return terms;
}

}  // namespace loom
