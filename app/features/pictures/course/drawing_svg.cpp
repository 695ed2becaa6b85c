#include "app/features/pictures/course/drawing_svg.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <cmath>
#include <utility>

#include "core/io/text/text_escape.h"

namespace loom::picture {

namespace {

constexpr double kStillFontSize = 13, kStillLine = 16;  // in units of the SVG

// By Ink. A test compares them with the window's theme. Lines and texts take the darker outlines of the states.
constexpr std::array kStillFills{0xffffff, 0xffffff, 0xeff1f4, 0x1d2129, 0x5c6370, 0xc4c9d2, 0x7d8492, 0x1b4fd8,
                                 0x984a00, 0xd9a400, 0x3c9cf6, 0x0e1fb2, 0x02795c, 0xad0908, 0xf63b7e, 0x026c6d,
                                 0xa68cff, 0xb4b500, 0x002679, 0xae7b64, 0x9301eb, 0x6bafab, 0x58172c};
constexpr std::array kStillOutlines{0x8f6c00, 0x1f74c4, 0x0a1682, 0x015943, 0x7d0606, 0xb81f57};
static_assert(kStillFills.size() == static_cast<std::size_t>(Ink::firstSeries) + kSeriesInks);

int rgbOfFill(Fill fill) {
    int rgb = 0;
    for (const int shift : {16, 8, 0}) {
        const int full = kStillFills[static_cast<std::size_t>(fill.ink)] >> shift & 255;
        rgb |= static_cast<int>(std::lround(255 + (full - 255) * std::clamp(fill.strength, 0.0, 1.0))) << shift;
    }
    return rgb;
}

int rgbOfStroke(Ink ink) {
    const bool isState = ink >= Ink::ready && ink <= Ink::retry;
    return isState ? kStillOutlines[static_cast<std::size_t>(ink) - static_cast<std::size_t>(Ink::ready)] : rgbOfFill({ink});
}

// Black or white, whichever has more contrast.
int rgbOfTextOn(Fill fill) {
    const auto linear = [rgb = rgbOfFill(fill)](int shift) { return std::pow((rgb >> shift & 255) / 255.0, 2.2); };
    return 0.2126 * linear(16) + 0.7152 * linear(8) + 0.0722 * linear(0) > 0.179 ? 0 : 0xffffff;
}

std::string cssColor(int rgb) {
    std::string color = "#";
    for (int shift = 20; shift >= 0; shift -= 4) color += "0123456789abcdef"[rgb >> shift & 15];
    return color;
}

std::string svgLength(double value) { return formatNumber(std::round(10 * value) / 10, 6); }

std::string svgAttribute(const std::string& name, double value) { return ' ' + name + "=\"" + svgLength(value) + '"'; }

// A style wins over the page's rules for its other drawings.
std::string svgStyleOf(const Shape& shape) {
    std::string style = " style=\"fill:" + (shape.fill.ink == Ink::none ? "none" : cssColor(rgbOfFill(shape.fill)));
    const Stroke& stroke = shape.stroke;
    if (stroke.ink != Ink::none)
        style += ";stroke:" + cssColor(rgbOfStroke(stroke.ink)) + ";stroke-width:" + svgLength(stroke.width);
    if (stroke.dashed) style += ";stroke-dasharray:" + svgLength(4 * stroke.width) + ' ' + svgLength(2 * stroke.width);
    return style + '"';
}

// A text is stretched to its estimated width, so that no font can make it cover another.
std::string svgOfShape(const Shape& shape) {
    const Rect& rect = shape.rect;
    if (shape.kind == Shape::Kind::text)
        return "<text" + svgAttribute("x", rect.x) + svgAttribute("y", rect.y + 0.78 * rect.h) +
               svgAttribute("textLength", rect.w) + R"( lengthAdjust="spacingAndGlyphs" fill=")" +
               cssColor(shape.stroke.ink == Ink::none ? rgbOfTextOn(shape.fill) : rgbOfStroke(shape.stroke.ink)) +
               (shape.bold ? R"(" font-weight="bold">)" : "\">") + xmlText(shape.text) + "</text>";
    if (shape.kind != Shape::Kind::line)
        return "<rect" + svgAttribute("x", rect.x) + svgAttribute("y", rect.y) + svgAttribute("width", rect.w) +
               svgAttribute("height", rect.h) + svgAttribute("rx", shape.radius) + svgStyleOf(shape) + "/>";
    std::string points;
    for (const Point point : shape.path) points += svgLength(point.x) + ',' + svgLength(point.y) + ' ';
    return "<polyline points=\"" + points + '"' + svgStyleOf(shape) + "/>";
}

// In ems of Helvetica. A character of UTF-8 counts at its first byte, and those of three or four bytes are square.
double emsOfByte(char letter) {
    const auto isIn = [letter](std::string_view letters) { return letters.find(letter) != std::string_view::npos; };
    if (const auto byte = static_cast<unsigned char>(letter); byte >= 0x80) return byte < 0xC0 ? 0 : byte < 0xE0 ? 0.5 : 1;
    return isIn(" .,:;!|'()[]{}/-fijlrtI") ? 0.28 : isIn("mwMW%@") ? 0.83 : letter >= 'A' && letter <= 'Z' ? 0.68 : 0.55;
}

}  // namespace

Typeface svgTypeface(Language language, Aliases aliases) {
    const auto width = [](const std::string& text, bool bold) {
        double ems = 0;
        for (const char letter : text) ems += emsOfByte(letter);
        return ems * kStillFontSize * (bold ? 1.07 : 1);
    };
    return {kStillLine, width, language, std::move(aliases)};
}

std::string svgOf(const Drawing& drawing, const std::string& title) {
    assert(drawing.lineHeight() == kStillLine);
    const Rect box = drawing.bounds().inset(-4, -4);
    std::string svg =
        R"(<svg role="img" aria-label=")" + xmlText(title) + "\" viewBox=\"" + svgLength(box.x) + ' ' + svgLength(box.y) + ' ' +
        svgLength(box.w) + ' ' + svgLength(box.h) + '"' + svgAttribute("font-size", kStillFontSize) +
        R"( font-family="Helvetica,Arial,sans-serif" stroke-linejoin="round">)" + svgOfShape({.rect = box, .fill = {Ink::panel}});
    for (const Shape& shape : drawing.shapes()) svg += svgOfShape(shape);
    return svg + "</svg>\n";
}

}  // namespace loom::picture
