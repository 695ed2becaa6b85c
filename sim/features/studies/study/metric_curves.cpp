#include "sim/features/studies/study/metric_curves.h"

#include <algorithm>
#include <charconv>
#include <cmath>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/statistics.h"
#include "core/base/typed_text.h"
#include "core/io/fields/number_walk.h"
#include "sim/features/studies/study/rivals.h"
#include "sim/features/studies/study/sweep_rows.h"
#include "sim/features/studies/study/sweep_table.h"
#include "sim/features/studies/sweep/contest.h"

namespace loom {
namespace {

std::string withDecimals(double value, int decimals) {
    char text[400];  // the largest double has 309 digits
    return {text, std::to_chars(text, std::end(text), value, std::chars_format::fixed, decimals).ptr};
}

void testDifferences(CurvePoint& point, const RankMetric& metric) {
    const std::size_t count = point.bySeed.size();
    point.friedman = friedmanTest(point.bySeed);
    if (metric.prefersMore)
        for (double& rank : point.friedman->meanRanks) rank = static_cast<double>(count + 1) - rank;
    std::vector<double> pValues;
    for (std::size_t a = 0; a < count; ++a)
        for (std::size_t b = a + 1; b < count; ++b) {
            point.pairs.push_back({a, b, wilcoxonTest(point.bySeed[a], point.bySeed[b])});
            pValues.push_back(point.pairs.back().test.p);
        }
    pValues = holmCorrected(pValues);
    for (std::size_t i = 0; i < pValues.size(); ++i) point.pairs[i].holmP = pValues[i];
}

// Gives the point its means and its best scheduler. Ratios have geometric means.
void summarisePoint(CurvePoint& point, const RankMetric& metric, bool hasRatios) {
    point.hasRatios = hasRatios;
    const auto entrant = [&](std::size_t s) {
        return RankedEntrant{{}, point.means[s], point.met.empty() ? 1 : static_cast<double>(point.met[s])};
    };
    for (std::size_t s = 0; s < point.bySeed.size(); ++s) {
        std::vector<double> values = point.bySeed[s];
        for (double& value : values) value = hasRatios ? std::log(value) : value;
        point.means.push_back(hasRatios ? std::exp(mean(values)) : mean(values));
        point.half95.push_back(halfWidth95(values) * (hasRatios ? point.means.back() : 1));
        if (isAheadOf(metric, entrant(s), entrant(point.best))) point.best = s;
    }
}

// Adds to the point how often each scheduler has kept the constraints. `rows` are as below.
void countMetConstraints(CurvePoint& point, const SweepPlan& plan, std::span<const SweepRow> rows, const CurveRequest& request) {
    const std::size_t schedulers = plan.schedulers.size(), networks = std::max<std::size_t>(plan.networks.size(), 1);
    if (point.met.empty() &&
        (request.deadline || ranges::any_of(rows, [](const SweepRow& row) { return !constraintsMetBySeed(row).empty(); })))
        point.met.assign(schedulers, point.runs);
    point.runs += rows.size() / schedulers * plan.repeat;
    for (std::size_t r = 0; r < rows.size() && !point.met.empty(); ++r) {
        const std::vector<double> met = constraintsMetBySeed(rows[r]);
        for (std::size_t seed = 0; seed < plan.repeat; ++seed)
            if ((met.empty() || met[seed] == 1) && rows[r].makespans[seed] <= request.deadline.value_or(HUGE_VAL))
                ++point.met[r / networks % schedulers];
    }
}

// Fills CurvePoint::bySeed, and returns whether the seeds are a sample. `rows` are whole runs of the schedulers and networks, of
// which the network changes faster.
bool poolSeeds(CurvePoint& point, const SweepPlan& plan, std::span<const SweepRow> rows) {
    const std::size_t schedulers = plan.schedulers.size(), networks = std::max<std::size_t>(plan.networks.size(), 1);
    const std::size_t pooled = rows.size() / schedulers;
    point.bySeed.assign(schedulers, std::vector<double>(plan.repeat));
    std::vector<ContestCase> cases(plan.repeat);
    for (std::size_t r = 0; r < rows.size(); ++r) {
        const std::vector<double> values = rankedValues(plan, rows[r]);
        for (std::size_t seed = 0; seed < plan.repeat; ++seed) {
            point.bySeed[r / networks % schedulers][seed] += values[seed] / static_cast<double>(pooled);
            cases[seed].lowerBound += rows[r].lowerBounds[seed];
        }
    }
    std::vector<bool> mayDraw;
    for (std::size_t s = 0; s < schedulers; ++s) {
        for (std::size_t seed = 0; seed < plan.repeat; ++seed) cases[seed].values.push_back(point.bySeed[s][seed]);
        mayDraw.push_back(mayDrawNumbers(plan.schedulers[s]));
    }
    return independentCases(std::move(cases), mayDraw).size() > 1;
}

CurvePoint curvePoint(CurvePoint point, const SweepPlan& plan, std::span<const SweepRow> rows, const RankMetric& metric,
                      const CurveRequest& request) {
    const bool isSample = poolSeeds(point, plan, rows);
    countMetConstraints(point, plan, rows, request);
    summarisePoint(point, metric, false);
    if (isSample) testDifferences(point, metric);
    return point;
}

// Leaving out the runs that failed would favour the schedulers that fail.
Status checkAllRunsCount(const SweepPlan& plan, const SweepResult& result) {
    if (result.cancelled) return failure("tests, figure and table need all runs");
    for (const SweepRow& row : result.rows)
        if (rankedValues(plan, row).size() < plan.repeat)
            return failureAt(pointText(row), "tests, figure and table need '%1' of every run", {plan.rankBy});
    return Done{};
}

MetricCurves curvesWithoutPoints(const SweepPlan& plan, const SweepResult& result, const CurveRequest& request) {
    MetricCurves curves{RankMetric(plan.rankBy, plan.base.get())};
    const SweptMeasure* measure = sweptMeasure(result.rows.front(), plan.rankBy);
    const std::string unit = unitSymbol(measure != nullptr ? measure->unit : curves.metric.unit, *plan.base, plan.rankBy);
    if (plan.rankBy == "slr") curves.metric.title = Text("SLR");
    curves.title = curves.metric.title.english() + (unit.empty() ? "" : " (" + unit + ")");
    curves.schedulers = plan.schedulers;
    curves.labels = request.labels;
    for (std::size_t s = curves.labels.size(); s < plan.schedulers.size(); ++s)
        curves.labels.push_back(plan.schedulers[s].text());
    return curves;
}

// The number of schedulers if the request names none of them.
std::size_t placeOfBaseline(const SweepPlan& plan, const CurveRequest& request) {
    for (std::size_t s = 0; s < plan.schedulers.size(); ++s)
        if (sameWord(plan.schedulers[s].text(), request.baseline) ||
            (s < request.labels.size() && request.labels[s] == request.baseline))
            return s;
    return plan.schedulers.size();
}

// "CCR" for workload.ccr. The path stays where another axis ends in the same word.
std::string titleOfAxis(const SweepPlan& plan, const Axis& axis) {
    const auto wordOfAxis = [](const Axis& each) { return each.path.substr(each.path.rfind('.') + 1); };
    return ranges::count(plan.axes, wordOfAxis(axis), wordOfAxis) > 1 ? axis.path : parameterTitle(wordOfAxis(axis)).english();
}

// Five differences of the same sign have a probability of 2 / 32. With ties, the normal approximation may still give a smaller p.
// The least two-sided p of n pairs is 2 / 2^n, and Holm's correction multiplies it by the number of tests.
std::size_t leastValuesToDiffer(const CurvePoint& point) {
    return static_cast<std::size_t>(
        std::ceil(std::log2(40.0 * static_cast<double>(std::max<std::size_t>(1, point.pairs.size())))));
}

bool hasTooFewValuesToDiffer(const CurvePoint& point) {
    return point.friedman && point.bySeed.front().size() < leastValuesToDiffer(point) &&
           ranges::none_of(point.pairs, [](const SchedulerPair& pair) { return pair.holmP <= 0.05; });
}

Message methodOfTests(const SweepPlan& plan, const MetricCurves& curves) {
    Message method;
    if (const auto* log = std::get_if<FileReference>(&plan.base->file.workload); log != nullptr && log->assume.weeks)
        method += Message(" Each seed draws %1 %plural{week|weeks}1 of the log.", {*log->assume.weeks});
    method += curves.unequalWork;
    if (ranges::any_of(curves.points, [](const CurvePoint& point) { return !point.met.empty(); }))
        method += Message(
            " In parentheses are the runs that met the deadline and the budget; only a scheduler that met them most often can be "
            "best.");
    if (ranges::any_of(curves.points, [](const CurvePoint& point) { return point.friedman.has_value(); }))
        method +=
            Message(" A star marks a difference from the best of the row (Wilcoxon signed-rank test, Holm's correction, 5 %).");
    if (const auto point = ranges::find_if(curves.points, hasTooFewValuesToDiffer); point != curves.points.end())
        method += Message(" With fewer than %1 inputs or seeds in a row, Wilcoxon's test cannot show a difference.",
                          {leastValuesToDiffer(*point)});
    if (ranges::any_of(curves.points, [](const CurvePoint& point) { return !point.friedman; }))
        method += Message(" Tests need several seeds that change the scenario.");
    return method;
}

// Tells which schedulers do different work at a point, unless an earlier point has.
void noteUnequalWork(MetricCurves& curves, const SweepPlan& plan, std::span<const SweepRow> rows, const std::string& point) {
    std::vector<RankedEntrant> unfinished;
    unfinished.reserve(curves.labels.size());
    for (const std::string& label : curves.labels) unfinished.push_back({label});
    for (std::size_t r = 0; r < rows.size(); ++r)
        unfinished[r / std::max<std::size_t>(plan.networks.size(), 1) % unfinished.size()].value += unfinishedTasksOf(rows[r]);
    if (const Message said = unequalWorkSentence(curves.metric, unfinished); curves.unequalWork.empty() && !said.empty())
        curves.unequalWork = Message(" %1 That is for %2 and the first seed.", {said, point});
}

Message methodOfMeans(const SweepPlan& plan, const MetricCurves& curves) {
    std::vector<std::string> pooled;
    for (std::size_t a = 1; a < plan.axes.size(); ++a) pooled.push_back(titleOfAxis(plan, plan.axes[a]));
    if (plan.networks.size() > 1) pooled.emplace_back("network");
    return Message(
        "Averages of the %1 over %2 %plural{seed|seeds, with 95 % confidence intervals}2; %select{less|more}3 is "
        "better.%select{| The value "
        "of a seed is its mean over %4.}5",
        {curves.title, plan.repeat, curves.metric.prefersMore, joinTexts(pooled, ", "), !pooled.empty()});
}

ReportValue curvePointData(const MetricCurves& curves, const CurvePoint& point) {
    ReportValue schedulers = ReportValue::list(), pairs = ReportValue::list(), friedman;
    for (std::size_t s = 0; s < curves.schedulers.size(); ++s) {
        ReportValue own = ReportValue::object({{"scheduler", curves.schedulers[s].text()},
                                               {"mean", point.means[s]},
                                               {"ci95", point.half95[s]},
                                               {"meanRank", point.friedman ? point.friedman->meanRanks[s] : SweepRow::kNone},
                                               {"bySeed", point.bySeed[s]}});
        if (!point.met.empty()) own["constraintsMet"] = static_cast<double>(point.met[s]) / static_cast<double>(point.runs);
        schedulers.add(std::move(own));
    }
    for (const SchedulerPair& pair : point.pairs)
        pairs.add(ReportValue::object({{"first", curves.schedulers[pair.first].text()},
                                       {"second", curves.schedulers[pair.second].text()},
                                       {"statistic", pair.test.statistic},
                                       {"method", pair.test.isExact ? "exact" : "approx"},
                                       {"p", pair.test.p},
                                       {"holmP", pair.holmP}}));
    if (point.friedman) friedman = ReportValue::object({{"statistic", point.friedman->statistic}, {"p", point.friedman->p}});
    return ReportValue::object({{"value", point.value},
                                {"label", point.label},
                                {"schedulers", schedulers},
                                {"friedman", friedman},
                                {"wilcoxon", pairs}});
}

}  // namespace

bool CurvePoint::isBest(std::size_t scheduler) const {
    return means[scheduler] == means[best] && (met.empty() || (met[scheduler] == met[best] && met[best] > 0));
}

bool CurvePoint::differsFromBest(std::size_t scheduler) const {
    return isBest(best) && ranges::any_of(pairs, [&](const SchedulerPair& pair) {
               return pair.first == std::min(scheduler, best) && pair.second == std::max(scheduler, best) && pair.holmP <= 0.05;
           });
}

std::string CurvePoint::cellText(std::size_t scheduler, const char* plusMinus) const {
    const double largest = std::ranges::max(means);
    int decimals = largest > 0 ? std::clamp(3 - static_cast<int>(std::floor(std::log10(largest))), 0, 15) : 0;
    // A result with a star must not read as the best one does.
    for (std::size_t s = 0; s < means.size(); ++s)
        while (decimals < 9 && differsFromBest(s) && means[s] != means[best] &&
               withDecimals(means[s], decimals) == withDecimals(means[best], decimals))
            ++decimals;
    const double centre = means[scheduler], half = half95[scheduler];
    std::string text = withDecimals(centre, decimals);
    if (!hasRatios && bySeed[scheduler].size() > 1) text += plusMinus + withDecimals(half, decimals);
    if (hasRatios && half > 1e-12 * centre)
        text += " [" + withDecimals(centre * std::exp(-half / centre), decimals) + ", " +
                withDecimals(centre * std::exp(half / centre), decimals) + "]";
    return met.empty() ? text : text + " (" + std::to_string(met[scheduler]) + "/" + std::to_string(runs) + ")";
}

std::string pValueText(double p) { return p < 0.001 ? "<0.001" : withDecimals(p, 3); }

Status chooseCurveMetric(SweepPlan& plan, const std::string& name, const Caller& caller) {
    const std::string chosen = !name.empty()            ? name
                               : !plan.measures.empty() ? plan.measures.front()
                                                        : defaultRankMetric(*plan.base);
    if (const Status known = checkMeasureName(*plan.base, chosen); !known)
        return caller.blame(name.empty() ? "metric" : "rank-by", known.error().cause);
    const RankMetric metric(chosen, plan.base.get());
    if (!metric.assumption.empty()) caller.warn(metric.assumption);
    plan.rankBy = metric.name;
    // Kept results are told apart by their measures.
    if (plan.rankBy != kMakespanMetric && ranges::count(plan.measures, plan.rankBy) == 0) plan.measures.push_back(plan.rankBy);
    return Done{};
}

Status checkCurveRequest(const SweepPlan& plan, const CurveRequest& request, const Caller& caller) {
    if (plan.schedulers.size() < 2)
        return failure("%1, %2 and %3 need two or more %4",
                       {caller.option("rank-by"), caller.option("figure"), caller.option("latex"), caller.option("schedulers")});
    if (!request.labels.empty() && request.labels.size() != plan.schedulers.size())
        return caller.blame("labels", Message("expected one for each of the %1 schedulers, found %2",
                                              {plan.schedulers.size(), request.labels.size()}));
    if (!request.baseline.empty() && request.baseline != "none" && placeOfBaseline(plan, request) == plan.schedulers.size())
        return caller.blame("baseline", Message("'%1' is none of the schedulers", {request.baseline}));
    return Done{};
}

Result<MetricCurves> comparedCurves(const std::vector<ComparedRound>& rounds, const CurveRequest& request) {
    for (const ComparedRound& round : rounds)
        if (const Status whole = checkAllRunsCount(round.plan, round.result); !whole) return whole.error().in(round.input);
    const SweepPlan& first = rounds.front().plan;
    const std::size_t baseline = request.baseline.empty() && rounds.size() > 1 ? 0 : placeOfBaseline(first, request);
    const bool hasRatios = baseline < first.schedulers.size();
    MetricCurves curves = curvesWithoutPoints(first, rounds.front().result, request);
    curves.isOfInputs = true;
    // Each input counts once in the last point, as in Demsar's tests over several data sets.
    CurvePoint all{hasRatios ? "geometric mean" : "mean", {}, std::vector<std::vector<double>>(first.schedulers.size())};
    for (const ComparedRound& round : rounds) {
        const auto isSameInput = [&](const ComparedRound& other) { return other.input == round.input; };
        const std::string name = round.plan.base->file.name.empty() ? round.input : round.plan.base->file.name;
        const std::string label =
            ranges::count_if(rounds, isSameInput) > 1 ? name + " on " + round.plan.base->platform->description() : name;
        CurvePoint& point = curves.points.emplace_back(CurvePoint{label, round.input});
        const bool isSample = poolSeeds(point, round.plan, round.result.rows);
        const std::vector<double> divisors = hasRatios ? point.bySeed[baseline] : std::vector<double>();
        for (std::vector<double>& values : point.bySeed)
            for (std::size_t seed = 0; seed < divisors.size(); ++seed) {
                if (!(values[seed] > 0 && divisors[seed] > 0))
                    return failure("ratios need values of '%1' above 0; the baseline 'none' gives the values themselves",
                                   {first.rankBy})
                        .in(round.input);
                values[seed] /= divisors[seed];
            }
        for (CurvePoint* each : {&point, &all}) countMetConstraints(*each, round.plan, round.result.rows, request);
        noteUnequalWork(curves, round.plan, round.result.rows, label);
        summarisePoint(point, curves.metric, hasRatios);
        if (isSample) testDifferences(point, curves.metric);
        for (std::size_t s = 0; s < point.means.size(); ++s) all.bySeed[s].push_back(point.means[s]);
    }
    curves.method = methodOfMeans(first, curves);
    if (hasRatios) {
        curves.title = curves.metric.title.english() + " relative to " + curves.labels[baseline];
        curves.method = Message(
            "Ratios of %1 to %2, as geometric means over %3 %plural{seed|seeds, with 95 % confidence intervals}3; "
            "%select{less|more}4 is better.",
            {curves.metric.title, curves.labels[baseline], first.repeat, curves.metric.prefersMore});
    }
    if (rounds.size() > 1) {
        summarisePoint(all, curves.metric, hasRatios);
        testDifferences(all, curves.metric);
        curves.points.push_back(std::move(all));
        curves.method += Message(" The last row takes the %1 inputs as its sample.", {rounds.size()});
    }
    curves.method += methodOfTests(first, curves);
    return curves;
}

Result<MetricCurves> metricCurves(const SweepPlan& plan, const SweepResult& result, const CurveRequest& request) {
    if (const Status whole = checkAllRunsCount(plan, result); !whole) return whole.error();
    MetricCurves curves = curvesWithoutPoints(plan, result, request);
    if (!plan.axes.empty()) {
        curves.path = plan.axes.front().path;
        curves.axis = titleOfAxis(plan, plan.axes.front());
        const std::size_t size = result.rows.size() / plan.axes.front().values.size();
        for (std::size_t first = 0; first < result.rows.size(); first += size) {
            const SweepRow& row = result.rows[first];
            curves.points.push_back(curvePoint({row.settings.front().value, sweptPointCells(row).front().value()}, plan,
                                               {&row, size}, curves.metric, request));
        }
    }
    curves.points.push_back(curvePoint({"all"}, plan, result.rows, curves.metric, request));
    noteUnequalWork(curves, plan, result.rows, "all points together");
    curves.method = methodOfMeans(plan, curves);
    curves.method += methodOfTests(plan, curves);
    return curves;
}

ReportSection curvesSection(const MetricCurves& curves) {
    ReportTable means({{"", Message::verbatim(curves.axis)}}), pairs({{"", Text("Wilcoxon, Holm's p")}});
    for (const std::string& name : curves.labels) means.columns.push_back({"", Message::verbatim(name)});
    means.columns.push_back({"", Text("Friedman p")});
    ReportValue points = ReportValue::list();
    for (const CurvePoint& point : curves.points) {
        ReportRow row{point.label};
        for (std::size_t s = 0; s < curves.schedulers.size(); ++s)
            row.emplace_back(point.cellText(s, "±") + (point.differsFromBest(s) ? "*" : " "));
        row.emplace_back(point.friedman ? pValueText(point.friedman->p) : kNoFigure);
        means.add(std::move(row));
        pairs.columns.push_back({"", Message::verbatim(point.label)});
        if (&point != &curves.points.back() || (curves.isOfInputs && curves.points.size() == 1))
            points.add(curvePointData(curves, point));
    }
    for (std::size_t i = 0; i < curves.points.back().pairs.size(); ++i) {
        const SchedulerPair& pair = curves.points.back().pairs[i];
        ReportRow row{curves.labels[pair.first] + " vs " + curves.labels[pair.second]};
        for (const CurvePoint& point : curves.points)
            row.emplace_back(point.friedman ? pValueText(point.pairs[i].holmP) : kNoFigure);
        pairs.add(std::move(row));
    }
    ReportSection section;
    section.paragraph(curves.method);
    section.table(std::move(means));
    section.table(std::move(pairs));
    section.data["tests"] =
        ReportValue::object({{"metric", curves.metric.name},
                             {"axis", curves.path},
                             {"points", points},
                             {"all", curvePointData(curves, curves.points.back())},
                             {"figure", ReportValue::object({{"kind", curves.isOfInputs ? "bars" : "lines"},
                                                             {"title", curves.title},
                                                             {"ratios", curves.points.front().hasRatios},
                                                             {"unequalWork", !curves.unequalWork.empty()},
                                                             {"axis", curves.axis},
                                                             {"labels", curves.labels},
                                                             {"series", seriesOfSchedulers(curves.schedulers)}})}});
    return section;
}

}  // namespace loom
