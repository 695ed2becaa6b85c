#include "core/features/alerts/results/series_text.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>
#include <vector>

#include "core/base/join.h"
#include "core/features/alerts/results/alert_analysis.h"
#include "core/features/alerts/scenario/series_catalog.h"
#include "core/io/text/text_escape.h"

namespace loom {

namespace {

std::string exposedName(std::string_view name, bool ofSeries) {
    std::string safe(name);
    for (char& c : safe)
        if (!promql::isSeriesName(std::string{'_', c}) || (c == ':' && !ofSeries)) c = '_';
    return promql::isSeriesName(safe) ? safe : "_" + safe;
}

std::string exposedSeries(const promql::Labels& labels) {
    const std::string_view name = promql::labelValue(labels, promql::kNameLabel);
    promql::Labels safe;
    for (const auto& [key, value] : labels) promql::setLabel(safe, exposedName(key, false), validUtf8(value));
    promql::setLabel(safe, promql::kNameLabel, name.empty() ? "query" : exposedName(name, true));
    return promql::labelsText(safe);
}

std::string seriesStamp(double origin, Time time, bool inMilliseconds) {
    const std::int64_t sinceOrigin = (time.nanoseconds() + 500'000) / 1'000'000;  // ms
    const auto milliseconds = static_cast<double>(std::llround(origin * 1e3) + sinceOrigin);
    if (inMilliseconds || std::fmod(milliseconds, 1e3) == 0)
        return promql::sampleText(inMilliseconds ? milliseconds : milliseconds / 1e3);
    const auto whole = static_cast<std::int64_t>(std::abs(milliseconds));
    return (milliseconds < 0 ? "-" : "") + std::to_string(whole / 1000) + "." + std::to_string(1000 + whole % 1000).substr(1);
}

// The series of one histogram stand together, time after time; any other is by itself.
using ExposedMetric = std::vector<const SampledSeries*>;

struct ExposedFamily {
    const SeriesFamily* known = nullptr;
    std::map<promql::Labels, std::size_t> places;
    std::vector<ExposedMetric> metrics;
};

std::map<std::string, ExposedFamily> sortIntoFamilies(std::span<const SampledSeries> courses) {
    std::map<std::string, ExposedFamily> families;
    for (const SampledSeries& course : courses) {
        const std::string_view name = promql::labelValue(course.labels, promql::kNameLabel);
        const SeriesFamily* known = familyOfSeries(name);
        ExposedFamily& family = families[known != nullptr ? std::string(known->name)
                                         : name.empty()   ? "query"
                                                          : exposedName(name, true)];
        family.known = known;
        promql::Labels key = course.labels;
        if (known != nullptr && known->kind == SeriesKind::histogram)
            for (const std::string_view label : {promql::kNameLabel, std::string_view("le")}) promql::setLabel(key, label, "");
        const auto [place, added] = family.places.try_emplace(std::move(key), family.metrics.size());
        if (added) family.metrics.emplace_back();
        family.metrics[place->second].push_back(&course);
    }
    return families;
}

std::string familyHeading(std::string name, const SeriesFamily* known, bool open) {
    if (name == kAlertsSeries) return "# HELP ALERTS 1 while an alert is pending or firing\n# TYPE ALERTS gauge\n";
    if (known == nullptr) return "# TYPE " + name + (open ? " unknown\n" : " untyped\n");
    const bool counts = known->kind == SeriesKind::counter;
    if (counts && open) name.resize(name.size() - std::string_view("_total").size());
    return "# HELP " + name + " " + std::string(known->help) + "\n# TYPE " + name +
           (counts                                 ? " counter\n"
            : known->kind == SeriesKind::histogram ? " histogram\n"
                                                   : " gauge\n");
}

void writeExposedMetric(const ExposedMetric& metric, double origin, bool open, const TextSink& sink) {
    std::vector<std::string> heads;
    std::size_t longest = 0;
    for (const SampledSeries* course : metric) {
        heads.push_back(exposedSeries(course->labels) + " ");
        longest = std::max(longest, course->samples.size());
    }
    std::string text;
    for (std::size_t step = 0; step < longest; ++step)
        for (std::size_t i = 0; i < metric.size(); ++i) {
            if (step >= metric[i]->samples.size()) continue;
            const promql::Sample& sample = metric[i]->samples[step];
            text.append(heads[i])
                .append(promql::sampleText(sample.value))
                .append(" ")
                .append(seriesStamp(origin, sample.time, !open))
                .append("\n");
            if (text.size() > 1U << 16U) sink(std::exchange(text, {}));
        }
    sink(text);
}

void writeRangeQuery(std::span<const SampledSeries> courses, double origin, const TextSink& sink) {
    sink(R"({"status":"success","data":{"resultType":"matrix","result":[)");
    for (const SampledSeries& course : courses) {
        const std::string labels = joinTexts(
            course.labels, ",", [](const promql::Label& label) { return jsonText(label.first) + ":" + jsonText(label.second); });
        sink((&course == courses.data() ? "\n{\"metric\":{" : ",\n{\"metric\":{") + labels + "},\"values\":[");
        sink(joinTexts(course.samples, ",", [origin](const promql::Sample& sample) {
            return "[" + seriesStamp(origin, sample.time, false) + ",\"" + promql::sampleText(sample.value) + "\"]";
        }));
        sink("]}");
    }
    sink("]}}\n");
}

}  // namespace

void writeSeries(std::span<const SampledSeries> courses, SeriesFormat format, double origin, const TextSink& sink) {
    if (format == SeriesFormat::rangeQuery) return writeRangeQuery(courses, origin, sink);
    const bool open = format == SeriesFormat::openMetrics;
    for (const auto& [name, family] : sortIntoFamilies(courses)) {
        sink(familyHeading(name, family.known, open));
        for (const ExposedMetric& metric : family.metrics) writeExposedMetric(metric, origin, open, sink);
    }
    if (open) sink("# EOF\n");
}

double seriesOrigin(const Scenario& scenario) {
    const std::optional<WallTime> begins = scenario.begins();
    return begins ? begins->seconds : 0;
}

Status saveSeries(const Run& run, SeriesFormat format, const std::string& path, const Progress& progress) {
    const Result<std::shared_ptr<const AlertPlan>> plan = alertPlanOf(*run.scenario);
    if (!plan) return plan.error();
    const Result<std::vector<SampledSeries>> courses = coursesOf(run, **plan, everySeries(), {.progress = &progress});
    if (!courses) return failure("not written: %1", {courses.error().message()});
    return writeFileAtomically(path,
                               [&](const TextSink& sink) { writeSeries(*courses, format, seriesOrigin(*run.scenario), sink); });
}

}  // namespace loom
