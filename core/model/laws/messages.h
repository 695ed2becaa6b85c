// What messages and collectives cost in the classic models: BSP, alpha-beta-gamma.
#pragma once

#include <span>

namespace loom::laws {

// One superstep: max w + g max h + l; Valiant 1990. w in s, h in bytes, g in s/B, l in s.
double bspSuperstep(std::span<const double> work, std::span<const double> bytes, double gap, double barrier);

// Collectives between p ranks of n bytes: latency alpha s, beta s/B, reduction gamma s/B; one port, no contention.
// Thakur, Rabenseifner, Gropp 2005. Where a power of two is assumed, log2 p is rounded up.
struct LinkCost {
    double alpha = 0;
    double beta = 0;
    double gamma = 0;
};
double broadcastFlat(const LinkCost& cost, int ranks, double bytes);                    // (p-1)(a + n b)
double broadcastBinomial(const LinkCost& cost, int ranks, double bytes);                // lg p (a + n b)
double broadcastScatterRing(const LinkCost& cost, int ranks, double bytes);             // (lg p + p-1) a + 2(p-1)/p n b
double broadcastChain(const LinkCost& cost, int ranks, double bytes, double segments);  // (p-2+k)(a + n b / k)
double allReduceTree(const LinkCost& cost, int ranks, double bytes);                    // reduce + broadcast
double allReduceDoubling(const LinkCost& cost, int ranks, double bytes);                // lg p (a + n b + n g)
double allReduceRing(const LinkCost& cost, int ranks, double bytes);                    // 2(p-1) a + 2(p-1)/p n b + (p-1)/p n g
double allReduceRabenseifner(const LinkCost& cost, int ranks, double bytes);            // 2 lg p a + the same
double reduceScatterRing(const LinkCost& cost, int ranks, double bytes);                // (p-1) a + (p-1)/p n (b + g)
double allGatherRing(const LinkCost& cost, int ranks, double bytes);                    // (p-1) a + (p-1)/p n b
double allToAllPairwise(const LinkCost& cost, int ranks, double bytes);                 // the same; n = total of one rank
double gatherBinomial(const LinkCost& cost, int ranks, double bytes);                   // lg p a + (p-1)/p n b
double barrierDissemination(const LinkCost& cost, int ranks);                           // lg p a

}  // namespace loom::laws
