// What a time canvas shows of its source: range, scrolling, row height and open groups, with the cached scene.
#pragma once

#include <QImage>

#include "app/views/canvas/run_canvas.h"
#include "app/views/timecanvas/time_scene.h"

namespace loom {

// Every change repaints the canvas.
class TimeViewport {
public:
    static constexpr double kPennantWidth = 10;
    static constexpr double kGripReach = 4;  // pixels on either side of a line
    struct BookmarkTag {
        Bookmark bookmark;
        QRectF box;
        bool isNamed;
    };

    TimeViewport(RunCanvas& canvas, const TimeSource* source) : canvas_(canvas), source_(source) {}
    [[nodiscard]] ViewState* state() const { return canvas_.state(); }
    [[nodiscard]] const TimeSource& source() const { return *source_; }
    [[nodiscard]] bool mayGroup() const { return options_.mayGroup; }
    void alignWith(const TimeViewport& other) {
        alignedWith_ = &other;
        alignedCanvas_ = &other.canvas_;
    }

    void refresh();
    void setSource(const TimeSource* source);
    void dropScene();
    void setAxisShown(bool shown);
    void setPaneGutter(double gutter, double usualTime);  // see TimeOptions
    void toggleGroup(std::uint32_t group);
    void revealRow(std::uint32_t row);
    void scrollBy(double pixels);
    void scaleRows(double factor);
    void zoomAt(QPointF position, double factor);
    void pan(QPointF pixels);
    void centreOn(Time time);
    void fit();
    void setFigureOptions(const FigureOptions& options);
    void toggleGrouping();
    // Range and axis stay in place until release(), although dragging a mark changes the run.
    void hold();
    void release();
    void paintPlot(QPainter& painter);

    [[nodiscard]] FigureOptions figureOptions() const;
    [[nodiscard]] TimeInterval shownRange() const;
    // Cheaper than scene(), because it does not look at the bars.
    [[nodiscard]] TimeLayout layoutFor(QSizeF area, bool isFigure = false) const;
    [[nodiscard]] const TimeScene& scene() const;
    [[nodiscard]] std::optional<std::uint32_t> rowOf(const Selection& thing) const;
    [[nodiscard]] Time timeAt(double x) const;
    [[nodiscard]] Time roundTimeAt(double x) const;
    [[nodiscard]] const TimeMark* markAt(QPointF position) const;
    [[nodiscard]] std::optional<TimeScale> minimapScale() const;
    [[nodiscard]] std::vector<BookmarkTag> bookmarkTags() const;
    [[nodiscard]] std::optional<Bookmark> bookmarkAt(QPointF position) const;

private:
    RunCanvas& canvas_;
    const TimeSource* source_;
    const TimeViewport* alignedWith_ = nullptr;  // valid while `alignedCanvas_` is
    QPointer<QWidget> alignedCanvas_;
    TimeOptions options_;
    std::optional<TimeInterval> heldRange_;
    std::ptrdiff_t knownRows_ = 0;              // the number of rows at the last refresh, without note rows
    mutable std::unique_ptr<TimeScene> scene_;  // made on demand
    mutable bool plotIsStale_ = true;
    QImage plot_;  // a sequence diagram is kept while only the cursor moves
    QImage raster_;
};

}  // namespace loom
