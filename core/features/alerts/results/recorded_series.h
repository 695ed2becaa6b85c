// Series that come from outside a run: what a Prometheus recorded, or what somebody wrote down to try a rule.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/features/alerts/promql/expression.h"
#include "core/features/alerts/promql/series_store.h"

namespace loom {

// Time zero is the first sample's.
struct RecordedSeries {
    promql::SeriesStore store;
    Time end;
    Time step;  // the usual time between two samples
};

// One of
// - the answer of Prometheus's HTTP API to a query or range query, whole, or its `data`, or its `result`. A series without a name
//   is called `recorded`. A step at which a series has no sample is a gap;
// - Prometheus's text format, with timestamps in ms, or OpenMetrics, with timestamps in s and `# EOF` at its end;
// - `load 1m`, followed by lines as expandSeries() takes them.
Result<RecordedSeries> parseRecordedSeries(std::string_view text);
// Errors name the file.
Result<RecordedSeries> loadRecordedSeries(const std::string& path);
// The notation of promtool's unit tests, one value every `interval`: up{job="a"} 1 1 0x3 2+1x4 _ stale
Result<RecordedSeries> expandSeries(std::span<const std::string> lines, Time interval);

// "the recording has no series 'x'; did you mean ...", of the first that the expression reads outside absent(); or empty.
std::string lackingSeries(const RecordedSeries& recorded, const promql::Expression& expression);

}  // namespace loom
