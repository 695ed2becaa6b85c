// The share of informed members over time, as recorded and by formula.
#pragma once

#include <vector>

#include "core/features/programs/protocols/history.h"
#include "core/model/process/program.h"

namespace loom::gossip {

struct Spread {
    struct Point {
        Time at;
        double share = 0;
    };
    std::uint32_t members = 0;     // 0 if no program spreads news
    std::vector<Time> informed{};  // when each member first knew the news, ascending
    // The mean-field recurrence of Demers et al. (PODC 1987), in the middle of each round. Empty for a rumour that stops.
    std::vector<Point> expected{};

    [[nodiscard]] std::size_t informedAt(Time time) const;
};

// The spread in the first gossip program, as far as the history has been read.
Spread spreadOf(const Population& population, const ProcessHistory& history);

}  // namespace loom::gossip
