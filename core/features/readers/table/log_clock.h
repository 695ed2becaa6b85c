// Points in time as logs and spreadsheets write them.
#pragma once

#include <optional>
#include <string_view>

#include "core/base/message.h"
#include "core/base/result.h"
#include "core/base/wall_time.h"

namespace loom {

// A note for files whose time zone may differ from the cluster's.
inline constexpr Text kTimesAreUniversal("times of day are those of UTC, unless the scenario says when it 'begins'");

// Turns the moments of one file into seconds after the midnight before the first it reads: small numbers keep their fractions.
class LogClock {
public:
    // Whether the text has the form of a date, right or wrong.
    static bool looksLikeDate(std::string_view text);

    // Call this for every date before reading any, because one of them may settle the order of day and month.
    void learn(std::string_view text);
    // Parses "2026-03-02T09:00:05.25+01:00", "2.3.2026 9:00", "3/2/26 9:00 PM", "02-Mar-2026", "Mon Mar  2 09:00:05 CET 2026",
    // "2026年3月2日". Offsets are turned into the first one read; names of zones are ignored.
    Result<double> date(std::string_view text);
    // A count of `unit` seconds; a unit of 0 is told from its size. Counts that are a date between 1989 and 2286 are Unix times.
    double count(double number, double unit);

    // The date at second 0, or nothing if only plain numbers were read.
    [[nodiscard]] std::optional<WallTime> zero() const;
    // Whether the times are UTC, which may not be the cluster's time zone.
    [[nodiscard]] bool isUniversal() const { return universal_; }
    // Whether both dates and small counts were read, which have no common beginning.
    [[nodiscard]] bool isMixed() const { return midnight_.has_value() && counted_; }

private:
    double since(double wholeSeconds);

    std::optional<double> midnight_;  // s since 1970
    std::optional<double> offset_;    // s east of Greenwich
    bool dayFirst_ = false, monthFirst_ = false, universal_ = false, counted_ = false;
};

}  // namespace loom
