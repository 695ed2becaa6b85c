// Nodes by the time of day and the day of the week.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "core/features/scaling/autoscaler.h"
#include "core/features/scaling/fleet_view.h"

namespace loom {

struct WeeklyHours {
    double from = 0, length = 0;  // s since Monday 00:00; it may reach into the next week
    std::uint32_t nodes = 0;
};

// "Mon-Fri 08:00-18:00 12; Sat 22:00-02:00 4; 12:00-13:00 20": days, which may be left out, times, and nodes.
Result<std::vector<WeeklyHours>> parseWeeklyHours(std::string_view text);

// Asks for the largest node count among the entries that apply now, and for the minimum if none does.
class TimetableRule final : public Autoscaler {
public:
    // Nodes are ordered `lead` before their hours begin.
    TimetableRule(std::vector<WeeklyHours> hours, WallTime begins, Time lead)
        : hours_(std::move(hours)), begins_(begins), lead_(lead) {}
    ScaleOrder decide(const FleetView& view) override;
    [[nodiscard]] std::uint32_t initial() const override;
    [[nodiscard]] bool followsLoad() const override { return false; }

private:
    // Returns the number of nodes wanted, and the time at which it may next change.
    [[nodiscard]] std::pair<std::uint32_t, Time> wantedAt(Time now) const;

    std::vector<WeeklyHours> hours_;
    WallTime begins_;
    Time lead_;
};

}  // namespace loom
