// After Thakur, Rabenseifner and Gropp, "Optimization of Collective Communication Operations in MPICH", IJHPCA 19(1), 2005.
#include "core/features/ranks/collectives/collective_phases.h"

#include <algorithm>
#include <bit>

#include "core/base/ranges.h"
#include "core/features/ranks/collectives/collective_names.h"

namespace loom {

namespace {

using PhaseList = std::vector<CollectivePhase>;

PhaseList operator+(PhaseList first, const PhaseList& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

// Run backwards, a phase that spreads data collects it, and the other way round.
PhaseList runBackwards(PhaseList phases, bool reducing) {
    std::reverse(phases.begin(), phases.end());
    for (CollectivePhase& phase : phases) {
        phase.reversed = !phase.reversed;
        phase.pattern.backwards = phase.reversed;
        phase.reduces = reducing && phase.reversed;
    }
    return phases;
}
PhaseList asGather(PhaseList phases) { return runBackwards(std::move(phases), false); }
PhaseList asReduction(PhaseList phases) { return runBackwards(std::move(phases), true); }

PhaseList withReduction(PhaseList phases) {
    for (CollectivePhase& phase : phases) phase.reduces = true;
    return phases;
}

class PhaseComposer {
public:
    PhaseComposer(const Collective& collective, const CollectiveGroup& group, ScheduleForm form)
        : collective_(collective), group_(group), folded_(form == ScheduleForm::folded) {
        if (hasRoot(collective.kind)) root_ = collective.root;
    }

    CollectivePhases compose() {
        PhaseList phases = ofKind();
        ranges::erase_if(phases, [](const CollectivePhase& phase) { return phase.steps() == 0; });
        return {std::move(phases), blocks_};
    }

private:
    using Algorithm = CollectiveAlgorithm;

    PhaseList ofKind() {
        const Algorithm algorithm = collective_.algorithm;
        switch (collective_.kind) {
            case CollectiveKind::barrier:
                return barrier();
            case CollectiveKind::broadcast:
                return broadcast(algorithm);
            case CollectiveKind::reduce:
                return reduce();
            case CollectiveKind::allReduce:
                return allReduce();
            case CollectiveKind::reduceScatter:
                return asReduction(allGather(algorithm));
            case CollectiveKind::gather:
                return asGather(scatter(algorithm));
            case CollectiveKind::scatter:
                return scatter(algorithm);
            case CollectiveKind::allGather:
                return allGather(algorithm);
            case CollectiveKind::allToAll:
                return byRank(exchangeShape(algorithm), PatternLoad::personal);
            case CollectiveKind::scan:
                break;
        }
        return withReduction(algorithm == Algorithm::chain ? pipeline(1) : whole(PatternShape::ladder));
    }

    PhaseList barrier() {
        if (collective_.algorithm == Algorithm::dissemination) return whole(PatternShape::bruck);
        if (collective_.algorithm != Algorithm::hierarchical) return allReduce();
        const PhaseList inside = whole(PatternShape::nearTree, TeamShape::domains);
        return asReduction(inside) + whole(PatternShape::bruck, TeamShape::leaders) + inside;
    }

    PhaseList broadcast(Algorithm algorithm) {
        switch (algorithm) {
            case Algorithm::binomialFar:
                return whole(PatternShape::farTree);
            case Algorithm::knomial:
                return one({.shape = PatternShape::farTree, .radix = kKnomialRadix}, TeamShape::all, false);
            case Algorithm::flat:
                return whole(PatternShape::fan);
            case Algorithm::sequential:
                return whole(PatternShape::turns);
            case Algorithm::chain:
                return pipeline(1);
            case Algorithm::binary:
                return pipeline(2);
            case Algorithm::scatterRing:
            case Algorithm::scatterDoubling: {
                const PhaseList first = scatter(Algorithm::binomial);
                return first + allGather(algorithm == Algorithm::scatterRing ? Algorithm::ring : Algorithm::doubling);
            }
            case Algorithm::hierarchical:
                return whole(PatternShape::nearTree, TeamShape::leaders) + whole(PatternShape::nearTree, TeamShape::domains);
            default:
                return whole(PatternShape::nearTree);
        }
    }

    PhaseList reduce() {
        if (!isRabenseifner()) return asReduction(broadcast(collective_.algorithm));
        // The root must be among the ranks that remain.
        if (!std::has_single_bit(group_.size())) root_ = (root_ + group_.size() - 1) % group_.size();
        return asReduction(amongSurvivors(PatternShape::butterfly) + unfold()) + asGather(amongSurvivors(PatternShape::farTree));
    }

    PhaseList allReduce() {
        const Algorithm algorithm = collective_.algorithm;
        if (needsSwitches(algorithm)) return whole(PatternShape::switches);
        if (algorithm == Algorithm::doubling)
            return asReduction(unfold()) + withReduction(whole(PatternShape::butterfly, TeamShape::survivors)) + unfold();
        const PhaseList spreading = isRabenseifner()                       ? amongSurvivors(PatternShape::butterfly) + unfold()
                                    : algorithm == Algorithm::ring         ? allGather(Algorithm::ring)
                                    : algorithm == Algorithm::hierarchical ? twoRings(false)
                                                                           : broadcast(algorithm);
        return asReduction(spreading) + spreading;
    }

    PhaseList scatter(Algorithm algorithm) {
        return byRank(algorithm == Algorithm::flat         ? PatternShape::fan
                      : algorithm == Algorithm::sequential ? PatternShape::turns
                                                           : PatternShape::farTree);
    }

    PhaseList allGather(Algorithm algorithm) {
        if (hasTwoLevels(collective_, group_)) return twoRings(true);
        if (algorithm == Algorithm::binomial) return asGather(scatter(Algorithm::binomial)) + whole(PatternShape::nearTree);
        if (algorithm != Algorithm::doubling && algorithm != Algorithm::halving) return byRank(exchangeShape(algorithm));
        const PhaseList fold = asGather(byRank(PatternShape::pairs));
        return fold + one({.shape = PatternShape::butterfly, .load = PatternLoad::pieces}, TeamShape::survivors, true) + unfold();
    }

    // An all-gather between the domains in each lane, then one in each domain.
    PhaseList twoRings(bool blocksByRank) {
        blocks_ = group_.narrowest() * group_.domains();
        const CollectivePattern pattern{.shape = PatternShape::ring, .load = PatternLoad::pieces};
        return one(pattern, TeamShape::lanes, blocksByRank) + one(pattern, TeamShape::domains, blocksByRank);
    }

    PhaseList amongSurvivors(PatternShape shape) {
        blocks_ = std::bit_floor(group_.size());
        const TeamShape teams = collective_.algorithm == Algorithm::rabenseifnerNear ? TeamShape::mirrored : TeamShape::survivors;
        return one({.shape = shape, .load = PatternLoad::pieces}, teams, false);
    }

    PhaseList pipeline(std::uint32_t radix) {
        blocks_ = std::max(collective_.segments, 1U);
        return one({.shape = PatternShape::pipeline, .radix = radix, .segments = blocks_}, TeamShape::all, false);
    }

    PhaseList byRank(PatternShape shape, PatternLoad load = PatternLoad::pieces) {
        blocks_ = group_.size();
        return one({.shape = shape, .load = load}, TeamShape::all, true);
    }

    [[nodiscard]] PhaseList unfold() const { return whole(PatternShape::pairs); }
    [[nodiscard]] PhaseList whole(PatternShape shape, TeamShape teams = TeamShape::all) const {
        return one({.shape = shape}, teams, false);
    }
    [[nodiscard]] PhaseList one(CollectivePattern pattern, TeamShape teams, bool blocksByRank) const {
        pattern.folded = folded_;
        return {CollectivePhase{pattern, CollectiveTeams(group_, teams, root_, blocksByRank)}};
    }

    [[nodiscard]] bool isRabenseifner() const {
        return collective_.algorithm == Algorithm::rabenseifner || collective_.algorithm == Algorithm::rabenseifnerNear;
    }
    static PatternShape exchangeShape(Algorithm algorithm) {
        if (algorithm == Algorithm::pairwise) return PatternShape::shifts;
        if (algorithm == Algorithm::flat) return PatternShape::burst;
        return algorithm == Algorithm::bruck ? PatternShape::bruck : PatternShape::ring;
    }

    const Collective& collective_;
    const CollectiveGroup& group_;
    bool folded_;
    std::uint32_t root_ = 0, blocks_ = 1;
};

}  // namespace

CollectivePhases collectivePhases(const Collective& collective, const CollectiveGroup& group, ScheduleForm form) {
    return PhaseComposer(collective, group, form).compose();
}

}  // namespace loom
