// Every piece of text that a widget and its children draw, with its place and colour.
#pragma once

#include <algorithm>
#include <cmath>
#include <vector>

#include <QApplication>
#include <QImage>
#include <QPaintEngine>
#include <QPainter>
#include <QWidget>

namespace loom {

// Qt draws a line in several pieces where its script or font changes.
struct DrawnText {
    const QWidget* widget;
    QString text;
    QRectF ink;   // in the widget
    QRectF clip;  // of the painter, in the widget
    QColor color;
    QLineF baseline = {};  // in the widget
    double size = 0;       // of the font, in pixels
};

// A paint device that keeps the texts and drops the rest.
class TextRecorder : public QImage {
public:
    static std::vector<DrawnText> textsOf(QWidget& window) {
        TextRecorder device(window);
        qApp->installEventFilter(&device.engine_);
        window.render(&device);
        return device.engine_.texts;
    }

    [[nodiscard]] int devType() const override { return QInternal::UnknownDevice; }
    [[nodiscard]] QPaintEngine* paintEngine() const override { return &engine_; }

private:
    struct Engine : QObject, QPaintEngine {
        Engine() : QPaintEngine(AllFeatures) {}
        bool eventFilter(QObject* object, QEvent* event) override {
            if (event->type() == QEvent::Paint) painted = qobject_cast<QWidget*>(object);
            return false;
        }
        void drawTextItem(const QPointF& at, const QTextItem& item) override {
            if (item.text().trimmed().isEmpty()) return;
            const QTransform toWidget = painter()->combinedTransform();
            const QRectF tight = QFontMetricsF(item.font()).tightBoundingRect(item.text());
            const QRectF ink(at.x(), at.y() + tight.top(), std::min(item.width(), tight.right()), tight.height());
            const QRectF clip = painter()->hasClipping() ? toWidget.mapRect(painter()->clipBoundingRect()) : painted->rect();
            texts.push_back({painted, item.text(), toWidget.mapRect(ink), clip, painter()->pen().color(),
                             toWidget.map(QLineF(at, at + QPointF(item.width(), 0))),
                             QFontInfo(item.font()).pixelSize() * std::sqrt(std::abs(toWidget.determinant()))});
        }
        bool begin(QPaintDevice*) override { return true; }
        bool end() override { return true; }
        [[nodiscard]] Type type() const override { return User; }
        void updateState(const QPaintEngineState&) override {}
        void drawPath(const QPainterPath&) override {}
        void drawPolygon(const QPointF*, int, PolygonDrawMode) override {}
        void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override {}
        void drawImage(const QRectF&, const QImage&, const QRectF&, Qt::ImageConversionFlags) override {}

        const QWidget* painted = nullptr;
        std::vector<DrawnText> texts;
    };

    explicit TextRecorder(const QWidget& window) : QImage(window.size(), Format_Mono) {}

    mutable Engine engine_;
};

}  // namespace loom
