// What a label set says, as sentences and as a whole report. The command line prints the report, and the window places its parts.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/features/crowd/model/label_results.h"
#include "core/features/crowd/model/people_draw.h"
#include "core/io/report/report.h"

namespace loom {

// Summarises the results of the aggregation methods.
Message labelHeadline(const LabelResults& results);
Message labelSetSize(const LabelResults& results);
Message labelAgreement(const LabelResults& results);
// Why Dawid-Skene's result may be poor; empty where there is no such reason.
Message labelFitCautions(const LabelResults& results);
// What more answers would bring, and whether that is too hopeful. Both are empty without a forecast.
Message labelForecastGain(const LabelResults& results);
Message labelForecastCaution(const LabelResults& results);
Message labelSpamCost(const LabelResults& results);

// Needs the forecast. The text shows at most `rows` rows per table, and the confusion matrices of `shownWorkers`.
Report labelReport(const LabelResults& results, std::size_t rows, const std::vector<std::uint32_t>& shownWorkers);

// The workers who have answered and are no models, with their measured traits.
std::vector<NamedPerson> workersAsPeople(const LabelResults& results);

}  // namespace loom
