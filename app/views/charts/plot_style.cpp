#include "app/views/charts/plot_style.h"

#include <qcustomplot.h>

#include "app/style/theme.h"
#include "app/views/canvas/time_axis.h"

namespace loom {

namespace {

class TimeTicker : public QCPAxisTicker {
public:
    void generate(const QCPRange& range, const QLocale&, QChar, int, QVector<double>& ticks, QVector<double>*,
                  QVector<QString>* labels) override {
        ticks.clear();
        if (labels != nullptr) labels->clear();
        for (const TimeTick& tick : timeTicks(Time::fromSeconds(std::max(0.0, range.lower)),
                                              Time::fromSeconds(std::max(0.0, range.upper)), tickCount())) {
            ticks << tick.at.seconds();
            if (labels != nullptr) *labels << tick.label;
        }
    }
};

}  // namespace

QCPLayer* addCursorLayer(QCustomPlot* plot) {
    plot->addLayer(QStringLiteral("cursor"), plot->layer(QStringLiteral("overlay")), QCustomPlot::limAbove);
    QCPLayer* layer = plot->layer(QStringLiteral("cursor"));
    layer->setMode(QCPLayer::lmBuffered);
    return layer;
}

void styleGraph(QCPGraph* graph, const QColor& color) {
    QColor area = color;
    area.setAlpha(36);
    graph->setPen(QPen(color, 1));
    graph->setBrush(area);
}

void useTimeTicks(QCPAxis* axis, int most) {
    const QSharedPointer<TimeTicker> ticker(new TimeTicker);
    ticker->setTickCount(most);
    axis->setTicker(ticker);
}

void styleAxis(QCPAxis* axis, const ThemeColors& colors, const QFont& font) {
    axis->setBasePen(QPen(colors.grid));
    axis->setTickPen(QPen(colors.grid));
    axis->setSubTickPen(Qt::NoPen);
    axis->setTickLabelColor(colors.mutedText);
    axis->setLabelColor(colors.mutedText);
    axis->setLabelFont(font);
    axis->setTickLabelFont(font);
    axis->grid()->setPen(QPen(colors.grid, 1, Qt::SolidLine));
    axis->grid()->setZeroLinePen(QPen(colors.grid));
}

}  // namespace loom
