// The values that a plan tries where only the ends of a range are given.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/base/units.h"
#include "sim/features/planning/subject/subject.h"

namespace loom {

inline constexpr std::size_t kMaxPlanColumns = 17;

// The next time that people would name: 25 s, 4 min, 3 days.
double roundedUpTime(double seconds);

struct ValueRange {
    double from = 0, to = 0;
    Dimension dimension = Dimension::number;
    double step = 0;  // values are multiples of it; 0: any
};
// Ascending. Every step where there are at most `most`; else both ends and round values between.
std::vector<std::string> valuesOver(const ValueRange& range, std::size_t most);

// Up to twice today's number of nodes from half of it, or from itself where jobs wait; no fewer than the widest job needs.
ValueRange usualSizes(const PlanSubject& subject, double cores);
// The cluster sizes to try. For arriving jobs these include today's size and ten nodes more, if in range. A long log
// gets four at most.
std::vector<std::string> sizesOver(double from, double to, std::size_t most, const PlanSubject& subject);
// The number of nodes within which a search need not tell sizes near this one apart. It is 0 unless the log is long.
double sizeResolutionAt(double size, const PlanSubject& subject);
// Ten nodes more than today, in whole racks.
double tenNodesMore(const PlanSubject& subject);
// The values as numbers, if all are quantities of one dimension; else empty.
std::vector<double> numbersOfAxis(const Axis& axis);

}  // namespace loom
