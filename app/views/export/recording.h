// What was painted, as values that another thread can paint again on any device. Unlike QPicture it encodes no image while
// recording, and it keeps the widths of lines and texts at every resolution.
#pragma once

#include <optional>
#include <variant>
#include <vector>

#include <QFont>
#include <QImage>
#include <QPainterPath>
#include <QPen>
#include <QTransform>

#include "core/base/function.h"

class QPainter;

namespace loom {

class Progress;

struct RecordedText {
    QPointF baseline;
    QString text;
    QFont font;  // sized in pixels
    double width;
};

struct RecordedImage {
    QRectF target;
    QImage image;
};

struct RecordedStyle {
    QPen pen{};
    QBrush brush{};
    QTransform transform{};
    std::optional<QPainterPath> clip{};  // in device coordinates
    double opacity = 1;
    bool antialiased = false, smoothImages = false;
    friend bool operator==(const RecordedStyle&, const RecordedStyle&) = default;
};

struct RecordedGroup {
    RecordedStyle style;
    std::vector<std::variant<QRectF, QPainterPath, RecordedText, RecordedImage>> shapes{};
};

using Recording = std::vector<RecordedGroup>;

// GUI thread. `paint` gets a painter with the screen's logical resolution.
Recording recordPainting(QSize size, const Function<void(QPainter&)>& paint);
// One thread at a time, copies included. Stops early once `progress`, which may be null, is cancelled.
void replayPainting(const Recording& recording, QPainter& painter, const Progress* progress);

}  // namespace loom
