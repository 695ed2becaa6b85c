#include "core/model/laws/messages.h"

#include <algorithm>
#include <bit>

namespace loom::laws {

namespace {

// Rounds of a tree over p ranks: log2 p, rounded up.
double rounds(int ranks) { return ranks <= 1 ? 0 : std::bit_width(static_cast<unsigned>(ranks - 1)); }

// The share of the bytes a rank does not keep: (p-1)/p.
double share(int ranks) { return (ranks - 1.0) / ranks; }

}  // namespace

double bspSuperstep(std::span<const double> work, std::span<const double> bytes, double gap, double barrier) {
    const double slowest = work.empty() ? 0 : *std::max_element(work.begin(), work.end());
    const double relation = bytes.empty() ? 0 : *std::max_element(bytes.begin(), bytes.end());
    return slowest + gap * relation + barrier;
}

double broadcastFlat(const LinkCost& cost, int ranks, double bytes) { return (ranks - 1) * (cost.alpha + bytes * cost.beta); }

double broadcastBinomial(const LinkCost& cost, int ranks, double bytes) {
    return rounds(ranks) * (cost.alpha + bytes * cost.beta);
}

double broadcastScatterRing(const LinkCost& cost, int ranks, double bytes) {
    return (rounds(ranks) + ranks - 1) * cost.alpha + 2 * share(ranks) * bytes * cost.beta;
}

double broadcastChain(const LinkCost& cost, int ranks, double bytes, double segments) {
    return (ranks - 2 + segments) * (cost.alpha + bytes * cost.beta / segments);
}

double allReduceTree(const LinkCost& cost, int ranks, double bytes) {
    return rounds(ranks) * (2 * cost.alpha + 2 * bytes * cost.beta + bytes * cost.gamma);
}

double allReduceDoubling(const LinkCost& cost, int ranks, double bytes) {
    return rounds(ranks) * (cost.alpha + bytes * cost.beta + bytes * cost.gamma);
}

double allReduceRing(const LinkCost& cost, int ranks, double bytes) {
    return 2.0 * (ranks - 1) * cost.alpha + share(ranks) * bytes * (2 * cost.beta + cost.gamma);
}

double allReduceRabenseifner(const LinkCost& cost, int ranks, double bytes) {
    return 2 * rounds(ranks) * cost.alpha + share(ranks) * bytes * (2 * cost.beta + cost.gamma);
}

double reduceScatterRing(const LinkCost& cost, int ranks, double bytes) {
    return (ranks - 1) * cost.alpha + share(ranks) * bytes * (cost.beta + cost.gamma);
}

double allGatherRing(const LinkCost& cost, int ranks, double bytes) {
    return (ranks - 1) * cost.alpha + share(ranks) * bytes * cost.beta;
}

double allToAllPairwise(const LinkCost& cost, int ranks, double bytes) { return allGatherRing(cost, ranks, bytes); }

double gatherBinomial(const LinkCost& cost, int ranks, double bytes) {
    return rounds(ranks) * cost.alpha + share(ranks) * bytes * cost.beta;
}

double barrierDissemination(const LinkCost& cost, int ranks) { return rounds(ranks) * cost.alpha; }

}  // namespace loom::laws
