#include "app/text/run_messages.h"

#include <algorithm>
#include <cmath>

#include "app/text/text.h"

namespace loom {

QString briefSeconds(double seconds, double other) {
    const bool areEqual = std::abs(other - seconds) < 0.5e-9;  // simulated time counts whole nanoseconds
    if (other < 0 || areEqual || secondsText(seconds) != secondsText(other))
        return secondsTextBeside(seconds, std::max(seconds, other));
    if (QString longer = quantityText(seconds, Dimension::time); longer != quantityText(other, Dimension::time)) return longer;
    int digits = 5;
    while (digits < 17 && formatNumber(seconds, digits) == formatNumber(other, digits)) ++digits;
    return toQString(formatNumber(seconds, digits) + " s");
}

QString joinedSentences(const QStringList& sentences) {
    QString text;
    for (const QString& sentence : sentences) {
        if (sentence.isEmpty()) continue;
        if (!text.isEmpty() && !text.endsWith(QStringLiteral("。"))) text += QLatin1Char(' ');
        text += sentence;
    }
    return text;
}

}  // namespace loom
