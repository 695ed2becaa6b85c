// Paints a diagram for the screen and for figures.
#pragma once

#include <cstddef>
#include <utility>
#include <vector>

#include <QFont>

#include "app/style/theme.h"
#include "app/views/canvas/camera.h"
#include "app/views/dag/diagram.h"

class QColor;
class QPainter;

namespace loom {

// The camera's scale at 100 %: diagrams grow with the window's font.
double diagramUnit(const QFont& font);
QPolygonF onScreen(const Camera& camera, QPolygonF points);

// The selection and the drop target, which exports leave out.
struct DiagramMarks {
    std::vector<bool> boxes{}, lines{};  // whether each is selected
    std::size_t dropTarget = kNoBox;
};

// What a run adds to the diagram of its tasks.
struct DiagramStates {
    struct Box {
        TaskState state{};
        StateStyle style{};
    };
    std::vector<Box> boxes{};
    std::vector<bool> criticalLines{}, hiddenLines{};
};

// A painted text that can be clicked.
struct DiagramHotspot {
    enum class Kind : std::uint8_t { lineLabel, frameCommand, frameMenu, zoom };
    Kind kind = Kind::lineLabel;
    QRectF rect{};
    std::size_t shape = 0;  // the line or the frame
    int command = 0;
};

// Texts keep a readable size at any zoom, and vanish whole where they do not fit.
class DiagramPainter {
public:
    // `marks` is null for a figure, and `states` without a run.
    DiagramPainter(QPainter& painter, const Diagram& diagram, const Camera& camera, const QFont& font, const DiagramMarks* marks,
                   const DiagramStates* states = nullptr);

    std::vector<DiagramHotspot> paint(const QRectF& visible);
    // A box that is being dragged, `offset` from its place.
    void paintDragged(const DiagramBox& box, QPointF offset);

private:
    using ScreenLines = std::vector<std::pair<std::size_t, QPolygonF>>;
    [[nodiscard]] bool isSelected(std::size_t line) const { return marks_ != nullptr && marks_->lines[line]; }
    // Whether the line is selected, or is an arrow of a selected box.
    [[nodiscard]] bool isStressed(std::size_t index) const;
    void paintBox(std::size_t index);
    void paintBoxInState(const DiagramBox& box, const DiagramStates::Box& look);
    void paintBoxTexts(const DiagramBox& box, const QRectF& rect, const QColor& titleColor, const QColor& detailColor);
    // Paints the title above or below the box, wherever there is room.
    void paintTitleOutside(const DiagramBox& box);
    void paintFrameTexts(std::size_t index, const QRectF& rect);
    void paintLine(std::size_t index, const QPolygonF& path, bool crowded);
    void paintLabel(std::size_t index, const QPolygonF& path, const ScreenLines& lines);
    // Returns the rectangle of the text, or an empty one if it does not fit.
    QRectF write(const QRectF& room, const QString& text, const QFont& font, const QColor& color, bool centred = false);
    // A title that does not fit is shortened.
    QRectF writeTitle(const QRectF& room, const QString& title, const QColor& color, bool centred);

    QPainter& painter_;
    const Diagram& diagram_;
    const Camera& camera_;
    const DiagramMarks* marks_;
    const DiagramStates* states_;
    const ThemeColors& colors_;
    QFont bold_, small_;
    QRectF visible_;
    std::vector<QRectF> covered_;              // areas taken by boxes and labels
    std::vector<const DiagramBox*> untitled_;  // boxes that are too small for their titles
    std::vector<DiagramHotspot> hotspots_;
};

}  // namespace loom
