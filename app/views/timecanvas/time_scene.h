// What of a source is in sight, and where. It does not depend on the cursor, and its size is bounded by the pixels.
#pragma once

#include <vector>

#include <QLineF>

#include "app/views/canvas/drawing_painter.h"
#include "app/views/timecanvas/time_layout.h"

namespace loom {

// Valid until its source changes.
class TimeScene {
public:
    struct PlacedBar {
        TimeBar bar;
        QRectF box;
    };
    struct PlacedName {
        std::size_t bar;  // an index into `bars`
        QString text;
        QRectF box;
        const QFont* font;  // points into the layout
        bool isInside;
    };
    using PlacedArrow = PlacedTimeArrow;
    struct DenseLane {
        TimeLane lane;
        QRectF box;
        std::vector<LaneCell> cells;
    };
    struct PlacedLoad {
        QRectF box;
        std::vector<GroupLoad> columns;
        bool isCurve = false;
        std::vector<TimeLayer> layers{};
    };
    struct PlacedChart {
        std::uint32_t row;
        QRectF heading, box;
        TimeChart chart;
    };
    struct PlacedMark {
        TimeMark mark;
        QRectF flag;  // empty where there is no room
    };
    struct PlacedCallout {
        TimeCallout callout;
        QRectF box;
        bool isBrief;
        QRectF origin;  // where its arrows begin
    };

    // `pixelRatio`: device pixels per logical pixel.
    TimeScene(const TimeSource& shown, TimeLayout laidOut, double pixelRatio);
    TimeScene(const TimeScene&) = delete;
    TimeScene& operator=(const TimeScene&) = delete;

    [[nodiscard]] std::optional<TimeBar> barAt(QPointF position) const;
    [[nodiscard]] std::optional<TimeArrow> arrowAt(QPointF position) const;
    // Computes the boxes of bars. Bars that join each other get one box.
    [[nodiscard]] std::vector<PlacedBar> place(const std::vector<TimeBar>& found) const;

    const TimeSource& source;
    const TimeLayout layout;
    const double ratio;
    std::vector<BarLook> looks;
    std::vector<PlacedBar> bars;
    std::vector<PlacedName> names;
    std::vector<DenseLane> denseLanes;  // empty while every bar is in `bars`
    int cellWidth = 1;                  // the width of a dense lane's cell in device pixels
    std::vector<PlacedLoad> loads;
    std::vector<PlacedChart> charts;
    std::vector<PlacedArrow> arrows;  // cut to the plot
    bool isCrowded = false;           // too many arrows to draw each
    std::vector<PlacedMark> marks;
    std::vector<PlacedCallout> callouts;
    std::vector<TimeRepeat> repeats;  // excludes those that a callout points at
    bool hidesRepeats = false;        // there are too many repeats to draw arrows for
    // Of the texts above the plot; each is empty where there is no room.
    QRectF thinEndLabel, mainEndLabel, differenceLabel;
    std::vector<QRectF> regionLabels;  // by region
    DrawingPainter notePainter;
    picture::Drawing notes{{}, {}};  // what the source draws over bars and arrows, such as their labels

private:
    void placeBars();
    void addLoad(const TimeBand& band);
    void addChart(const TimeBand& band);
    void addDenseLanes(std::uint32_t row);
    void coverDenseLanes();
    void placeArrows();
    void findRepeats();
    [[nodiscard]] double halfHeightAt(std::uint32_t row, Time time) const;
};

// Adds marks, callouts and names to a scene whose bars are placed, so that no two texts overlap.
void placeTimeLabels(TimeScene& scene);

}  // namespace loom
