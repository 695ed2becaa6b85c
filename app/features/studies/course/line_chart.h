// The line chart of the page Compare and of a sweep's figure, and the parts that it shares with other charts.
#pragma once

#include <cmath>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/common/picture/drawing.h"
#include "core/base/function.h"

namespace loom {

// The values along an axis.
struct ChartScale {
    double least = 0, most = 1;
    bool isLogarithmic = false;

    [[nodiscard]] double shareOf(double value) const {
        return isLogarithmic ? std::log(value / least) / std::log(most / least) : (value - least) / (most - least);
    }
    [[nodiscard]] double middle() const { return isLogarithmic ? std::sqrt(least * most) : (least + most) / 2; }
};

void drawShortened(picture::Drawing& out, const picture::Rect& room, const std::string& text,
                   const picture::TextStyle& style = {});
void drawCentredBelow(picture::Drawing& out, const picture::Rect& strip, double x, const std::string& text);
// The place of an entry of a legend, in the rest of its line or else in a new line that it takes from the top of `room`.
picture::Rect takeLegendEntry(const picture::Drawing& out, picture::Rect& room, picture::Rect& rest, double width);

struct LineChart {
    struct Curve {
        std::string name;
        std::size_t series = 0;         // which gives it its colour and marker
        picture::Path points{};         // by ascending x
        std::vector<double> errors{};   // by point, half the height of its error bar; may be empty
        std::vector<bool> isFlagged{};  // by point, whether it gets an exclamation mark; may be empty
    };
    std::vector<Curve> curves{};
    std::vector<std::pair<double, std::string>> ticks{};  // ascending; at least one
    std::optional<double> now{};                          // an x that gets a dashed line
    bool showsZero = true, hasMarkers = true, isGrey = false;
    bool hasBars = false;                 // each tick has a group of bars, and the x of the ticks are 0, 1, 2 and so on
    bool hasRatios = false;               // an error is the value times the half height on a logarithmic scale
    std::optional<double> typicalTime{};  // if the values are durations: one whose unit the axis takes, or 0 for the longest
};
// The values are on a logarithmic scale where they span more than a factor of 100.
void drawLineChart(picture::Drawing& out, picture::Rect room, const LineChart& chart,
                   const Function<std::string(double)>& valueText);
// Takes its lines from the top of `room`.
void drawLineLegend(picture::Drawing& out, picture::Rect& room, const LineChart& chart);

}  // namespace loom
