#include "app/features/studies/rank_chart.h"

#include <algorithm>
#include <cmath>

#include <QPainter>

#include "app/style/theme.h"
#include "app/views/study/plot_frame.h"

namespace loom {

namespace {
constexpr double kRankMargin = 14, kWidestName = 220, kRankTextWidth = 56, kTallestRankRow = 40, kNameGap = 16, kTrackGap = 40,
                 kLeastBar = 50, kNarrowestName = 110;
}

void RankChart::setFigure(RankFigure figure) {
    figure_ = std::move(figure);
    nameWidth_ = textWidth_ = wrappedTextWidth_ = leastRow_ = 0;
    for (const RankRow& row : figure_.rows) {
        nameWidth_ =
            std::max(nameWidth_, std::min(kWidestName, QFontMetricsF(emphasised(font())).horizontalAdvance(row.name) + 2));
        leastRow_ = std::max(leastRow_, wrappedHeight(emphasised(font()), row.name, kWidestName) + 8);
        if (row.bestRank == 0) continue;
        const auto widthOf = [this](const QString& text) { return QFontMetricsF(font()).horizontalAdvance(text) + 12; };
        textWidth_ = std::max(textWidth_, widthOf(QString(row.behindText).replace('\n', ' ')));
        for (const QString& line : row.behindText.split('\n')) wrappedTextWidth_ = std::max(wrappedTextWidth_, widthOf(line));
    }
    const double least = std::max(600.0, nameWidth_ + textWidth_ + 300);
    setMinimumSize(QSizeF(least, rowBox(twinRowCount(), {least, 0}).top() + 8).toSize());
    contentChanged();
}

QRectF RankChart::rowBox(int row, QSizeF size) const {
    const double room = size.width() - 2 * kRankMargin, top = 16 + figure_.heading.height(font(), room) + fontMetrics().height();
    double least = leastRow_;
    if (const double names = nameWidthIn(size.width()); names < nameWidth_)
        for (const RankRow& each : figure_.rows) least = std::max(least, wrappedHeight(emphasised(font()), each.name, names) + 2);
    if (textWidthIn(size.width()) < textWidth_) least = std::max(least, 2.0 * fontMetrics().height() + 4);
    const double each = std::max(least, std::min(kTallestRankRow, (size.height() - top - 8) / std::max(1, twinRowCount())));
    return {kRankMargin, top + row * each, room, each};
}

double RankChart::textWidthIn(double room) const {
    const double whole = leastWidthBesideNames(textWidth_);
    return nameWidth_ + whole > room && leastWidthBesideNames(wrappedTextWidth_) < whole ? wrappedTextWidth_ : textWidth_;
}

double RankChart::leastWidthBesideNames(double textWidth) const {
    const double behind = std::max(kLeastBar + textWidth, QFontMetricsF(font()).horizontalAdvance(figure_.behindTitle) + 2);
    return std::ceil(2 * kRankMargin + kNameGap + kRankTextWidth + kTrackGap + behind);
}

double RankChart::nameWidthIn(double room) const {
    return std::min(nameWidth_, std::max(kNarrowestName, room - leastWidthBesideNames(textWidthIn(room))));
}

QSizeF RankChart::leastSizeIn(int room) const {
    const double least = std::max<double>(room, nameWidthIn(room) + leastWidthBesideNames(textWidthIn(room)));
    return {least, std::floor(rowBox(twinRowCount(), {least, 0}).top() + 8)};
}

int RankChart::figureHeight(int room) const {
    const QSizeF least = leastSizeIn(room);
    return qRound(least.height() * room / least.width());
}

void RankChart::paintVector(QPainter& painter, const QRect& target) {
    paintFitted(painter, target, font(), leastSizeIn(target.width()), [&](QSizeF size) { paintRows(painter, size); });
}

void RankChart::paintRows(QPainter& painter, QSizeF size) const {
    const ThemeColors& colors = Theme::instance().colors();
    figure_.heading.paint(painter, QRectF({}, size).adjusted(kRankMargin, 10, -kRankMargin, 0));
    QRectF box = rowBox(0, size);
    const double names = nameWidthIn(size.width());
    const double rankLeft = box.left() + names + kNameGap, trackLeft = rankLeft + kRankTextWidth;
    const double room = box.right() - trackLeft - textWidthIn(size.width()) - kTrackGap;
    const double track = size.width() < minimumWidth() ? 0 : room * 0.4, barLeft = trackLeft + track + kTrackGap;
    PlotFrame bars{.area = {barLeft, 0, room - track, 0}, .x = {0, 0.01}};
    int ranked = 1;
    for (const RankRow& row : figure_.rows) {
        bars.x.low = std::min(bars.x.low, row.low);
        bars.x.high = std::max(bars.x.high, row.high);
        ranked = std::max(ranked, row.worstRank);
    }
    const auto from = [&](double left) { return QRectF(QPointF(left, box.top()), box.bottomRight()); };
    const double above = -(box.height() + fontMetrics().height()) / 2 - 3;
    paintIfFits(painter, from(rankLeft).translated(0, above), figure_.rankTitle, colors.mutedText, Qt::AlignLeft);
    paintIfFits(painter, from(barLeft).translated(0, above), figure_.behindTitle, colors.mutedText, Qt::AlignLeft);
    for (const RankRow& row : figure_.rows) {
        const double y = box.center().y(), step = track / ranked;
        painter.setPen(colors.grid);
        painter.drawLine(box.topLeft(), box.topRight());
        if (row.bestRank == 1) painter.setFont(emphasised(font()));
        paintWrapped(painter, {box.left(), box.top(), names, box.height()}, row.name, colors.text, Qt::AlignVCenter);
        paintIfFits(painter, from(rankLeft), row.rankText, colors.text, Qt::AlignLeft);
        painter.setFont(font());
        const QRectF beside = from(row.bestRank > 0 ? bars.xOf(row.high) + 8 : trackLeft);
        const QString line = QString(row.behindText).replace('\n', ' ');
        if (row.bestRank > 0 && QFontMetricsF(font()).horizontalAdvance(line) + 2 > beside.width())
            paintWrapped(painter, beside, row.behindText, colors.text, Qt::AlignVCenter);
        else
            paintIfFits(painter, beside, line, row.bestRank > 0 ? colors.text : colors.warning, Qt::AlignLeft);
        box.translate(0, box.height());
        if (row.bestRank == 0) continue;
        if (track > 0) {
            painter.setPen(Qt::NoPen);
            painter.setBrush(colors.grid);
            painter.drawRoundedRect(QRectF(trackLeft, y - 2, track, 4), 2, 2);
            painter.setBrush(row.bestRank == 1 ? colors.accent : colors.edge);
            painter.drawRoundedRect(
                QRectF(trackLeft + (row.bestRank - 1) * step, y - 6, (row.worstRank - row.bestRank + 1) * step, 12), 6, 6);
        }
        painter.fillRect(QRectF(bars.xOf(0), y - 7, bars.xOf(row.behind) - bars.xOf(0), 14), tintOfPanel(colors.warning, 0.45));
        painter.setPen(QPen(colors.text, 1.2));
        painter.drawLine(QPointF(bars.xOf(row.low), y), QPointF(bars.xOf(row.high), y));
        for (const double end : {row.low, row.high})
            painter.drawLine(QPointF(bars.xOf(end), y - 5), QPointF(bars.xOf(end), y + 5));
    }
}

}  // namespace loom
