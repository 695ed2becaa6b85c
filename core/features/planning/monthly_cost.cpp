#include "core/features/planning/monthly_cost.h"

#include <algorithm>
#include <memory>

#include "core/features/planning/service_level.h"

namespace loom {

namespace {

// The prices under which a load of `period` seconds pays its share of a month's bill.
PriceList proratedPrices(PriceList prices, double period, bool startsNodes) {
    for (NodePrice& price : prices.nodes) {
        // Minimum, step and fee recur only where an autoscaler starts nodes again and again.
        const Time most = startsNodes ? Time::fromSeconds(period) : Time::zero();
        if (price.minimum > most) price.minimum = Time::zero();
        if (price.step > most) price.step = Time::zero();
        if (!startsNodes) price.perStart = 0;
    }
    for (TrafficPrice& price : prices.traffic) {
        for (auto& tier : price.tiers) tier.first *= period / (price.period.isNever() ? kSecondsInMonth : price.period.seconds());
        price.period = Time::never();
    }
    return prices;
}

}  // namespace

std::optional<double> monthlyCostOf(const RunMeasures& measures) {
    const Scenario& given = *measures.run().scenario;
    if (given.tariff == nullptr || !given.tariff->prices) return std::nullopt;
    const std::optional<double> period = loadPeriodOf(measures);
    if (!period) return std::nullopt;
    const auto tariff = std::make_shared<Tariff>(*given.tariff);
    tariff->prices = proratedPrices(*given.tariff->prices, *period, given.file.autoscaling.rule.has_value());
    const auto scenario = std::make_shared<Scenario>(given);
    scenario->tariff = tariff;
    Run run = measures.run();
    run.scenario = scenario;
    const std::optional<Bill> bill = billOf(run);
    if (!bill || bill->seconds <= 0) return std::nullopt;
    // Traffic and requests follow the load. The rest is paid by time, and the run outlasts the arrivals.
    const double ofLoad = bill->costOf(BillPart::traffic) + bill->costOf(BillPart::requests);
    return (ofLoad / *period + (bill->cost.value_or(0) - ofLoad) / bill->seconds) * kSecondsInMonth;
}

RecordDetail detailForMonthlyCost(const Scenario& scenario) { return std::min(RecordDetail::tasks, detailForBill(scenario)); }

}  // namespace loom
