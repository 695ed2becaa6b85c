#include "app/views/study/figure_text.h"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QPainter>
#include <QTextLayout>

#include "app/style/theme.h"
#include "app/views/canvas/box_painting.h"
#include "app/views/canvas/paint_helpers.h"
#include "core/base/function.h"

namespace loom {

namespace {

constexpr double kHeadingScale = 1.15, kHeadingGap = 10;

QTextOption wrappingOption(Qt::Alignment alignment) {
    QTextOption option(alignment);
    option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    return option;
}

// Where the note begins beside the title; 0 where it goes beneath.
double noteIndent(const FigureHeading& heading, const QFont& font, double width) {
    const double indent = QFontMetricsF(emphasised(font, kHeadingScale)).horizontalAdvance(heading.title) + kHeadingGap;
    return indent + QFontMetricsF(font).horizontalAdvance(heading.note) < width ? indent : 0;
}

}  // namespace

QFont emphasised(QFont font, double scale) {
    font.setBold(true);
    return resizedFont(font, scale, FontRounding::nearest);
}

QColor tintOfPanel(const QColor& color, double part) {
    const QColor panel = Theme::instance().colors().panel;
    const auto mix = [part](int below, int above) { return qRound(below + (above - below) * part); };
    return {mix(panel.red(), color.red()), mix(panel.green(), color.green()), mix(panel.blue(), color.blue())};
}

QColor lateColor() {
    const StateStyle& failed = Theme::instance().style(TaskState::failed);
    return Theme::instance().isDark() ? failed.outline : failed.fill;
}

double wrappedHeight(const QFont& font, const QString& text, double width) {
    QTextLayout layout(QString(text).replace('\n', QChar::LineSeparator), font);
    layout.setTextOption(wrappingOption(Qt::AlignLeft));
    layout.beginLayout();
    double height = 0;
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        height += line.height() + 1;
    }
    layout.endLayout();
    return height;
}

double paintWrapped(QPainter& painter, const QRectF& box, const QString& text, const QColor& color, Qt::Alignment alignment) {
    painter.setPen(color);
    painter.drawText(box, text, wrappingOption(alignment));
    return wrappedHeight(painter.font(), text, box.width());
}

void paintIfFits(QPainter& painter, const QRectF& box, const QString& text, const QColor& color, Qt::Alignment alignment) {
    painter.setPen(color);
    const double line = painter.fontMetrics().height();  // only the width decides
    paintTextIfFits(painter, box.adjusted(0, -line, 0, line), alignment, text);
}

double FigureHeading::height(const QFont& font, double width) const {
    return wrappedHeight(emphasised(font, kHeadingScale), title, width) +
           (noteIndent(*this, font, width) > 0 ? 0 : wrappedHeight(font, note, width)) + 6;
}

void FigureHeading::paint(QPainter& painter, const QRectF& box) const {
    const ThemeColors& colors = Theme::instance().colors();
    const QFont font = painter.font();
    painter.setFont(emphasised(font, kHeadingScale));
    const double taken = paintWrapped(painter, box, title, colors.text), indent = noteIndent(*this, font, box.width());
    painter.setFont(font);
    paintWrapped(painter, box.adjusted(indent, indent > 0 ? 2 : taken, 0, 0), note, colors.mutedText);
}

std::vector<TimeTick> ticksOfClockOrDuration(double low, double high, int most, std::optional<WallTime> clock, double beside) {
    std::vector<TimeTick> ticks;
    for (const double minutes : {1, 2, 5, 10, 15, 30, 60, 120, 180, 360, 720}) {
        const double step = 60 * minutes;
        if (!clock || (high - low) / step > most || high - low < 120) continue;
        const double offset = clock->secondsOfDay();
        for (auto i = static_cast<long long>(std::ceil((low + offset) / step)); static_cast<double>(i) * step <= high + offset;
             ++i) {
            const double at = static_cast<double>(i) * step;
            QString face = QString::fromStdString(formatTimeOfDay(std::fmod(at, kSecondsInDay)));
            if (face.startsWith('0')) face.remove(0, 1);
            if (high >= kSecondsInDay)
                face = QCoreApplication::translate("TimeUnit", "day %1, %2").arg(1 + std::floor(at / kSecondsInDay)).arg(face);
            ticks.push_back({Time::fromSeconds(at - offset), face});
        }
        return ticks;
    }
    return timeTicks(Time::fromSeconds(low), Time::fromSeconds(high), most, beside);
}

void paintFitted(QPainter& painter, const QRect& target, const QFont& font, QSizeF least, const Function<void(QSizeF)>& paint) {
    if (target.isEmpty()) return;
    const double scale =
        std::min({1.0, target.width() / std::max(1.0, least.width()), target.height() / std::max(1.0, least.height())});
    painter.save();
    painter.fillRect(target, Theme::instance().colors().panel);
    painter.translate(target.topLeft());
    painter.scale(scale, scale);
    painter.setFont(font);
    painter.setRenderHint(QPainter::Antialiasing);
    paint(QSizeF(target.size()) / scale);
    painter.restore();
}

}  // namespace loom
