// What makes a text that a window draws hard to read.
#pragma once

#include <algorithm>
#include <cmath>
#include <vector>

#include <QtWidgets>

#include "app/features/lessons/page/text_recorder.h"

namespace loom::test {

// WCAG 2.1, "relative luminance" and "contrast ratio".
inline double wcagContrast(const QColor& a, const QColor& b) {
    const auto linear = [](double c) { return c <= 0.04045 ? c / 12.92 : std::pow((c + 0.055) / 1.055, 2.4); };
    const auto luminance = [&](const QColor& c) {
        return 0.2126 * linear(c.redF()) + 0.7152 * linear(c.greenF()) + 0.0722 * linear(c.blueF());
    };
    return (std::max(luminance(a), luminance(b)) + 0.05) / (std::min(luminance(a), luminance(b)) + 0.05);
}

// The commonest colour around the letters, other than their own.
inline QColor colorBehind(const QImage& picture, const QRectF& ink, const QColor& own) {
    const double scale = picture.devicePixelRatio();
    const QRect area = QRectF(ink.topLeft() * scale, ink.size() * scale).toAlignedRect().adjusted(-1, -1, 1, 1) & picture.rect();
    if (area.isEmpty()) return own;
    // Mostly the colour of a corner has the majority, which is quick to prove.
    const QImage part = picture.copy(area).convertToFormat(QImage::Format_ARGB32_Premultiplied);
    const auto* pixels = reinterpret_cast<const QRgb*>(part.constBits());
    const int size = area.width() * area.height();
    int equal = 0;
    for (int i = 0; i < size; ++i) equal += pixels[i] == pixels[0];
    if (2 * equal > size && pixels[0] != own.rgb()) return {pixels[0]};
    QMap<QRgb, int> counts;
    counts[pixels[0]] = equal;
    for (int i = 0; i < size; ++i)
        if (pixels[i] != pixels[0]) ++counts[pixels[i]];
    counts.remove(own.rgb());
    return counts.isEmpty() ? own : QColor(std::max_element(counts.begin(), counts.end()).key());
}

// What can be seen of `widget`, in its own coordinates, or brought into sight with a scroll bar.
inline QRectF reachablePart(const QWidget* widget) {
    constexpr int kFar = 1'000'000;
    QRect part(-kFar, -kFar, 2 * kFar, 2 * kFar);
    int across = 0, down = 0;
    for (const QWidget* each = widget; each != nullptr; each = each->isWindow() ? nullptr : each->parentWidget()) {
        const auto* area = qobject_cast<const QAbstractScrollArea*>(each->parentWidget());
        if (qobject_cast<const QHeaderView*>(area) != nullptr)
            area = qobject_cast<const QAbstractScrollArea*>(area->parentWidget());
        if (area != nullptr && area->horizontalScrollBar()->isVisible()) across = kFar;
        if (area != nullptr && area->verticalScrollBar()->isVisible()) down = kFar;
        part &= QRect(widget->mapFrom(each, QPoint()), each->size()).adjusted(-across, -down, across, down);
    }
    return part;
}

inline bool isShortened(const DrawnText& drawn) {
    const QChar dots(0x2026);
    if (!drawn.text.contains(dots)) return false;
    for (const char* property : {"text", "currentText", "placeholderText"})
        if (drawn.widget->property(property).toString().contains(dots)) return false;
    return true;
}

inline QString nameForFinding(const QWidget* widget) {
    if (widget->objectName().startsWith("qt_") && widget->parentWidget() != nullptr)
        return nameForFinding(widget->parentWidget());
    return QStringLiteral("%1 '%2'").arg(widget->metaObject()->className(), widget->objectName());
}

// One line for each text that is cut, shortened, drawn over another, or has less than 4.5:1 contrast.
inline QStringList unreadableTexts(QWidget& window, std::size_t* measured = nullptr) {
    // A text that a timer has just set is laid out by events that climb one parent at a time.
    for (int depth = 0; depth < 16; ++depth) QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    QStringList findings;
    const auto find = [&](const QString& what, const QWidget* widget, const QString& text) {
        findings << QStringLiteral("%1: \"%2\" in %3").arg(what, text, nameForFinding(widget));
    };
    for (const QLabel* label : window.findChildren<QLabel*>())
        if (label->isVisible() && label->wordWrap() && !label->text().isEmpty() &&
            label->heightForWidth(label->width()) > label->height())
            find("lines missing", label, label->text());

    const QImage picture = window.grab().toImage();
    const std::vector<DrawnText> texts = TextRecorder::textsOf(window);
    if (measured != nullptr) *measured += texts.size();
    for (auto drawn = texts.begin(); drawn != texts.end(); ++drawn) {
        const QWidget* widget = drawn->widget;
        const QRectF core = drawn->ink.adjusted(1, 1, -1, -1);
        if (core.isEmpty() || !drawn->clip.intersects(core)) continue;
        const bool inSight = QRectF(widget->visibleRegion().boundingRect()).contains(core);
        if (!reachablePart(widget).contains(core) || (inSight && !drawn->clip.contains(core))) find("cut", widget, drawn->text);
        if (isShortened(*drawn)) find("shortened", widget, drawn->text);
        if (!inSight || !widget->isEnabled()) continue;  // WCAG 1.4.3 exempts inactive controls
        const auto over = std::find_if(drawn + 1, texts.end(), [&](const DrawnText& other) {
            return other.widget == widget && other.text != drawn->text && other.ink.intersects(core);
        });
        if (over != texts.end()) find("under \"" + over->text + '"', widget, drawn->text);
        const QColor behind = colorBehind(picture, drawn->ink.translated(widget->mapTo(&window, QPoint())), drawn->color);
        if (wcagContrast(drawn->color, behind) < 4.5) find(drawn->color.name() + " on " + behind.name(), widget, drawn->text);
    }
    findings.removeDuplicates();
    return findings;
}

}  // namespace loom::test
