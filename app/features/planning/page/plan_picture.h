// The pictures of a plan's summary: the prediction against the size, and where the time goes.
#pragma once

#include <optional>

#include "app/common/picture/drawing.h"
#include "app/features/studies/course/line_chart.h"
#include "sim/features/planning/words/plan_summary.h"

namespace loom {

// Where a chart has put its sizes and values.
struct PlanPlot {
    picture::Rect area{};
    ChartScale sizes{}, values{};

    // A value beyond the scale lies outside the area, and an infinite one far above it.
    [[nodiscard]] picture::Point at(double size, double value) const;
    // The same, but within the area.
    [[nodiscard]] picture::Point placeOf(const SummaryPoint& point) const;
    [[nodiscard]] double sizeAt(double x) const;
    [[nodiscard]] double valueAt(double y) const;
};

struct PlanChartState {
    std::optional<std::size_t> selected{};  // the source of a point
    std::optional<double> goal{};           // while it is dragged; the scales stay those of the summary's
    Message hint{};
};

picture::Ink inkOfOption(std::size_t index);
PlanPlot drawPlanChart(picture::Drawing& out, const PlanSummary& summary, const PlanChartState& state = {});
// The value beside the goal, on the scale that all options share.
void drawOptionBar(picture::Drawing& out, const PlanSummary& summary, const SummaryPoint& point, picture::Ink ink);
// It needs about four lines.
void drawTimeParts(picture::Drawing& out, const PlanSummary& summary);

}  // namespace loom
