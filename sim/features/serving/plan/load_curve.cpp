#include "sim/features/serving/plan/load_curve.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/serving/model/serving_formulas.h"
#include "core/features/serving/system/serving_plan.h"
#include "sim/features/planning/subject/round_values.h"

namespace loom {

namespace {

struct LoadColumn {
    const char* key;  // the system's metric
    double LoadPoint::*member;
    Text title{};  // empty: only for programs
    bool needsTokens = true;
};
constexpr LoadColumn kLoadColumns[]{
    {"meanTtft", &LoadPoint::meanTtft, Text("mean TTFT")}, {"p50Ttft", &LoadPoint::p50Ttft},
    {"p99Ttft", &LoadPoint::p99Ttft, Text("p99 TTFT")},    {"p50Tpot", &LoadPoint::p50Tpot},
    {"p99Tpot", &LoadPoint::p99Tpot, Text("p99 TPOT")},    {"meanLatency", &LoadPoint::meanLatency, Text("mean latency"), false},
    {"p50Latency", &LoadPoint::p50Latency, Text(), false}, {"p99Latency", &LoadPoint::p99Latency, Text("p99 latency"), false}};

// Ascending factors on the load, with 1 among them. Bursts can put the knee far below the capacity, which is `headroom` times the
// load.
std::vector<double> loadFactorsOf(double headroom) {
    std::vector<double> factors{1};
    const auto add = [&](double factor) {
        if (factor > 0 && ranges::none_of(factors, [&](double other) { return std::abs(factor / other - 1) < 0.04; }))
            factors.push_back(factor);
    };
    for (const double share : {0.15, 0.3, 0.45, 0.6, 0.7, 0.8, 0.9, 1.0, 1.15}) add(share * headroom);
    for (const double factor : {0.25, 0.5, 1.5, 2.0, 4.0})
        if (headroom == 0 || factor < 0.12 * headroom) add(factor);
    std::ranges::sort(factors);
    return factors;
}

// The formula's rate of one replica if the requests are too few to keep its batch full, and otherwise 0.
double capacityBeyondRequests(const PlanSubject& subject, const PlanPoint& point) {
    constexpr double kLeastFullBatches = 4;
    const Result<ScenarioPtr> scenario = servingScenarioAt(subject, point);
    if (!scenario) return 0;
    const auto& plan = static_cast<const ServingPlan&>(*(*scenario)->system);
    const ServingEstimate estimate = estimateServing(plan.setup, *plan.job, 1);
    const bool areFew = static_cast<double>(plan.job->requests.size()) < kLeastFullBatches * estimate.fullBatch;
    return areFew && !plan.setup.settings.staticBatching ? estimate.capacity : 0;
}

std::optional<std::size_t> kneeOfCurve(const LoadCurve& curve) {
    const auto best = std::ranges::max_element(curve.points, {}, [&](const LoadPoint& point) {
        return point.rate / (curve.hasTokens ? point.meanTtft : point.meanLatency);
    });
    const auto index = static_cast<std::size_t>(best - curve.points.begin());
    return index > 0 && index + 1 < curve.points.size() ? std::optional(index) : std::nullopt;
}

}  // namespace

double offeredRateOf(const ServingJob& job) { return job.poissonRate.value_or(job.meanRate()); }

PlanSubjectPtr servingSubjectOf(ScenarioFile file, ScenarioPtr scenario) {
    file.billing.prices = {};
    PlanSubject subject{.scenario = std::move(scenario),
                        .variation = std::make_shared<const ScenarioVariation>(file),
                        .imports = std::make_shared<ImportCache>()};
    subject.file = std::make_shared<const ScenarioFile>(std::move(file));
    subject.cluster.cores = 1;
    return std::make_shared<const PlanSubject>(std::move(subject));
}

Result<ScenarioPtr> servingScenarioAt(const PlanSubject& subject, const PlanPoint& point) {
    const Result<ScenarioFile> file = scenarioOfRun(subject, point, 0);
    return file ? resolveScenario(*file, *subject.scenario) : file.error();
}

std::vector<PlanMeasure> loadCurveMeasures() {
    std::vector<PlanMeasure> measures;
    for (const LoadColumn& column : kLoadColumns) measures.push_back({std::string("system.") + column.key, MeasureUnit::seconds});
    measures.push_back({"system.throughput", MeasureUnit::perSecond});
    return measures;
}

LoadPoint loadPointOf(const PlanOutcome& outcome) {
    assert(outcome.observed.size() == std::size(kLoadColumns) + 1);
    LoadPoint point{.rate = outcome.observed.back().mean, .meetsGoals = outcome.enough};
    for (std::size_t i = 0; i < std::size(kLoadColumns); ++i) point.*kLoadColumns[i].member = outcome.observed[i].mean;
    return point;
}

double servingCapacityOf(PlanPoint point, std::size_t replicas, bool prefillsApart, PlanRunner& runner) {
    if (!prefillsApart) point = changedPoint(point, {{"system.replicas", "1"}});
    for (const char* key : {"failures", "until", "autoscaler"}) point.push_back({key, "null"});
    const auto outcome = runner.outcome({changedPoint(point, {{"workload.load", "1e6"}, {"workload.concurrency", "0"}})});
    const double rate = outcome ? loadPointOf(*outcome).rate : 0;
    if (!std::isfinite(rate)) return 0;
    if (prefillsApart) return rate;
    return static_cast<double>(replicas) * std::max(rate, capacityBeyondRequests(*runner.question().subject, point));
}

LoadCurve loadCurveOf(const Function<PlanPoint(const PlanPoint&)>& pointAt, const ServingJob& job, double capacity,
                      PlanRunner& runner) {
    const PlanSubject& subject = *runner.question().subject;
    const auto& plan = static_cast<const ServingPlan&>(*subject.scenario->system);
    LoadCurve curve{.capacity = capacity, .hasTokens = plan.hasTokens(), .hasGoals = !runner.question().goals.empty()};
    const double rate = offeredRateOf(job), users = job.concurrency;
    if (rate == 0 && users == 0) return curve;
    const double load = quantityAt({{"load", *subject.variation->valueAt("workload.load")}}, "load", Dimension::number, 1);
    std::vector<double> factors = loadFactorsOf(rate > 0 ? curve.capacity / rate : 0);
    if (rate == 0) ranges::erase_if(factors, [&](double factor) { return users < 4 && std::fmod(factor * users, 1) > 0; });
    std::vector<RunRequest> requests;
    for (const double factor : factors) {
        const Setting change = rate > 0 ? Setting{"workload.load", settingText(load * factor)}
                                        : Setting{"workload.concurrency", settingText(std::round(users * factor))};
        requests.push_back({pointAt(factor == 1 ? PlanPoint() : PlanPoint{change})});
    }
    const std::vector<PlanOutcome> outcomes = runner.outcomes(requests);
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
        LoadPoint measured = loadPointOf(outcomes[i]);
        if (!std::isfinite(measured.meanLatency)) continue;
        if (users == 0) measured.rate = rate * factors[i];
        if (factors[i] == 1) curve.own = curve.points.size();
        curve.points.push_back(measured);
    }
    curve.knee = kneeOfCurve(curve);
    return curve;
}

Result<LoadCurve> loadCurveOf(const ScenarioFile& file, Progress& progress) {
    const Result<ScenarioPtr> scenario = resolveScenario(file);
    if (!scenario) return scenario.error();
    assert((*scenario)->system != nullptr && !(*scenario)->system->replicas.empty());
    const PlanQuestion question{.subject = servingSubjectOf(file, *scenario), .observed = loadCurveMeasures()};
    RunCache cache;
    cache.openFor(question);
    PlanRunner runner(question, cache, progress);
    const auto& plan = static_cast<const ServingPlan&>(*(*scenario)->system);
    LoadCurve curve = loadCurveOf([](const PlanPoint& load) { return load; }, *plan.job,
                                  servingCapacityOf({}, plan.replicas.size(), plan.onlyPrefills(0), runner), runner);
    if (runner.stopped()) return runner.status() ? failure("interrupted") : runner.status().error();
    return curve;
}

ReportTable loadCurveTable(const LoadCurve& curve) {
    ReportTable table({{"rate", Message("requests/s"), nullptr, "1/s"}, {"utilisation", Message("of capacity"), percentOf}});
    for (const LoadColumn& column : kLoadColumns) {
        const bool isShown = *column.title.english != '\0' && (curve.hasTokens || !column.needsTokens);
        table.columns.push_back({column.key, titleIf(isShown, column.title), seconds, "s"});
    }
    table.columns.push_back({curve.hasGoals ? "met" : "", titleIf(curve.hasGoals, Message("goals met"))});
    table.columns.push_back({"", Message()});
    for (std::size_t i = 0; i < curve.points.size(); ++i) {
        const LoadPoint& point = curve.points[i];
        ReportRow row{point.rate, point.rate / curve.capacity};
        for (const LoadColumn& column : kLoadColumns) row.emplace_back(point.*column.member);
        row.emplace_back(point.meetsGoals);
        row.emplace_back(
            joinMessages({i == curve.own ? Message("your load") : Message(), i == curve.knee ? Message("knee") : Message()},
                         Text("%1, %2", "list")));
        table.add(std::move(row));
    }
    table.markedRow = curve.own;
    return table;
}

ReportSection loadCurveSection(const LoadCurve& curve) {
    ReportSection section(Message("Latency against load"));
    const ReportTable table = loadCurveTable(curve);
    const double knee = curve.knee ? curve.points[*curve.knee].rate : std::nan("");
    if (curve.capacity > 0)
        section.line(Message("The replicas can answer at most about %1 requests a second.", {formatNumber(curve.capacity, 3)}));
    if (curve.knee)
        section.line(
            Message("The knee is near %1 requests a second; beyond it the mean %select{latency|time to first token}2 grows "
                    "faster than the load.",
                    {formatNumber(knee, 3), curve.hasTokens}));
    section.table(table);
    section.data = ReportValue::object({{"capacity", curve.capacity}, {"knee", knee}, {"curve", table.data()}});
    return section;
}

}  // namespace loom
