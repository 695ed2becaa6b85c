#include "app/common/picture/drawing.h"

#include <algorithm>
#include <cassert>
#include <charconv>
#include <numbers>
#include <utility>

#include "core/base/ranges.h"

namespace loom::picture {

namespace {

constexpr double kTiny = 1e-9;

double lengthOf(const Path& path) {
    double sum = 0;
    for (std::size_t i = 1; i < path.size(); ++i) sum += (path[i] - path[i - 1]).length();
    return sum;
}

}  // namespace

Rect Rect::takeTop(double size) {
    h -= size;
    return {x, std::exchange(y, y + size), w, size};
}

Rect Rect::takeBottom(double size) {
    h -= size;
    return {x, bottom(), w, size};
}

Rect Rect::takeLeft(double size) {
    w -= size;
    return {std::exchange(x, x + size), y, size, h};
}

Rect Rect::takeRight(double size) {
    w -= size;
    return {right(), y, size, h};
}

Path pathUntil(const Path& path, double share) {
    assert(!path.empty());
    Path part{path.front()};
    double left = share * lengthOf(path);
    for (std::size_t i = 1; i < path.size() && left > 0; ++i) {
        const Point step = path[i] - path[i - 1];
        part.push_back(step.length() <= left ? path[i] : path[i - 1] + step * (left / step.length()));
        left -= step.length();
    }
    return part;
}

double crossingOf(const Path& path, Point a, Point b) {
    double before = 0;
    for (std::size_t i = 1; i < path.size(); ++i) {
        const Point step = path[i] - path[i - 1], offset = a - path[i - 1];
        if (const double skew = step.dot((b - a).normal()); std::abs(skew) > kTiny) {
            const double own = offset.dot((b - a).normal()) / skew, other = offset.dot(step.normal()) / skew;
            if (own >= 0 && own <= 1 && other >= 0 && other <= 1) return (before + own * step.length()) / lengthOf(path);
        }
        before += step.length();
    }
    return 2;
}

double distanceToPath(const Path& path, Point point) {
    double nearest = HUGE_VAL;
    for (std::size_t i = 1; i < path.size(); ++i) {
        const Point step = path[i] - path[i - 1], offset = point - path[i - 1];
        nearest = std::min(nearest, (offset - step * std::clamp(offset.dot(step) / (step.dot(step) + kTiny), 0.0, 1.0)).length());
    }
    return nearest;
}

Path curveBetween(Point from, Point control, Point to) {
    constexpr int kSteps = 16;
    Path path;
    for (int step = 0; step <= kSteps; ++step) {
        const double t = static_cast<double>(step) / kSteps;
        path.push_back(from * ((1 - t) * (1 - t)) + control * (2 * t * (1 - t)) + to * (t * t));
    }
    return path;
}

Point pointOnRing(Point centre, double radius, double turns) {
    const double angle = 2 * std::numbers::pi * turns;
    return centre + Point{std::sin(angle), -std::cos(angle)} * radius;
}

Path arcAround(Point centre, double radius, double fromTurns, double toTurns) {
    constexpr double kStepsPerTurn = 96;
    const int steps = 1 + static_cast<int>(kStepsPerTurn * std::abs(toTurns - fromTurns));
    Path path;
    for (int step = 0; step <= steps; ++step)
        path.push_back(pointOnRing(centre, radius, fromTurns + (toTurns - fromTurns) * step / steps));
    return path;
}

// Of lines that lie close together, the nearest counts.
Target Drawing::targetAt(Point point) const {
    Target found;
    double reach = 6;
    for (auto shape = shapes_.rbegin(); shape != shapes_.rend(); ++shape) {
        if (shape->target.empty()) continue;
        if (shape->kind != Shape::Kind::line) {
            if (shape->rect.contains(point)) return found.empty() ? shape->target : found;
        } else if (const double distance = distanceToPath(shape->path, point); distance < reach) {
            reach = distance;
            found = shape->target;
        }
    }
    return found;
}

void Drawing::box(const Rect& rect, Fill fill, Stroke stroke, double radius, const Target& target) {
    if (rect.empty() || !rect.meets(bounds_)) return;
    radius = std::min({radius, rect.w / 2, rect.h / 2});
    shapes_.push_back({.rect = rect, .fill = fill, .stroke = stroke, .radius = radius, .target = target});
}

void Drawing::line(Path path, Stroke stroke, const Target& target) {
    if (path.size() > 1)
        shapes_.push_back({.kind = Shape::Kind::line, .stroke = stroke, .target = target, .path = std::move(path)});
}

void Drawing::arrow(const Path& path, Stroke stroke) {
    assert(path.size() > 1);
    const Point tip = path.back(), step = tip - path[path.size() - 2], back = step * (-7 / (step.length() + kTiny));
    line(path, stroke);
    line({tip + back + back.normal() * 0.5, tip, tip + back - back.normal() * 0.5}, {stroke.ink, stroke.width});
}

void Drawing::cross(Point centre, double size, const Target& target) {
    const Point arm{size / 2, size / 2};
    for (const Point each : {arm, arm.normal()}) line({centre - each, centre + each}, {Ink::failed, 2.5}, target);
}

void Drawing::image(const Rect& rect, std::uint32_t item, double strength) {
    if (rect.meets(bounds_))
        shapes_.push_back({.kind = Shape::Kind::image, .item = item, .rect = rect, .fill = {Ink::none, strength}});
}

bool Drawing::isFree(const Rect& rect) const {
    constexpr double kRounding = 1e-6;  // pixels; a text that is aligned with the right edge may lie that far outside
    return bounds_.inset(-kRounding, -kRounding).contains(rect) &&
           ranges::none_of(texts_, [&](const Rect& other) { return other.meets(rect); });
}

bool Drawing::text(const Rect& room, const std::string& text, const TextStyle& style) {
    if (text.empty() || room.h < 0.9 * lineHeight() || room.w < 0.3 * lineHeight()) return false;
    const double width = widthOf(text, style.bold);
    const Rect rect{room.x + style.align * (room.w - width), room.centre().y - lineHeight() / 2, width, lineHeight()};
    const Rect letters = rect.inset(0, 0.08 * lineHeight());
    if (width > room.w || !isFree(letters)) return false;
    texts_.push_back(letters);
    shapes_.push_back(
        {.kind = Shape::Kind::text, .bold = style.bold, .rect = rect, .fill = style.on, .stroke = {style.ink}, .text = text});
    return true;
}

bool Drawing::label(Point point, const std::string& words, Fill fill, const Target& target) {
    const double width = widthOf(words) + 0.8 * lineHeight(), height = 1.15 * lineHeight();
    for (const Point side : {Point{0, 0}, {0, -0.6}, {0, 0.6}, {0.5, 0}, {-0.5, 0}}) {
        const Rect plate = Rect::around(point + Point{side.x * width, side.y * height}, width, height);
        if (!isFree(plate)) continue;
        box(plate, fill, {fill.ink}, height, target);
        text(plate, words, {Ink::none, 0.5, false, fill});
        texts_.push_back(plate);
        return true;
    }
    return false;
}

bool Drawing::button(Rect& room, const std::string& words, const Target& target) {
    const double width = widthOf(words) + 0.7 * lineHeight();
    if (width > room.w) return false;
    const Rect plate = room.takeRight(width);
    room.takeRight(0.25 * lineHeight());
    box(plate, {Ink::panel}, {Ink::border}, 4, target);
    text(plate, words, {Ink::accent, 0.5});
    return true;
}

void Drawing::control(const Rect& plate, const std::string& words, std::vector<Edit> edits) {
    if (hasButtons && !edits.empty()) {
        box(plate, {Ink::panel}, {Ink::border}, 4, {.control = static_cast<std::uint32_t>(controls_.size())});
        controls_.push_back(std::move(edits));
        text(plate, words, {Ink::accent, 0.5});
    } else {
        text(plate, words, {Ink::text, 0.5});
    }
}

std::string roundedQuantity(double value, Dimension dimension) {
    const std::string text = formatQuantity(value, dimension);
    double number = 0;
    const char* unit = std::from_chars(text.data(), text.data() + text.size(), number).ptr;
    return formatNumber(number, 3) + unit;
}

std::string roundedPercent(double share) {
    return share > 0 && share < 0.005 ? "< 1 %" : formatNumber(std::round(100 * share)) + " %";
}

}  // namespace loom::picture
