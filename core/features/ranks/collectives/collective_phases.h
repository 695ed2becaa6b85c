// Every algorithm as a few patterns, one after the other. Internal to this folder.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/ranks/collectives/collective.h"
#include "core/features/ranks/collectives/collective_pattern.h"
#include "core/features/ranks/collectives/collective_team.h"

namespace loom {

struct CollectivePhase {
    CollectivePattern pattern;
    CollectiveTeams teams;
    bool reversed = false;  // the last step first, and every message the other way
    bool reduces = false;

    [[nodiscard]] std::uint32_t steps() const { return pattern.steps(teams.maxPlaces()); }
};

struct CollectivePhases {
    std::vector<CollectivePhase> phases;
    std::uint32_t blocks = 1;
};

CollectivePhases collectivePhases(const Collective& collective, const CollectiveGroup& group, ScheduleForm form);

// A hierarchical all-gather or reduce-scatter is one ring where the blocks of a lane are not evenly spaced.
[[nodiscard]] inline bool hasTwoLevels(const Collective& collective, const CollectiveGroup& group) {
    const bool byRank = collective.kind == CollectiveKind::allGather || collective.kind == CollectiveKind::reduceScatter;
    return collective.algorithm == CollectiveAlgorithm::hierarchical && (!byRank || group.isRegular());
}

inline constexpr std::uint32_t kKnomialRadix = 4;  // Open MPI's coll_tuned_bcast_algorithm_knomial_radix

}  // namespace loom
