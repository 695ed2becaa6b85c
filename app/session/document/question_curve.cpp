#include "app/session/document/question_curve.h"

#include <algorithm>
#include <cmath>

#include "app/session/document/scenario_numbers.h"
#include "app/text/marks.h"
#include "app/text/system_text.h"
#include "app/text/text.h"
#include "core/results/measures/metric_title.h"
#include "sim/session/session.h"

namespace loom {

namespace {

ScenarioQuestion statedQuestion(const ScenarioFile& file) { return file.question.value_or(ScenarioQuestion()); }

ScenarioFile withQuestionAt(const ScenarioFile& file, double value) {
    ScenarioFile changed = file;
    setNumber(changed, statedQuestion(file).slider, value);
    changed.plan.clear();
    return changed;
}

}  // namespace

QString QuestionCurve::Metric::text(double value) const {
    if (unit == MeasureUnit::seconds) return secondsText(value);
    if (unit == MeasureUnit::count || unit == MeasureUnit::number)
        return value < 1e6 ? systemAmountText(value, Dimension::number) : quantityText(value, Dimension::number);
    return toQString(formatMeasure({value, unit}, currency));
}

void QuestionCurve::addPointsOf(const QuestionCurve& other) {
    if (!scenario || !other.scenario || *scenario != *other.scenario) return;
    for (std::size_t i = 0; i < metrics.size(); ++i) {
        if (metrics[i].points.empty()) metrics[i].unit = other.metrics[i].unit;
        metrics[i].points.insert(other.metrics[i].points.begin(), other.metrics[i].points.end());
    }
}

std::vector<double> questionValues(const ScenarioFile& file) {
    std::vector<double> values;
    const std::optional<ScenarioNumber> number = findNumber(file, statedQuestion(file).slider);
    if (!number) return values;
    for (const std::string& text : statedQuestion(file).values)
        if (const Result<double> value = parseQuantity(text, number->range.dimension))
            values.push_back(std::clamp(*value, number->range.low, number->range.high));
    std::ranges::sort(values);
    return values;
}

QuestionCurve measureQuestion(const ScenarioFile& file, const Run& run) {
    QuestionCurve curve;
    if (const std::optional<ScenarioNumber> number = findNumber(file, statedQuestion(file).slider)) {
        curve.scenario = std::make_shared<const ScenarioFile>(withQuestionAt(file, 1));
        curve.current = number->value;
    }
    const RunMeasures measures(run);
    std::vector<std::string> names = statedQuestion(file).metrics;
    if (names.empty()) names.emplace_back("makespan");
    for (const std::string& name : names) {
        const Result<MeasureValue> value = measures.value(name);
        QuestionCurve::Metric metric{messageText(metricTitle(*run.scenario, name)), value ? value->unit : MeasureUnit::number,
                                     currencyOfMeasure(*run.scenario, name)};
        if (value && curve.current && std::isfinite(value->value)) metric.points[*curve.current] = value->value;
        curve.readings << (value ? labelled(metric.title, metric.text(value->value)) : messageText(value.error().cause));
        curve.metrics.push_back(std::move(metric));
    }
    return curve;
}

QuestionCurve sweepQuestion(const ScenarioFile& file, const Progress& progress) {
    QuestionCurve curve;
    for (const double value : questionValues(file)) {
        if (progress.cancelled()) break;
        const ScenarioFile varied = withQuestionAt(file, value);
        const Result<ScenarioPtr> scenario = resolveScenario(varied);
        if (!scenario) continue;
        RunControl control;
        control.progress.isPartOf(progress);
        const Result<RunPtr> run = simulate(*scenario, control);
        if (run && (*run)->complete()) curve.addPointsOf(std::exchange(curve, measureQuestion(varied, **run)));
    }
    return curve;
}

}  // namespace loom
