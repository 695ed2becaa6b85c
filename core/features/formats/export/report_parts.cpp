#include "core/features/formats/export/report_parts.h"

#include <cmath>

#include "core/base/units.h"
#include "core/extension/core_feature.h"
#include "core/features/formats/export/kind_colors.h"
#include "core/io/report/number_formats.h"
#include "core/io/report/write_html.h"
#include "core/io/text/text_escape.h"

namespace loom {

namespace {

constexpr double kTicksOfAxis = 10;  // at most

template <class Label>
std::string axis(double length, double step, double top, double height, Label label) {
    std::string out;
    for (int i = 0; i * step <= length * (1 + 1e-9); ++i) {
        const double x = kPlotLeft + kPlotWidth * (i * step / length);
        out += "<line x1=\"" + svgNumber(x) + "\" x2=\"" + svgNumber(x) + "\" y1=\"" + svgNumber(top) + "\" y2=\"" +
               svgNumber(top + height) + "\" stroke=\"#d8d8d8\"/>\n";
        out += svgText(x, top + height + 14, label(i * step), "text-anchor=\"middle\" fill=\"#555\"");
    }
    return out;
}

constexpr Text kWhereAllRowsAre("All of them: clusterloom convert RUN.loom FOLDER --to csv");

}  // namespace

std::string sectionHtml(const ReportView& view, const ReportSection& section, const std::string& drawings) {
    if (section.blocks.empty()) return {};
    return heading(view.say(section.title)) + drawings + writeHtml(section, view.language, kWhereAllRowsAre);
}

std::string heading(const std::string& text) { return "<h2>" + xmlText(text) + "</h2>\n"; }
std::string folded(const std::string& title, const std::string& html) {
    return "<details><summary>" + xmlText(title) + "</summary>\n" + html + "</details>\n";
}
std::string paragraph(const std::string& text) { return "<p>" + xmlText(text) + "</p>\n"; }
std::string secondsText(double value) { return formatQuantity(value, Dimension::time); }
std::string secondsText(Time value) { return secondsText(value.seconds()); }

std::string leftOut(const ReportView& view, std::size_t shown, std::size_t all) {
    return shown < all ? paragraph(view.say(joinSentences({Message("%1 of %2 rows are shown.", {shown, all}), kWhereAllRowsAre})))
                       : "";
}

std::string colorOfKind(std::size_t kind) {
    constexpr char kDigits[] = "0123456789abcdef";
    std::string color = "#";
    for (const double part : kindColor(kind)) {
        const auto level = static_cast<unsigned>(std::lround(part * 255));
        color += kDigits[level >> 4];
        color += kDigits[level & 15];
    }
    return color;
}

std::string svgNumber(double value) {
    const double rounded = std::round(value * 100) / 100;
    return formatNumber(std::isfinite(rounded) ? rounded : 0, 8);
}

std::string svgOpen(double height, const std::string& label) {
    return "<div class=\"wide\"><svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + svgNumber(kPageWidth) + " " +
           svgNumber(height) + "\" role=\"img\" aria-label=\"" + xmlText(label) +
           "\" font-family=\"sans-serif\" font-size=\"11\">\n";
}

std::string svgClose() { return "</svg></div>\n"; }

std::string svgText(double x, double y, const std::string& text, const std::string& attributes) {
    return "<text x=\"" + svgNumber(x) + "\" y=\"" + svgNumber(y) + "\"" + (attributes.empty() ? "" : " " + attributes) + ">" +
           xmlText(text) + "</text>\n";
}

std::string axisLabel(double y, const std::string& text) { return svgText(kPlotLeft - 6, y, text, "text-anchor=\"end\""); }

double xOf(const ReportView& view, Time time) {
    return view.end() > 0 ? kPlotLeft + kPlotWidth * time.seconds() / view.end() : kPlotLeft;
}

std::string legendSwatch(const std::string& color, const std::string& text) {
    return "<span><i style=\"background:" + color + "\"></i>" + xmlText(text) + "</span> ";
}

std::string timeAxis(double seconds, double top, double height) {
    if (!(seconds > 0)) return "";
    const TimeUnit unit = timeUnitFor(seconds);
    const double length = seconds / unit.seconds;
    return axis(length, roundTickStep(length / kTicksOfAxis, unit), top, height, [&](double value) { return unit.text(value * unit.seconds, 4); });
}

std::string countAxis(double count, double top, double height) {
    return count > 0 ? axis(count, roundTickStep(count / kTicksOfAxis), top, height, [](double value) { return formatNumber(value, 6); }) : "";
}

std::string belowTimelineSvg(const ReportView& view) {
    std::string out;
    for (const CoreFeature& feature : coreFeatures())
        if (feature.belowTimeline != nullptr) out += feature.belowTimeline(view);
    return out;
}

}  // namespace loom
