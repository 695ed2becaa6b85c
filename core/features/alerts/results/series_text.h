// Series for Prometheus and its kin: its text format 0.0.4, OpenMetrics 1.0, and the JSON of a range query.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "core/base/file.h"
#include "core/features/alerts/results/series_courses.h"

namespace loom {

enum class SeriesFormat : std::uint8_t {
    prometheus,   // timestamps in ms
    openMetrics,  // timestamps in s; what `promtool tsdb create-blocks-from openmetrics` takes
    rangeQuery,
};

// Time zero is `origin`, s since 1970. In the two text formats a series without a name is called `query`, and what cannot stand
// in a name becomes '_'.
void writeSeries(std::span<const SampledSeries> courses, SeriesFormat format, double origin, const TextSink& sink);
// The scenario's start in seconds since 1970; 0 if it states none.
double seriesOrigin(const Scenario& scenario);
// All series of the run, at the scrape interval of its monitoring, or every 15 s.
Status saveSeries(const Run& run, SeriesFormat format, const std::string& path, const Progress& progress);

}  // namespace loom
