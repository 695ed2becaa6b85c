#include "core/features/serving/token_measures.h"

#include <optional>

namespace loom {

namespace {

template <auto member, bool withPrompts>
std::optional<double> billedPerMillionTokens(const RunMeasures& of) {
    const auto tokens = [&](const char* name) { return figureValue(of.run().systemFigures, name).value_or(0); };
    const double millions = (tokens("outputTokens") + (withPrompts ? tokens("promptTokens") : 0)) / 1e6;
    const std::optional<double> all = millions > 0 && of.bill() != nullptr ? of.bill()->*member : std::nullopt;
    return all ? std::optional(*all / millions) : std::nullopt;
}

}  // namespace

void addTokenMetrics(Listing<MeasureDef>& metrics) {
    metrics.add("costPerTask", {{"costPerMillionTokens", Text(), MeasureUnit::money, Better::less,
                                 "cost / millions of prompt and output tokens", billedPerMillionTokens<&Bill::cost, true>,
                                 MeasureListing::forBills, Text("prices and a served language model"), detailForBill},
                                {"costPerMillionOutputTokens", Text(), MeasureUnit::money, Better::less,
                                 "cost / millions of output tokens", billedPerMillionTokens<&Bill::cost, false>,
                                 MeasureListing::forBills, Text("prices and a served language model"), detailForBill}});
    metrics.add("energyPerTask", {{"energyPerMillionTokens", Text(), MeasureUnit::joules, Better::less,
                                   "energy / millions of prompt and output tokens", billedPerMillionTokens<&Bill::energy, true>,
                                   MeasureListing::forBills, Text("power data and a served language model"), detailForBill},
                                  {"energyPerMillionOutputTokens", Text(), MeasureUnit::joules, Better::less,
                                   "energy / millions of output tokens", billedPerMillionTokens<&Bill::energy, false>,
                                   MeasureListing::forBills, Text("power data and a served language model"), detailForBill}});
}

}  // namespace loom
