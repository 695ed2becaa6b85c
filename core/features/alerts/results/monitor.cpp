#include "core/features/alerts/results/monitor.h"

namespace loom {

Monitor::Monitor(const Run& run, const AlertPlan& plan, AlertListener& listener, std::optional<Time> keep)
    : plan_(plan), scraper_(run, plan, store_, Sight::monitor), engine_(plan, store_, listener, keep) {
    for (const PlannedSeries& series : plan.series) scraper_.want(series.expression);
    for (const PlannedRule& rule : plan.rules) scraper_.want(rule.when);
}

Time Monitor::dueBefore(const Record& record) {
    const bool closes =
        record.kind == RecordKind::alertChanged || record.kind == RecordKind::alertActed || record.kind == RecordKind::runEnd;
    return closes ? record.time : record.time - Time::fromNanoseconds(1);
}

void Monitor::read(const Record& record) {
    if (next() <= record.time) advanceThrough(dueBefore(record));
    if (!next().isNever()) scraper_.read(record);
}

void Monitor::advanceThrough(Time time) {
    for (Time now = next(); now <= time && !now.isNever(); now = next()) {
        if (now != nextScrape_) {
            engine_.step(scraper_.monitorWorks());
            continue;
        }
        nextScrape_ += plan_.scrape;
        const std::uint64_t before = scraper_.work();
        const SourceMask changed = scraper_.scrape(now);
        engine_.touch(changed, scraper_.work() - before);
    }
}

}  // namespace loom
