// If p is not a power of two, the time follows the schedule that is really run, although the formula's text says lg p.
#include "core/features/ranks/collectives/collective_formula.h"

#include <algorithm>
#include <bit>

#include "core/features/ranks/collectives/collective_names.h"
#include "core/features/ranks/collectives/collective_phases.h"
#include "core/model/laws/messages.h"

namespace loom {

namespace {

constexpr const char* kThakur = "Thakur, Rabenseifner, Gropp, IJHPCA 2005";
constexpr const char* kHockney = "Hockney, Parallel Computing 1994";
constexpr const char* kPipelines = "Pješivac-Grbović et al., Cluster Computing 2007";
constexpr const char* kBruck = "Bruck et al., IEEE TPDS 1997";
constexpr const char* kRings = "Patarasuk, Yuan, JPDC 2009";

struct ClosedForm {
    double seconds = 0;
    const char* text = "";
    const char* source = kThakur;
    bool tight = true;  // the formula is exact on a uniform network without contention; otherwise it is an upper bound there
};

class ClosedForms {
public:
    ClosedForms(const Collective& collective, const CollectiveGroup& group, const CollectiveCosts& costs)
        : collective_(collective),
          group_(group),
          costs_(costs),
          link_(priced(group.dearest())),
          p_(static_cast<int>(group.size())),
          survivors_(static_cast<int>(std::bit_floor(group.size()))),
          n_(collective.kind == CollectiveKind::barrier ? 0 : collective.bytes) {}

    [[nodiscard]] ClosedForm ofKind() const {
        switch (collective_.kind) {
            case CollectiveKind::barrier:
                return barrier();
            case CollectiveKind::broadcast:
                return broadcast();
            case CollectiveKind::reduce:
                return reduce();
            case CollectiveKind::allReduce:
                return allReduce();
            case CollectiveKind::reduceScatter:
                return reduceScatter();
            case CollectiveKind::gather:
            case CollectiveKind::scatter:
                return scatter();
            case CollectiveKind::allGather:
                return allGather();
            case CollectiveKind::allToAll:
                return allToAll();
            case CollectiveKind::scan:
                break;
        }
        if (is(Algorithm::chain)) return {chain(reducing(link_)), "(p−2+k)(α + n(β+γ)/k)", kPipelines};
        return {laws::allReduceDoubling(link_, p_, n_), "⌈lg p⌉(α + nβ + nγ)", "Hillis, Steele, CACM 1986"};
    }

private:
    using Algorithm = CollectiveAlgorithm;

    [[nodiscard]] ClosedForm barrier() const {
        switch (collective_.algorithm) {
            case Algorithm::doubling:
                return {allReduce().seconds, folds() ? "(⌊lg p⌋ + 2)α" : "lg p·α"};
            case Algorithm::binomial:
                return {allReduce().seconds, "2⌈lg p⌉α"};
            case Algorithm::flat:
                return {allReduce().seconds, "2α", kHockney};
            case Algorithm::hierarchical:
                return {2 * laws::barrierDissemination(inside(), widest()) + laws::barrierDissemination(between(), domains()),
                        "2⌈lg g⌉α₁ + ⌈lg k⌉α₂", kThakur, group_.isEven()};
            default:
                return {laws::barrierDissemination(link_, p_), "⌈lg p⌉α", "Hensgen, Finkel, Manber, IJPP 1988"};
        }
    }

    [[nodiscard]] ClosedForm broadcast() const {
        switch (collective_.algorithm) {
            case Algorithm::flat:
                return {fan(link_, n_), "α + (p−1)nβ", kHockney};
            case Algorithm::sequential:
                return {laws::broadcastFlat(link_, p_, n_), "(p−1)(α + nβ)", kHockney};
            case Algorithm::chain:
                return {chain(link_), "(p−2+k)(α + nβ/k)", kPipelines};
            case Algorithm::binary:
                return binaryTree(link_, "(⌊lg p⌋−1+k)(α + 2nβ/k)");
            case Algorithm::knomial:
                return {knomialTree(), "log₄ p·(α + 3nβ)", kHockney};
            case Algorithm::scatterRing:
                return {laws::broadcastScatterRing(link_, p_, n_), "(⌈lg p⌉ + p−1)α + 2(p−1)/p·nβ"};
            case Algorithm::scatterDoubling:
                return {laws::gatherBinomial(link_, p_, n_) + doublingAllGather(link_),
                        folds() ? "(⌈lg p⌉ + ⌊lg p⌋ + 2)α + about 3nβ" : "2 lg p·α + 2(p−1)/p·nβ"};
            case Algorithm::hierarchical:
                return twoTrees(inside(), between(), "⌈lg k⌉(α₂ + nβ₂) + ⌈lg g⌉(α₁ + nβ₁)");
            default:
                return {laws::broadcastBinomial(link_, p_, n_), "⌈lg p⌉(α + nβ)"};
        }
    }

    [[nodiscard]] ClosedForm reduce() const {
        const laws::LinkCost link = reducing(link_);
        switch (collective_.algorithm) {
            case Algorithm::flat:
                return {fan(link, n_), "α + (p−1)n(β+γ)", kHockney};
            case Algorithm::sequential:
                return {laws::broadcastFlat(link, p_, n_), "(p−1)(α + nβ + nγ)", kHockney};
            case Algorithm::chain:
                return {chain(link), "(p−2+k)(α + n(β+γ)/k)", kPipelines};
            case Algorithm::binary:
                return binaryTree(link, "(⌊lg p⌋−1+k)(α + 2n(β+γ)/k)");
            case Algorithm::rabenseifner:
            case Algorithm::rabenseifnerNear:
                if (!folds()) return rabenseifner();
                return {rabenseifner().seconds + message(link, n_),
                        "2 lg q·α + 2(q−1)/q·nβ + (q−1)/q·nγ + α + nβ + nγ, q = 2^⌊lg p⌋"};
            case Algorithm::hierarchical:
                return twoTrees(reducing(inside()), reducing(between()), "⌈lg g⌉(α₁ + nβ₁ + nγ) + ⌈lg k⌉(α₂ + nβ₂ + nγ)");
            default:
                return {laws::broadcastBinomial(link, p_, n_), "⌈lg p⌉(α + nβ + nγ)"};
        }
    }

    [[nodiscard]] ClosedForm allReduce() const {
        const double folding = 2 * message(link_, n_) + n_ * link_.gamma;
        const double inSwitch = n_ * link_.beta / costs_.switchEfficiency;
        switch (collective_.algorithm) {
            case Algorithm::doubling:
                if (!folds()) return {laws::allReduceDoubling(link_, p_, n_), "lg p·(α + nβ + nγ)"};
                return {laws::allReduceDoubling(link_, survivors_, n_) + folding, "⌊lg p⌋(α + nβ + nγ) + 2(α + nβ) + nγ"};
            case Algorithm::rabenseifner:
            case Algorithm::rabenseifnerNear:
                if (!folds()) return rabenseifner();
                return {rabenseifner().seconds + folding, "2 lg q·α + 2(q−1)/q·nβ + (q−1)/q·nγ + 2(α + nβ) + nγ, q = 2^⌊lg p⌋"};
            case Algorithm::binomial:
                return {laws::allReduceTree(link_, p_, n_), "⌈lg p⌉(2α + 2nβ + nγ)"};
            case Algorithm::flat:
                return {fan(reducing(link_), n_) + fan(link_, n_), "2α + (p−1)n(2β+γ)", kHockney};
            case Algorithm::hierarchical:
                return {twoRings(true) + twoRings(false), "2(g−1)(α₁ + nβ₁/g) + 2(k−1)(α₂ + nβ₂/(gk)) + (p−1)/p·nγ", kRings,
                        group_.isEven()};
            case Algorithm::inNetwork:
                return {2 * link_.alpha + (1 + 1.0 / p_) * inSwitch, "2α + (1 + 1/p)nβ/e", "NVLink SHARP"};
            case Algorithm::switchTree:
                return {2 * link_.alpha + inSwitch, "2α + nβ/e", "Graham et al., COMHPC 2016"};
            default:
                return {laws::allReduceRing(link_, p_, n_), "2(p−1)α + 2(p−1)/p·nβ + (p−1)/p·nγ", kRings};
        }
    }

    [[nodiscard]] ClosedForm reduceScatter() const {
        if (hasTwoLevels(collective_, group_))
            return {twoRings(true), "(g−1)(α₁ + nβ₁/g) + (k−1)(α₂ + nβ₂/(gk)) + (p−1)/p·nγ", kRings};
        switch (collective_.algorithm) {
            case Algorithm::halving:
                return {doublingAllGather(reducing(link_)) - (folds() ? n_ / p_ * link_.gamma : 0),
                        folds() ? "(⌊lg p⌋ + 2)α + about 2n(β+γ)" : "lg p·α + (p−1)/p·n(β+γ)"};
            case Algorithm::flat:
                return {fan(reducing(link_), n_ / p_), "α + (p−1)/p·n(β+γ)", kHockney};
            case Algorithm::binomial:
                return {laws::broadcastBinomial(reducing(link_), p_, n_) + laws::gatherBinomial(link_, p_, n_),
                        "⌈lg p⌉(2α + nβ + nγ) + (p−1)/p·nβ"};
            default:
                return {laws::reduceScatterRing(link_, p_, n_), "(p−1)α + (p−1)/p·n(β+γ)"};
        }
    }

    [[nodiscard]] ClosedForm scatter() const {
        if (is(Algorithm::flat)) return {fan(link_, n_ / p_), "α + (p−1)/p·nβ", kHockney};
        if (is(Algorithm::sequential)) return {laws::broadcastFlat(link_, p_, n_ / p_), "(p−1)α + (p−1)/p·nβ", kHockney};
        return {laws::gatherBinomial(link_, p_, n_), "⌈lg p⌉α + (p−1)/p·nβ"};
    }

    [[nodiscard]] ClosedForm allGather() const {
        if (hasTwoLevels(collective_, group_)) return {twoRings(false), "(k−1)(α₂ + nβ₂/(gk)) + (g−1)(α₁ + nβ₁/g)", kRings};
        switch (collective_.algorithm) {
            case Algorithm::doubling:
                return {doublingAllGather(link_), folds() ? "(⌊lg p⌋ + 2)α + about 2nβ" : "lg p·α + (p−1)/p·nβ"};
            case Algorithm::bruck:
                return {laws::gatherBinomial(link_, p_, n_), "⌈lg p⌉α + (p−1)/p·nβ", kBruck};
            case Algorithm::flat:
                return scatter();
            case Algorithm::binomial:
                return {laws::gatherBinomial(link_, p_, n_) + laws::broadcastBinomial(link_, p_, n_),
                        "⌈lg p⌉(2α + nβ) + (p−1)/p·nβ"};
            default:
                return {laws::allGatherRing(link_, p_, n_), "(p−1)α + (p−1)/p·nβ"};
        }
    }

    [[nodiscard]] ClosedForm allToAll() const {
        if (is(Algorithm::flat)) return scatter();
        if (is(Algorithm::pairwise)) return {laws::allToAllPairwise(link_, p_, n_), "(p−1)α + (p−1)/p·nβ"};
        double seconds = 0;
        for (std::uint32_t bit = 1; bit < group_.size(); bit *= 2)
            seconds += message(link_, n_ / p_ * distancesWithBit(group_.size(), bit));
        return {seconds, folds() ? "⌈lg p⌉α + about n/2·lg p·β" : "lg p·α + n/2·lg p·β", kBruck};
    }

    [[nodiscard]] ClosedForm rabenseifner() const {
        return {laws::allReduceRabenseifner(link_, survivors_, n_), "2 lg p·α + 2(p−1)/p·nβ + (p−1)/p·nγ"};
    }

    // The first remaining rank represents the most ranks, so it sets the pace of every step.
    [[nodiscard]] double doublingAllGather(const laws::LinkCost& link) const {
        const auto pairs = static_cast<std::uint32_t>(p_ - survivors_);
        double seconds = folds() ? message(link, n_ / p_) + message(link, n_) : 0;
        for (std::uint32_t distance = 1; distance < static_cast<std::uint32_t>(survivors_); distance *= 2)
            seconds += message(link, n_ / p_ * firstFoldedInto(distance, pairs));
        return seconds;
    }

    [[nodiscard]] double chain(const laws::LinkCost& link) const { return laws::broadcastChain(link, p_, n_, segments()); }

    // In a tree that is not full some ranks have one child.
    [[nodiscard]] ClosedForm binaryTree(const laws::LinkCost& link, const char* text) const {
        const double rounds = pipelineDepth(group_.size() - 1, 2) - 1 + segments();
        return {rounds * message(link, std::min(2, p_ - 1) * n_ / segments()), text, kPipelines,
                p_ == 2 || std::has_single_bit(group_.size() + 1)};
    }

    [[nodiscard]] double knomialTree() const {
        double seconds = 0;
        for (std::uint64_t distance = 1; distance < group_.size(); distance *= kKnomialRadix) {
            const std::uint64_t children = std::min<std::uint64_t>(kKnomialRadix - 1, (group_.size() - 1) / distance);
            seconds += message(link_, static_cast<double>(children) * n_);
        }
        return seconds;
    }

    [[nodiscard]] ClosedForm twoTrees(const laws::LinkCost& near, const laws::LinkCost& far, const char* text) const {
        return {laws::broadcastBinomial(far, domains(), n_) + laws::broadcastBinomial(near, widest(), n_), text, kThakur,
                group_.isEven()};
    }

    // An all-gather, or a reduce-scatter. All lanes cross between the domains at once, and share what links they must.
    [[nodiscard]] double twoRings(bool reduces) const {
        laws::LinkCost near = inside(), far = between();
        far.beta *= group_.contention().lanes;
        const double lane = n_ / group_.narrowest();
        return (widest() - 1) * message(reduces ? reducing(near) : near, lane) +
               laws::allGatherRing(reduces ? reducing(far) : far, domains(), lane);
    }

    [[nodiscard]] double fan(const laws::LinkCost& link, double bytes) const { return message(link, (p_ - 1) * bytes); }
    static double message(const laws::LinkCost& link, double bytes) { return link.alpha + bytes * link.beta; }
    // Every byte that arrives is reduced.
    static laws::LinkCost reducing(const laws::LinkCost& link) { return {link.alpha, link.beta + link.gamma, 0}; }
    [[nodiscard]] laws::LinkCost priced(MessageCost cost) const {
        return {cost.alpha + costs_.overhead, cost.beta, costs_.gamma};
    }
    [[nodiscard]] laws::LinkCost inside() const { return priced(group_.inside()); }
    [[nodiscard]] laws::LinkCost between() const { return priced(group_.between()); }
    [[nodiscard]] int widest() const { return static_cast<int>(group_.widest()); }
    [[nodiscard]] int domains() const { return static_cast<int>(group_.domains()); }
    [[nodiscard]] double segments() const { return std::max(collective_.segments, 1U); }
    [[nodiscard]] bool folds() const { return p_ != survivors_; }
    [[nodiscard]] bool is(Algorithm algorithm) const { return collective_.algorithm == algorithm; }

    const Collective& collective_;
    const CollectiveGroup& group_;
    const CollectiveCosts& costs_;
    laws::LinkCost link_;
    int p_, survivors_;
    double n_;
};

// A ring goes at the pace of its slowest link, and the two levels have their own costs.
FormulaFit fitOfForm(const Collective& collective, const CollectiveGroup& group, bool tight) {
    const bool twoLevels = hasTwoLevels(collective, group);
    const bool ring = collective.algorithm == CollectiveAlgorithm::ring || needsSwitches(collective.algorithm) ||
                      (collective.algorithm == CollectiveAlgorithm::hierarchical && !twoLevels);
    const Contention& contention = group.contention();
    const double meeting = twoLevels ? 1 : ring ? contention.ring : std::max(contention.halves, contention.ring);
    const bool tooLow = meeting > 1 && collective.kind != CollectiveKind::barrier;
    const bool tooHigh = !tight || !(ring || twoLevels || group.isUniform());
    if (tooLow) return tooHigh ? FormulaFit::estimate : FormulaFit::atLeast;
    return tooHigh ? FormulaFit::atMost : FormulaFit::exact;
}

}  // namespace

CollectiveFormula collectiveFormula(const Collective& collective, const CollectiveGroup& group, const CollectiveCosts& costs) {
    const ClosedForm form = ClosedForms(collective, group, costs).ofKind();
    const MessageCost cost = hasTwoLevels(collective, group) && group.domains() > 1 ? group.between() : group.dearest();
    const bool alone = group.size() == 1;
    return {costs.start + (alone ? 0 : form.seconds), form.text, form.source, MessageCost{cost.alpha + costs.overhead, cost.beta},
            alone ? FormulaFit::exact : fitOfForm(collective, group, form.tight)};
}

Text formulaNote(FormulaFit fit) {
    switch (fit) {
        case FormulaFit::exact:
            break;
        case FormulaFit::atLeast:
            return Text("Messages compete for links, which the formula leaves out: it is a lower bound.");
        case FormulaFit::atMost:
            return Text("The formula counts every step as the slowest: it is an upper bound.");
        case FormulaFit::estimate:
            return Text(
                "The formula counts every step as the slowest, but leaves out that messages compete for links: it is "
                "an estimate.");
    }
    return {};
}

// nccl-tests has no barrier and no scan; gather and scatter are in its gather.cu and scatter.cu.
double busBandwidthFactor(CollectiveKind kind, std::uint32_t ranks) {
    const double foreign = (ranks - 1.0) / ranks;
    switch (kind) {
        case CollectiveKind::allReduce:
            return 2 * foreign;
        case CollectiveKind::reduceScatter:
        case CollectiveKind::allGather:
        case CollectiveKind::allToAll:
        case CollectiveKind::gather:
        case CollectiveKind::scatter:
            return foreign;
        case CollectiveKind::barrier:
            return 0;
        case CollectiveKind::broadcast:
        case CollectiveKind::reduce:
        case CollectiveKind::scan:
            break;
    }
    return 1;
}

}  // namespace loom
