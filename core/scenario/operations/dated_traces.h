// Carbon intensities and prices of electricity that have dates, in a sheet or in a CSV file.
#pragma once

#include <string>

#include "core/scenario/json_document.h"
#include "core/scenario/operations/billing_tariff.h"

namespace loom {

// Reads an object of values by the date and time from which they hold.
Result<DayCurve> readDatedCurve(const Json& value, Result<double> (*readLevel)(const Json&));

// Whether the value is "FILE.csv" or "FILE.csv#COLUMN".
bool namesTraceFile(const Json& value);

// The paths of the CSV files that the sheet names. They start at `folder`.
std::vector<std::string> traceFilesOf(const Json& sheet, const std::string& folder);

// Replaces each name of a CSV file in the sheet by an object of its dates and values. Paths start at `folder`.
Status inlineTraceFiles(Json& sheet, const std::string& folder);

// For each list in the sheet that looks like several days, though it divides one.
Messages warningsOfDayLists(const Json& sheet);

// For a run that outlasts a trace, which ends after so many seconds.
Message traceRepeatsText(double seconds);

// Sets the tariff's clock and the end of its traces. Without `begins`, the run starts when all traces have begun.
Status alignTraces(Tariff& tariff, std::optional<WallTime> begins);

}  // namespace loom
