#include "sim/features/planning/packing/pod_answer.h"

#include <set>

#include "core/base/ranges.h"
#include "core/features/jobs/packing/changed_packing.h"

namespace loom {
namespace {

// Takes away so many workers of a type, the added ones first.
PackingProblem withoutNodes(PackingProblem problem, std::uint32_t type, std::uint32_t count) {
    const std::uint32_t added = std::min(count, problem.mostAdded[type]);
    problem.mostAdded[type] -= added;
    for (std::size_t node = problem.nodes.size(), left = count - added; node-- > 0 && left > 0;) {
        if (const PodNodeKind& kind = problem.kinds[problem.nodes[node]]; kind.type != type || kind.isControlPlane) continue;
        --problem.listed[problem.nodes[node]];
        problem.nodes.erase(problem.nodes.begin() + static_cast<std::ptrdiff_t>(node));
        for (PackingProblem::Pod& pod : problem.pods) pod.home = kNoPlace;
        --left;
    }
    return problem;
}

std::vector<std::uint32_t> typesOfWorkers(const PackingProblem& problem) {
    std::set<std::uint32_t> types;
    for (std::size_t k = 0; k < problem.kinds.size(); ++k)
        if (!problem.kinds[k].isControlPlane && (problem.listed[k] > 0 || problem.isAddable[k]))
            types.insert(problem.kinds[k].type);
    return {types.begin(), types.end()};
}

std::size_t unplacedIn(const PodPacking& packing) { return static_cast<std::size_t>(ranges::count(packing.nodeOfPod, kNoPlace)); }

}  // namespace

// A packing may have used the node that should be spare, so those that
// leave out one node of a type, or of every type, are tried too.
std::size_t leftAfterLoss(const PackingProblem& problem, const Progress& progress) {
    std::vector<PackingProblem> tighter{problem};
    PackingProblem tightest = problem;
    for (const std::uint32_t type : typesOfWorkers(problem)) {
        tighter.push_back(withoutNodes(problem, type, 1));
        tightest = withoutNodes(std::move(tightest), type, 1);
    }
    if (tighter.size() > 2) tighter.push_back(std::move(tightest));
    std::size_t least = SIZE_MAX;
    for (std::size_t i = 0; i < tighter.size() && least > 0; ++i) {
        const PodPacking packing = placePods(tighter[i], progress);
        if (i == 0 && unplacedIn(packing) > 0) return unplacedIn(packing) + reserveForNodeLoss(problem, packing).stranded.size();
        if (unplacedIn(packing) == 0) least = std::min(least, reserveForNodeLoss(problem, packing).stranded.size());
    }
    return least;
}

// Of several lost nodes, all but the last are of one type. Pods that a topology spread ties to their zone need such spares in
// each.
std::size_t podsLeftOver(const PackingProblem& problem, const PodQuestion& question, const Progress& progress) {
    const std::uint32_t lostNodes = question.lostNodes;
    std::size_t most = lostNodes == 0 ? unplacedIn(placePods(problem, progress)) : leftAfterLoss(problem, progress);
    for (std::uint32_t zone = 0; question.losesZone && zone < problem.zones; ++zone)
        most = std::max(most, unplacedIn(placePods(withoutZone(problem, zone), progress)));
    if (question.losesZone && problem.countsLostNodes())
        most = std::max(most, reserveForZoneLoss(problem, placePods(problem, progress), progress).stranded.size());
    const auto zones = static_cast<std::uint32_t>(problem.countsLostNodes() ? problem.zones : 1);
    for (const std::uint32_t type : lostNodes > 1 ? typesOfWorkers(problem) : std::vector<std::uint32_t>())
        most = std::max(most, leftAfterLoss(withoutNodes(problem, type, zones * (lostNodes - 1)), progress));
    return most;
}

KindCounts PodAnswer::byType(const KindCounts& counts) const {
    KindCounts sums(snapshot.problem.types);
    for (std::size_t k = 0; k < counts.size(); ++k)
        sums[snapshot.problem.kinds[k].type] += snapshot.problem.kinds[k].isControlPlane ? 0 : counts[k];
    return sums;
}

// Each further loss may strike any type, so each type gets a spare node for it, and under a topology spread in each zone.
KindCounts PodAnswer::countsWithSpares(const PodQuestion& question) const {
    if (question.lostNodes == 0) return question.losesZone ? reserveFor(question).counts : packing.counts;
    KindCounts counts = nodeLoss.counts;
    std::set<std::pair<std::uint32_t, std::uint32_t>> spared;  // type and zone
    for (std::size_t k = 0; k < counts.size(); ++k)
        if (const PodNodeKind& kind = snapshot.problem.kinds[k];
            counts[k] > 0 && !kind.isControlPlane &&
            spared.emplace(kind.type, snapshot.problem.countsLostNodes() ? kind.zone : 0).second)
            counts[k] += question.lostNodes - 1;
    return counts;
}

// Spare nodes of a type may be today's of another kind, such as those of another zone.
std::uint32_t PodAnswer::addedNodes(const PodQuestion& question) const {
    const KindCounts counts = countsWithSpares(question);
    const KindCounts wanted = byType(counts), listed = byType(snapshot.problem.listed);
    std::uint32_t sum = 0;
    for (std::size_t type = 0; type < wanted.size(); ++type) sum += wanted[type] - std::min(wanted[type], listed[type]);
    return std::max(sum, snapshot.problem.added(question.lostNodes > 0 ? nodeLoss.counts : counts));
}

PodAnswer podAnswerOf(PodSnapshot snapshot, PodPacking packing, const Progress& progress) {
    PodAnswer answer{std::move(snapshot), std::move(packing)};
    const PackingProblem& problem = answer.snapshot.problem;
    answer.least = leastWorkers(problem, answer.packing);
    answer.nodeLoss = reserveForNodeLoss(problem, answer.packing);
    if (problem.zones > 1) answer.zoneLoss = reserveForZoneLoss(problem, answer.packing, progress);
    return answer;
}

}  // namespace loom
