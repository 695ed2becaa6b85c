#include "core/features/alerts/results/derived_series.h"

#include <algorithm>

#include "core/base/units.h"

namespace loom {

promql::QueryOptions queryOptionsOf(const AlertPlan& plan) { return {plan.evaluate, !plan.spec.extrapolate}; }

bool RuleClock::takeTurn(Time now) {
    if (now < due_) return false;
    if (const std::int64_t step = interval_.nanoseconds(); step > 0)
        due_ = Time::fromNanoseconds((now.nanoseconds() / step + 1) * step);
    return true;
}

void SeriesWriter::write(Time now, const promql::Vector& elements) {
    const std::vector<promql::StoredSeries*> before = std::exchange(live_, {});
    for (const promql::Element& element : elements) {
        promql::StoredSeries*& series = known_[element.labels];
        if (series == nullptr) {
            promql::Labels labels = store_->labels(element.labels);
            promql::setLabel(labels, promql::kNameLabel, name_);
            series = &store_->series(store_->intern(std::move(labels)));
            if (series->samples.empty()) series->keep = keep_;
        }
        if (!series->samples.empty() && series->samples.back().time >= now) continue;  // a recording has it already
        series->append(now, element.value);
        live_.push_back(series);
    }
    for (promql::StoredSeries* series : before)
        if (series->samples.back().time < now) series->markStale(now);
}

DerivedSeries::DerivedSeries(const AlertPlan& plan, promql::SeriesStore& store, Time keep) {
    for (const PlannedSeries& series : plan.series)
        entries_.push_back({&series, promql::Query(series.expression, store, queryOptionsOf(plan)),
                            SeriesWriter(store, series.name, keep), RuleClock(series.timing)});
}

void DerivedSeries::evaluate(Time now) {
    for (Entry& entry : entries_) {
        const Time at = entry.clock.queryTime(now);
        if (!entry.clock.takeTurn(now) || at < Time::zero()) continue;
        const Result<promql::Vector> result = entry.query.at(at);
        if (result) entry.writer.write(at, *result);
        if (!result && entry.error.empty()) entry.error = evaluationError(entry.planned->name, now, result.error());
    }
}

std::uint64_t DerivedSeries::work() const {
    std::uint64_t all = 0;
    for (const Entry& entry : entries_) all += entry.query.work();
    return all;
}

std::vector<std::string> DerivedSeries::errors() const {
    std::vector<std::string> all;
    for (const Entry& entry : entries_)
        if (!entry.error.empty()) all.push_back(entry.error);
    return all;
}

Time reachOf(const promql::Expression& expression) {
    Time most;
    promql::visitSelectors(expression, [&](const promql::Expression&, Time reach, bool) { most = std::max(most, reach); });
    return most;
}

Time reachOf(const AlertPlan& plan) {
    Time most;
    for (const PlannedSeries& series : plan.series)
        most = std::max(most, reachOf(series.expression) + Time::fromSeconds(series.timing.queryOffset));
    for (const PlannedRule& rule : plan.rules) {
        most = std::max(most, rule.reach);
        for (const AlertTruth& truth : rule.truths) most = std::max(most, reachOf(truth.expression));
    }
    return most;
}

std::string evaluationError(const std::string& name, Time now, const Error& error) {
    return name + " could not be evaluated at " + formatQuantity(now.seconds(), Dimension::time) + ": " + error.text();
}

}  // namespace loom
