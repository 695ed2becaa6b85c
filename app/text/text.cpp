#include "app/text/text.h"

#include <cmath>

#include <QCoreApplication>
#include <QLocale>

#include "app/text/marks.h"
#include "app/text/run_messages.h"
#include "core/base/units.h"

namespace loom {

namespace {

QString withWindowUnit(const std::string& quantity) {
    QString text = toQString(quantity);
    if (text.endsWith(" d")) return QCoreApplication::translate("Units", "%1 days").arg(text.chopped(2));
    return text.replace(" us", " µs");
}

}  // namespace

Language windowLanguage() { return QLocale().language() == QLocale::Chinese ? Language::chinese : Language::english; }

Locale windowLocale() { return {.language = windowLanguage(), .showsHints = false}; }

QString messageText(const Message& message) { return toQString(message.render(windowLocale())); }

QStringList messageTexts(const Messages& messages) {
    QStringList texts;
    for (const Message& message : messages) texts << messageText(message);
    return texts;
}

QString errorText(const Error& error) { return messageText(error.message()); }

Error failureOf(const QString& sentence) { return failure(Message::verbatim(sentence.toStdString())); }

QString registryText(std::string_view english) { return messageText(Message::ofRegistry(english)); }

QString nameOf(const ScenarioFile& file) { return toQString(wordsIn(file, QLocale().name().toStdString()).name); }

QString momentText(Time time) { return time.isNever() ? QStringLiteral("–") : briefSeconds(time.seconds()); }

QString secondsText(double seconds) { return secondsTextBeside(seconds, seconds); }

QString secondsTextBeside(double seconds, double reference) {
    return std::isfinite(seconds) ? withWindowUnit(formatDuration(seconds, 3, reference)) : QStringLiteral("–");
}

QString quantityText(double value, Dimension dimension) {
    if (!std::isfinite(value)) return QStringLiteral("–");
    QString text = withWindowUnit(formatQuantity(value, dimension));
    if (dimension == Dimension::bandwidth) return text.replace("bps", "bit/s");
    return dimension == Dimension::speed ? text + "lop/s" : text;  // after "Gf"
}

QString changeText(double value, double reference) {
    if (!std::isfinite(value) || !std::isfinite(reference) || reference <= 0) return QStringLiteral("–");
    const double percent = (value / reference - 1) * 100;
    const QString sign = percent < -0.05 ? QStringLiteral("−") : percent > 0.05 ? QStringLiteral("+") : QStringLiteral("±");
    return sign + percentText(std::abs(percent));
}

QString countText(qulonglong count) { return QLocale().toString(count); }

}  // namespace loom
