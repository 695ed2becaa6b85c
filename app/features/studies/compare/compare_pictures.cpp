#include "app/features/studies/compare/compare_pictures.h"

#include <algorithm>
#include <cmath>
#include <tuple>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr Text kClairvoyanceMark("* knows the true run times");

picture::Rect roomBelowTitle(picture::Drawing& out, const Message& title) {
    picture::Rect room = out.bounds().inset(0.6 * out.lineHeight(), 2);
    if (!title.empty()) drawShortened(out, room.takeTop(1.6 * out.lineHeight()), out.say(title), {.bold = true});
    return room;
}

ChartScale scaleOfPoints(const ParetoChart& chart, double picture::Point::*axis) {
    ChartScale scale{HUGE_VAL, -HUGE_VAL};
    for (const ParetoChart::Entrant& each : chart.entrants) {
        scale.least = std::min(scale.least, each.values.*axis);
        scale.most = std::max(scale.most, each.values.*axis);
    }
    if (scale.most - scale.least <= 1e-9 * std::abs(scale.most))
        return scale.most > 0 ? ChartScale{0, 2 * scale.most} : ChartScale{scale.most, scale.most + 1};
    scale.isLogarithmic = scale.least > 0 && scale.most > 5 * scale.least;  // a few poor results would squeeze the front
    return scale;
}

// Entrants that share a label, by their places. The front comes first, and then the panes.
std::vector<std::vector<std::size_t>> pointGroups(const ParetoChart& chart, const picture::Path& shares) {
    constexpr double kNearOnFront = 0.01, kNear = 0.04;  // of the axes
    std::vector<std::size_t> order(shares.size());
    for (std::size_t each = 0; each < order.size(); ++each) order[each] = each;
    const auto urgencyOf = [&](std::size_t each) {
        return chart.entrants[each].isOnFront ? 2 : chart.entrants[each].pane >= 0 ? 1 : 0;
    };
    stableSort(order, [&](std::size_t a, std::size_t b) { return urgencyOf(a) > urgencyOf(b); });
    std::vector<std::vector<std::size_t>> groups;
    for (const std::size_t each : order) {
        const auto near = ranges::find_if(groups, [&](const std::vector<std::size_t>& group) {
            return chart.entrants[group[0]].isOnFront == chart.entrants[each].isOnFront &&
                   (shares[group[0]] - shares[each]).length() < (chart.entrants[each].isOnFront ? kNearOnFront : kNear);
        });
        std::vector<std::size_t>& group = near == groups.end() ? groups.emplace_back() : *near;
        group.insert(chart.entrants[each].pane >= 0 ? group.begin() : group.end(), each);
    }
    return groups;
}

void drawEntrantPoint(picture::Drawing& out, picture::Point centre, bool isOnFront, int pane) {
    const picture::Ink ink = pane >= 0 ? picture::Ink::accent : isOnFront ? picture::Ink::text : picture::Ink::muted;
    const double size = (isOnFront || pane >= 0 ? 0.55 : 0.4) * out.lineHeight();
    out.box(picture::Rect::around(centre, size, size), {isOnFront ? ink : picture::Ink::panel}, {ink, pane >= 0 ? 2.0 : 1.0},
            size);
}

void drawParetoLegend(picture::Drawing& out, picture::Rect& room, const ParetoChart& chart,
                      const std::vector<std::vector<std::size_t>>& groups) {
    const double line = out.lineHeight();
    picture::Rect rest;
    for (const bool isOnFront : {true, false}) {
        const std::string words = out.say(isOnFront ? kOnParetoFront : kDominated);
        picture::Rect entry = takeLegendEntry(out, room, rest, out.widthOf(words) + 2 * line);
        drawEntrantPoint(out, entry.takeLeft(line).centre(), isOnFront, -1);
        out.text(entry, words);
    }
    if (const std::string words = out.say(kClairvoyanceMark);
        ranges::any_of(chart.entrants, &ParetoChart::Entrant::isClairvoyant))
        out.text(takeLegendEntry(out, room, rest, out.widthOf(words) + line), words);
    rest = {};
    for (std::size_t number = 0; const std::vector<std::size_t>& group : groups)
        for (const std::size_t each : group) {
            const ParetoChart::Entrant& entrant = chart.entrants[each];
            const std::string head = each == group.front() ? std::to_string(++number) + " " : "";
            const std::string name = entrant.name + (entrant.isClairvoyant ? "*" : "") + (each == group.back() ? "" : ",");
            const double gap = (each == group.back() ? 0.8 : 0.3) * line;
            picture::Rect entry = takeLegendEntry(out, room, rest, out.widthOf(head, true) + out.widthOf(name) + gap);
            out.text(entry.takeLeft(out.widthOf(head, true) + 1), head, {.bold = true});
            drawShortened(out, entry, name);
        }
}

// It takes the free place that lies most nearly in the direction of `wanted`, and with `leads` also one at the end of a line.
void drawBesidePoint(picture::Drawing& out, picture::Point point, const std::string& text, const picture::TextStyle& style,
                     picture::Point wanted, bool leads) {
    const double line = out.lineHeight(), width = out.widthOf(text, style.bold) + 1;
    picture::Path sides{{1, 0}, {-1, 0}, {1, -1}, {0, -1}, {1, 1}, {0, 1}, {-1, -1}, {-1, 1}};
    stableSort(sides,
               [&](picture::Point a, picture::Point b) { return a.dot(wanted) / a.length() > b.dot(wanted) / b.length(); });
    for (int lead = 0; lead <= (leads ? 3 : 0); ++lead)
        for (const picture::Point side : sides) {
            const picture::Point end = point + side * (lead * 0.8 * line);
            const picture::Point offset{side.x * (width / 2 + (side.y == 0 ? 0.4 : 0.1) * line), side.y * 0.75 * line};
            if (!out.text(picture::Rect::around(end + offset, width, line), text, style)) continue;
            if (lead > 0) out.line({point + side * (0.25 * line), end + side * (0.25 * line)}, {picture::Ink::edge});
            return;
        }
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
        const picture::Ink ink = isShown ? picture::Ink::text : picture::Ink::edge;
        if (indent > 0)
            out.box({row.takeLeft(indent).x + 1, row.y + 0.4 * line, 0.85 * line, 0.85 * line},
                    {isShown ? ink : picture::Ink::panel}, {ink}, 3);
        picture::Rect words = row.takeTop(1.15 * line);
        const std::string value = bar.value ? metric.text(*bar.value) : bar.remark;
        out.text(words.takeRight(out.widthOf(value) + 0.4 * line), value, {picture::Ink::muted, 1});
        drawShortened(out, words, bar.name + (bar.isClairvoyant ? " *" : ""), {.bold = isShown});
        if (bar.value) out.box({row.x, row.y, std::max(1.0, widthOf(*bar.value)), 0.35 * line}, {ink, isShown ? 1 : 0.5}, {}, 2);
        if (lowerBound > 0) out.line({{boundX, row.y - 1}, {boundX, row.bottom()}}, {picture::Ink::text, 1.5});
    }
    if (lowerBound > 0)
        drawCentredBelow(out, room.takeTop(1.2 * line), boundX, out.say(Message("lower bound %1", {metric.text(lowerBound)})));
    if (ranges::any_of(bars, &RankingBar::isClairvoyant))
        out.text(room.takeTop(1.2 * line), out.say(kClairvoyanceMark), {picture::Ink::muted});
    return places;
}

std::vector<picture::Rect> drawGap(picture::Drawing& out, const Message& title, const RunGap& gap) {
    const double line = out.lineHeight();
    picture::Rect room = roomBelowTitle(out, title);
    std::vector<GapPart> rows = gap.parts;
    rows.push_back({Message("in all (%1)", {gap.metric.title}), gap.total});
    double low = 0, high = 0, sum = 0, names = 0, amounts = 0;
    for (const GapPart& part : rows) {
        low = std::min(low, sum);
        high = std::max(high, sum);
        sum += part.amount;
        names = std::max(names, out.widthOf(out.say(part.name), &part == &rows.back()));
        amounts = std::max(amounts, out.widthOf(gap.signedText(part.amount), true));
    }
    const double height = std::min(1.8 * line, room.h / static_cast<double>(rows.size()));
    std::vector<picture::Rect> places;
    sum = 0;
    for (const GapPart& part : rows) {
        const bool isTotal = &part == &rows.back();
        picture::Rect row = room.takeTop(height);
        if (!isTotal) places.push_back(row);
        out.text(row.takeRight(amounts + 0.4 * line), gap.signedText(part.amount), {picture::Ink::text, 1, isTotal});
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
    picture::Rect room = roomBelowTitle(out, title);
    LineChart lines = chart;
    lines.isGrey = title.empty() && lines.hasMarkers;  // on the page, colours stand for nodes or kinds of task
    for (std::size_t i = 0; lines.isGrey && i < lines.curves.size(); ++i) lines.curves[i].series = i;
    drawLineLegend(out, room, lines);
    for (const Message& note : chart.notes)
        drawShortened(out, room.takeBottom(1.2 * out.lineHeight()), out.say(note), {picture::Ink::muted});
    if (chart.metric.unit == MeasureUnit::seconds) lines.typicalTime = chart.metric.typical;
    drawLineChart(out, room, lines, [&](double value) { return chart.metric.text(value); });
}

std::vector<picture::Rect> drawParetoFront(picture::Drawing& out, const Message& title, const ParetoChart& chart) {
    const double line = out.lineHeight();
    const ChartScale across = scaleOfPoints(chart, &picture::Point::x), up = scaleOfPoints(chart, &picture::Point::y);
    picture::Path points, front;
    for (const ParetoChart::Entrant& each : chart.entrants)
        points.push_back({across.shareOf(each.values.x), up.shareOf(each.values.y)});
    const std::vector<std::vector<std::size_t>> groups = pointGroups(chart, points);
    picture::Rect plot = roomBelowTitle(out, title);
    const bool isFigure = !title.empty();
    if (isFigure) drawParetoLegend(out, plot, chart, groups);

    const auto axisTitle = [&](const RankMetric& metric, const ChartScale& scale) {
        return out.say(scale.isLogarithmic ? Message("%1 (log scale)", {metric.title}) : metric.title);
    };
    out.text(plot.takeTop(1.1 * line), axisTitle(chart.second, up), {picture::Ink::muted});
    out.text(plot.takeBottom(line), axisTitle(chart.first, across), {picture::Ink::muted, 0.5});
    double gutter = 0;
    for (const double level : {up.least, up.middle(), up.most}) gutter = std::max(gutter, out.widthOf(chart.second.text(level)));
    const picture::Rect foot = plot.takeBottom(1.1 * line), labels = plot.takeLeft(gutter + 1);
    const picture::Rect inner = plot.inset(1.3 * line, 1.2 * line);  // the labels of the outermost points need room
    const auto placeOf = [&](picture::Point share) {
        return picture::Point{inner.x + inner.w * share.x, inner.bottom() - inner.h * share.y};
    };
    for (const auto& [share, x, y] :
         {std::tuple(0.0, across.least, up.least), {0.5, across.middle(), up.middle()}, {1.0, across.most, up.most}}) {
        const picture::Point cross = placeOf({share, share});
        out.line({{plot.x + 3, cross.y}, {plot.right(), cross.y}}, {picture::Ink::border});
        out.line({{cross.x, plot.y}, {cross.x, plot.bottom()}}, {picture::Ink::border});
        out.text({labels.x, cross.y - line / 2, labels.w, line}, chart.second.text(y), {picture::Ink::muted, 1});
        drawCentredBelow(out, foot, cross.x, chart.first.text(x));
    }

    std::vector<picture::Rect> places;
    for (std::size_t each = 0; each < points.size(); ++each) {
        points[each] = placeOf(points[each]);
        places.push_back(picture::Rect::around(points[each], 0.7 * line, 0.7 * line));
        out.occupy(picture::Rect::around(points[each], 0.4 * line, 0.4 * line));
        if (chart.entrants[each].isOnFront) front.push_back(points[each]);
    }
    out.line(front, {picture::Ink::text, 1.5});
    for (auto group = groups.rbegin(); group != groups.rend(); ++group)
        for (auto each = group->rbegin(); each != group->rend(); ++each)
            drawEntrantPoint(out, points[*each], chart.entrants[*each].isOnFront, isFigure ? -1 : chart.entrants[*each].pane);
    const picture::Point beyondFront{chart.first.prefersMore ? 1.0 : -1.0, chart.second.prefersMore ? -1.0 : 1.0};
    for (std::size_t number = 0; const std::vector<std::size_t>& group : groups) {
        const ParetoChart::Entrant& lead = chart.entrants[group.front()];
        const bool standsOut = lead.isOnFront || (lead.pane >= 0 && !isFigure);
        const std::string name = lead.name + (group.size() > 1 ? " +" + std::to_string(group.size() - 1) : "");
        drawBesidePoint(out, points[group.front()], isFigure ? std::to_string(++number) : name,
                        {standsOut ? picture::Ink::text : picture::Ink::muted, 0, lead.isOnFront},
                        lead.isOnFront ? beyondFront : picture::Point{1, -0.1}, standsOut || isFigure);
    }
    return places;
}

}  // namespace loom
