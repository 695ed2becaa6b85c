// "What did the failures cost?": a sentence, the critical chains of the run and its baseline, the failovers, and what would have
// saved it.
#pragma once

#include <memory>

#include <QWidget>

#include "app/views/canvas/latest_job.h"
#include "app/views/canvas/vector_paintable.h"

class QLabel;
class QPushButton;

namespace loom {

class CostBars;
class Studio;
struct RunCosts;

// GUI thread only. Exporting the panel exports its bars.
class CostsPanel : public QWidget, public VectorPaintable {
    Q_OBJECT

public:
    explicit CostsPanel(Studio* studio, QWidget* parent = nullptr);

    // Blocks until the bars are there; for pictures and tests.
    void finishReading() { job_.wait(); }
    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int width) const override;

protected:
    void showEvent(QShowEvent* event) override;

private:
    void read();
    void showCosts(const RunCosts& costs);

    Studio* studio_;
    QLabel* sentence_;
    QPushButton* compare_;
    CostBars* bars_;
    LatestJob<std::shared_ptr<const RunCosts>> job_;
};

}  // namespace loom
