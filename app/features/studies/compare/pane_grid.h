// The timelines of the compared runs on one scale: up to four one above another, more as small multiples.
#pragma once

#include <vector>

#include <QTimer>
#include <QWidget>

#include "app/features/studies/compare/comparison.h"

class QLabel;

namespace loom {

class PaneLegend;
struct PathTimes;
class TimeCanvas;
class TimelineView;

// GUI thread. Shows the sides that the comparison has when it is made; they must outlive it.
class PaneGrid : public QWidget {
    Q_OBJECT

public:
    static constexpr std::size_t kMaxStacked = 4;

    explicit PaneGrid(Comparison* comparison);

    [[nodiscard]] static int columnsFor(std::size_t panes);
    [[nodiscard]] static int rowsFor(std::size_t panes);

    void refresh();
    [[nodiscard]] std::size_t count() const { return panes_.size(); }
    [[nodiscard]] TimelineView* timeline(std::size_t place) const { return panes_[place].timeline; }
    void paintFigure(QPainter& painter, const QRect& target);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Pane {
        // The grid may be laid out after a side has left the comparison's list, and before the grid is replaced.
        const CompareSide* side = nullptr;
        QLabel* title = nullptr;
        TimelineView* timeline = nullptr;
    };
    struct Cell {
        QRect head, body;
    };
    [[nodiscard]] int columns() const { return columnsFor(count()); }
    [[nodiscard]] int rows() const { return rowsFor(count()); }
    [[nodiscard]] QString waitsText(const PathTimes& path) const;
    [[nodiscard]] QString titleOf(std::size_t place) const;
    // Also tells every timeline whether it has the axis and where its plot begins.
    std::vector<Cell> arrange(const QRect& area, int headHeight);
    // Returns whether the legend's texts have changed.
    bool gatherLegend();
    void shareQueueScale();
    [[nodiscard]] std::vector<const TimeCanvas*> canvases() const;
    void placePanes();

    Comparison* comparison_;
    std::vector<Pane> panes_;
    PaneLegend* legend_;
    QTimer legendDelay_;
};

}  // namespace loom
