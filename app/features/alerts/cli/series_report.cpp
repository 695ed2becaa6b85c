#include "app/features/alerts/cli/series_report.h"

#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/features/alerts/promql/functions.h"
#include "core/features/alerts/results/alert_report.h"
#include "core/features/alerts/scenario/alert_sentence.h"
#include "core/features/alerts/scenario/series_catalog.h"

namespace loom::cli {

namespace {

std::string courseFigure(double value, int digits = 6) {
    return std::isfinite(value) ? formatNumber(value, digits) : promql::sampleText(value);
}

const char* seriesKindWord(SeriesKind kind) {
    return kind == SeriesKind::counter     ? "counter"
           : kind == SeriesKind::histogram ? "histogram"
           : kind == SeriesKind::truth     ? "truth"
                                           : "gauge";
}

ReportValue courseData(const SampledSeries& course) {
    ReportValue values = ReportValue::list();
    for (const promql::Sample& sample : course.samples)
        values.add(ReportValue::list({sample.time, seriesSampleData(sample.value)}));
    return ReportValue::object({{"labels", seriesLabelsData(course.labels)}, {"values", values}});
}

ReportTable courseSampleTable(std::span<const SampledSeries> courses) {
    ReportTable table({{"", Text("series")}, {"", Text("at")}, {"", Text("value")}});
    for (const SampledSeries& course : courses) {
        const std::string name = promql::labelsText(course.labels);
        for (const promql::Sample& sample : course.samples)
            table.add({name, formatNumber(sample.time.seconds(), 12) + " s", promql::sampleText(sample.value)});
    }
    return table;
}

ReportTable courseSummaryTable(std::span<const SampledSeries> courses) {
    ReportTable table({{"", Text("series")},
                       {"", Text("samples")},
                       {"", Text("least")},
                       {"", Text("mean")},
                       {"", Text("greatest")},
                       {"", Text("last")}});
    for (const SampledSeries& course : courses) {
        std::vector<double> values;
        for (const promql::Sample& sample : course.samples)
            if (!std::isnan(sample.value)) values.push_back(sample.value);
        const auto of = [&](promql::Op op) { return values.empty() ? "NaN" : courseFigure(promql::reduce(op, values, 0)); };
        table.add({promql::labelsText(course.labels), course.samples.size(), of(promql::Op::min), of(promql::Op::avg),
                   of(promql::Op::max), courseFigure(course.samples.back().value)});
    }
    return table;
}

}  // namespace

ReportSection coursesSection(std::span<const SampledSeries> courses, const char* key, const Message& caption, bool listsAll) {
    const bool areSingle = ranges::all_of(courses, [](const SampledSeries& course) { return course.samples.size() == 1; });
    ReportTable table = listsAll || areSingle ? courseSampleTable(courses) : courseSummaryTable(courses);
    table.caption = caption;
    ReportSection section;
    if (courses.empty()) section.lines({caption, Text("no series")});
    section.table(std::move(table));
    section.data[key] = ReportValue::listOnDemand(courses.size(), [courses](std::size_t i) { return courseData(courses[i]); });
    return section;
}

ReportSection coursePairsSection(std::span<const SeriesPair> pairs) {
    ReportTable table({{"simulated", Text("simulated")},
                       {"recorded", Text("recorded")},
                       {"samples", Text("common samples")},
                       {"simulatedMean", Text("simulated mean")},
                       {"recordedMean", Text("recorded mean")},
                       {"meanDifference", Text("mean difference")},
                       {"largestDifference", Text("largest")}});
    const auto name = [](const SampledSeries* course) {
        return ReportCell(seriesLabelsData(course->labels), promql::labelsText(course->labels));
    };
    for (const SeriesPair& pair : pairs) {
        const auto of = [&](double value) {
            return ReportCell(seriesSampleData(value), pair.samples > 0 ? courseFigure(value, 4) : kNoFigure);
        };
        table.add({name(pair.simulated), name(pair.recorded), pair.samples, of(pair.simulatedMean), of(pair.recordedMean),
                   of(pair.meanDifference), of(pair.largestDifference)});
    }
    ReportSection section;
    if (pairs.empty())
        section.line(Text("no recorded series has the labels of a simulated one; select one of each to compare them"));
    section.table(table);
    section.data["pairs"] = table.data();
    return section;
}

ReportSection monitoringCatalogueSection() {
    ReportSection section;
    ReportTable series({{"name", Text("series")}, {"kind", Text("kind")}, {"labels", Text("labels")}, {"help", Text("meaning")}});
    for (const SeriesFamily& family : seriesFamilies())
        series.add({family.name, seriesKindWord(family.kind), family.labels, family.help});
    section.table(series);
    section.data["series"] = series.data();
    section.paragraph(Message("functions: %1", {joinTexts(promql::functionRows(), " ", &promql::FunctionRow::name)}));
    for (const promql::FunctionRow& row : promql::functionRows()) section.data["functions"].add(row.name);
    ReportTable actions = ReportTable::ofFacts(Text("action"), Text("meaning"));
    for (const RegistryEntry& action : alertActionRegistry()) {
        actions.add({action.name, action.description});
        ReportTable params({{"name"}, {"default"}, {"help"}});
        for (const ParamDef& param : action.params) {
            actions.add({"  " + param.name + "=" + param.defaultValue, param.help});
            params.add({param.name, param.defaultValue, param.help});
        }
        section.data["actions"].add(
            ReportValue::object({{"name", action.name}, {"description", action.description}, {"params", params.data()}}));
    }
    section.table(std::move(actions));
    section.paragraph(Text("default rules:"));
    for (const AlertRuleSpec& rule : defaultAlertRules()) {
        section.details({Message::verbatim(alertSentence(rule))});
        section.data["defaultRules"].add(alertSentence(rule));
    }
    return section;
}

}  // namespace loom::cli
