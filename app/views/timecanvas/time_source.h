// What a time canvas draws, whatever it is about: rows, bars, arrows between rows, regions and marks over one time axis.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include <QColor>
#include <QLineF>
#include <QStringList>

#include "app/state/view_state.h"
#include "app/views/canvas/time_axis.h"
#include "core/base/wall_time.h"

namespace loom {

class TimeLayout;
class TimeScene;

struct TimeRow {
    QString name{};
    Selection thing{};
    std::uint32_t group = 0;      // rows of one group are neighbours
    std::uint32_t lanes = 1;      // how many bars can overlap in time
    std::uint32_t thinLanes = 0;  // the baseline's lanes, drawn above
    bool isNote = false;          // one line high, in no group
    bool isCurve = false;         // a note row that shows TimeSource::curve, and is higher
    QString detail{};             // the scale of a curve, or what sets a node apart
    bool isHead = false;          // a note row that stands above all others
    bool isChart = false;         // it shows TimeSource::chart, beneath its name
};

// Rows that fold into one when there are too many.
struct TimeGroup {
    QString name{}, detail{};
};

// Shares of a group's lanes during a stretch of time, 0 to 1 each.
struct GroupLoad {
    float busy = 0, down = 0, thinBusy = 0;
};

enum class BarShape : std::uint8_t {
    box,
    slim,      // a line without a name
    hatched,   // down
    crossed,   // down, and not yet detected
    barred,    // paused
    slanted,   // wrongly suspected to be down
    dashed,    // wasted work
    triangle,  // an instant
    cross,     // an instant at which something failed
    hollow,    // reserved but idle; one line along the bar
    ruled,     // two lines along it
    dotted,
};

// Looks are numbered by their source and follow the theme.
struct BarLook {
    QColor fill{}, outline{};
    BarShape shape = BarShape::box;
    QColor active{}, future{};  // the fills while the cursor is within and before the bar; default to `fill`
    QColor pattern{};           // of a bar that is hollow, ruled or dotted
};
struct ArrowLook {
    QColor color{};
    double width = 1;
};

// The parts of a row from top to bottom. The strip has one lane.
enum class TimeTrack : std::uint8_t { thin, main, strip };

struct TimeLane {
    std::uint32_t row = 0, lane = 0;
    TimeTrack track = TimeTrack::main;
};

// A stretch of another bar that is painted over it. An inset leaves the upper and lower edge of that bar in sight.
enum class BarInlay : std::uint8_t { none, whole, inset };

struct TimeBar {
    TimeLane place{};
    Time begin{}, end{};
    std::uint8_t look = 0;
    std::uint64_t id = 0;  // only the source interprets it
    std::uint32_t lanes = 1;
    bool joinsAbove = false;  // merged with the bar of the same id and look in the row above
    bool doubleEdge = false;
    BarInlay inlay = BarInlay::none;
    bool hasInlays = false;
    // While the cursor is before `lookSince`, the bar has `earlierLook`, as a result does until a crash destroys it.
    std::uint8_t earlierLook = 0;
    Time lookSince = Time::zero();
};

// One quantity over columns that divide a range evenly, 0 to 1 each. Areas are stacked, the first lowest; lines are not.
struct TimeLayer {
    QString name{};
    std::uint8_t look = 0;
    std::vector<float> shares{};
    bool isLine = false;
};

struct TimeChart {
    struct Point {
        Time at{};
        float share = 0;
    };
    std::vector<TimeLayer> layers{};
    QString top{};  // the label of the full height
    std::vector<Point> points{};
    QString pointsName{};
};

// A label for the part of a bar from a given time on.
struct BarRemark {
    Time from{};
    QString text{};
};

// One pixel of a lane with too many bars to draw each.
struct LaneCell {
    std::uint8_t look = 0;
    std::uint8_t cover = 0;  // the busy share of the pixel's time, 0 to 255
};

struct TimeArrow {
    std::uint32_t from = 0, to = 0;  // rows
    Time begin{}, end{};
    std::uint8_t look = 0;
    bool lost = false;  // the message never arrived
    Selection thing{};
    bool isDuplicate = false;    // another copy of the message has ended before
    bool isOfSelection = false;  // figures leave it out
};

struct PlacedTimeArrow {
    TimeArrow arrow;
    QLineF line;  // from edge to edge of its rows' bars
};

// How many arrows begin in a row during one stretch of time, and how many of those were lost.
struct TimeTraffic {
    std::uint32_t sent = 0, lost = 0;
};

// A network partition between rows.
struct TimeRegion {
    static constexpr std::uint8_t kApart = 0xFF;
    std::vector<std::uint8_t> sides{};  // the side of each row; kApart if the row is not affected
    Time begin{}, end{};
    QString text{};
};

// Rows that are kept free for a stretch of time, or that show why a run loses; drawn over their bars.
struct TimeClaim {
    std::vector<std::uint32_t> rows{};  // ascending
    Time begin{}, end{};
    QString text{};
    bool isCause = false;
    friend bool operator==(const TimeClaim&, const TimeClaim&) = default;
};

// A line through all rows with a flag on top.
struct TimeMark {
    Time at{};
    QString text{};
    std::optional<std::size_t> handle{};  // set if the mark may be dragged
    bool isFailure = true;
    QString brief{};  // replaces `text` when flags are crowded; may be empty
};

// A framed remark in a row, with arrows to the bars it speaks of.
struct TimeCallout {
    std::uint32_t row = 0;
    Time at{};
    QString title{}, text{};
    QString brief{};  // replaces title and text when only one line fits
    std::vector<TimeBar> targets{};
};

// A lost attempt and the one that repeats it.
struct TimeRepeat {
    TimeBar lost{}, again{};
};

// Where two runs on one axis end.
struct TimeEnds {
    Time thin{}, main{};
    QString thinText{}, mainText{};
    QString difference{};  // empty where the ends cannot be compared
};

struct TimeLegendEntry {
    QString text{};
    BarLook look{};      // without a fill, the text stands alone
    double height = 12;  // the height of the sample in pixels
};

// The circumstances that decide which entries a legend needs.
struct LegendScope {
    bool hasCursor = true;
    bool isFolded = false;  // only groups are in sight
};

// The parts of a source that do not depend on the visible range.
struct TimeOutline {
    std::vector<TimeRow> rows{};
    std::vector<TimeGroup> groups{};  // by TimeRow::group; empty: rows never fold
    QString groupedText{};            // says what the groups are
    std::vector<TimeRegion> regions{};
    std::optional<TimeEnds> ends{};
    std::optional<TimeClaim> claim{};
    std::optional<WallTime> clock{};  // the wall time at time 0, if the axis shows times of day
    double legibleRow = 12;           // rows lower than this many pixels are folded if there are many
    bool hasMarks = false;
    bool needsLegend = false;  // keeps the legend even in a low canvas
    // A sequence diagram: low bars leave room for arrows, and everything after the cursor is pale.
    bool isSequence = false;
    bool hasWideStrips = false;  // the strips matter as much as the bars above them
    QString status{};            // shown in a corner, for example while reading
};

// A line of the table twin.
struct TimeItem {
    QString name{}, what{};
    Selection thing{};
    TimeBar bar{};  // its row may be out of range
};

// Queried whenever the visible range changes, so the cost must depend on what is visible, not on the length of the run.
class TimeSource {
public:
    virtual ~TimeSource() = default;

    [[nodiscard]] virtual const TimeOutline& outline() const = 0;
    [[nodiscard]] virtual std::vector<BarLook> barLooks() const = 0;
    [[nodiscard]] virtual std::vector<ArrowLook> arrowLooks() const = 0;
    [[nodiscard]] virtual std::vector<TimeLegendEntry> legend(LegendScope scope) const = 0;

    // An upper bound of the bars in the lanes of a row that reach into the range.
    [[nodiscard]] virtual std::size_t barCount(std::uint32_t row, const TimeScale& range) const = 0;
    // Adds the row's bars that reach into the range. Those that `cover` shows may be left out if shorter than `shortest`.
    virtual void bars(std::uint32_t row, const TimeScale& range, Time shortest, std::vector<TimeBar>& out) const = 0;
    // Fills empty cells that divide the range evenly.
    virtual void cover(TimeLane lane, const TimeScale& range, std::span<LaneCell> cells) const = 0;
    [[nodiscard]] virtual std::optional<TimeBar> barAt(TimeLane lane, Time time) const = 0;
    [[nodiscard]] virtual std::vector<TimeBar> barsOf(const Selection& /*thing*/) const { return {}; }
    [[nodiscard]] virtual bool isDown(std::uint32_t row, Time time) const = 0;
    // Fills empty columns that divide the range evenly.
    virtual void load(std::uint32_t /*group*/, const TimeScale& /*range*/, std::span<GroupLoad> /*columns*/) const {}
    // Splits a group's busy share into layers; empty if it has only one kind.
    [[nodiscard]] virtual std::vector<TimeLayer> layers(std::uint32_t /*group*/, const TimeScale& /*range*/,
                                                        std::size_t /*columns*/) const {
        return {};
    }
    [[nodiscard]] virtual TimeChart chart(std::uint32_t /*row*/, const TimeScale& /*range*/, std::size_t /*columns*/) const {
        return {};
    }
    // Like load(), for a row that is a curve. The values go into `busy`.
    virtual void curve(std::uint32_t /*row*/, const TimeScale& /*range*/, std::span<GroupLoad> /*columns*/) const {}
    // The tooltip of a curve or a chart.
    [[nodiscard]] virtual QString describeCurve(std::uint32_t /*row*/, Time /*time*/) const { return {}; }

    // Adds the arrows under way in the range, at least those that begin or end in `rows`, which are in sight and ascending. False
    // asks for `traffic` instead: there are more than `most`.
    virtual bool arrows(const TimeScale& /*range*/, std::span<const std::uint32_t> /*rows*/, std::size_t /*most*/,
                        std::vector<TimeArrow>& /*out*/) const {
        return true;
    }
    // The same for a sequence diagram, which places its arrows itself. The lines may leave the plot.
    virtual bool placeArrows(const TimeLayout&, std::size_t /*most*/, std::vector<PlacedTimeArrow>& /*out*/) const {
        return true;
    }
    // Fills TimeScene::notes, once all else is placed.
    virtual void annotate(TimeScene&) const {}
    // The message counts of each row from `first` on between consecutive edges, in row-major order.
    [[nodiscard]] virtual std::vector<TimeTraffic> traffic(std::uint32_t /*first*/, std::uint32_t /*rows*/,
                                                           const std::vector<Time>& /*edges*/) const {
        return {};
    }
    // The marks in the range, most important first.
    [[nodiscard]] virtual std::vector<TimeMark> marks(const TimeScale& range) const = 0;
    [[nodiscard]] virtual std::vector<TimeCallout> callouts(const TimeScale& /*range*/) const { return {}; }

    // Adds the repeats that begin in the range. Returns false and adds none if there are more than `most`.
    virtual bool repeats(const TimeScale& /*range*/, std::size_t /*most*/, std::vector<TimeRepeat>& /*out*/) const {
        return true;
    }
    [[nodiscard]] virtual std::vector<TimeRepeat> repeatsOf(const Selection& /*thing*/) const { return {}; }

    [[nodiscard]] virtual Selection thingOf(const TimeBar& bar) const = 0;
    // The candidate labels of a bar, longest first.
    [[nodiscard]] virtual QStringList namesOf(const TimeBar& bar) const = 0;
    [[nodiscard]] virtual std::optional<BarRemark> remarkOn(const TimeBar& /*bar*/) const { return std::nullopt; }
    // Several lines, for a tooltip.
    [[nodiscard]] virtual QString describe(const TimeBar& bar) const = 0;
    [[nodiscard]] virtual QString describe(const TimeArrow& arrow) const = 0;
    // What happened in an interval, as a short phrase for each metric.
    [[nodiscard]] virtual QStringList totals(TimeInterval interval) const = 0;

    [[nodiscard]] virtual std::size_t itemCount() const = 0;
    [[nodiscard]] virtual TimeItem item(std::size_t index) const = 0;
    [[nodiscard]] virtual std::optional<std::size_t> itemOf(const Selection& thing) const = 0;
};

}  // namespace loom
