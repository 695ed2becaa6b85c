// The bill of a run: its items beside the curves of nodes, money, power and carbon.
#pragma once

#include "app/features/panels/charts_panel.h"

namespace loom {

class BillPanel : public ChartsPanel {
    Q_OBJECT

public:
    explicit BillPanel(Studio* studio, QWidget* parent = nullptr);

    void paintVector(QPainter& painter, const QRect& target) override;
    [[nodiscard]] QString tipAt(QPointF position) const override;
    [[nodiscard]] QString summary() const override;

protected:
    [[nodiscard]] QRect plotArea(const QRect& target) const override;

private:
    struct Line {
        QString words, figure = {};
        bool strong = false;
    };
    void followBill();
    [[nodiscard]] QString linesText() const;

    QList<Line> sums_, items_;
    QString origin_;  // the source of the prices and power values
};

}  // namespace loom
