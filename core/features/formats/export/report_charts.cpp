// The curves of the report: utilisation, throughput, the bill with its tiles, and the progress of a search.
#include <algorithm>
#include <cmath>
#include <string>

#include "core/base/units.h"
#include "core/features/formats/export/report_parts.h"
#include "core/io/text/text_escape.h"
#include "core/results/bill/bill_text.h"

namespace loom {

namespace {

constexpr std::size_t kBins = 200;

// A step function as an area, with its top value named at the axis.
std::string stepChart(const ReportView& view, const std::string& title, const Series& series, double top,
                      const std::string& topText, const std::string& color) {
    std::string out = "<h3>" + xmlText(title) + "</h3>\n" + svgOpen(kCurveTop + kCurveHeight + 20, title) +
                      timeAxis(view.end(), kCurveTop, kCurveHeight);
    const auto x = [&](double time) { return svgNumber(kPlotLeft + kPlotWidth * time / view.end()); };
    const auto y = [&](double value) { return svgNumber(kCurveTop + kCurveHeight * (1 - std::min(1.0, value / top))); };
    std::string path = "M" + x(0) + " " + y(0);
    for (std::size_t i = 0; i + 1 < series.time.size(); ++i)
        path += "L" + x(series.time[i]) + " " + y(series.value[i]) + "L" + x(series.time[i + 1]) + " " + y(series.value[i]);
    path += "L" + x(series.time.empty() ? 0 : series.time.back()) + " " + y(0) + "Z";
    out += "<path d=\"" + path + "\" fill=\"" + color + "\" fill-opacity=\"0.35\" stroke=\"" + color + "\"/>\n";
    out += axisLabel(kCurveTop + 4, topText) +
           axisLabel(kCurveTop + kCurveHeight, "0");
    return out + svgClose();
}

template <class Format>
std::string billCurve(const ReportView& view, Text title, const Series& series, Format format, const char* color) {
    const double top = series.value.empty() ? 0 : std::ranges::max(series.value);
    return top > 0 && view.end() > 0 ? peakChart(view, view.say(title), series, top, format(top), color) : "";
}

}  // namespace

std::string peakChart(const ReportView& view, const std::string& title, const Series& series, double top,
                      const std::string& topText, const std::string& color) {
    Series peaks;
    for (std::size_t i = 0; i < series.time.size(); ++i) {
        const bool narrow =
            i > 0 && i + 1 < series.time.size() && series.time[i + 1] - peaks.time.back() < view.end() / kPlotWidth;
        if (!narrow) {
            peaks.time.push_back(series.time[i]);
            peaks.value.push_back(0);
        }
        peaks.value.back() = std::max(peaks.value.back(), series.value[i]);
    }
    return stepChart(view, title, peaks, top, topText, color);
}

std::string queueSvg(const ReportView& view, double most) {
    if (!(most > 0 && view.end() > 0)) return {};
    return peakChart(view, view.say(Text("Tasks in the queue")), readySeries(view.run), most, formatNumber(most), "#984a00");
}

std::string courseSvg(const ReportView& view) {
    if (!(view.end() > 0)) return paragraph(view.say(Text("Nothing ran.")));
    const Series throughput = throughputSeries(view.run, kBins);
    double most = 0;
    for (const double value : throughput.value) most = std::max(most, value);
    return stepChart(view, view.say(Text("Utilisation of all cores")), utilisationSeries(view.run, kBins), 1, view.percent(1),
                     "#1f5fa8") +
           stepChart(view, view.say(Text("Tasks committed per second")), throughput, most > 0 ? most : 1, formatNumber(most, 4),
                     "#2e7d32");
}

std::string billTiles(const ReportView& view) {
    if (view.measures.bill() == nullptr) return {};
    const Bill& bill = *view.measures.bill();
    const std::string currency = currencyOf(*view.run.scenario);
    std::string out = "<div class=\"key\">\n";
    if (bill.cost) out += keyTile(formatMoney(*bill.cost, currency), view.say(Text("Cost")));
    if (bill.cost && view.metrics.committed > 0)
        out += keyTile(formatMoney(*bill.cost / static_cast<double>(view.metrics.committed), currency),
                       view.say(Text("Cost of a task")));
    if (bill.energy)
        out += keyTile(formatEnergy(*bill.energy), view.say(Text("Energy"))) +
               keyTile(formatPower(bill.peakPower), view.say(Text("Peak power")));
    if (bill.carbon) out += keyTile(formatCarbon(*bill.carbon), view.say(Text("Carbon")));
    return out +
           keyTile(formatNumber(bill.meanNodes, 3) + " / " + std::to_string(bill.peakNodes),
                   view.say(Text("Nodes up: mean / peak"))) +
           "</div>\n";
}

std::string billCurvesSvg(const ReportView& view) {
    BillCurves curves;
    if (!billOf(view.run, &curves)) return {};
    const std::string currency = currencyOf(*view.run.scenario);
    std::string out;
    out += billCurve(
        view, Text("Nodes that are up"), curves.nodes, [](double nodes) { return formatNumber(nodes); }, "#1f5fa8");
    out += billCurve(
        view, Text("Money spent so far"), curves.money, [&](double money) { return formatMoney(money, currency); }, "#2e7d32");
    out += billCurve(view, Text("Power, PUE included"), curves.power, formatPower, "#984a00");
    return out + billCurve(view, Text("Carbon so far"), curves.carbon, formatCarbon, "#57606a");
}

// A falling staircase from the first plan, over the lower bound where one is known. The axis of makespans does not begin at zero:
// what was gained would not be seen.
std::string searchSvg(const ReportView& view) {
    if (!view.run.search || view.run.search->incumbents.empty()) return "";
    const SearchReport& search = *view.run.search;
    const std::string title = view.say(Text("Shortest plan so far"));
    const double spent = static_cast<double>(std::max(search.evaluations, search.incumbents.back().evaluations));
    const double high = search.incumbents.front().makespan.seconds();
    const double low = search.bound > Time::zero() ? search.bound.seconds() : search.makespan().seconds();
    if (!(spent > 0) || !(high > low)) return "";
    const auto x = [&](double evaluations) { return svgNumber(kPlotLeft + kPlotWidth * evaluations / spent); };
    const auto y = [&](double makespan) { return svgNumber(kCurveTop + kCurveHeight * std::clamp((high - makespan) / (high - low), 0.0, 1.0)); };
    std::string path;
    for (const SearchReport::Incumbent& found : search.incumbents) {
        const std::string at = x(static_cast<double>(found.evaluations));
        path += path.empty() ? "M" + at + " " + y(high) : "H" + at + "V" + y(found.makespan.seconds());
    }
    path += "H" + x(spent);
    return "<h3>" + title + "</h3>\n" + svgOpen(kCurveTop + kCurveHeight + 20, title) + countAxis(spent, kCurveTop, kCurveHeight) + "<path d=\"" + path +
           "\" fill=\"none\" stroke=\"#1f5fa8\" stroke-width=\"1.5\"/>\n" +
           axisLabel(kCurveTop + 4, secondsText(high)) +
           axisLabel(kCurveTop + kCurveHeight, secondsText(low)) + svgClose();
}

}  // namespace loom
