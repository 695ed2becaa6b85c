// The curves of the current run, if that is under a system, on the time axis of the timeline.
#pragma once

#include <memory>

#include <QPointer>

#include "app/features/studies/cell_table.h"
#include "app/features/systems/system_charts.h"
#include "app/views/canvas/latest_job.h"
#include "app/views/timecanvas/time_canvas.h"

class QToolButton;

namespace loom {

class Studio;
class SystemChartSource;

// GUI thread. Reads the run in the background, and only while it is shown. Its twin has a row for each of equal stretches of the
// run. Its figure has the figures and a few stages beneath the curves, unless the option `tables` is `off`;
// the option `curves` lists the keys of charts, or is `all`.
class SystemCurves : public TimeCanvas {
    Q_OBJECT

public:
    explicit SystemCurves(Studio* studio, QWidget* parent = nullptr);
    ~SystemCurves() override;

    // Hides this canvas's axis and aligns its plot with that of `below`.
    void standAbove(const TimeCanvas* below);
    [[nodiscard]] bool reading() const { return job_.busy(); }
    // Blocks until the run is read; for pictures and tests.
    void finishRendering() { job_.wait(); }

    [[nodiscard]] QList<TwinColumn> twinColumns() const override;
    [[nodiscard]] int twinRowCount() const override;
    [[nodiscard]] TwinCell twinCell(int row, int column) const override;
    [[nodiscard]] QRectF twinRect(int row) const override;
    [[nodiscard]] Selection twinThing(int /*row*/) const override { return {}; }
    [[nodiscard]] int selectedTwinRow() const override;
    void selectTwinRow(int row) override;

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] FigureOptions figureOptions() const override;
    void setFigureOptions(const FigureOptions& options) override;
    [[nodiscard]] int figureHeight(int width) const override;

protected:
    void paintCanvas(QPainter& painter) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    SystemCurves(Studio* studio, std::unique_ptr<SystemChartSource> source, QWidget* parent);
    void read(bool isOtherRun);
    void take(SystemChartsPtr charts);
    void offerCharts(QMenu& menu);
    void reachPublishedPoints();
    [[nodiscard]] double twinRowSeconds() const;
    [[nodiscard]] std::vector<CellTable> figureTables() const;

    Studio* studio_;
    std::unique_ptr<SystemChartSource> charts_;
    QToolButton* choose_;
    QStringList chosen_;  // keys of charts; empty: the usual ones
    Time horizon_;        // the horizon that this view set on the view state
    QPointer<const TimeCanvas> below_;
    double gutter_ = 0;
    std::size_t readRecords_ = 0;  // the run's size at the last request
    bool showsTables_ = true;
    LatestJob<SystemChartsPtr> job_;
};

}  // namespace loom
