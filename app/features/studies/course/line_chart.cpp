#include "app/features/studies/course/line_chart.h"

#include <algorithm>
#include <cassert>

#include "app/common/picture/short_names.h"
#include "core/io/report/number_formats.h"

namespace loom {

namespace {

// The lower and the upper end of a point's error bar.
std::pair<double, double> endsOfError(const LineChart& chart, const LineChart::Curve& curve, std::size_t point) {
    const double y = curve.points[point].y, error = curve.errors.empty() ? 0 : curve.errors[point];
    return chart.hasRatios && y > 0 ? std::pair(y * std::exp(-error / y), y * std::exp(error / y))
                                    : std::pair(y - error, y + error);
}

// Round values that cover all points with their error bars in about so many steps.
struct ChartLevels {
    ChartLevels(const LineChart& chart, double steps) {
        double least = HUGE_VAL, most = -HUGE_VAL;
        for (const LineChart::Curve& curve : chart.curves)
            for (std::size_t i = 0; i < curve.points.size(); ++i) {
                const auto [low, high] = endsOfError(chart, curve, i);
                least = std::min(least, low);
                most = std::max(most, high);
            }
        if (least > most) least = most = 0;
        if (chart.typicalTime) unit = timeUnitFor(*chart.typicalTime > most / 100 ? *chart.typicalTime : most);
        least /= unit.seconds;
        most /= unit.seconds;
        const bool isLogarithmic = !chart.hasBars && least > 0 && most > 100 * least;
        if (chart.showsZero && !isLogarithmic) std::tie(least, most) = std::pair(std::min(least, 0.0), std::max(most, 0.0));
        const double low = isLogarithmic ? std::log10(least) : least, high = isLogarithmic ? std::log10(most) : most;
        const double smallest = std::max({(high - low) / steps, std::abs(high) / 1000, high == low ? 0.1 : 0.0});
        const double step = isLogarithmic ? std::ceil(smallest) : roundTickStep(smallest, unit);
        for (double level = std::floor(low / step); values.size() < 2 || (level - 1) * step < high; ++level)
            values.push_back(unit.seconds * (isLogarithmic ? std::pow(10, level * step) : level * step));
        scale = {values.front(), values.back(), isLogarithmic};
    }
    TimeUnit unit{1, ""};  // in which the values are round
    std::vector<double> values;
    ChartScale scale;
};

picture::Ink inkOfCurve(const LineChart& chart, const LineChart::Curve& curve) {
    return !chart.isGrey ? picture::seriesInk(curve.series) : curve.series % 2 == 0 ? picture::Ink::text : picture::Ink::edge;
}

// Markers tell the curves apart in grey: a circle, a square, a triangle, a cross and a diamond. Their pairs with the colours
// repeat after 40 curves.
void drawCurveMarker(picture::Drawing& out, picture::Point at, std::size_t curve, picture::Ink ink) {
    const picture::Stroke stroke{ink, 1.3};
    if (curve % 5 < 2) return out.box(picture::Rect::around(at, 6.4, 6.4), {}, stroke, curve % 5 == 0 ? 3.2 : 0);
    picture::Path path = curve % 5 == 2   ? picture::Path{{0, -4}, {4, 3}, {-4, 3}, {0, -4}}
                         : curve % 5 == 3 ? picture::Path{{-3, -3}, {3, 3}, {0, 0}, {-3, 3}, {3, -3}}
                                          : picture::Path{{0, -4}, {4, 0}, {0, 4}, {-4, 0}, {0, -4}};
    for (picture::Point& point : path) point = point + at;
    out.line(path, stroke);
}

// In one line, or else in two, of which the second may be shortened.
void drawNameOfGroup(picture::Drawing& out, picture::Rect room, const std::string& name) {
    const picture::TextStyle style{picture::Ink::muted, 0.5};
    const picture::Rect first = room.takeTop(out.lineHeight());
    if (out.text(first, name, style)) return;
    for (std::size_t cut = name.size(); cut > 0 && (cut = name.find_last_of(" -_[", cut - 1)) != std::string::npos && cut > 0;)
        if (out.text(first, name.substr(0, cut), style))
            return drawShortened(out, room.takeTop(out.lineHeight()), name.substr(name[cut] == ' ' ? cut + 1 : cut), style);
    drawShortened(out, first, name, style);
}

}  // namespace

void drawShortened(picture::Drawing& out, const picture::Rect& room, const std::string& text, const picture::TextStyle& style) {
    // The blank keeps a number at the end, which would otherwise be dropped as a serial number.
    if (out.text(room, text, style)) return;
    for (const std::string& form : picture::shorterForms(text + " "))
        if (out.text(room, form, style)) return;
}

void drawCentredBelow(picture::Drawing& out, const picture::Rect& strip, double x, const std::string& text) {
    const double width = out.widthOf(text) + 8;
    out.text({std::max(strip.x, std::min(x - width / 2, strip.right() - width)), strip.y, width, strip.h}, text,
             {picture::Ink::muted, 0.5});
}

picture::Rect takeLegendEntry(const picture::Drawing& out, picture::Rect& room, picture::Rect& rest, double width) {
    if (rest.w < std::min(room.w, width)) rest = room.takeTop(1.2 * out.lineHeight());
    return rest.takeLeft(std::min(room.w, width));
}

void drawLineChart(picture::Drawing& out, picture::Rect room, const LineChart& chart,
                   const Function<std::string(double)>& valueText) {
    assert(!chart.ticks.empty());
    const double line = out.lineHeight();
    const ChartLevels levels(chart, std::clamp(room.h / (2.5 * line), 2.0, 6.0));
    const auto levelText = [&](double level) { return chart.typicalTime ? levels.unit.text(level, 5) : valueText(level); };
    double gutter = 0;
    for (const double level : levels.values) gutter = std::max(gutter, out.widthOf(levelText(level)) + 1);
    const picture::Rect foot = room.takeBottom((chart.hasBars ? 2.1 : 1.1) * line), labels = room.takeLeft(gutter + 0.3 * line);
    const picture::Rect plot = room.inset(0.6 * line, 0.5 * line);
    const double margin = chart.hasBars ? 0.5 : 0;
    const ChartScale across{chart.ticks.front().first - margin, chart.ticks.back().first + margin};
    const double group = plot.w / static_cast<double>(chart.ticks.size()),
                 bar = 0.8 * std::min(group, plot.w / 2) / static_cast<double>(chart.curves.size());
    const auto placeOf = [&](double x, double y) {
        return picture::Point{plot.x + plot.w * (chart.ticks.size() > 1 ? across.shareOf(x) : 0.5),
                              plot.bottom() - plot.h * levels.scale.shareOf(y)};
    };
    for (const double level : levels.values) {
        const double y = placeOf(0, level).y;
        out.line({{room.x, y}, {room.right(), y}}, {picture::Ink::border});
        out.text({labels.x, y - line / 2, gutter, line}, levelText(level), {picture::Ink::muted, 1});
    }
    for (const auto& [x, text] : chart.ticks) {
        const picture::Point base = placeOf(x, levels.scale.least);
        out.line({base, {base.x, foot.y}}, {picture::Ink::border});
        chart.hasBars ? drawNameOfGroup(out, {base.x - 0.46 * group, foot.y, 0.92 * group, foot.h}, text)
                      : drawCentredBelow(out, foot, base.x, text);
    }
    if (chart.now)
        out.line({placeOf(*chart.now, levels.scale.least), placeOf(*chart.now, levels.scale.most)},
                 {picture::Ink::muted, 1, true});
    for (double shift = chart.hasBars ? bar * (1 - static_cast<double>(chart.curves.size())) / 2 : 0;
         const LineChart::Curve& curve : chart.curves) {
        const picture::Ink ink = inkOfCurve(chart, curve);
        const auto at = [&](double x, double y) { return placeOf(x, y) + picture::Point{shift, 0}; };
        picture::Path path;
        for (std::size_t i = 0; i < curve.points.size(); ++i) {
            const auto [x, y] = curve.points[i];
            const picture::Point point = path.emplace_back(at(x, y)), zero = at(x, chart.hasBars ? 0 : y);
            if (chart.hasBars)
                out.box({point.x - bar / 2, std::min(point.y, zero.y), bar, std::abs(zero.y - point.y)}, {ink},
                        {picture::Ink::text, 0.4});
            else if (chart.hasMarkers)
                drawCurveMarker(out, point, curve.series, ink);
            const auto [low, high] = endsOfError(chart, curve, i);
            const picture::Point top = at(x, high), end = at(x, low), cap{2.5, 0};
            // The light edge shows the lower half on a dark bar.
            if (chart.hasBars && end.y > point.y + 2)
                out.line({point + picture::Point{0, 1}, end, end - cap, end + cap}, {picture::Ink::panel, 1.8});
            if (!curve.errors.empty() && (low < high || !chart.hasBars))
                out.line({top - cap, top + cap, top, end, end - cap, end + cap}, {chart.hasBars ? picture::Ink::text : ink, 0.7});
            if (!curve.isFlagged.empty() && curve.isFlagged[i])
                out.text(picture::Rect::around(top - picture::Point{0, 0.6 * line}, line, line), std::string("!"),
                         {picture::Ink::text, 0.5});
        }
        if (path.size() > 1 && !chart.hasBars) out.line(path, {ink, 1.6});
        shift += chart.hasBars ? bar : 0;
    }
}

void drawLineLegend(picture::Drawing& out, picture::Rect& room, const LineChart& chart) {
    const double line = out.lineHeight();
    picture::Rect rest;
    for (const LineChart::Curve& curve : chart.curves) {
        picture::Rect entry = takeLegendEntry(out, room, rest, out.widthOf(curve.name) + 2.5 * line);
        const picture::Point sample = entry.takeLeft(1.8 * line).centre(), half{0.7 * line, 0};
        out.line({sample - half, sample + half}, {inkOfCurve(chart, curve), chart.hasBars ? 0.6 * line : 1.6});
        if (chart.hasMarkers && !chart.hasBars) drawCurveMarker(out, sample, curve.series, inkOfCurve(chart, curve));
        drawShortened(out, entry, curve.name);
    }
}

}  // namespace loom
