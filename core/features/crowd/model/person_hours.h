// When a person is there: shifts of the week, or visits that arrive at random.
#pragma once

#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/base/rng.h"
#include "core/base/time.h"
#include "core/base/wall_time.h"

namespace loom {

struct WeeklyShift {
    double from = 0, to = 0;  // s since Monday 00:00; the last one may end in the next week
    friend bool operator==(const WeeklyShift&, const WeeklyShift&) = default;
};

struct PersonHours {
    std::vector<WeeklyShift> shifts = {};  // ascending and disjoint; empty means always available
    // A Poisson process whose rate follows the day as 1 + swing cos(2 pi (t - peak) / day). No visit begins during another.
    double visits = 0;  // visits per day; 0 means present throughout the shifts
    double swing = 0;
    double peak = 0;       // time of day, in s
    double stay = 0;       // s, median of a visit, which is lognormal and ends with the shift
    double staySigma = 0;  // standard deviation of the logarithm of a visit's length

    [[nodiscard]] bool isAlways() const { return shifts.empty() && visits == 0; }
    // The share of a week that the person is there; with visits, without regard to the swing and the ends of shifts.
    [[nodiscard]] double share() const;
};

// "9:00-17:00", "22-6" or "8:00-12:00;13:00-17:00" on "Mon-Fri" or "Sat;Sun". An empty text means all. A shift across midnight
// belongs to the day on which it begins.
Result<std::vector<WeeklyShift>> parseShifts(std::string_view hours, std::string_view days);

struct PersonStay {
    Time from, to = Time::never();
    friend bool operator==(const PersonStay&, const PersonStay&) = default;
};

// The stays of one person in a run. They are the same whenever and however often they are asked for. `hours` must outlive this
// object.
class Attendance {
public:
    // `key` is Person::key; `begins` is what the clock shows at time 0.
    Attendance(const PersonHours& hours, std::uint64_t key, std::uint64_t seed, WallTime begins);

    // The first stay that ends after `now`: the person is there if `from <= now`. `now` may not fall from call to call.
    // Both ends are never() if there is none.
    PersonStay stayAt(Time now);

private:
    struct Span {
        double from = 0, to = 0;  // s of the run
    };
    [[nodiscard]] Span shiftAt(double seconds) const;
    Span visitAfter(double seconds);

    const PersonHours* hours_;
    RandomStream random_;
    double weekAtZero_;  // s since Monday 00:00
    Span last_;
};

}  // namespace loom
