// The charts of the page Compare. A title that is empty takes no room. The functions that return places have one for each row.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/features/studies/course/line_chart.h"
#include "core/features/studies/run_gap.h"

namespace loom {

struct RankingBar {
    std::string name;
    std::optional<double> value;
    std::string remark;  // in place of a value
    int pane = -1;       // which gives it its colour; -1 if it is not shown
    bool isClairvoyant = false;
};
inline constexpr double kLinesOfRankingBar = 2.1;
// Only a ranking without a title has check boxes. A `lowerBound` of 0 is left out.
std::vector<picture::Rect> drawRanking(picture::Drawing& out, const Message& title, const std::vector<RankingBar>& bars,
                                       const RankMetric& metric, double lowerBound);

// A waterfall chart, in which each part begins where the last has ended.
std::vector<picture::Rect> drawGap(picture::Drawing& out, const Message& title, const RunGap& gap);

struct SchedulerCurves : LineChart {
    RankMetric metric{};
    Messages notes{};  // below the chart; may be empty
};
void drawCurves(picture::Drawing& out, const Message& title, const SchedulerCurves& chart);

inline constexpr Text kOnParetoFront("on the Pareto front");
inline constexpr Text kDominated("dominated");
struct ParetoChart {
    struct Entrant {
        std::string name;
        picture::Point values;  // x is the first metric
        int pane = -1;
        bool isClairvoyant = false;
        bool isOnFront = false;
    };
    RankMetric first{}, second{};
    std::vector<Entrant> entrants{};  // at least one; the best in the first metric in front
};
// Points that lie together share a label. With a title, each label has a number, under which the legend names its schedulers.
std::vector<picture::Rect> drawParetoFront(picture::Drawing& out, const Message& title, const ParetoChart& chart);

}  // namespace loom
