#include "app/features/studies/compare/compare_pictures.h"

#include <algorithm>
#include <cassert>
#include <cmath>

#include "app/common/picture/short_names.h"

namespace loom {

namespace {

void drawShortened(picture::Drawing& out, const picture::Rect& room, const std::string& text,
                   const picture::TextStyle& style = {}) {
    // The blank keeps a number at the end, which would otherwise be dropped as a serial number.
    if (out.text(room, text, style)) return;
    for (const std::string& form : picture::shorterForms(text + " "))
        if (out.text(room, form, style)) return;
}

picture::Rect roomBelowTitle(picture::Drawing& out, const Message& title) {
    picture::Rect room = out.bounds().inset(0.6 * out.lineHeight(), 2);
    if (!title.empty()) drawShortened(out, room.takeTop(1.6 * out.lineHeight()), out.say(title), {.bold = true});
    return room;
}

void drawCentredBelow(picture::Drawing& out, const picture::Rect& strip, double x, const std::string& text) {
    const double width = out.widthOf(text) + 8;
    out.text({std::max(strip.x, std::min(x - width / 2, strip.right() - width)), strip.y, width, strip.h}, text,
             {picture::Ink::muted, 0.5});
}

}  // namespace

std::vector<picture::Rect> drawRanking(picture::Drawing& out, const Message& title, const std::vector<RankingBar>& bars,
                                       const RankMetric& metric, double lowerBound) {
    const double line = out.lineHeight(), indent = title.empty() ? 1.3 * line : 0;
    picture::Rect room = roomBelowTitle(out, title);
    double largest = lowerBound;
    for (const RankingBar& bar : bars) largest = std::max(largest, bar.value.value_or(0));
    const auto widthOf = [&](double value) { return largest > 0 ? (room.w - indent) * std::max(0.0, value) / largest : 0; };
    const double boundX = room.x + indent + widthOf(lowerBound);
    std::vector<picture::Rect> places;
    for (const RankingBar& bar : bars) {
        picture::Rect row = places.emplace_back(room.takeTop(kLinesOfRankingBar * line));
        const bool isShown = bar.pane >= 0;
        const picture::Ink ink = isShown ? picture::seriesInk(static_cast<std::size_t>(bar.pane)) : picture::Ink::edge;
        if (indent > 0)
            out.box({row.takeLeft(indent).x + 1, row.y + 0.4 * line, 0.85 * line, 0.85 * line},
                    {isShown ? ink : picture::Ink::panel}, {ink}, 3);
        picture::Rect words = row.takeTop(1.15 * line);
        const std::string value = bar.value ? metric.text(*bar.value) : bar.remark;
        out.text(words.takeRight(out.widthOf(value) + 0.4 * line), value, {picture::Ink::muted, 1});
        drawShortened(out, words, bar.name, {.bold = isShown});
        if (bar.value) out.box({row.x, row.y, std::max(1.0, widthOf(*bar.value)), 0.35 * line}, {ink, isShown ? 1 : 0.5}, {}, 2);
        if (lowerBound > 0) out.line({{boundX, row.y - 1}, {boundX, row.bottom()}}, {picture::Ink::text, 1.5});
    }
    if (lowerBound > 0)
        drawCentredBelow(out, room.takeTop(1.2 * line), boundX, out.say(Message("lower bound %1", {metric.text(lowerBound)})));
    return places;
}

std::vector<picture::Rect> drawGap(picture::Drawing& out, const Message& title, const RunGap& gap) {
    const double line = out.lineHeight();
    picture::Rect room = roomBelowTitle(out, title);
    std::vector<GapPart> rows = gap.parts;
    rows.push_back({Message("in all (%1)", {gap.metric.title}), gap.total});
    const auto amountOf = [&](const GapPart& part) {
        return (part.amount < 0 ? "−" : "+") + gap.metric.text(std::abs(part.amount));
    };
    double low = 0, high = 0, sum = 0, names = 0, amounts = 0;
    for (const GapPart& part : rows) {
        low = std::min(low, sum);
        high = std::max(high, sum);
        sum += part.amount;
        names = std::max(names, out.widthOf(out.say(part.name), &part == &rows.back()));
        amounts = std::max(amounts, out.widthOf(amountOf(part), true));
    }
    const double height = std::min(1.8 * line, room.h / static_cast<double>(rows.size()));
    std::vector<picture::Rect> places;
    sum = 0;
    for (const GapPart& part : rows) {
        const bool isTotal = &part == &rows.back();
        picture::Rect row = room.takeTop(height);
        if (!isTotal) places.push_back(row);
        out.text(row.takeRight(amounts + 0.4 * line), amountOf(part), {picture::Ink::text, 1, isTotal});
        drawShortened(out, row.takeLeft(std::min(names + 0.5 * line, 0.82 * row.w)), out.say(part.name), {.bold = isTotal});
        const double begin = (isTotal ? 0 : sum) + std::min(0.0, part.amount), scale = row.w / (high - low);
        out.box({row.x + (begin - low) * scale, row.y + 0.2 * height, std::max(1.0, std::abs(part.amount) * scale), 0.6 * height},
                {isTotal           ? picture::Ink::edge
                 : part.amount < 0 ? picture::Ink::done
                                   : picture::Ink::ready},
                {}, 2);
        sum += part.amount;
    }
    return places;
}

void drawCurves(picture::Drawing& out, const Message& title, const SchedulerCurves& chart) {
    assert(chart.ticks.size() > 1);
    const double line = out.lineHeight();
    picture::Rect plot = roomBelowTitle(out, title), legend;
    double least = HUGE_VAL, most = 0;
    for (const SchedulerCurves::Curve& curve : chart.curves) {
        for (const picture::Point& point : curve.points) {
            least = std::min(least, point.y);
            most = std::max(most, point.y);
        }
        if (title.empty()) continue;  // on the page, the ranking is the legend
        const double width = std::min(plot.w, out.widthOf(curve.name) + 2 * line);
        if (legend.w < width) legend = plot.takeTop(1.2 * line);
        picture::Rect entry = legend.takeLeft(width);
        out.box(entry.takeLeft(1.2 * line).inset(0.15 * line, 0.5 * line), {picture::seriesInk(curve.pane)});
        drawShortened(out, entry, curve.name);
    }
    const bool isLogarithmic = least > 0 && most > 100 * least;
    least = isLogarithmic ? std::pow(10, std::floor(std::log10(least))) : std::min(least, 0.0);
    if (most <= least) most = least + 1;
    const double levels[]{least, most,
                          isLogarithmic ? std::pow(10, std::round(std::log10(least * most) / 2)) : (least + most) / 2};
    double gutter = 0;
    for (const double level : levels) gutter = std::max(gutter, out.widthOf(chart.metric.text(level)) + 0.4 * line);
    const picture::Rect foot = plot.takeBottom(1.1 * line), labels = plot.takeLeft(gutter);
    plot = plot.inset(0.2 * line, 0.5 * line);
    const double first = chart.ticks.front().first, last = chart.ticks.back().first;
    const auto placeOf = [&](picture::Point point) {
        const double share =
            isLogarithmic ? std::log(point.y / least) / std::log(most / least) : (point.y - least) / (most - least);
        return picture::Point{plot.x + plot.w * (point.x - first) / (last - first), plot.bottom() - plot.h * share};
    };
    for (const double level : levels) {
        out.line({placeOf({first, level}), placeOf({last, level})}, {picture::Ink::border});
        out.text({labels.x, placeOf({first, level}).y - line / 2, gutter - 2, line}, chart.metric.text(level),
                 {picture::Ink::muted, 1});
    }
    for (const auto& [x, text] : chart.ticks) drawCentredBelow(out, foot, placeOf({x, least}).x, text);
    if (chart.now) out.line({placeOf({*chart.now, least}), placeOf({*chart.now, most})}, {picture::Ink::muted, 1, true});
    for (const SchedulerCurves::Curve& curve : chart.curves) {
        picture::Path path;
        for (const picture::Point& point : curve.points) {
            path.push_back(placeOf(point));
            if (chart.now) out.box(picture::Rect::around(path.back(), 5, 5), {picture::seriesInk(curve.pane)}, {}, 5);
        }
        if (path.size() > 1) out.line(path, {picture::seriesInk(curve.pane), 2});
    }
}

}  // namespace loom
