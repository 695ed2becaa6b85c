// Runs side by side on one time scale, and beside them their table, the decisions in which two part, or ratios over seeds.
#pragma once

#include <QWidget>

#include "app/features/studies/compare/comparison.h"
#include "app/session/studio/studio.h"
#include "app/text/headline.h"
#include "app/views/canvas/vector_paintable.h"

class QLabel;
class QPushButton;
class QScrollArea;
class QSplitter;
class QStackedWidget;

namespace loom {

class ChartBoard;
class ComparedRunsPanel;
class PaneGrid;
class PartingPanel;
class Segments;

// GUI thread. Made anew when the language changes; what is compared stays in the comparison.
class CompareView : public QWidget, public VectorPaintable {
    Q_OBJECT

public:
    explicit CompareView(Studio* studio, QWidget* parent = nullptr);

    [[nodiscard]] Headline headline() const;
    // The next (or previous) decision in which the first two part, with both tables in front.
    void step(int direction);
    void showRatios();
    void fit();
    // Blocks until every pane has drawn what the state says; for pictures.
    void finishRendering();
    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] int figureHeight(int width) const override;

signals:
    void headlineChanged();
    // There are other canvases.
    void panesChanged();
    // A row of the table has become the studio's run.
    void runOpened();
    void message(const QString& sentence);

private:
    enum Detail { noDetail, tableDetail, partingDetail, ratioDetail };
    QWidget* makeBar();
    void showDetail(int detail);
    void followSides();
    void buildPanes();
    void refresh();
    void openRun(int place);

    Studio* studio_;
    Comparison* comparison_;
    Segments* choice_;  // of the detail
    QPushButton* add_;
    QLabel* empty_;  // in place of the panes while nothing can be compared
    QSplitter* split_;
    QScrollArea* area_;
    PaneGrid* grid_ = nullptr;  // null without sides
    QStackedWidget* details_;
    ComparedRunsPanel* table_;
    PartingPanel* parting_;
    ChartBoard* board_;  // a feature's charts of all sides
    int detail_ = noDetail;
    bool multiples_ = false;
};

}  // namespace loom
