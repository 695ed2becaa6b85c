#include "app/features/planning/page/purchase_picture.h"

#include <algorithm>
#include <cmath>

#include "app/text/text.h"
#include "core/base/ranges.h"
#include "sim/features/planning/words/purchase_dates.h"
#include "sim/features/planning/words/purchase_summary.h"

namespace loom {
namespace {

using picture::Ink;
using picture::Point;
using picture::Rect;

constexpr double kLinesOfRow = 1.6, kLinesOfNarrowRow = 2.5, kLinesOfHeading = 1.5;

std::string withCapital(const Message& message) { return capitalised(message, {windowLanguage()}); }

// The answer, the cheapest of the others, and today's cluster.
std::vector<std::size_t> shownOptions(const Purchase& purchase) {
    std::vector<std::size_t> shown;
    for (std::size_t i = 0; i < purchase.options.size(); ++i)
        if (i + 1 < kMaxDatedOptions || purchase.options[i].isToday()) shown.push_back(i);
    return shown;
}

class GrowthPainter {
public:
    GrowthPainter(picture::Drawing& out, const PlanSummary& summary, const PlanPlot& plot)
        : out_(out), summary_(summary), purchase_(summary.purchase->purchase), plot_(plot), line_(out.lineHeight()) {}

    void draw(const Rect& names, Rect foot) {
        drawYears(foot.takeTop(1.2 * line_));
        drawHorizon();
        const std::string lead = out_.say(Text("Misses the goal from"));
        if (summary_.goal && ranges::any_of(purchase_.options, [&](const PurchaseOption& each) {
                return each.missedFrom && each.missedFrom <= purchase_.lastMonth;
            }))
            out_.text({out_.bounds().x + 0.7 * line_, foot.y + 0.1 * line_, out_.widthOf(lead) + 1, 1.25 * line_}, lead,
                      {Ink::muted});
        const std::vector<std::size_t> shown = shownOptions(purchase_);
        for (auto i = shown.rbegin(); i != shown.rend(); ++i) drawCurve(*i);
        for (const std::size_t i : shown)
            if (i == 0 || purchase_.options[i].isToday()) drawMiss(i, foot);
        for (const std::size_t i : shown) {
            if (i > 0 && !purchase_.options[i].isToday()) drawMiss(i, foot);
            drawName(i, names);
        }
    }

private:
    [[nodiscard]] Ink inkOf(std::size_t option) const {
        return option == 0 ? Ink::accent : purchase_.options[option].isToday() ? Ink::text : Ink::muted;
    }
    [[nodiscard]] double xOf(double month) const { return plot_.at(month, 0).x; }

    // The part of the curve within the plot. It ends where it first leaves.
    [[nodiscard]] picture::Path pathOf(std::size_t option) const {
        picture::Path path;
        for (const auto& [month, value] : purchase_.options[option].curve) {
            const Point next = plot_.at(month, value);
            if (next.y >= plot_.area.y) {
                path.push_back(next);
                continue;
            }
            path.push_back(path.empty() ? Point{next.x, plot_.area.y}
                                        : path.back() +
                                              (next - path.back()) * ((path.back().y - plot_.area.y) / (path.back().y - next.y)));
            break;
        }
        return path;
    }

    void drawYears(const Rect& row) {
        const std::optional<int> first = calendarMonthOf(purchase_.terms, 0);
        const int step = purchase_.lastMonth > 24 ? 12 : 3;
        for (int month = first ? (step - *first % step) % step : 0; month <= purchase_.lastMonth; month += step) {
            const std::string text = !first       ? out_.say(datePhrase(purchase_.terms, month))
                                     : step == 12 ? std::to_string((*first + month) / 12)
                                                  : isoMonthOf(purchase_.terms, month);
            out_.line({{xOf(month), row.y - 0.3 * line_}, {xOf(month), row.y + 0.2 * line_}}, {Ink::edge});
            out_.text({xOf(month) + 0.2 * line_, row.y, out_.widthOf(text) + 1, row.h}, text, {Ink::muted});
        }
    }

    void drawHorizon() {
        const double x = xOf(purchase_.terms.horizon);
        out_.line({{x, plot_.area.y}, {x, plot_.area.bottom()}}, {Ink::text, 1, true});
        const Message text = purchase_.terms.recordEnd
                                 ? Message("the horizon: %1", {datePhrase(purchase_.terms, purchase_.terms.horizon)})
                                 : Message("the horizon: %1", {monthsPhrase(purchase_.terms.horizon)});
        const double width = out_.widthOf(withCapital(text), true) + 1;
        // Above the plot no curve crosses it.
        const double above = plot_.area.y - 1.2 * line_;
        for (const Point corner : {Point{x - width / 2, above}, {x - width, above}, {x - width - 0.3 * line_, plot_.area.y}})
            if (out_.text({corner.x, corner.y, width, line_}, withCapital(text), {Ink::text, 1, true})) return;
    }

    void drawCurve(std::size_t option) {
        const picture::Path path = pathOf(option);
        if (path.size() > 1) out_.line(path, {inkOf(option), option == 0 ? 3.0 : 1.8});
        if (!path.empty() && purchase_.options[option].isToday())
            out_.line({path.front() - Point{0.2 * line_, 0.2 * line_}, path.front() + Point{0.2 * line_, 0.2 * line_}},
                      {Ink::text, 0.57 * line_});
    }

    [[nodiscard]] bool isCrossed(const Rect& room) const {
        const double horizon = xOf(purchase_.terms.horizon);
        return (room.x < horizon && horizon < room.right()) || ranges::any_of(shownOptions(purchase_), [&](std::size_t option) {
                   const picture::Path path = pathOf(option);
                   return (!path.empty() && room.contains(path.back())) ||
                          picture::crossingOf(path, {room.x, room.y}, {room.right(), room.bottom()}) <= 1 ||
                          picture::crossingOf(path, {room.x, room.bottom()}, {room.right(), room.y}) <= 1;
               });
    }

    // In the highest free row, right of all curves that would cross it. A dashed line then leads from its own curve.
    bool drawNameBeside(const picture::Path& path, const std::string& name, const picture::TextStyle& style) {
        const double width = out_.widthOf(name, true) + 1, gap = 0.3 * line_;
        for (int row = 0; row < static_cast<int>(kMaxDatedOptions); ++row) {
            const double y = plot_.area.y + (0.6 + 1.05 * row) * line_;
            const double share = picture::crossingOf(path, {plot_.area.x - 1, y}, {plot_.area.right() + 1, y});
            if (share > 1 || y + line_ > plot_.area.bottom()) continue;
            const Point own = picture::pathUntil(path, share).back();
            Rect room{own.x + 2 * gap, y - line_ / 2, width, line_};
            while (isCrossed(room.inset(-gap, 0))) room.x += gap;
            const Rect strip{own.x, room.y, room.right() - own.x, line_};
            if (!out_.isFree(strip)) continue;
            if (room.x > own.x + line_) out_.line({own, {room.x - gap, y}}, {style.ink, 0.8, true});
            out_.box(room, {Ink::panel});  // covers the grid
            out_.text(room, name, style);
            out_.occupy(strip);
            return true;
        }
        return false;
    }

    // Beside the end of its curve: in the margin, or below the place where it leaves the plot.
    void drawName(std::size_t option, const Rect& names) {
        const picture::Path path = pathOf(option);
        if (path.empty()) return;
        const bool isAtStart = purchase_.options[option].isToday() && purchase_.options[option].missedFrom == 0;
        const std::string name = withCapital(
            isAtStart && purchase_.now && purchase_.now->cause.empty()
                ? Message("%1: %2 today", {summary_.purchase->names[option], summary_.valueText(purchase_.now->value)})
                : summary_.purchase->names[option]);
        const double width = out_.widthOf(name, true) + 1;
        const picture::TextStyle style{inkOf(option), 0, option == 0};
        const bool isInMargin = path.back().x > plot_.area.right() - 1 && !isAtStart;
        if (!isInMargin && !isAtStart && drawNameBeside(path, name, style)) return;
        const Point end = isAtStart ? path.front() : path.back();
        for (const double shift : {0.0, -1.0, 1.0, -2.0, 2.0}) {
            const Rect room{isInMargin ? names.x + 0.2 * line_ : std::min(end.x + 0.6 * line_, names.right() - width),
                            end.y + (shift - (isInMargin ? 0.5 : 0)) * line_, width, line_};
            if (room.y >= plot_.area.y - 0.6 * line_ && room.bottom() <= plot_.area.bottom() + 0.6 * line_ && out_.isFree(room) &&
                out_.text(room, name, style))
                return;
        }
    }

    void drawMiss(std::size_t option, const Rect& row) {
        const PurchaseOption& own = purchase_.options[option];
        const int month = own.missedFrom.value_or(purchase_.lastMonth + 1);
        if (!summary_.goal || month > purchase_.lastMonth) return;
        const std::string text = withCapital(Message(
            "%1: %2", {summary_.purchase->names[option],
                       month == 0 ? Text("today", "date") : datePhrase(purchase_.terms, month, own.latest - own.earliest)}));
        const double width = out_.widthOf(text, true) + line_, x = xOf(month);
        const Point mark =
            plot_.at(month, std::min(plot_.values.most, own.curve.contains(month) ? own.curve.at(month) : *summary_.goal));
        const double first = out_.bounds().x + out_.widthOf(out_.say(Text("Misses the goal from"))) + 1.2 * line_;
        for (const double share : {0.5, 0.9, 0.1, 1.0, 0.0}) {
            const Rect plate{std::clamp(x - share * width, first, std::max(first, out_.bounds().right() - width)),
                             row.y + 0.1 * line_, width, 1.25 * line_};
            if (!out_.isFree(plate)) continue;
            const picture::Fill fill{inkOf(option), inkOf(option) == Ink::muted ? 0.2 : 1};
            if (month > 0) out_.line({mark, {x, plot_.area.bottom() + 0.3 * line_}}, {inkOf(option), 1});
            out_.box(plate, fill, {}, line_);
            out_.text(plate, text, {Ink::none, 0.5, option == 0, fill});
            out_.occupy(plate);
            break;
        }
        // Options of the same size share a mark, which has the answer's colour.
        if (month > 0 && (option == 0 || month != purchase_.answer().missedFrom))
            out_.box(Rect::around(mark, 0.7 * line_, 0.7 * line_), {inkOf(option)}, {Ink::panel}, line_);
    }

    picture::Drawing& out_;
    const PlanSummary& summary_;
    const Purchase& purchase_;
    const PlanPlot& plot_;
    double line_;
};

class OffersPainter {
public:
    OffersPainter(picture::Drawing& out, const PlanSummary& summary, bool isNarrow)
        : out_(out),
          summary_(summary),
          shown_(*summary.purchase),
          rows_(shownOptions(shown_.purchase)),
          line_(out.lineHeight()),
          isNarrow_(isNarrow),
          texts_(shown_.offers.texts(SIZE_MAX, {windowLanguage()})) {
        for (std::vector<std::string>& row : texts_)
            for (std::string& text : row) text = withCapital(Message::verbatim(text));
    }

    std::vector<Rect> draw(const std::string& link) {
        Rect room = out_.bounds().inset(isNarrow_ ? 1 : 0.4 * line_, 0.2 * line_);
        measure(room.w - line_);
        drawRow(room.takeTop(kLinesOfHeading * line_), 0, {});
        std::vector<Rect> places(shown_.purchase.options.size());
        for (const std::size_t i : rows_) {
            const Rect row = places[i] = room.takeTop((isNarrow_ ? kLinesOfNarrowRow : kLinesOfRow) * line_);
            if (i == 0)
                out_.box(row, {Ink::accent, 0.08}, {Ink::accent}, 0.3 * line_);
            else
                out_.line({{row.x, row.bottom()}, {row.right(), row.bottom()}}, {Ink::border, 0.5});
            drawRow(row, i + 1, i == 0 ? link : "");
        }
        if (const std::size_t more = places.size() - rows_.size(); more > 0)
            out_.text(room.takeTop(1.2 * line_), Message("The evidence lists %1 further %plural{offer|offers}1.", {more}),
                      {Ink::muted});
        return places;
    }

private:
    // The sizes and the bars get the room that the texts leave.
    void measure(double width) {
        widths_.resize(texts_.front().size());
        for (std::size_t row = 0; row < texts_.size(); ++row) {
            if (row > 0 && ranges::count(rows_, row - 1) == 0) continue;
            for (std::size_t column = 0; column < widths_.size(); ++column)
                widths_[column] = std::max(widths_[column], out_.widthOf(texts_[row][column], true) + 0.9 * line_);
            if (row > 0) sizeWidth_ = std::max(sizeWidth_, out_.widthOf(out_.say(shown_.sizes[row - 1])) + 0.9 * line_);
        }
        for (std::size_t column = isNarrow_ ? 1 : 0; column + (isNarrow_ ? 1 : 0) < widths_.size(); ++column)
            width -= widths_[column];
        if (isNarrow_) widths_.front() = std::max(0.0, std::exchange(width, 0));
        if (width < sizeWidth_) sizeWidth_ = 0;
        width -= sizeWidth_ + 7 * line_;
        barWidth_ = shown_.purchase.terms.isPriced() && width > 4 * line_ ? std::min(width, 10 * line_) : 0;
    }

    void drawBar(const Rect& room, std::size_t row) {
        const Purchase& purchase = shown_.purchase;
        double most = purchase.terms.budget.value_or(0);
        for (const std::size_t i : rows_)
            most = std::max(most, purchase.isHopeless(purchase.options[i]) ? 0 : purchase.options[i].total);
        const Rect bar = room.inset(0.5 * line_, (room.h - 0.6 * line_) / 2);
        if (row > 0 && most > 0 && !purchase.isHopeless(purchase.options[row - 1]))
            out_.box({bar.x, bar.y, bar.w * purchase.options[row - 1].total / most, bar.h},
                     row == 1 ? picture::Fill{Ink::accent} : picture::Fill{Ink::muted, 0.5}, {}, 2);
        if (!purchase.terms.budget || most == 0) return;
        const double x = bar.x + bar.w * *purchase.terms.budget / most, width = out_.widthOf(out_.say(Text("budget"))) + 1;
        if (row > 0) out_.line({{x, room.y}, {x, room.bottom()}}, {Ink::text, 1, true});
        if (row == 0)
            out_.text({std::clamp(x - width / 2, room.x, std::max(room.x, room.right() - width)), room.y, width, room.h},
                      Text("budget"), {Ink::muted});
    }

    // Row 0 has the titles.
    void drawRow(Rect room, std::size_t row, const std::string& link) {
        room = room.inset(0.5 * line_, 0);
        const PurchaseOption* option = row > 0 ? &shown_.purchase.options[row - 1] : nullptr;
        const bool misses = option != nullptr && summary_.goal && !option->outcome.enough;
        const bool isOver = option != nullptr && !shown_.purchase.isWithinBudget(*option);
        const picture::TextStyle verdict{misses || isOver ? Ink::failed : row == 1 ? Ink::done : Ink::text, 0, row <= 1};
        if (isNarrow_ && row > 0) {
            Rect above = room.takeTop(1.25 * line_);
            out_.text(above.takeLeft(out_.widthOf(texts_[row].front(), true) + line_), texts_[row].front(),
                      {row == 1 ? Ink::accent : Ink::text, 0, true});
            out_.text(above, texts_[row].back(), {verdict.ink, 1, verdict.bold});
        }
        const std::size_t total = texts_.front().size() - (shown_.offers.columns[5].title ? 3 : 2);
        for (std::size_t column = 0; column + 1 < widths_.size(); ++column) {
            const Ink ink = (column == 1 && misses) || (column == total && column > 1 && isOver) ? Ink::failed
                            : column == 0 && row == 1                                            ? Ink::accent
                                                                                                 : Ink::text;
            if (const Rect cell = room.takeLeft(widths_[column]); isNarrow_ && row > 0 && column == 0)
                out_.text(cell, shown_.sizes[row - 1], {Ink::muted});
            else
                out_.text(cell, texts_[row][column], {ink, column == 0 ? 0.0 : 1.0, row <= 1 || column == 0});
            if (const Rect size = room.takeLeft(column == 0 ? sizeWidth_ : 0); row > 0 && !size.empty())
                out_.text(size, shown_.sizes[row - 1], {Ink::muted});
            if (column == total && barWidth_ > 0) drawBar(room.takeLeft(barWidth_), row);
        }
        if (isNarrow_) return;
        room.takeLeft(0.9 * line_);
        const std::string& whole = texts_[row].back();
        const std::string text =
            out_.widthOf(whole, true) < room.w ? whole : whole.substr(0, std::min(whole.find(", "), whole.find("，")));
        out_.text(room.takeLeft(std::min(room.w, out_.widthOf(text, true) + 1)), text, verdict);
        out_.text(room, link, {Ink::accent, 1});
    }

    picture::Drawing& out_;
    const PlanSummary& summary_;
    const PurchaseSummary& shown_;
    std::vector<std::size_t> rows_;
    double line_;
    bool isNarrow_;
    std::vector<std::vector<std::string>> texts_;
    std::vector<double> widths_;
    double sizeWidth_ = 0, barWidth_ = 0;
};

}  // namespace

bool showsGrowth(const PlanSummary& summary) { return summary.purchase && summary.purchase->purchase.lastMonth > 0; }

void drawGrowth(picture::Drawing& out, const PlanSummary& summary, const PlanPlot& plot, const Rect& names, Rect foot) {
    GrowthPainter(out, summary, plot).draw(names, foot);
}

double linesOfOffers(const PlanSummary& summary, bool isNarrow) {
    const std::size_t rows = shownOptions(summary.purchase->purchase).size();
    return kLinesOfHeading + static_cast<double>(rows) * (isNarrow ? kLinesOfNarrowRow : kLinesOfRow) +
           (rows < summary.purchase->names.size() ? 1.8 : 0.6);
}

std::vector<Rect> drawOffers(picture::Drawing& out, const PlanSummary& summary, bool isNarrow, const std::string& link) {
    return OffersPainter(out, summary, isNarrow).draw(link);
}

}  // namespace loom
