#include "core/features/scaling/expanders.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <vector>

namespace loom {

namespace {

// waste/waste.go: the idle share of cores plus that of memory.
double expansionWaste(const NodeEstimate& option, const FleetKind& kind) {
    const double memory = std::isinf(kind.room.memory) ? 0 : option.asked.memory / (kind.room.memory * option.nodes);
    return 2 - option.asked.cores / (kind.room.cores * option.nodes) - memory;
}

// price/price.go and preferred.go: the price of the nodes over that of the pods, times a penalty for nodes that are far from the
// size that suits the cluster. Pods are priced by their cores, at the lowest price of a core.
double expansionPrice(const NodeEstimate& option, const FleetView& view) {
    constexpr double kStabilisingCores = 0.5, kUnfitnessOfDevices = 1000, kSuppression = 15;
    constexpr std::array<std::size_t, 5> kDoublesAbove{2, 6, 20, 60, 200};  // nodes
    double perCore = std::numeric_limits<double>::infinity();
    for (const FleetKind& kind : view.kinds)
        if (kind.managed && kind.price > 0) perCore = std::min(perCore, kind.price / kind.room.cores);
    const FleetKind& kind = view.kinds[option.kind];
    double preferred = 1;
    for (const std::size_t size : kDoublesAbove) preferred *= view.nodes.size() + view.fixed.size() > size ? 2 : 1;
    const double unfitness = std::max(preferred / kind.room.cores, kind.room.cores / preferred);
    const double suppressed = (unfitness - 1) * (1 - std::tanh((option.nodes - 1) / kSuppression)) + 1;
    return (kind.room.devices > 0 ? kUnfitnessOfDevices : suppressed) *
           (kind.price / perCore * option.nodes + kStabilisingCores) / (option.asked.cores + kStabilisingCores);
}

// Lower is better.
double expansionScore(Expander expander, const NodeEstimate& option, const FleetView& view) {
    switch (expander) {
        case Expander::leastWaste:
            return expansionWaste(option, view.kinds[option.kind]);
        case Expander::mostPods:
            return -static_cast<double>(option.pods);
        case Expander::leastNodes:
            return option.nodes;
        case Expander::price:
            return expansionPrice(option, view);
        case Expander::priority:
            return -view.kinds[option.kind].priority;
        case Expander::random:
            break;
    }
    return 0;
}

}  // namespace

const NodeEstimate& expand(Expander expander, std::span<const NodeEstimate> options, const FleetView& view, RandomStream& draws) {
    std::vector<const NodeEstimate*> best;
    double least = 0;
    for (const NodeEstimate& option : options) {
        const double score = expansionScore(expander, option, view);
        if (best.empty() || score < least) {
            best.clear();
            least = score;
        }
        if (best.empty() || score == least) best.push_back(&option);
    }
    return *best[best.size() == 1 ? 0 : draws.below(best.size())];
}

}  // namespace loom
