#include "app/views/export/recording.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include <QGuiApplication>
#include <QPaintEngine>
#include <QPainter>
#include <QScreen>

#include "core/base/function.h"
#include "core/base/progress.h"

namespace loom {

namespace {

class RecordingEngine final : public QPaintEngine {
public:
    RecordingEngine() : QPaintEngine(AllFeatures) {}
    Recording take() { return std::move(recording_); }

    bool begin(QPaintDevice*) override { return true; }
    bool end() override { return true; }
    [[nodiscard]] Type type() const override { return User; }
    void updateState(const QPaintEngineState& changed) override {
        if (changed.state() & (DirtyClipPath | DirtyClipRegion | DirtyClipEnabled)) clipChanged_ = true;
    }

    using QPaintEngine::drawPolygon;
    using QPaintEngine::drawRects;
    void drawRects(const QRectF* rects, int count) override {
        auto& shapes = group(true).shapes;
        shapes.insert(shapes.end(), rects, rects + count);
    }
    void drawPath(const QPainterPath& path) override {
        QPainterPath own;  // a shared path fills its caches without a lock
        own.addPath(path);
        own.setFillRule(path.fillRule());
        group(true).shapes.emplace_back(own);
    }
    void drawPolygon(const QPointF* points, int count, PolygonDrawMode mode) override {
        QPainterPath path;
        path.addPolygon(QList<QPointF>(points, points + count));
        path.setFillRule(mode == WindingMode ? Qt::WindingFill : Qt::OddEvenFill);
        if (mode != PolylineMode) path.closeSubpath();
        group(mode != PolylineMode).shapes.emplace_back(path);
    }
    void drawImage(const QRectF& target, const QImage& image, const QRectF& source, Qt::ImageConversionFlags) override {
        group(false).shapes.emplace_back(RecordedImage{target, image.copy(source.toAlignedRect())});
    }
    void drawPixmap(const QRectF& target, const QPixmap& pixmap, const QRectF& source) override {
        drawImage(target, pixmap.toImage(), source, Qt::AutoColor);
    }
    void drawTextItem(const QPointF& baseline, const QTextItem& item) override {
        if (item.text().isEmpty()) return QPaintEngine::drawTextItem(baseline, item);
        const QFontInfo used(item.font());
        QFont font(used.family(), -1, item.font().weight(), item.font().italic());
        font.setPixelSize(std::max(1, used.pixelSize()));
        font.setStyleStrategy(item.font().styleStrategy());
        group(false).shapes.emplace_back(RecordedText{baseline, item.text(), font, item.width()});
    }

private:
    RecordedGroup& group(bool filled) {
        const QPainter& now = *painter();
        const QTransform transform = now.deviceTransform();
        if (std::exchange(clipChanged_, false)) clip_ = transform.map(now.clipPath());
        RecordedStyle style{now.pen(),
                            filled ? now.brush() : QBrush(),
                            transform,
                            now.hasClipping() ? std::optional(clip_) : std::nullopt,
                            now.opacity(),
                            now.testRenderHint(QPainter::Antialiasing),
                            now.testRenderHint(QPainter::SmoothPixmapTransform)};
        // QWidget::render clips each widget this way.
        if (!systemClip().isEmpty()) {
            QRectF box = systemClip().boundingRect();
            if (style.clip) box &= style.clip->boundingRect();
            style.clip.emplace().addRect(box);
        }
        if (style.pen.isCosmetic() && transform.isInvertible()) {
            style.pen.setWidthF((style.pen.widthF() > 0 ? style.pen.widthF() : 1) / std::sqrt(std::abs(transform.determinant())));
            style.pen.setCosmetic(false);
        }
        if (style.brush.style() == Qt::TexturePattern) style.brush.setTextureImage(style.brush.textureImage());
        if (recording_.empty() || recording_.back().style != style) recording_.push_back({std::move(style)});
        return recording_.back();
    }

    Recording recording_;
    QPainterPath clip_;
    bool clipChanged_ = false;
};

class RecordingDevice final : public QPaintDevice {
public:
    RecordingDevice(QSize size, QPaintEngine* engine) : size_(size), engine_(engine) {}
    [[nodiscard]] QPaintEngine* paintEngine() const override { return engine_; }

protected:
    [[nodiscard]] int metric(PaintDeviceMetric metric) const override {
        switch (metric) {
            case PdmWidth:
                return size_.width();
            case PdmHeight:
                return size_.height();
            case PdmDepth:
                return 32;
            case PdmDpiX:
            case PdmDpiY:
            case PdmPhysicalDpiX:
            case PdmPhysicalDpiY:
                return qRound(QGuiApplication::primaryScreen()->logicalDotsPerInch());
            case PdmDevicePixelRatioScaled:
                return qRound(devicePixelRatioFScale());
            default:
                return 1;
        }
    }

private:
    QSize size_;
    QPaintEngine* engine_;
};

struct ShapePainter {
    QPainter& painter;
    std::optional<QPainterPath> cut;  // a clip that the device would ignore, in the shapes' coordinates

    [[nodiscard]] bool whole(const QRectF& box) const {
        return !cut || cut->boundingRect().adjusted(-1, -1, 1, 1).contains(box.normalized().adjusted(0, 0, 0.01, 0.01));
    }
    void operator()(const QRectF& rect) const {
        if (whole(rect)) return painter.drawRect(rect);
        QPainterPath path;
        path.addRect(rect);
        (*this)(path);
    }
    void operator()(const QPainterPath& path) const {
        if (whole(path.boundingRect())) return painter.drawPath(path);
        const QPen pen = painter.pen();
        if (painter.brush().style() != Qt::NoBrush) painter.fillPath(path & *cut, QBrush(painter.brush()));
        if (pen.style() != Qt::NoPen) painter.fillPath(QPainterPathStroker(pen).createStroke(path) & *cut, pen.brush());
    }
    void operator()(const RecordedImage& shape) const { painter.drawImage(shape.target, shape.image); }
    // Hinted for the screen, a text is a little narrower or wider than in print.
    void operator()(const RecordedText& shape) const {
        if (!whole({shape.baseline + QPointF(shape.width / 2, -2), QSizeF(0, 0)})) return;
        QFont font = shape.font;
        font.setHintingPreference(QFont::PreferNoHinting);
        const double width = QFontMetricsF(font).horizontalAdvance(shape.text);
        const QTransform before = painter.transform();
        painter.setFont(font);
        painter.translate(shape.baseline);
        if (width > 0) painter.scale(shape.width / width, 1);
        painter.drawText(QPointF(), shape.text);
        painter.setTransform(before);
    }
};

}  // namespace

Recording recordPainting(QSize size, const Function<void(QPainter&)>& paint) {
    RecordingEngine engine;
    RecordingDevice device(size, &engine);
    QPainter painter(&device);
    paint(painter);
    return engine.take();
}

void replayPainting(const Recording& recording, QPainter& painter, const Progress* progress) {
    const QTransform base = painter.transform();
    const bool clips = painter.paintEngine()->type() != QPaintEngine::SVG;  // Qt's SVG generator ignores clipping
    std::optional<QPainterPath> clip;
    painter.setRenderHints(QPainter::LosslessImageRendering | QPainter::NonCosmeticBrushPatterns);
    for (const auto& [style, shapes] : recording) {
        if (Progress::cancelled(progress)) return;
        if (clips && clip != style.clip) {
            clip = style.clip;
            painter.setTransform(base);
            painter.setClipPath(clip.value_or(QPainterPath()), clip ? Qt::ReplaceClip : Qt::NoClip);
        }
        if (painter.transform() != style.transform * base) painter.setTransform(style.transform * base);
        painter.setPen(style.pen);
        painter.setBrush(style.brush);
        painter.setOpacity(style.opacity);
        painter.setRenderHint(QPainter::Antialiasing, style.antialiased || style.pen.style() != Qt::NoPen);
        painter.setRenderHint(QPainter::SmoothPixmapTransform, style.smoothImages);
        const ShapePainter paint{
            painter, clips || !style.clip ? std::nullopt : std::optional(style.transform.inverted().map(*style.clip))};
        for (const auto& shape : shapes) std::visit(paint, shape);
    }
}

}  // namespace loom
