#include "core/features/ranks/collectives/collective_choice.h"

#include <algorithm>
#include <cmath>

#include "core/base/units.h"
#include "core/features/ranks/collectives/collective_formula.h"
#include "core/features/ranks/collectives/collective_pattern.h"
#include "core/features/ranks/collectives/library_tables.h"

namespace loom {

namespace {

// NCCL runs many rings side by side, each leaving a server by another port: the two levels load the links as they do. Its trees
// for short messages are left out.
LibraryAlgorithm ncclAlgorithm(CollectiveKind kind, const CollectiveGroup& group) {
    const bool twoLevels =
        group.isRegular() && group.domains() > 1 && group.widest() > 1 && group.between().beta > group.inside().beta;
    switch (kind) {
        case CollectiveKind::allReduce:
        case CollectiveKind::reduceScatter:
        case CollectiveKind::allGather:
            return {"Ring", twoLevels ? CollectiveAlgorithm::hierarchical : CollectiveAlgorithm::ring};
        case CollectiveKind::broadcast:
        case CollectiveKind::reduce:
            return {"Ring", CollectiveAlgorithm::chain};
        case CollectiveKind::gather:
        case CollectiveKind::scatter:
        case CollectiveKind::allToAll:
            return {"ncclSend, ncclRecv", CollectiveAlgorithm::flat};
        case CollectiveKind::barrier:
        case CollectiveKind::scan:
            break;
    }
    return {"", algorithmsOf(kind).front()};
}

// (d - 1 + k)(alpha + b / k) is least at k = sqrt((d - 1) b / alpha). A segment has at least a byte.
std::uint32_t bestSegmentCount(Collective collective, const CollectiveGroup& group, const CollectiveCosts& costs) {
    const std::uint32_t radix = collective.algorithm == CollectiveAlgorithm::binary ? 2 : 1;
    const std::uint32_t depth = pipelineDepth(group.size() - 1, radix);
    const double gamma = collective.kind == CollectiveKind::broadcast ? 0 : costs.gamma;
    const double fill = (depth - 1.0) * radix * collective.bytes * (group.dearest().beta + gamma);
    if (!(fill > 0)) return 1;
    const double most = std::clamp(std::floor(collective.bytes), 1.0, double{kMaxSegments});
    const double best = std::clamp(std::sqrt(fill / (group.dearest().alpha + costs.overhead)), 1.0, most);
    const auto secondsWith = [&](double segments) {
        collective.segments = static_cast<std::uint32_t>(segments);
        return collectiveFormula(collective, group, costs).seconds;
    };
    const double fewer = secondsWith(std::floor(best)), more = secondsWith(std::ceil(best));
    return static_cast<std::uint32_t>(fewer <= more ? std::floor(best) : std::ceil(best));
}

Collective withAlgorithm(Collective collective, CollectiveAlgorithm algorithm, const CollectiveGroup& group,
                         const CollectiveCosts& costs) {
    collective.algorithm = algorithm;
    if (isSegmented(algorithm) && collective.segments == 0) collective.segments = bestSegmentCount(collective, group, costs);
    return collective;
}

// Does not assume that the switches can reduce. A formula that ignores contention is charged the worst contention.
Collective fastestByFormula(const Collective& collective, const CollectiveGroup& group, const CollectiveCosts& costs) {
    Collective fastest = withAlgorithm(collective, algorithmsOf(collective.kind).front(), group, costs);
    double least = std::numeric_limits<double>::infinity();
    for (const CollectiveAlgorithm algorithm : algorithmsOf(collective.kind)) {
        if (needsSwitches(algorithm)) continue;
        const Collective candidate = withAlgorithm(collective, algorithm, group, costs);
        const CollectiveFormula formula = collectiveFormula(candidate, group, costs);
        double seconds = formula.seconds;
        if (formula.fit == FormulaFit::atLeast || formula.fit == FormulaFit::estimate) {
            const bool toNext = algorithm == CollectiveAlgorithm::ring || algorithm == CollectiveAlgorithm::chain;
            Collective empty = candidate;
            empty.bytes = 0;
            seconds += ((toNext ? group.contention().ring : group.contention().halves) - 1) *
                       (formula.seconds - collectiveFormula(empty, group, costs).seconds);
        }
        if (!(seconds < least * (1 - 1e-12))) continue;
        least = seconds;
        fastest = candidate;
    }
    return fastest;
}

CollectiveChoice fromTable(const Collective& collective, const std::vector<LibraryRow>& rows) {
    CollectiveChoice choice{collective};
    for (const LibraryRow& row : rows) {
        choice.collective.algorithm = row.algorithm.ours;
        choice.theirs = row.algorithm.theirs;
        choice.belowBytes = row.belowBytes;
        if (collective.bytes < row.belowBytes) break;
        choice.fromBytes = row.belowBytes;
    }
    if (isSegmented(choice.collective.algorithm)) choice.collective.segments = std::max(collective.segments, 1U);
    return choice;
}

}  // namespace

CollectiveChoice chooseCollective(const Collective& collective, CollectiveLibrary library, const CollectiveGroup& group,
                                  const CollectiveCosts& costs) {
    if (collective.algorithm != CollectiveAlgorithm::automatic)
        return {.collective = withAlgorithm(collective, collective.algorithm, group, costs), .asked = true};
    switch (library) {
        case CollectiveLibrary::mpich:
            return fromTable(collective, mpichRows(collective.kind, group.size()));
        case CollectiveLibrary::openMpi:
            return fromTable(collective, openMpiRows(collective.kind, group.size()));
        case CollectiveLibrary::nccl: {
            const LibraryAlgorithm algorithm = ncclAlgorithm(collective.kind, group);
            return {.collective = withAlgorithm(collective, algorithm.ours, group, costs), .theirs = algorithm.theirs};
        }
        case CollectiveLibrary::fastest:
            break;
    }
    return {fastestByFormula(collective, group, costs)};
}

}  // namespace loom
