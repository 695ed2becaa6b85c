#include "app/views/canvas/time_axis.h"

#include <algorithm>
#include <cmath>

#include <QCoreApplication>
#include <QLocale>
#include <QPainter>

#include "app/style/theme.h"
#include "app/text/run_messages.h"
#include "app/text/text.h"

namespace loom {

namespace {

QString unitName(TimeUnit unit) {
    return unit.seconds > 3600 ? QCoreApplication::translate("TimeUnit", "d") : QString(unit.symbol).replace(u'u', u'\u00b5');
}

}  // namespace

QString momentOnAxis(Time time, Time visible) {
const double zoom = time.seconds() / std::max(visible.seconds(), 1e-9) / 3;
    if (time.isNever()) return momentText(time);
    if (zoom <= 1) return secondsTextBeside(time.seconds(), visible.seconds());
    if (zoom <= 10) return quantityText(time.seconds(), Dimension::time);
    return toQString(formatNumber(time.seconds(), 3 + static_cast<int>(std::ceil(std::log10(zoom)))) + " s");
}

QString intervalText(Time begin, Time end) {
    return QCoreApplication::translate("TimeUnit", "%1 to %2 (%3)")
        .arg(briefSeconds(begin.seconds(), end.seconds()), briefSeconds(end.seconds(), begin.seconds()), momentText(end - begin));
}

std::vector<TimeTick> timeTicks(Time begin, Time end, int most, double beside) {
    std::vector<TimeTick> ticks;
    const double span = static_cast<double>((end - begin).nanoseconds());
    if (span <= 0 || most < 1) return ticks;
    const TimeUnit unit = timeUnitFor(std::max(span / 1e9, end.seconds() / 1000), beside);
    const double nanoseconds = std::round(unit.seconds * 1e9);
    const double step = std::max(1.0 / nanoseconds, roundTickStep(span / nanoseconds / most, unit));
    const int decimals = std::clamp(static_cast<int>(-std::floor(std::log10(step) + 1e-9)), 0, 6);
    const double first = std::ceil(static_cast<double>(begin.nanoseconds()) / nanoseconds / step - 1e-9);
    for (int i = 0; i <= most + 1; ++i) {
        const double value = (first + i) * step;
        const Time at = Time::fromNanoseconds(static_cast<std::int64_t>(std::round(value * nanoseconds)));
        if (at > end) break;
        ticks.push_back({at, QLocale().toString(value, 'f', decimals) + QLatin1Char(' ') + unitName(unit)});
    }
    return ticks;
}

TimeScale timelineScale(Time begin, Time end, int width) {
    return {begin, std::max(end, begin + Time::fromNanoseconds(1)), static_cast<double>(kTimelineGutter),
            std::max<double>(kTimelineGutter + 10, width - kTimelineMargin)};
}

void paintTimeAxis(QPainter& painter, const TimeScale& scale, const QRect& area) {
    const ThemeColors& colors = Theme::instance().colors();
    painter.fillRect(area, colors.panel);
    painter.setPen(colors.grid);
    painter.drawLine(QPointF(scale.left, area.top() + 0.5), QPointF(scale.right, area.top() + 0.5));
    const QFontMetrics metrics(painter.font());
    const int most = std::max(2, static_cast<int>((scale.right - scale.left) / 90));
    for (const TimeTick& tick : timeTicks(scale.begin, scale.end, most)) {
        const double x = scale.x(tick.at);
        const double width = metrics.horizontalAdvance(tick.label);
        painter.setPen(colors.grid);
        painter.drawLine(QPointF(x, area.top()), QPointF(x, area.top() + 4));
        painter.setPen(colors.mutedText);
        const double left = std::clamp(x - width / 2, 2.0, std::max(2.0, area.right() - width - 2));
        painter.drawText(QPointF(left, area.top() + 5 + metrics.ascent()), tick.label);
    }
}

}  // namespace loom
