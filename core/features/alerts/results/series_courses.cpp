#include "core/features/alerts/results/series_courses.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <unordered_map>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/alerts/results/alert_quality.h"
#include "core/features/alerts/results/monitor.h"

namespace loom {

namespace {

constexpr std::uint64_t kMaxCourseWork = 1'000'000'000, kWorkOfCourseStep = 50;

class SampleCollector {
public:
    SampleCollector(const promql::Expression& expression, promql::SeriesStore& store, const AlertPlan& plan,
                    const SamplingRequest& request)
        : store_(store),
          request_(request),
          query_(expression, store, queryOptionsOf(plan)),
          step_(request.step > Time::zero() ? request.step : plan.scrape),
          next_(request.at.value_or(Time::zero())) {}

    [[nodiscard]] Time next() const { return error_ ? Time::never() : next_; }

    void collect() {
        const Time now = std::exchange(next_, request_.at ? Time::never() : next_ + step_);
        const Result<promql::Vector> result = query_.at(now);
        if (!result)
            return fail(Message("at %1, %2", {formatQuantity(now.seconds(), Dimension::time), result.error().message()}));
        for (const promql::Element& element : *result) {
            const auto [place, added] = places_.try_emplace(element.labels, courses_.size());
            if (added) courses_.push_back({store_.labels(element.labels)});
            std::vector<promql::Sample>& samples = courses_[place->second].samples;
            if (!added && samples.back().time == now)
                return fail(Message("several series give %1; name one, or aggregate them",
                                    {promql::labelsText(store_.labels(element.labels))}));
            samples.push_back({now, element.value});
        }
        samples_ += result->size();
        if (samples_ > request_.maxSamples || query_.work() + kWorkOfCourseStep * ++steps_ > kMaxCourseWork)
            fail(Message("there are too many samples; take a longer interval, or fewer series"));
        if (request_.progress != nullptr && request_.progress->cancelled()) fail(Message("it was cancelled"));
    }

    void fail(Message cause) { error_ = failure(std::move(cause)); }

    Result<std::vector<SampledSeries>> finish() {
        if (error_) return *error_;
        return std::move(courses_);
    }

private:
    promql::SeriesStore& store_;
    const SamplingRequest& request_;
    promql::Query query_;
    Time step_, next_;
    std::unordered_map<promql::LabelsId, std::size_t> places_;  // never iterated
    std::vector<SampledSeries> courses_;
    std::size_t samples_ = 0, steps_ = 0;
    std::optional<Error> error_;
};

std::string_view nodeOfCourse(const promql::Labels& labels) {
    const std::string_view node = promql::labelValue(labels, "node"), instance = promql::labelValue(labels, "instance");
    return node.empty() ? instance.substr(0, instance.rfind(':')) : node;
}

SeriesPair compareSampledSeries(const SampledSeries& simulated, const SampledSeries& recorded, Time step) {
    SeriesPair pair{&simulated, &recorded};
    for (const promql::Sample& real : recorded.samples) {
        const auto after = ranges::upper_bound(simulated.samples, real.time, {}, &promql::Sample::time);
        if (after == simulated.samples.begin() || real.time - std::prev(after)->time >= step) continue;
        const double value = std::prev(after)->value, difference = std::abs(value - real.value);
        if (!std::isfinite(difference)) continue;
        ++pair.samples;
        pair.simulatedMean += value;
        pair.recordedMean += real.value;
        pair.meanDifference += difference;
        pair.largestDifference = std::max(pair.largestDifference, difference);
    }
    for (double* sum : {&pair.simulatedMean, &pair.recordedMean, &pair.meanDifference})
        *sum /= static_cast<double>(std::max<std::size_t>(1, pair.samples));
    return pair;
}

}  // namespace

promql::Expression everySeries() { return {.op = promql::Op::selector, .type = promql::Type::vector}; }

Result<std::vector<SampledSeries>> coursesOf(const Run& run, const AlertPlan& plan, const promql::Expression& expression,
                                             const SamplingRequest& request) {
    const Trace& trace = *run.trace;
    if (const RecordDetail needed = detailForSeries(expression); run.detail > needed)
        return failure("the run kept too few records for these series; they need the detail '%1'", {wordOf(needed)});
    if (request.at && *request.at > trace.end())
        return failure("the run ends before that, at %1", {formatQuantity(trace.end().seconds(), Dimension::time)});
    AlertPlan used = plan;
    if (!readsAlerts(expression) && ranges::none_of(plan.series, readsAlerts, &PlannedSeries::expression)) used.rules.clear();
    AlertListener nobody;
    Monitor monitor(run, used, nobody, reachOf(expression));
    monitor.scraper().want(expression);
    SampleCollector collector(expression, monitor.store(), used, request);
    for (std::size_t i = 0, count = trace.size(); i < count && !collector.next().isNever(); ++i) {
        while (collector.next() <= Monitor::dueBefore(trace[i])) {
            monitor.advanceThrough(collector.next());
            if (monitor.next().isNever())
                collector.fail(Message("there are too many samples; scrape less often, or fewer series"));
            else
                collector.collect();
        }
        monitor.read(trace[i]);
    }
    return collector.finish();
}

Result<std::vector<SampledSeries>> coursesOf(RecordedSeries& recorded, const AlertPlan& plan,
                                             const promql::Expression& expression, const SamplingRequest& request) {
    SampleCollector collector(expression, recorded.store, plan, request);
    while (collector.next() <= request.at.value_or(recorded.end) && !collector.next().isNever()) collector.collect();
    return collector.finish();
}

Result<std::vector<SampledSeries>> coursesBeside(RecordedSeries& recorded, const AlertPlan& plan, std::string_view query,
                                                 const SamplingRequest& request) {
    const Result<promql::Expression> expression = promql::parseExpression(query);
    SamplingRequest own = request;
    own.step = std::max(request.step, recorded.step);
    return coursesOf(recorded, plan, expression && lackingSeries(recorded, *expression).empty() ? *expression : everySeries(),
                     own);
}

std::vector<SeriesPair> pairSeries(std::span<const SampledSeries> simulated, std::span<const SampledSeries> recorded, Time step) {
    if (simulated.size() == 1 && recorded.size() == 1) return {compareSampledSeries(simulated[0], recorded[0], step)};
    std::map<std::string_view, std::vector<const SampledSeries*>> byNode;
    for (const SampledSeries& course : recorded) byNode[nodeOfCourse(course.labels)].push_back(&course);
    std::vector<SeriesPair> pairs;
    for (const SampledSeries& course : simulated) {
        const std::vector<const SampledSeries*>& candidates = byNode[nodeOfCourse(course.labels)];
        // A recording may call the series otherwise; one of the same name comes first.
        promql::Labels nameless = course.labels;
        promql::setLabel(nameless, promql::kNameLabel, "");
        const auto agreeing = [&](const promql::Labels& labels) {
            return ranges::find_if(candidates, [&](const SampledSeries* each) { return labelsAgree(labels, each->labels); });
        };
        auto other = agreeing(course.labels);
        if (other == candidates.end()) other = agreeing(nameless);
        if (other != candidates.end()) pairs.push_back(compareSampledSeries(course, **other, step));
    }
    return pairs;
}

}  // namespace loom
