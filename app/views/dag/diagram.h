// Boxes and lines with their texts. Plain data, made on any thread; lengths are points at 100 %.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include <QPolygonF>
#include <QRectF>
#include <QStringList>

namespace loom {

// The ids of the items that a shape stands for. Only the diagram's owner interprets them.
using ItemList = std::vector<std::uint32_t>;

inline constexpr std::size_t kNoBox = SIZE_MAX;
inline constexpr double kDiagramGrid = 8;
// The padding of a frame above, below and beside its boxes, and the distance from a row of boxes up to its bus.
inline constexpr double kFrameHead = 68, kFrameFoot = 68, kFrameSide = 14, kBusRise = 20;

struct DiagramBox {
    enum class Look : std::uint8_t { plain, hub, frame, stack };
    Look look = Look::plain;
    QRectF rect{};
    QString title{};
    QStringList details{};       // a frame shows the first beside its title and the second at its foot
    ItemList items{};            // ascending
    ItemList folded{};           // the items hidden in a collapsed stack
    std::size_t frame = kNoBox;  // the enclosing frame, which is an earlier box
    bool fitsFrames = false;     // the box may be dropped into a frame
    QString dropHint{};          // boxes may be dropped into a frame that has this hint
    QString warning{};           // a box with a warning is outlined
};

struct DiagramLine {
    enum class Look : std::uint8_t { cable, arrow, bus };  // a bus leads from a box to its frame
    Look look = Look::cable;
    std::size_t from = 0, to = 0;
    QString label{}, fullLabel{};  // `fullLabel` is shown while the line is selected
    double width = 1.5;
    ItemList items{};   // ascending
    double bow = 0;     // of a cable: the offset of its middle from the straight line
    QPolygonF turns{};  // of an arrow that leads round other boxes
};

struct Diagram {
    std::vector<DiagramBox> boxes{};
    std::vector<DiagramLine> lines{};
    std::vector<DiagramBox> backdrops{};  // drawn behind related boxes, over the lines that pass
    std::size_t itemCount = 0;
    bool movable = false;         // if false, dragging from a box draws a line
    QString title{};              // shown only in an exported figure
    QString legend{};             // shown above the verdict
    QString verdict{};            // the result of validation, shown at the bottom
    bool sound = true;            // if false, the verdict is a warning
    QString omitted{};            // what is folded or left out, as a sentence
    QStringList frameCommands{};  // links at the foot of every frame

    [[nodiscard]] QRectF bounds() const;
    [[nodiscard]] QPolygonF path(const DiagramLine& line) const;
    // Bends the lines that would pass behind other boxes. The cables of a large diagram stay straight.
    void routeLines();
    // The first position at or right of `wanted` that overlaps no box.
    [[nodiscard]] QPointF freePlace(QRectF wanted) const;
};

// Estimates the width of a box from its texts, so that layouts do not depend on the font.
double boxWidthFor(const DiagramBox& box);
double distanceToPath(QPointF point, const QPolygonF& path);
QPointF snappedToGrid(QPointF point);

}  // namespace loom
