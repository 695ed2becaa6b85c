#include "app/views/timecanvas/time_painter.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include <QFontMetricsF>
#include <QPainterPath>

#include "app/views/canvas/paint_helpers.h"
#include "app/views/canvas/state_glyph.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

// The layers to name in a legend. The smallest are dropped until the names fit into `room`.
template <class WidthOf>
std::vector<const TimeLayer*> largestLayers(const std::vector<TimeLayer>& layers, double room, WidthOf widthOf) {
    std::vector<const TimeLayer*> kept;
    for (const TimeLayer& layer : layers) {
        kept.push_back(&layer);
        room -= widthOf(layer.name);
    }
    const auto areaOf = [](const TimeLayer* layer) { return std::accumulate(layer->shares.begin(), layer->shares.end(), 0.0F); };
    while (room < 0 && kept.size() > 1) {
        const auto smallest = std::ranges::min_element(kept, {}, areaOf);
        room += widthOf((*smallest)->name);
        kept.erase(smallest);
    }
    return kept;
}

}  // namespace

void TimePainter::paintText(const QRectF& box, const QString& text, const QColor& ink, const QFont& font,
                            Qt::Alignment alignment) {
    if (box.isEmpty()) return;
    painter_.setFont(font);
    painter_.setPen(ink);
    painter_.drawText(box, static_cast<int>(alignment | Qt::AlignVCenter) | Qt::TextSingleLine | Qt::TextDontClip, text);
}

void TimePainter::paintPlate(const QRectF& box, const QString& text, const QColor& ink) {
    if (box.isEmpty()) return;
    painter_.setPen(QPen(ink, 1));
    painter_.setBrush(colors_.panel);
    painter_.drawRoundedRect(box.adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    paintText(box, text, ink, layout_.boldFont);
}

void TimePainter::paintLabels() {
    if (!scene_.notes.shapes().empty()) scene_.notePainter.paint(painter_, scene_.notes);
    if (outline_.isSequence && cursor_ < layout_.scale.end) {
        const QRectF future(QPointF(cursorX(), layout_.plot.top()), layout_.plot.bottomRight() + QPointF(2, 0));
        painter_.fillRect(future, withOpacity(colors_.panel, 0.6));
    }
    paintMarks();
    paintEnds();
    paintGutter();
    for (const TimeScene::PlacedChart& chart : scene_.charts) paintChartLabels(chart);
    paintLegend();
}

void TimePainter::paintLegend() {
    for (const auto& [entry, box] : layout_.legend) {
        QRectF text = box;
        if (entry.look.fill.isValid()) {
            QRectF sample(std::round(box.left()), std::round(box.center().y() - entry.height / 2), TimeLayout::kSampleWidth,
                          entry.height);
            if (entry.look.shape == BarShape::triangle || entry.look.shape == BarShape::cross)
                sample.setLeft(sample.right() - 10);
            paintShape(sample, entry.look);
            text.setLeft(sample.right() + TimeLayout::kSampleGap);
        }
        paintText(text, entry.text, colors_.mutedText, layout_.smallFont, Qt::AlignLeft);
    }
}

void TimePainter::paintAxis(const std::vector<QRectF>& taken) {
    if (layout_.axis.isEmpty()) return;
    painter_.fillRect(QRectF(layout_.plot.left(), layout_.axis.top(), layout_.plot.width(), 1), colors_.border);
    const QFont& font = layout_.isRoomy ? layout_.font : layout_.smallFont;
    double free = 0;
    for (const TimeTick& tick : ticks()) {
        const double width = QFontMetricsF(font).horizontalAdvance(tick.label) + 6;
        const QRectF box(std::min(layout_.scale.x(tick.at) - width / 2, layout_.size.width() - width), layout_.axis.top() + 6,
                         width, layout_.axis.height() - 7);
        if (box.left() < free || ranges::any_of(taken, [&](const QRectF& other) { return other.intersects(box); })) continue;
        paintText(box, tick.label, colors_.mutedText, font);
        free = box.right();
    }
}

void TimePainter::paintPlates() {
    for (std::size_t i = 0; i < scene_.regionLabels.size(); ++i)
        paintPlate(scene_.regionLabels[i], outline_.regions[i].text, failureInk());
    for (const auto& [mark, flag] : scene_.marks) paintPlate(flag, mark.text, mark.isFailure ? failureInk() : colors_.warning);
    for (const TimeScene::PlacedCallout& placed : scene_.callouts)
        for (const TimeBar& target : placed.callout.targets)
            if (layout_.shows(target.begin) && !layout_.bandOf(target.place.row).isGroup)
                paintCurve(placed.origin, layout_.boxOf(target));
    paintRepeats(scene_.repeats);
    paintNames();
    // The cause belongs to the headline, which a figure lacks.
    if (outline_.claim && !(isFigure_ && outline_.claim->isCause)) paintClaim(*outline_.claim);
    for (const TimeScene::PlacedCallout& placed : scene_.callouts) paintCallout(placed);
}

// An arrow follows its own row while that is down, so that it crosses few bars. Within one row it is an arc above them.
void TimePainter::paintRepeats(const std::vector<TimeRepeat>& repeats) {
    constexpr double kBend = 60;  // pixels
    const QColor& color = Theme::instance().style(TaskState::retry).outline;
    const QRectF& plot = layout_.plot;
    const double width = layout_.isRoomy ? 1.8 : 1.2;
    for (const auto& [lost, again] : repeats) {
        const QRectF to = layout_.boxOf(again), from = layout_.laneBox(lost.place, lost.lanes);
        if (to.isEmpty() || !layout_.shows(again.begin)) continue;
        const QPointF tail(layout_.scale.x(std::clamp(lost.end, layout_.scale.begin, again.begin)),
                           std::clamp(from.center().y(), plot.top(), plot.bottom()));
        QPointF tip(to.left() - 1, to.center().y()), neck = tip - QPointF(6, 0);
        QPainterPath path(tail);
        if (std::abs(tip.y() - tail.y()) < 2) {
            tip = {to.left() + std::min(10.0, to.width() / 2), to.top() + 2};
            neck = tip - QPointF(3, 6);
            const QPointF start(std::max(plot.left(), tail.x() - 8), to.top() + 2);
            path = QPainterPath(start);
            path.cubicTo(start - QPointF(0, 12), neck - QPointF(3, 6), neck);
        } else {
            if (scene_.source.isDown(lost.place.row, again.begin)) path.lineTo(std::max(tail.x(), neck.x() - kBend), tail.y());
            const QPointF bend(std::max(14.0, (neck.x() - path.currentPosition().x()) * 0.6), 0);
            path.cubicTo(path.currentPosition() + bend, neck - bend, neck);
        }
        painter_.strokePath(path, QPen(colors_.panel, width + 2));
        painter_.strokePath(path, QPen(color, width));
        paintHead(QLineF(neck + (neck - tip), tip), color);
        painter_.drawEllipse(path.pointAtPercent(0), width + 1, width + 1);
    }
}

void TimePainter::paintGutter() {
    const QRectF& plot = layout_.plot;
    QFont usual = layout_.pitch >= 4 * layout_.lineHeight ? layout_.largeFont : layout_.font;
    usual.setBold(outline_.isSequence);
    double free = 0;  // names must not overlap where rows are thin
    for (const TimeBand& band : layout_.visibleBands()) {
        if (!band.isGroup && outline_.rows[band.index].isChart) continue;
        const QRectF lanes = band.isGroup ? QRectF(plot.left(), band.top, 1, band.height)
                                          : layout_.laneBox({band.index}, std::max(1u, outline_.rows[band.index].lanes));
        QRectF box(4, (lanes & plot).center().y() - layout_.lineHeight / 2, plot.left() - 16, layout_.lineHeight);
        if (box.top() + 3 < free || box.bottom() - 3 > layout_.size.height() || !lanes.intersects(plot)) continue;
        box.moveBottom(std::min(box.bottom(), layout_.size.height()));  // keeps descenders inside the picture
        box.moveTop(std::max(box.top(), 0.0));
        free = box.bottom();
        if (band.isGroup) {
            paintGroupName(band, box);
            continue;
        }
        const TimeRow& row = outline_.rows[band.index];
        if (row.isCurve && band.height >= 2 * layout_.lineHeight + 4) {
            const double half = layout_.lineHeight / 2;
            paintText(box.translated(0, -half), row.name, colors_.text, layout_.smallFont, Qt::AlignRight);
            paintText(box.translated(0, half), row.detail, colors_.mutedText, layout_.smallFont, Qt::AlignRight);
            continue;
        }
        const bool isDown = scene_.source.isDown(band.index, isFigure_ ? layout_.scale.end : cursor_);
        const bool isTall = band.height >= layout_.lineHeight + 4;
        const QFont& font = isDown ? layout_.boldFont : !isTall || row.isNote ? layout_.smallFont : usual;
        const QString name = isDown ? colors_.down.glyph + QLatin1Char(' ') + row.name : row.name;
        const QColor& ink = isDown ? failureInk() : row.isNote || row.lanes == 0 ? colors_.mutedText : colors_.text;
        if (const double wide = QFontMetricsF(layout_.smallFont).horizontalAdvance(row.detail) + 6;
            (!row.isNote || row.isCurve) && !row.detail.isEmpty() &&
            wide + QFontMetricsF(font).horizontalAdvance(name) <= box.width()) {
            paintText(box, name, ink, font, Qt::AlignLeft);
            paintText(box, row.detail, colors_.mutedText, layout_.smallFont, Qt::AlignRight);
            continue;
        }
        // The gutter grows with the names up to a third of the picture; only names longer than that are shortened.
        const QFont& fitting = QFontMetricsF(font).horizontalAdvance(name) <= box.width() ? font : layout_.smallFont;
        paintText(box, QFontMetricsF(fitting).elidedText(name, Qt::ElideMiddle, box.width()), ink, fitting, Qt::AlignRight);
    }
}

void TimePainter::paintGroupName(const TimeBand& band, QRectF box) {
    const TimeGroup& group = outline_.groups[band.index];
    const QFontMetricsF metrics(layout_.smallFont);
    if (band.height >= 2 * layout_.lineHeight + 4 && metrics.horizontalAdvance(group.detail) <= box.width()) {
        box.translate(0, -layout_.lineHeight / 2);
        paintText(box.translated(0, layout_.lineHeight), group.detail, colors_.mutedText, layout_.smallFont, Qt::AlignRight);
    }
    const QString name = QFontMetricsF(layout_.boldFont).elidedText(group.name, Qt::ElideMiddle, box.width() - 12);
    paintText(box, name, colors_.text, layout_.boldFont, Qt::AlignRight);
    if (isFigure_) return;
    const QPolygonF sign = band.isOpen ? QPolygonF({{-4, -2}, {4, -2}, {0, 3}}) : QPolygonF({{-2, -4}, {-2, 4}, {3, 0}});
    painter_.setPen(Qt::NoPen);
    painter_.setBrush(colors_.mutedText);
    painter_.drawPolygon(sign.translated(box.left() + 7, box.center().y()));
}

void TimePainter::paintMarks() {
    for (const auto& [mark, flag] : scene_.marks) {
        const double x = std::round(layout_.scale.x(mark.at)), bottom = layout_.plot.bottom();
        const double top = !flag.isEmpty() ? flag.bottom() : mark.text.isEmpty() ? bottom - 4 : layout_.plot.top();
        painter_.fillRect(QRectF(x - 1, top, 2, bottom + 4 - top), mark.isFailure ? colors_.down.fill : colors_.warning);
    }
}

void TimePainter::paintEnds() {
    if (!outline_.ends) return;
    const TimeEnds& ends = *outline_.ends;
    const double thin = std::round(layout_.scale.x(ends.thin)), main = std::round(layout_.scale.x(ends.main));
    const double top = std::max(0.0, layout_.plot.top() - layout_.lineHeight - 1), bottom = layout_.plot.bottom();
    painter_.setPen(QPen(colors_.ghost, 2, Qt::DashLine, Qt::FlatCap));
    if (layout_.shows(ends.thin)) painter_.drawLine(QPointF(thin, top), QPointF(thin, bottom));
    if (layout_.shows(ends.main)) painter_.fillRect(QRectF(main - 1, top, 2, bottom - top), colors_.text);
    if (!scene_.differenceLabel.isEmpty()) {
        const QColor& ink = ends.main > ends.thin ? colors_.warning : colors_.accent;
        const double y = std::round(scene_.differenceLabel.center().y());
        painter_.fillRect(QRectF(std::min(thin, main) + 3, y - 1, std::max(0.0, std::abs(main - thin) - 6), 2), ink);
        paintPlate(scene_.differenceLabel, ends.difference, ink);
    }
    // In a low canvas the labels lie on these lines.
    for (const QRectF& label : {scene_.thinEndLabel, scene_.mainEndLabel}) painter_.fillRect(label, colors_.panel);
    paintText(scene_.thinEndLabel, ends.thinText, colors_.mutedText, layout_.font);
    paintText(scene_.mainEndLabel, ends.mainText, colors_.text, layout_.boldFont);
}

void TimePainter::paintCallout(const TimeScene::PlacedCallout& placed) {
    paintPlate(placed.box, placed.isBrief ? placed.callout.brief : QString(), failureInk());
    if (placed.isBrief) return;
    const QRectF line(placed.box.topLeft() + QPointF(10, 5), QSizeF(placed.box.width() - 12, layout_.lineHeight));
    paintText(line, placed.callout.title, failureInk(), layout_.boldFont, Qt::AlignLeft);
    paintText(line.translated(0, layout_.lineHeight), placed.callout.text, colors_.text, layout_.font, Qt::AlignLeft);
}

void TimePainter::paintNames() {
    for (const TimeScene::PlacedName& name : scene_.names) {
        const BarLook look = lookAtCursor(scene_.bars[name.bar].bar);
        QColor ink = colors_.text;
        if (!name.isInside || look.shape != BarShape::box) {
            if (name.isInside && look.shape == BarShape::hatched)  // no stripe touches a letter
                painter_.fillRect(name.box.adjusted(-3, -1, 3, 1) & scene_.bars[name.bar].box, colors_.panel);
            else
                painter_.fillRect(name.box.adjusted(0, 1, 0, -1), withOpacity(colors_.panel, 0.9));
            if (look.shape == BarShape::dashed) ink = look.outline;
        } else if (!outline_.isSequence || name.box.left() < cursorX()) {
            ink = inkOn(look.fill);
            painter_.fillRect(name.box.toRect() & scene_.bars[name.bar].box.toRect(), look.fill);  // no line runs through a name
        }
        paintText(name.box, name.text, ink, *name.font);
    }
}

// The heading names the chart, then each of its layers as far as there is room.
void TimePainter::paintChartLabels(const TimeScene::PlacedChart& placed) {
    constexpr double kSample = 10, kGap = 4, kSpace = 12;
    const TimeChart& chart = placed.chart;
    const QFontMetricsF metrics(layout_.smallFont);
    const QRectF scale(2, placed.box.top() - layout_.lineHeight / 2, placed.box.left() - 10, layout_.lineHeight);
    if (metrics.horizontalAdvance(chart.top) <= scale.width())
        paintText(scale, chart.top, colors_.mutedText, layout_.smallFont, Qt::AlignRight);
    QFont bold = layout_.smallFont;
    bold.setBold(true);
    QRectF rest = placed.heading;
    const QString& name = outline_.rows[placed.row].name;
    if (QFontMetricsF(bold).horizontalAdvance(name) > rest.width()) return;
    paintText(rest, name, colors_.text, bold, Qt::AlignLeft);
    rest.setLeft(rest.left() + QFontMetricsF(bold).horizontalAdvance(name) + kSpace);
    const auto addEntry = [&](const QString& text, auto paintSample) {
        const double width = kSample + kGap + metrics.horizontalAdvance(text);
        if (text.isEmpty() || width > rest.width()) return;
        paintSample(QRectF(std::round(rest.left()), std::round(rest.center().y() - kSample / 2), kSample, kSample));
        paintText(rest.adjusted(kSample + kGap, 0, 0, 0), text, colors_.mutedText, layout_.smallFont, Qt::AlignLeft);
        rest.setLeft(rest.left() + width + kSpace);
    };
    const auto widthOf = [&](const QString& text) { return kSample + kGap + metrics.horizontalAdvance(text) + kSpace; };
    const double room = rest.width() + kSpace - (chart.points.empty() ? 0 : widthOf(chart.pointsName));
    for (const TimeLayer* layer : largestLayers(chart.layers, room, widthOf))
        addEntry(layer->name, [&](const QRectF& sample) {
            painter_.fillRect(layer->isLine ? sample.adjusted(0, 4, 0, -4) : sample, scene_.looks[layer->look].fill);
        });
    if (!chart.points.empty()) addEntry(chart.pointsName, [&](const QRectF& sample) { paintDiamond(sample.center()); });
}

void TimePainter::paintClaim(const TimeClaim& claim) {
    const Time begin = std::max(claim.begin, layout_.scale.begin), end = std::min(claim.end, layout_.scale.end);
    if (begin > end) return;
    const double left = layout_.scale.x(begin), width = std::max(2.0, layout_.scale.x(end) - left);
    std::vector<QRectF> boxes;
    for (const std::uint32_t row : claim.rows) {
        const TimeBand& band = layout_.bandOf(row);
        const QRectF box = QRectF(left, band.top, width, band.height) & layout_.plot;
        if (box.isEmpty()) continue;
        if (boxes.empty() || boxes.back().bottom() < box.top()) boxes.push_back(box);
        boxes.back() |= box;
    }
    if (boxes.empty()) return;
    const QColor& ink = claim.isCause ? colors_.warning : colors_.accent;
    painter_.setPen(claim.isCause ? QPen(ink, 2) : QPen(ink, 1.5, Qt::DashLine));
    painter_.setBrush(withOpacity(ink, claim.isCause ? 0.12 : 0.2));
    for (const QRectF& box : boxes) painter_.drawRect(box);
    if (claim.text.isEmpty()) return;
    const QFontMetricsF metrics(layout_.boldFont);
    const QString text = metrics.elidedText(claim.text, Qt::ElideLeft, layout_.plot.width() - 20);
    QRectF plate(0, 0, std::ceil(metrics.horizontalAdvance(text)) + 14, layout_.lineHeight + 4);
    plate.moveTo(std::max(layout_.plot.left(), std::min(left, layout_.plot.right() - plate.width())),
                 std::max(0.0, boxes.front().top() - plate.height()));
    if (!claim.isCause) return paintPlate(plate, text, ink);
    // The words of a cause repeat the headline, so they cover no bar.
    const QRectF& box = boxes.front();
    const QRectF inside(box.center().x() - plate.width() / 2, box.top(), plate.width(), box.height());
    const double aside = (box.width() + plate.width()) / 2;
    for (const QRectF& place : {inside, inside.translated(aside, 0), inside.translated(-aside, 0)}) {
        const auto isCovered = [&](const TimeScene::PlacedBar& bar) { return bar.box.intersects(place.adjusted(2, 2, -2, -2)); };
        if (place.left() >= layout_.plot.left() && place.right() <= layout_.plot.right() && place.height() >= metrics.ascent() &&
            ranges::none_of(scene_.bars, isCovered))
            return paintText(place, text, ink, layout_.boldFont);
    }
}

// Paints an arrow to the left edge of a bar, from the callout's right edge if there is room, else from its top or bottom.
void TimePainter::paintCurve(const QRectF& from, const QRectF& to) {
    if (to.isEmpty() || from.intersects(to)) return;
    const QColor& color = Theme::instance().style(TaskState::retry).outline;
    const QPointF tip(to.left() - 1, to.center().y()), neck = tip - QPointF(6, 0);
    QPainterPath path;
    if (const double gap = neck.x() - from.right(); gap > 12) {
        const QPointF tail(from.right(), from.center().y()), bend(gap * 0.6, 0);
        path.moveTo(tail);
        path.cubicTo(tail + bend, neck - bend, neck);
    } else {
        const QPointF tail(std::max(from.left() + 6, neck.x() - 24), tip.y() < from.top() ? from.top() : from.bottom());
        path.moveTo(tail);
        path.quadTo(neck - QPointF(24, 0), neck);
    }
    painter_.strokePath(path, QPen(color, 1.8));
    paintHead(QLineF(tip - QPointF(10, 0), tip), color);
}

}  // namespace loom
