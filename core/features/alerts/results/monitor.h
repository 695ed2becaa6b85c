// A monitor on a run: records go in, scrapes and evaluations happen at the multiples of their intervals, alerts come out. The
// same one watches a run that goes on and one that is over.
#pragma once

#include <algorithm>
#include <optional>

#include "core/features/alerts/results/rule_engine.h"
#include "core/features/alerts/results/scraper.h"

namespace loom {

// What is due at a time happens after the records of that time, but before those of alerts and the run's end. Run, plan and
// listener must outlive it.
class Monitor {
public:
    // `keep`: as for RuleEngine.
    Monitor(const Run& run, const AlertPlan& plan, AlertListener& listener, std::optional<Time> keep = {});
    Monitor(const Monitor&) = delete;
    Monitor& operator=(const Monitor&) = delete;

    // Up to this time all is done before the record is read.
    static Time dueBefore(const Record& record);
    void read(const Record& record);
    [[nodiscard]] Time next() const {
        return engine_.gaveUpAt().isNever() ? std::min(nextScrape_, engine_.next()) : Time::never();
    }
    void advanceThrough(Time time);

    // For callers that want more series than the rules read.
    Scraper& scraper() { return scraper_; }
    promql::SeriesStore& store() { return store_; }
    [[nodiscard]] const RuleEngine& engine() const { return engine_; }

private:
    const AlertPlan& plan_;
    promql::SeriesStore store_{Time::never()};
    Scraper scraper_;
    RuleEngine engine_;
    Time nextScrape_;
};

}  // namespace loom
