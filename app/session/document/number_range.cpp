#include "app/session/document/number_range.h"

#include <cmath>

#include <QCoreApplication>
#include <QRegularExpression>

#include "app/text/text.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"

namespace loom {

namespace {

struct FieldPhrases {
    Q_DECLARE_TR_FUNCTIONS(FieldWords)
};

QString expectedInField(Dimension dimension) {
    switch (dimension) {
        case Dimension::time:
            return FieldPhrases::tr("Write a time, such as 20 ms, 30 min or 3 days.");
        case Dimension::bytes:
        case Dimension::memory:
            return FieldPhrases::tr("Write a size, such as 64 MB or 2 GiB.");
        case Dimension::bandwidth:
            return FieldPhrases::tr("Write a bandwidth, such as 10 Gbit/s or 125 MB/s.");
        case Dimension::speed:
            return FieldPhrases::tr("Write a speed, such as 2 Gflop/s.");
        case Dimension::work:
            return FieldPhrases::tr("Write an amount of work, such as 5 Gflop.");
        case Dimension::number:
            break;
    }
    return FieldPhrases::tr("Write a number, such as 4 or 1.5.");
}

// A field that shows 0 or a word has no telling unit, and nobody means single bytes or flops there.
QString unitOfBareNumber(Dimension dimension, const QString& shown) {
    static const QRegularExpression withUnit("^[0-9.]+ ?([^0-9.]+)$");
    QString unit = withUnit.match(shown).captured(1);
    if (shown.isEmpty() || (!unit.isEmpty() && !shown.startsWith("0 "))) return unit;
    return dimension == Dimension::bytes    ? "MB"
           : dimension == Dimension::memory ? "GB"
           : dimension == Dimension::work   ? "Gflop"
                                            : unit;
}

}  // namespace

double twoDigits(double value) { return QString::number(value, 'e', 1).toDouble(); }

QString fieldText(double value, const NumberRange& range) {
    if (range.percent) return FieldPhrases::tr("%1 %").arg(toQString(formatNumber(value * 100)));
    if (range.dimension == Dimension::number) return toQString(formatNumber(value));
    if (range.dimension == Dimension::time && value > 60 && value < 1e12) {
        constexpr double kYear = 365.25 * 86400;
        if (std::fmod(value, kYear) == 0) return FieldPhrases::tr("%n year(s)", nullptr, static_cast<int>(value / kYear));
        if (std::fmod(value, 86400) == 0) return FieldPhrases::tr("%n day(s)", nullptr, static_cast<int>(value / 86400));
        if (value > 2 * kYear) return toQString(formatNumber(value / kYear, 4)) + " y";
        if (value < 2 * 86400 || statedUnitFor(value).seconds < 86400) return toQString(formatStatedDuration(value));
    }
    return quantityText(value, range.dimension);
}

Result<double> readField(const QString& typed, const NumberRange& range, const QString& shown) {
    static const QRegularExpression bare("^[0-9.]+$");
    const auto refuse = [](const QString& sentence) { return failureOf(sentence); };
    QString text = toQString(plainTyped(typed.toStdString())).trimmed();
    if (range.dimension == Dimension::time && text.startsWith("every ")) text.remove(0, 6);  // "a node fails every 3 days"
    const bool negative = text.startsWith('-');
    if (negative) text.remove(0, 1);
    // "1,500" is ambiguous and is rejected. "5:30" means minutes and seconds only if the field shows seconds.
    static const QRegularExpression decimalComma(R"(^(\d+),(\d{1,2}|\d{4,})(?![\d,.]))"), clock(R"(^(\d+):([0-5]\d)$)");
    text.replace(decimalComma, R"(\1.\2)");
    if (range.dimension == Dimension::time && !shown.isEmpty())
        text.replace(clock, shown.endsWith(" s") ? R"(\1min\2s)" : R"(\1h\2min)");
    if (bare.match(text).hasMatch()) text += unitOfBareNumber(range.dimension, shown);
    const Result<double> size = parseQuantity(text.toStdString(), range.dimension);
    if (!size && range.percent) return refuse(FieldPhrases::tr("Write a percentage, such as 95 %."));
    if (!size) return refuse(expectedInField(range.dimension));
    const double value = negative && *size > 0 ? -*size : *size;
    if (range.whole && value != std::floor(value)) return refuse(FieldPhrases::tr("Write a whole number."));
    if (value <= 0 && range.low > 0 && range.low < 1) return refuse(FieldPhrases::tr("It must be more than 0."));
    if (value < range.low) return refuse(FieldPhrases::tr("It must be at least %1.").arg(fieldText(range.low, range)));
    if (value > range.high) return refuse(FieldPhrases::tr("It must be at most %1.").arg(fieldText(range.high, range)));
    return value;
}

}  // namespace loom
