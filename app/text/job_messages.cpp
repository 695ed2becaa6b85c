#include "app/text/job_messages.h"

#include <cmath>

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

#include "app/text/text.h"

namespace loom {

namespace {
struct JobPhrases {
    Q_DECLARE_TR_FUNCTIONS(JobWords)
};
}  // namespace

QDate dateOf(WallTime time) { return QDate(1970, 1, 1).addDays(static_cast<qint64>(std::floor(time.seconds / kSecondsInDay))); }

QString dayText(WallTime time) {
    //: A format of QDate: the day of the month, then the month.
    return QLocale().toString(dateOf(time), time.dated ? JobPhrases::tr("d MMM") : QStringLiteral("ddd"));
}

QString clockText(Time time, const std::optional<WallTime>& begins) {
    constexpr double kLongestInSeconds = 600;
    if (time.isNever() || (!begins && time.seconds() < kLongestInSeconds)) return momentText(time);
    const qint64 seconds = std::llround(time.seconds()), days = seconds / 86'400;
    if (!begins) {
        const QString hours = QString::asprintf("%lld:%02lld:%02lld", seconds / 3600 % 24, seconds / 60 % 60, seconds % 60);
        return days == 0 ? hours : JobPhrases::tr("%1 d %2").arg(days).arg(hours);
    }
    const WallTime then = begins->plus(static_cast<double>(seconds));
    const QString text = dayText(then) + u' ' + toQString(formatTimeOfDay(then.secondsOfDay()));
    return then.dated || days < 7 ? text : JobPhrases::tr("%1 in week %2").arg(text).arg(days / 7 + 1);
}

std::optional<Time> momentOfClockText(const QString& text, WallTime begins, Time near, Time end) {
    static const QRegularExpression timeOfDay(R"(\d+:\d\d(:\d\d)?)");
    const auto dayOf = [](QString moment) { return moment.remove(timeOfDay).simplified().toCaseFolded(); };
    const Result<double> ofDay = parseTimeOfDay(timeOfDay.match(text).captured().toStdString());
    if (!ofDay) return std::nullopt;
    const QString day = dayOf(text);
    const double first = std::fmod(*ofDay - begins.secondsOfDay() + kSecondsInDay, kSecondsInDay);
    const auto distance = [near](Time moment) { return std::abs(moment.seconds() - near.seconds()); };
    std::optional<Time> nearest;
    for (int days = 0; first + days * kSecondsInDay <= std::ceil(end.seconds()); ++days) {
        const Time moment = Time::fromSeconds(first + days * kSecondsInDay);
        if (nearest && distance(moment) >= distance(*nearest)) break;
        if (day.isEmpty() || day == dayOf(clockText(moment, begins))) nearest = moment;
    }
    return nearest;
}

}  // namespace loom
