// Rows over one time axis, with bars in them and arrows between them. What they mean is its source's business.
#pragma once

#include "app/views/timecanvas/time_pointer.h"

class QScrollBar;

namespace loom {

// GUI thread. Range, cursor, interval and bookmarks are those of the view state.
// Keys beyond those of every canvas: I and O begin and end the interval at the cursor, > and < change the height of rows,
// Page Up and Page Down scroll, F2 renames and Delete removes the bookmark at the cursor.
class TimeCanvas : public RunCanvas {
    Q_OBJECT

public:
    // Owns neither state nor source. The constructor does not call the source.
    TimeCanvas(ViewState* state, const TimeSource* source, QWidget* parent = nullptr);

    // To be called whenever the source has changed.
    void refresh();
    // The text shown while there are no rows.
    void setEmptyText(const QString& text);
    // Hides axis and legend if a neighbouring view shows them.
    void setAxisShown(bool shown) { view_.setAxisShown(shown); }
    // Makes the canvas one of several panes: its plot begins at `gutter` or later, and it has no legend.
    void setPaneGutter(double gutter, double usualTime = 0) { view_.setPaneGutter(gutter, usualTime); }
    [[nodiscard]] const TimeSource& source() const { return view_.source(); }
    // The legend's entries at this size.
    [[nodiscard]] std::vector<TimeLegendEntry> legendAt(QSizeF area, bool isFigure) const;
    // Gives the axis the same place and length as that of a canvas above or below.
    void alignWith(const TimeCanvas* other) { view_.alignWith(other->view_); }
    // Lets a person drag the marks that have a handle.
    void setMarksMovable(bool movable) { pointer_.setMarksMovable(movable); }
    // Unfolds the row of a node or process and scrolls to it.
    void reveal(const Selection& thing);

    // The visible items and their positions; valid until the next event.
    [[nodiscard]] const TimeScene& scene() const { return view_.scene(); }
    // Where a lane is at a time, in widget coordinates.
    [[nodiscard]] QPointF position(std::uint32_t row, Time time, std::uint32_t lane = 0) const;
    // The drawn arrow of `thing`; null if there is none.
    [[nodiscard]] QLineF lineOf(const Selection& thing) const;
    // The interval and its totals, a line each; empty without an interval.
    [[nodiscard]] const QStringList& intervalLines() const;

    [[nodiscard]] Selection at(QPointF position) const override { return pointer_.at(position); }
    [[nodiscard]] QString tipAt(QPointF position) const override { return pointer_.tipAt(position, intervalLines()); }
    [[nodiscard]] QString summary() const override;
    void zoomAt(QPointF position, double factor) override { view_.zoomAt(position, factor); }
    void pan(QPointF pixels) override { view_.pan(pixels); }
    void fit() override { view_.fit(); }

    // The table lists the rows, then the items of the source.
    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override;
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] QRectF twinRect(int row) const override;
    [[nodiscard]] Selection twinThing(int row) const override { return twinItem(row).thing; }
    [[nodiscard]] int selectedTwinRow() const override;
    void selectTwinRow(int row) override;

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] FigureOptions figureOptions() const override { return view_.figureOptions(); }
    void setFigureOptions(const FigureOptions& options) override { view_.setFigureOptions(options); }
    [[nodiscard]] int figureHeight(int width) const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return {160, 60}; }
    [[nodiscard]] QSize sizeHint() const override { return {800, 360}; }

signals:
    // Emitted while a mark is dragged, and once more when it is dropped. A cancelled drag drops it where it was.
    void markMoved(std::size_t handle, loom::Time to, bool dropped);

protected:
    // The source is not owned. Call refresh() once it has its rows.
    void setSource(const TimeSource* source) { view_.setSource(source); }

    void paintCanvas(QPainter& painter) override;
    bool pressed(const CanvasPointer& pointer) override { return pointer_.pressed(pointer); }
    void dragMoved(const CanvasPointer& pointer) override { pointer_.dragMoved(pointer); }
    void dragEnded(const CanvasPointer&) override { pointer_.dragEnded(false); }
    void dragCancelled() override { pointer_.dragEnded(true); }
    void clicked(const CanvasPointer& pointer) override;
    void doubleClicked(const CanvasPointer& pointer) override;
    Qt::CursorShape pointedAt(QPointF position) override;
    void wheelTurned(const CanvasPointer& pointer, QPointF notches) override;
    bool goBack() override;
    void fillMenu(QMenu& menu, QPointF position, bool byMouse) override;
    [[nodiscard]] FaultRequest faultTargetAt(QPointF position) const override { return pointer_.faultTargetAt(position); }
    [[nodiscard]] Time faultTimeAt(QPointF position) const override { return pointer_.faultTimeAt(position); }
    [[nodiscard]] QPointF keyAnchor() const override;
    [[nodiscard]] bool keepsKey(const QKeyEvent& event) const override;
    void keyPressEvent(QKeyEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void showScrollBarAndNotice();
    [[nodiscard]] TimeItem twinItem(int row) const;
    [[nodiscard]] std::optional<Bookmark> bookmarkAtCursor() const;
    void renameBookmark(const Bookmark& bookmark);
    void removeBookmark(const Bookmark& bookmark);
    void setIntervalEdge(Time at, bool isBegin);

    TimeViewport view_;
    TimePointer pointer_;
    QScrollBar* scrollBar_;
    QString emptyText_;
    int twinRow_ = -1;                   // the row chosen last; several rows may stand for one thing
    mutable QStringList intervalLines_;  // made on demand
};

}  // namespace loom
