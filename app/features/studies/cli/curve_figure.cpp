#include "app/features/studies/cli/curve_figure.h"

#include <algorithm>
#include <cmath>
#include <span>

#include "app/cli/common/arguments.h"
#include "app/cli/common/output.h"
#include "app/features/pictures/course/drawing_svg.h"
#include "app/features/studies/cli/commands.h"
#include "app/features/studies/course/line_chart.h"
#include "core/base/file.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/import/importer.h"
#include "core/io/text/json_value.h"

namespace loom::cli {
namespace {

constexpr double kColumnMillimetres = 85;
constexpr double kColumnWidth = 384, kPlotHeight = 220;  // in units of the drawing, whose font then has 8 pt

// Where the values lie along the axis. Rising numbers keep their distances, on a logarithmic scale if they span a
// factor of 16 and lie more evenly so. Other values are spaced evenly.
struct CurveAxis {
    CurveAxis(std::span<const JsonValue> points, bool isEven) {
        for (const JsonValue& point : points) places.push_back(isEven ? NAN : point["value"].number().value_or(NAN));
        const bool rises =
            !std::isnan(places.front()) &&
            std::adjacent_find(places.begin(), places.end(), [](double a, double b) { return !(a < b); }) == places.end();
        isLogarithmic = rises && places.size() > 2 && places.front() > 0 && places.back() >= 16 * places.front() &&
                        places[(places.size() - 1) / 2] < places.back() / 3;
        for (std::size_t i = 0; i < places.size(); ++i)
            places[i] = isLogarithmic ? std::log(places[i]) : rises ? places[i] : static_cast<double>(i);
    }
    std::vector<double> places;
    bool isLogarithmic = false;
};

std::vector<JsonValue> elementsOf(const JsonValue& list) {
    std::vector<JsonValue> all;
    list.each([&](JsonValue each) { all.push_back(each); });
    return all;
}

// It has no curve unless each point has a mean for each scheduler.
LineChart chartOfPoints(const JsonValue& figure, std::span<const JsonValue> points, const CurveAxis& axis) {
    const bool hasBars = figure["kind"].text() == "bars";
    LineChart chart{.showsZero = hasBars, .hasBars = hasBars, .hasRatios = figure["ratios"].isTrue()};
    const std::vector<JsonValue> labels = elementsOf(figure["labels"]), series = elementsOf(figure["series"]);
    for (std::size_t s = 0; s < std::min(labels.size(), series.size()); ++s)
        chart.curves.push_back({labels[s].text(), series[s].whole().value_or(s)});
    for (std::size_t i = 0; i < points.size(); ++i) {
        chart.ticks.emplace_back(axis.places[i], points[i]["label"].text());
        const std::vector<JsonValue> results = elementsOf(points[i]["schedulers"]);
        if (results.size() != chart.curves.size()) return {};
        for (std::size_t s = 0; s < results.size(); ++s) {
            const std::optional<double> mean = results[s]["mean"].number();
            if (!mean) return {};
            chart.curves[s].points.push_back({axis.places[i], *mean});
            chart.curves[s].errors.push_back(results[s]["ci95"].number().value_or(0));
            chart.curves[s].isFlagged.push_back(results[s]["constraintsMet"].number().value_or(1) < 1);
        }
    }
    return chart;
}

std::string svgOfChart(const LineChart& chart, const std::string& title, const std::string& axisTitle, bool hasUnequalWork) {
    picture::Drawing out({}, picture::svgTypeface(Language::english));
    const double line = out.lineHeight();
    // A drawing leaves out a text that does not fit, so a long name widens it.
    double width = std::max({kColumnWidth, out.widthOf(title) + 1, out.widthOf(axisTitle) + 1});
    for (const LineChart::Curve& curve : chart.curves) width = std::max(width, out.widthOf(curve.name) + 3 * line);
    picture::Rect room{0, 0, width, kPlotHeight + line * static_cast<double>(7 + 2 * chart.curves.size())};
    out.setBounds(room);
    out.text(room.takeTop(line), title);
    drawLineChart(out, room.takeTop(kPlotHeight), chart, [](double value) { return formatNumber(value, 5); });
    if (!axisTitle.empty()) out.text(room.takeTop(1.2 * line), axisTitle, {picture::Ink::text, 0.5});
    drawLineLegend(out, room, chart);
    if (ranges::any_of(chart.curves, [](const LineChart::Curve& curve) { return std::ranges::contains(curve.isFlagged, true); }))
        out.text(room.takeTop(1.2 * line), std::string("! a run missed the deadline or the budget"));
    if (hasUnequalWork) out.text(room.takeTop(1.2 * line), std::string("The schedulers do not complete the same tasks."));
    out.setBounds({0, 0, width, room.y});
    return picture::svgFileOf(out, title, kColumnMillimetres);
}

}  // namespace

Status writeCurveFigure(std::string_view json, const std::string& path) {
    constexpr Text kNoCurves("expected the JSON of 'compare --baseline', or of 'sweep --rank-by' with --vary");
    JsonPicker picker({"tests", "figure", "kind", "title", "axis", "labels", "series", "points", "all", "value", "label",
                       "schedulers", "mean", "ci95", "constraintsMet", "ratios", "unequalWork"},
                      16);
    if (picker.read(json, true) != JsonPicker::Outcome::whole) return failure(kNoCurves);
    const JsonValue tests = picker.value()["tests"], figure = tests["figure"];
    std::vector<JsonValue> points = elementsOf(tests["points"]);
    if (points.empty()) return failure(kNoCurves);
    const bool hasBars = figure["kind"].text() == "bars";
    if (hasBars && points.size() > 1) points.push_back(tests["all"]);
    const CurveAxis axis(points, hasBars);
    LineChart chart = chartOfPoints(figure, points, axis);
    if (chart.curves.empty()) return failure(kNoCurves);
    // The interval of the last bars is over the inputs, and would be mistaken for one over seeds.
    for (LineChart::Curve& curve : chart.curves)
        if (hasBars && points.size() > 1) curve.errors.back() = 0;
    return writeFileAtomically(
        path, svgOfChart(chart, figure["title"].text(), figure["axis"].text() + (axis.isLogarithmic ? " (log scale)" : ""),
                         figure["unequalWork"].isTrue()));
}

CommandAction declareFigure(CLI::App& command) {
    static std::string input, output;
    command.add_option("RESULT", input, "what 'compare --baseline' or 'sweep --rank-by' has printed with --json")
        ->required()
        ->transform(inputFile());
    command.add_option("FIGURE", output, "the SVG file to write")->required()->transform(outputFile());
    return [](const CLI::App&) {
        if (!lowerCase(output).ends_with(".svg")) return reportError(failure("needs a file of its own, NAME.svg").in(output));
        const Result<std::string> json = readContent(input);
        const Status written = json ? writeCurveFigure(*json, output) : json.error();
        return written ? kDone : reportError(written.error().in(input));
    };
}

}  // namespace loom::cli
