// Series that evaluations write: those of recording rules, and ALERTS.
#pragma once

#include <cstdint>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "core/features/alerts/promql/query.h"
#include "core/features/alerts/scenario/alert_plan.h"

namespace loom {

promql::QueryOptions queryOptionsOf(const AlertPlan& plan);

// Says at which evaluations a rule has its turn, and for what time.
class RuleClock {
public:
    explicit RuleClock(const RuleTiming& timing)
        : interval_(Time::fromSeconds(timing.interval)), offset_(Time::fromSeconds(timing.queryOffset)) {}
    // Returns true once in each interval.
    bool takeTurn(Time now);
    [[nodiscard]] Time queryTime(Time now) const { return now - offset_; }

private:
    Time interval_, offset_, due_;
};

// Writes the results of one evaluation after another under a name, and marks what is no longer among them.
class SeriesWriter {
public:
    SeriesWriter(promql::SeriesStore& store, std::string name, Time keep) : store_(&store), name_(std::move(name)), keep_(keep) {}
    void write(Time now, const promql::Vector& elements);

private:
    promql::SeriesStore* store_;
    std::string name_;
    Time keep_;
    std::unordered_map<promql::LabelsId, promql::StoredSeries*> known_;  // never iterated
    std::vector<promql::StoredSeries*> live_;
};

// The recording rules of a plan. Plan and store must outlive it.
class DerivedSeries {
public:
    // `keep`: how far back anybody reads them.
    DerivedSeries(const AlertPlan& plan, promql::SeriesStore& store, Time keep);
    void evaluate(Time now);
    [[nodiscard]] std::uint64_t work() const;
    // The first error of each rule that failed: "NAME at 15 s: cause".
    [[nodiscard]] std::vector<std::string> errors() const;

private:
    struct Entry {
        const PlannedSeries* planned;
        promql::Query query;
        SeriesWriter writer;
        RuleClock clock;
        std::string error = {};
    };
    std::vector<Entry> entries_;
};

// How far back any expression of the plan reads.
Time reachOf(const AlertPlan& plan);
Time reachOf(const promql::Expression& expression);
std::string evaluationError(const std::string& name, Time now, const Error& error);

}  // namespace loom
