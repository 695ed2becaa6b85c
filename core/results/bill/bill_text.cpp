#include "core/results/bill/bill_text.h"

#include <cmath>
#include <initializer_list>

#include "core/base/units.h"

namespace loom {

namespace {

// Each unit is a thousand of the one before.
std::string inThousands(double value, std::initializer_list<const char*> units) {
    const auto* unit = units.begin();
    for (; unit + 1 != units.end() && std::fabs(value) >= 999.95; ++unit) value /= 1000;
    return formatNumber(value, 4) + " " + *unit;
}

}  // namespace

std::string formatEnergy(double joules) {
    if (joules == 0) return "0 J";
    if (joules > 0 && joules < 1000) return inThousands(joules * 1000, {"mJ", "J"});
    return inThousands(joules / kSecondsInHour, {"Wh", "kWh", "MWh", "GWh"});
}

std::string formatPower(double watts) { return inThousands(watts, {"W", "kW", "MW"}); }

std::string formatCarbon(double grams) { return inThousands(grams, {"g", "kg", "t"}) + " CO2e"; }

std::string formatNodeHours(double seconds) { return formatNumber(seconds / kSecondsInHour, 4) + " h"; }

std::string formatQuantityOf(const BillItem& item) {
    switch (item.part) {
        case BillPart::nodes:
            return formatNodeHours(item.quantity);
        case BillPart::traffic:
            return formatQuantity(item.quantity, Dimension::bytes);
        case BillPart::storage:
            return formatNumber(item.quantity / kBytesInGigabyte / kSecondsInHour, 4) + " GB h";
        case BillPart::electricity:
            return formatEnergy(item.quantity);
        case BillPart::system:
            return formatQuantity(item.quantity, Dimension::time);
        default:
            return formatNumber(item.quantity);
    }
}

const char* billPartWord(BillPart part) {
    static constexpr const char* kPartWords[] = {"nodes", "starts", "traffic", "storage", "requests", "electricity", "system"};
    return kPartWords[static_cast<std::size_t>(part)];
}

const char* billPartUnit(BillPart part) {
    static constexpr const char* kPartUnits[] = {"node s", "", "B", "B s", "", "J", "s"};
    return kPartUnits[static_cast<std::size_t>(part)];
}

const char* termsWord(PriceTerms terms) { return priceTermsWords()[static_cast<std::size_t>(terms)].c_str(); }

}  // namespace loom
