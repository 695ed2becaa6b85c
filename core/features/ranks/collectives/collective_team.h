// Which ranks play the places of a pattern, and which blocks its pieces are. Internal to this folder.
#pragma once

#include <bit>
#include <cstdint>
#include <optional>

#include "core/features/ranks/collectives/collective_group.h"
#include "core/features/ranks/collectives/collective_schedule.h"

namespace loom {

enum class TeamShape : std::uint8_t {
    all,        // in order from the root
    survivors,  // the ranks left after PatternShape::pairs; their number is a power of two
    mirrored,   // like `all`, with the bits of the places reversed, so that near and far are swapped
    domains,    // a team in each domain, in order from the root if that is among them
    leaders,    // the first place of each domain's team
    lanes,      // a team for each place that all domains have
};

struct TeamPosition {
    std::uint32_t team = 0, place = 0, places = 1;
};

// The group must outlive this object.
class CollectiveTeams {
public:
    // `byRank`: block r is rank r's; else the buffer is cut to suit the teams. Domains and lanes by rank need a regular group.
    CollectiveTeams(const CollectiveGroup& group, TeamShape shape, std::uint32_t root, bool byRank);

    [[nodiscard]] std::uint32_t count() const;
    [[nodiscard]] std::uint32_t maxPlaces() const;
    // Returns nothing if the rank is in no team.
    [[nodiscard]] std::optional<TeamPosition> positionOf(std::uint32_t rank) const;
    [[nodiscard]] std::uint32_t rankAt(std::uint32_t team, std::uint32_t place) const;
    // For domains and lanes, pass only one piece at a time.
    [[nodiscard]] BlockSet blocksOf(std::uint32_t team, BlockSet pieces) const;

private:
    [[nodiscard]] std::uint32_t fromRoot(std::uint32_t distance) const { return (root_ + distance) % group_->size(); }
    [[nodiscard]] std::uint32_t mirror(std::uint32_t place) const;
    [[nodiscard]] std::uint32_t leaderPlace(std::uint32_t domain) const;

    const CollectiveGroup* group_;
    TeamShape shape_;
    std::uint32_t root_;
    bool byRank_;
    std::uint32_t pairs_;
};

// The first of the ranks that a survivor stands for: itself and, in the first `pairs` places, the rank before it.
[[nodiscard]] constexpr std::uint32_t firstFoldedInto(std::uint32_t place, std::uint32_t pairs) {
    return place + (place < pairs ? place : pairs);
}

}  // namespace loom
