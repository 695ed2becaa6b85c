// What a number of a scenario may be, and its text in a field.
#pragma once

#include <QString>

#include "core/base/result.h"
#include "core/base/units.h"

namespace loom {

// Both ends are included, in the base unit of the dimension.
struct NumberRange {
    Dimension dimension = Dimension::number;
    double low = 0;
    double high = 1e30;
    bool whole = false;
    bool percent = false;  // 0.05 is shown as "5 %"
    friend bool operator==(const NumberRange&, const NumberRange&) = default;
};

inline constexpr NumberRange kAnyTime{Dimension::time, 0, 1e9};
inline constexpr NumberRange kPositiveTime{Dimension::time, 1e-9, 1e9};
inline constexpr NumberRange kChanceRange{Dimension::number, 0, 1, false, true};
inline constexpr NumberRange kCountRange{Dimension::number, 1, 1e6, true};
inline constexpr NumberRange kFactorRange{Dimension::number, 1, 1e6};

// Rounded to two significant digits, as a person would choose it.
double twoDigits(double value);

// As a person would type it: "3 days", "90 min", "10 Gbit/s", "1500".
QString fieldText(double value, const NumberRange& range);
// The inverse, for any unit of the dimension. A number without a unit takes that of `shown`, an earlier fieldText(). The cause of
// an error is a sentence in the window's language.
Result<double> readField(const QString& typed, const NumberRange& range, const QString& shown = {});

}  // namespace loom
