#include "core/features/ranks/collectives/collective_team.h"

namespace loom {

CollectiveTeams::CollectiveTeams(const CollectiveGroup& group, TeamShape shape, std::uint32_t root, bool byRank)
    : group_(&group), shape_(shape), root_(root), byRank_(byRank), pairs_(group.size() - std::bit_floor(group.size())) {}

std::uint32_t CollectiveTeams::count() const {
    if (shape_ == TeamShape::domains) return group_->domains();
    return shape_ == TeamShape::lanes ? group_->narrowest() : 1;
}

std::uint32_t CollectiveTeams::maxPlaces() const {
    switch (shape_) {
        case TeamShape::all:
            return group_->size();
        case TeamShape::survivors:
        case TeamShape::mirrored:
            return group_->size() - pairs_;
        case TeamShape::domains:
            return group_->widest();
        case TeamShape::leaders:
        case TeamShape::lanes:
            break;
    }
    return group_->domains();
}

std::uint32_t CollectiveTeams::mirror(std::uint32_t place) const {
    if (shape_ != TeamShape::mirrored) return place;
    std::uint32_t mirrored = 0;
    for (std::uint32_t bit = 1; bit < maxPlaces(); bit *= 2) mirrored = 2 * mirrored + ((place & bit) != 0 ? 1 : 0);
    return mirrored;
}

std::uint32_t CollectiveTeams::leaderPlace(std::uint32_t domain) const {
    return domain == group_->domainOf(root_) ? group_->placeOf(root_) : 0;
}

std::optional<TeamPosition> CollectiveTeams::positionOf(std::uint32_t rank) const {
    const CollectiveGroup& group = *group_;
    const std::uint32_t distance = (rank + group.size() - root_) % group.size();
    const std::uint32_t domain = group.domainOf(rank), place = group.placeOf(rank);
    switch (shape_) {
        case TeamShape::all:
            return TeamPosition{0, distance, group.size()};
        case TeamShape::survivors:
        case TeamShape::mirrored:
            if (distance < 2 * pairs_ && distance % 2 == 0) return std::nullopt;
            return TeamPosition{0, mirror(distance < 2 * pairs_ ? distance / 2 : distance - pairs_), maxPlaces()};
        case TeamShape::domains: {
            const auto places = static_cast<std::uint32_t>(group.ranksOf(domain).size());
            return TeamPosition{domain, (place + places - leaderPlace(domain)) % places, places};
        }
        case TeamShape::leaders:
            if (place != leaderPlace(domain)) return std::nullopt;
            return TeamPosition{0, (domain + group.domains() - group.domainOf(root_)) % group.domains(), group.domains()};
        case TeamShape::lanes:
            break;
    }
    if (place >= group.narrowest()) return std::nullopt;
    return TeamPosition{place, domain, group.domains()};
}

std::uint32_t CollectiveTeams::rankAt(std::uint32_t team, std::uint32_t place) const {
    const auto inDomain = [this](std::uint32_t domain, std::uint32_t distance) {
        const std::span<const std::uint32_t> ranks = group_->ranksOf(domain);
        return ranks[(leaderPlace(domain) + distance) % ranks.size()];
    };
    switch (shape_) {
        case TeamShape::all:
            return fromRoot(place);
        case TeamShape::survivors:
        case TeamShape::mirrored:
            return fromRoot(firstFoldedInto(mirror(place) + 1, pairs_) - 1);
        case TeamShape::domains:
            return inDomain(team, place);
        case TeamShape::leaders:
            return inDomain((group_->domainOf(root_) + place) % group_->domains(), 0);
        case TeamShape::lanes:
            break;
    }
    return group_->ranksOf(place)[team];
}

BlockSet CollectiveTeams::blocksOf(std::uint32_t team, BlockSet pieces) const {
    const std::uint32_t domains = group_->domains();
    switch (shape_) {
        case TeamShape::all:
            return {fromRoot(pieces.first), pieces.count, pieces.run, pieces.stride};
        case TeamShape::survivors: {
            if (!byRank_) return pieces;
            const std::uint32_t first = firstFoldedInto(pieces.first, pairs_);
            return {fromRoot(first), firstFoldedInto(pieces.first + pieces.count, pairs_) - first};
        }
        case TeamShape::domains:  // a piece is what the lane of that place holds
            if (pieces.first >= group_->narrowest()) return {};
            if (!byRank_) return {pieces.first * domains, domains};
            return {group_->ranksOf(0)[pieces.first], domains, 1, domains > 1 ? group_->ranksOf(1)[0] : 1};
        case TeamShape::lanes:
            return {byRank_ ? rankAt(team, pieces.first) : team * domains + pieces.first, 1};
        case TeamShape::mirrored:
        case TeamShape::leaders:
            break;
    }
    return pieces;
}

}  // namespace loom
