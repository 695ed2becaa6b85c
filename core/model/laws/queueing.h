// Queues in steady state. Rates per second, times in seconds; infinite when the queue is not stable (rho >= 1).
#pragma once

namespace loom::laws {

double little(double arrivalRate, double timeInSystem);  // L = lambda W, any stable system; Little 1961

struct QueueMeasures {
    double utilisation = 0;      // rho
    double waitProbability = 0;  // P(an arrival waits)
    double queueTime = 0;        // Wq
    double systemTime = 0;       // W
    double queueLength = 0;      // Lq
    double systemLength = 0;     // L
};
QueueMeasures mm1(double arrivalRate, double serviceRate);                              // Poisson arrivals, exponential service
QueueMeasures mmc(double arrivalRate, double serviceRate, int servers);                 // Erlang C

double erlangB(double offeredLoad, int servers);  // blocking of M/M/c/c: B(k) = aB(k-1) / (k + aB(k-1)); Erlang 1917
double erlangC(double offeredLoad, int servers);  // P(wait) = B / (1 - rho (1 - B))
// The offered load in erlangs at which Erlang B is `loss`.
double erlangBTraffic(int servers, double loss);

// M/G/1 by Pollaczek-Khinchine: Wq = rho/(1-rho) (1+cs2)/2 E[S]; cs2 = squared coefficient of variation (0: M/D/1).
QueueMeasures mg1(double arrivalRate, double meanService, double serviceScv);
// G/G/1 approximation and upper bound: rho/(1-rho) (ca2+cs2)/2 E[S]; Kingman 1961.
double kingman(double utilisation, double arrivalScv, double serviceScv, double meanService);

}  // namespace loom::laws
