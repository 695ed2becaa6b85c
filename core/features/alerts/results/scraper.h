// Reads the records of a run, and samples the series that somebody wants into a store.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "core/features/alerts/results/health_probes.h"
#include "core/features/alerts/scenario/series_catalog.h"
#include "core/results/trace/record_fits.h"

namespace loom {

// One bit for each SeriesSource, and one for what may change at any time.
using SourceMask = std::uint32_t;
inline constexpr SourceMask kEverySource = ~SourceMask{0};
// What the result of the expression depends on.
SourceMask sourcesOf(const promql::Expression& expression);

// The least detail at which a saved run gives the series of the expression.
RecordDetail detailForSeries(const promql::Expression& expression);

// Every end of a series is marked, so its store needs no lookback. Run, plan and store must outlive it.
class Scraper {
public:
    Scraper(const Run& run, const AlertPlan& plan, promql::SeriesStore& store, Sight sight);

    // Call before the first record. Samples are kept for `keep`; of a series that nobody looks back on, only changes are.
    void want(const std::string& name, Time keep);
    void want(const promql::Expression& expression);

    void read(const Record& record);
    // Returns what may have changed since the scrape before.
    SourceMask scrape(Time now);
    // Some record has changed a wanted series since the last scrape.
    [[nodiscard]] bool hasNews() const { return (changed_ & wanted_) != 0; }
    [[nodiscard]] bool monitorWorks() const { return health_->monitorWorks(); }
    // Series looked at so far.
    [[nodiscard]] std::uint64_t work() const { return work_; }

private:
    struct Wanted {
        std::string name;
        const SeriesFamily* family;
        Probe probe;
        Time keep;
        std::vector<promql::StoredSeries*> series = {};  // by number; null: it never had a value
    };

    ProbeSet& probesOf(SeriesSource source);
    void sample(Wanted& wanted, Time now);

    const Run& run_;
    const AlertPlan& plan_;
    promql::SeriesStore& store_;
    Sight sight_;
    RecordBounds bounds_;
    std::array<std::unique_ptr<ProbeSet>, kSeriesSources> sets_;  // null for a source of which no series is wanted
    HealthProbes* health_ = nullptr;
    std::map<std::string, Wanted> all_;
    SourceMask wanted_ = 0, changed_ = kEverySource;
    std::uint64_t work_ = 0;
};

}  // namespace loom
