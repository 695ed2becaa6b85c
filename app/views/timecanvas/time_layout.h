// Where rows, axis and legend of a time canvas stand at a given size. Logical pixels.
#pragma once

#include <set>
#include <span>
#include <vector>

#include <QFont>
#include <QRectF>

#include "app/views/timecanvas/time_source.h"

namespace loom {

// What a person or the embedding view has chosen.
struct TimeOptions {
    std::set<std::uint32_t> openGroups{};
    bool mayGroup = true;
    bool hasBookmarks = false;  // bookmarks get a line above the axis
    bool showsAxis = true;      // false also hides the legend
    bool showsLegend = true;    // false in one of several panes
    bool isFigure = false;      // for an export
    double pitch = 0;           // the height of a row with one lane; 0 for automatic
    double scroll = 0;
    double leastGutter = kTimelineGutter;
    double usualTime = 0;  // s; the axis takes its unit, if that reads well
    double heldAxis = 0;   // the fixed top of the axis during a drag; 0 otherwise
};

// A row, or the summary of a group.
struct TimeBand {
    std::uint32_t index = 0;  // of the row or the group
    bool isGroup = false, isOpen = false;
    double top = 0, height = 0;
    [[nodiscard]] double middle() const { return top + height / 2; }
    [[nodiscard]] double bottom() const { return top + height; }
};

// Valid until its source changes.
class TimeLayout {
public:
    struct LegendItem {
        TimeLegendEntry entry;
        QRectF box;
    };
    static constexpr double kSampleWidth = 26, kSampleGap = 7;

    TimeLayout(const TimeSource& source, const TimeOptions& options, TimeInterval range, QSizeF whole, const QFont& base);

    // The width that the names of rows and groups need, whether the rows are grouped or not.
    [[nodiscard]] static double widestGutter(const TimeOutline& outline, const QFont& base, double width);

    [[nodiscard]] std::vector<TimeLegendEntry> legendEntries(const TimeSource& source) const;
    // Places the legend at the bottom and returns its height.
    double placeLegend(const std::vector<TimeLegendEntry>& entries, double left, double right);

    [[nodiscard]] std::span<const TimeBand> visibleBands() const;
    [[nodiscard]] const TimeBand* bandAt(double y) const;
    // A folded row has the band of its group.
    [[nodiscard]] const TimeBand& bandOf(std::uint32_t row) const { return bands_[bandOfRow_[row]]; }
    [[nodiscard]] std::uint32_t laneCount(std::uint32_t row, TimeTrack track) const;
    // The box spans the plot's width and is not clipped vertically.
    [[nodiscard]] QRectF laneBox(TimeLane first, std::uint32_t lanes = 1) const;
    [[nodiscard]] std::optional<TimeLane> laneAt(double y) const;
    // The bar's box, clipped to the plot; empty if the bar is not visible.
    [[nodiscard]] QRectF boxOf(const TimeBar& bar, BarShape shape = BarShape::box) const;
    [[nodiscard]] bool shows(Time time) const { return time >= scale.begin && time <= scale.end; }

    QSizeF size;
    QFont font, smallFont, largeFont, boldFont;
    double lineHeight = 0;
    double usualTime = 0;  // see TimeOptions
    bool isRoomy = false;  // large enough for legend, minimap and callouts
    bool isFigure = false;
    bool isGrouped = false, hasThin = false;
    QRectF plot, axis, minimap;  // the last two may be empty
    TimeScale scale;
    double pitch = 0, scroll = 0, scrollRange = 0;
    std::vector<LegendItem> legend;

private:
    [[nodiscard]] bool needsGroups(double room) const;
    void listBands(const TimeOptions& options);
    void placeBands(const TimeOptions& options);

    const TimeOutline* outline_;
    std::vector<TimeBand> bands_;
    std::vector<std::size_t> bandOfRow_;
};

}  // namespace loom
