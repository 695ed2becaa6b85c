// A horizontal slider with a triangle below one of its positions.
#pragma once

#include <optional>

#include <QPainter>
#include <QSlider>
#include <QStyle>

namespace loom {

class MarkedSlider : public QSlider {
public:
    MarkedSlider() : QSlider(Qt::Horizontal) {}

    void setMark(std::optional<int> position) {
        mark_ = position;
        update();
    }
    [[nodiscard]] QSize sizeHint() const override { return QSlider::sizeHint() + QSize(0, 2 * kMark); }

protected:
    void paintEvent(QPaintEvent* event) override {
        QSlider::paintEvent(event);
        if (!mark_) return;
        const int handle = style()->pixelMetric(QStyle::PM_SliderLength, nullptr, this);
        const double x = handle / 2.0 + QStyle::sliderPositionFromValue(minimum(), maximum(), *mark_, width() - handle);
        const double foot = height();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(palette().link());
        painter.drawPolygon(QPolygonF({{x, foot - kMark - 2}, {x + kMark, foot}, {x - kMark, foot}}));
    }

private:
    static constexpr int kMark = 5;  // px
    std::optional<int> mark_;
};

}  // namespace loom
