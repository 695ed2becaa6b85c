// The ground truth of a run: when an expression held for the true series, whatever a monitor saw.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "core/features/alerts/results/derived_series.h"
#include "core/features/alerts/results/scraper.h"

namespace loom {

struct Incident {
    promql::Labels labels;
    Time begin, end = Time::never();  // the end is never() if the incident outlasts the run
    Time detected = Time::never();    // when an alert fired for it
};

// Follows one truth through its evaluations. Truth and store must outlive it.
class IncidentFold {
public:
    IncidentFold(const AlertTruth& truth, promql::SeriesStore& store, promql::QueryOptions options)
        : truth_(&truth), store_(&store), query_(truth.expression, store, options), sources_(sourcesOf(truth.expression)) {}

    // What begins or ends is dated `stamp`, which is not after `now`.
    void evaluate(Time now, Time stamp, SourceMask changed = kEverySource);
    // Ordered by start, without those that are too short.
    [[nodiscard]] std::vector<Incident> incidents(Time end) const;
    [[nodiscard]] std::uint64_t work() const { return query_.work(); }

private:
    struct Latest {
        std::size_t incident = 0;
        Time seenAt;
    };

    const AlertTruth* truth_;
    promql::SeriesStore* store_;
    promql::Query query_;
    SourceMask sources_;
    std::vector<Incident> incidents_;
    std::map<promql::LabelsId, Latest> latest_;
    std::vector<promql::LabelsId> open_;
};

// By rule of the plan, and by its truths. Those that read only the present are looked at whenever a record changes what they
// read, as far as that takes no more than a few dozen series a record; the others at every scrape. Nothing after `end` counts.
std::vector<std::vector<std::vector<Incident>>> incidentsOf(const Run& run, const AlertPlan& plan, Time end);

}  // namespace loom
