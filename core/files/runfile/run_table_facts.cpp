// The tables of single facts: the metrics, what a search found, and the records as they are.
#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/ranges.h"
#include "core/results/measures/measures.h"
#include "core/files/runfile/run_table_writers.h"
#include "core/results/trace/words.h"

namespace loom {

Status writeMetricRows(const Run& run, RowSink& sink) {
    const RunMeasures measures(run);
    // Programs read this table by position: it holds the measures up to "slr", those that may be absent last, then the bill's.
    std::vector<MeasureDef> rows(measureTable().begin(), measureTable().end());
    const auto slr = ranges::find_if(rows, [](const MeasureDef& row) { return std::string_view(row.name) == "slr"; });
    rows.erase(slr + 1, rows.end());
    std::stable_partition(rows.begin(), rows.end(),
                          [](const MeasureDef& row) { return row.listing != MeasureListing::unlessZero; });
    std::ranges::copy_if(measureTable(), std::back_inserter(rows), [](const MeasureDef& row) { return row.listing == MeasureListing::forBills; });
    for (const MeasureDef& measure : rows) {
        const std::optional<double> value = measures.listed(measure);
        if (!value || (*value == 0 && measure.listing == MeasureListing::unlessZero)) continue;
        const std::string unit = unitSymbol(measure.unit, *run.scenario);
        sink.text(measure.name);
        sink.real(*value);
        sink.text(unit);
        if (Status status = sink.endRow(); !status) return status;
    }
    return Done{};
}

Status writeIncumbentRows(const Run& run, RowSink& sink) {
    if (!run.search) return Done{};
    for (const SearchReport::Incumbent& found : run.search->incumbents) {
        sink.integer(static_cast<std::int64_t>(found.evaluations));
        sink.real(found.makespan.seconds());
        sink.real(run.search->bound.seconds());
        if (Status status = sink.endRow(); !status) return status;
    }
    return Done{};
}

Status writeRecordRows(const Run& run, RowSink& sink) {
    for (std::size_t i = 0; i < run.trace->size(); ++i) {
        const Record& record = (*run.trace)[i];
        sink.integer(static_cast<std::int64_t>(i));
        sink.real(record.time.seconds());
        sink.text(recordWord(record.kind));
        idOrNull(sink, record.subject);
        idOrNull(sink, record.a);
        idOrNull(sink, record.b);
        sink.integer(record.extra);
        if (Status status = sink.endRow(); !status) return status;
    }
    return Done{};
}

}  // namespace loom
