// Moments by the clock on the wall, in the window's language.
#pragma once

#include <optional>

#include <QDate>
#include <QString>

#include "core/base/time.h"
#include "core/base/wall_time.h"

namespace loom {

QDate dateOf(WallTime time);
// "2 Mar"; without a date "Fri".
QString dayText(WallTime time);
// "2 Mar 03:10" where it is known when the run begins; else "45 s", "3:10:05" or "12 d 3:10:05" since then.
QString clockText(Time time, const std::optional<WallTime>& begins);
// Reads what clockText writes, or a time of day alone: of the moments up to `end` that it names, the one nearest to `near`.
std::optional<Time> momentOfClockText(const QString& text, WallTime begins, Time near, Time end);

}  // namespace loom
