#include "app/features/alerts/alert_plot.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "app/text/text.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr std::int64_t kMaxPlottedSteps = 3000;
constexpr std::size_t kMaxPlottedSeries = 24;

void addAlertBands(const AlertPlotRequest& request, std::size_t rule, AlertPlot& plot) {
    using Band = AlertPlot::Band;
    const AlertAnalysis& analysis = *request.analysis;
    std::vector<Band> all;
    const auto add = [&](Band::Kind kind, const promql::Labels& labels, Time begin, Time end) {
        if (!begin.isNever() && begin < end && (!request.labels || labelsAgree(*request.labels, labels)))
            all.push_back({kind, begin, std::min(end, analysis.end)});
    };
    for (const AlertEpisode& episode : analysis.episodes) {
        if (episode.rule != rule) continue;
        add(Band::Kind::pending, episode.labels, episode.pending, std::min(episode.firing, episode.end));
        add(Band::Kind::firing, episode.labels, episode.firing, episode.end);
    }
    for (const Incident& incident : analysis.rules[rule].incidents)
        add(Band::Kind::incident, incident.labels, incident.begin, incident.end);
    stableSort(all, {}, [](const Band& band) { return std::tuple(band.kind, band.begin, band.end); });
    for (const Band& band : all) {
        if (!plot.bands.empty() && plot.bands.back().kind == band.kind && plot.bands.back().end >= band.begin)
            plot.bands.back().end = std::max(plot.bands.back().end, band.end);
        else
            plot.bands.push_back(band);
    }
}

// If there are too many series, those with a fired alert are kept first.
std::size_t keepPlottedSeries(const AlertPlotRequest& request, std::vector<SampledSeries>& courses) {
    if (request.labels)
        ranges::erase_if(courses, [&](const SampledSeries& course) { return !labelsAgree(*request.labels, course.labels); });
    if (courses.size() <= kMaxPlottedSeries) return 0;
    std::set<promql::Label> alerted;
    for (const AlertEpisode& episode : request.analysis->episodes)
        for (const promql::Label& label : episode.labels)
            if (episode.rule == request.rule && !episode.firing.isNever() && (label.first == "node" || label.first == "link"))
                alerted.insert(label);
    std::stable_partition(courses.begin(), courses.end(), [&](const SampledSeries& course) {
        return ranges::any_of(course.labels, [&](const promql::Label& label) { return alerted.contains(label); });
    });
    const std::size_t leftOut = courses.size() - kMaxPlottedSeries;
    courses.resize(kMaxPlottedSeries);
    return leftOut;
}

Status addRecordedCourses(const AlertPlotRequest& request, std::string_view query, const SamplingRequest& asked,
                          AlertPlot& plot) {
    Result<RecordedSeries> recorded = loadRecordedSeries(request.recordedFile);
    if (!recorded) return recorded.error();
    Result<std::vector<SampledSeries>> courses =
        coursesBeside(*recorded, *request.analysis->plan, query, {.maxSamples = asked.maxSamples, .progress = asked.progress});
    if (!courses) return courses.error().in(request.recordedFile);
    plot.recorded = std::move(*courses);
    plot.recordedStep = recorded->step;
    plot.leftOut += keepPlottedSeries(request, plot.recorded);
    return Done{};
}

Status addPlottedCourses(const AlertPlotRequest& request, const Progress* progress, AlertPlot& plot) {
    const AlertPlan& plan = *request.analysis->plan;
    const Result<promql::Expression> whole = parseRunExpression(request.query, plan);
    if (!whole) return whole.error();
    const std::optional<promql::Threshold> threshold = promql::thresholdOf(*whole);
    const promql::Expression& measured = threshold ? *threshold->measured : *whole;
    if (threshold) plot.threshold = threshold->number->number;
    const std::int64_t scrape = plan.scrape.nanoseconds();
    plot.step = Time::fromNanoseconds(scrape * (request.analysis->end.nanoseconds() / scrape / kMaxPlottedSteps + 1));
    const SamplingRequest asked{.step = plot.step, .maxSamples = 10'000'000, .progress = progress};
    Result<std::vector<SampledSeries>> courses = coursesOf(*request.run, plan, measured, asked);
    if (!courses) return courses.error();
    plot.simulated = std::move(*courses);
    plot.leftOut = keepPlottedSeries(request, plot.simulated);
    if (request.recordedFile.empty()) return Done{};
    return addRecordedCourses(request, std::string_view(request.query).substr(measured.begin, measured.end - measured.begin),
                              asked, plot);
}

}  // namespace

AlertPlot makeAlertPlot(const AlertPlotRequest& request, const Progress* progress) {
    AlertPlot plot;
    if (request.rule) {
        addAlertBands(request, *request.rule, plot);
        if (const AlertRuleSpec& rule = request.analysis->plan->rules[*request.rule].spec; rule.when == request.query)
            plot.clear = rule.clear;
    }
    if (const Status added = addPlottedCourses(request, progress, plot); !added) plot.problem = errorText(added.error());
    return plot;
}

}  // namespace loom
