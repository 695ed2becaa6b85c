#include "app/views/canvas/clock_ticks.h"

#include <algorithm>
#include <array>
#include <cmath>

#include <QCoreApplication>
#include <QLocale>

#include "app/text/job_messages.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr std::array<double, 19> kClockSteps{1,   2,    5,    10,   15,    30,    60,    120,   300,   600,
                                             900, 1800, 3600, 7200, 10800, 21600, 43200, 86400, 172800};  // s

std::vector<TimeTick> monthTicks(Time begin, Time end, double least, WallTime zero) {
    const double wanted = least / (30 * kSecondsInDay);
    int months = 12 * static_cast<int>(std::ceil(wanted / 12));
    for (const int step : {6, 3, 2, 1})
        if (step >= wanted) months = step;
    //: A format of QDate: the month, then the year.
    const QString format = QCoreApplication::translate("TimeUnit", "MMM yyyy");
    std::vector<TimeTick> ticks;
    for (QDate day(dateOf(zero.plus(begin.seconds())).year(), 1, 1); day.isValid(); day = day.addMonths(months)) {
        const double at = static_cast<double>(QDate(1970, 1, 1).daysTo(day)) * kSecondsInDay - zero.seconds;
        if (at > end.seconds()) break;
        if (at >= begin.seconds()) ticks.push_back({Time::fromSeconds(at), QLocale().toString(day, format)});
    }
    return ticks;
}

}  // namespace

std::vector<TimeTick> clockTicks(Time begin, Time end, int most, WallTime zero) {
    constexpr double kWeek = 7 * kSecondsInDay;
    const double span = (end - begin).seconds(), least = span / std::max(1, most);
    // Weekdays cannot tell weeks apart, and a clock shows no fractions of a second.
    if (span < 3 || (!zero.dated && least > kSecondsInDay)) return timeTicks(begin, end, most);
    if (least > 2 * kWeek) return monthTicks(begin, end, least, zero);
    const auto fitting = ranges::lower_bound(kClockSteps, least);
    const double step = fitting != kClockSteps.end() ? *fitting : std::ceil(least / kWeek) * kWeek;
    const double sinceMonday = zero.seconds - WallTime::kFirstMonday;
    const double first = std::ceil((sinceMonday + begin.seconds()) / step) * step - sinceMonday;
    std::vector<TimeTick> ticks;
    for (int i = 0; first + i * step <= end.seconds(); ++i) {
        const WallTime then = zero.plus(first + i * step);
        QString label = then.secondsOfDay() == 0 ? dayText(then) : toQString(formatTimeOfDay(then.secondsOfDay()));
        if (i == 0 && then.secondsOfDay() != 0) label.prepend(dayText(then) + u' ');
        ticks.push_back({Time::fromSeconds(first + i * step), label});
    }
    return ticks;
}

}  // namespace loom
