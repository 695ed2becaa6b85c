// The tables of a label set, for people and for programs. Long ones make their rows on demand, and own what they read.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/features/crowd/model/label_results.h"
#include "core/io/report/report.h"

namespace loom {

// In a window, tables and heat maps have a column for each of the first classes only.
inline constexpr std::size_t kMaxClassColumns = 50;
// Stands in a list of workers for those that are left out.
inline constexpr std::uint32_t kOmittedWorkers = UINT32_MAX;

ReportTable labelMethodTable(const LabelResults& results);
ReportTable labelClassTable(const LabelResults& results);
ReportTable labelWorkerTable(const LabelResults& results, const std::vector<std::uint32_t>& workers);
ReportTable labelItemTable(const LabelResults& results, const std::vector<std::uint32_t>& items);
// Needs the forecast.
ReportTable labelForecastTable(const LabelResults& results);
// For display only: a worker's confusion matrix, and the answers to one item.
ReportTable workerConfusionTable(const LabelResults& results, std::uint32_t worker);
ReportTable itemVoteTable(const LabelResults& results, std::uint32_t item);

// The whole tables that programs ask for by name. "answers" needs no study, and only "forecast" needs the forecast.
std::vector<std::string> labelTableNames();
ReportTable labelTableNamed(const LabelResults& results, std::string_view name);

}  // namespace loom
