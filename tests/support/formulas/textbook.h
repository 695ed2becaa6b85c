// Textbook formulas that tests compare simulations and reference vectors with. The product does not compute them.
#pragma once

#include <span>
#include <vector>

#include "core/model/laws/messages.h"

namespace loom::laws {

// The accuracy of a vote, by enumeration of at most 20 voters; ties count half.
double weightedAccuracy(std::span<const double> accuracies);
double unweightedAccuracy(std::span<const double> accuracies);

double energy(double power, double time, double pue);  // P t PUE; W * h gives Wh

double acceleratorTime(double launch, double bytes, double hostLink, double flops, double rate);  // s
double reconfigurationBreakEven(double setup, double cpuTime, double deviceTime);                 // tasks: R / (t_c - t_f)

// A variational loop on a shared quantum device. Seconds.
struct QuantumLoop {
    double circuits = 1, shots = 1, circuitTime = 0, repetitionDelay = 0, load = 0;
    double wait = 0, network = 0, classical = 0;
    [[nodiscard]] double execution() const { return circuits * (load + shots * (circuitTime + repetitionDelay)); }
    [[nodiscard]] double iteration() const { return wait + execution() + network + classical; }
    [[nodiscard]] double queuedEachTime(double iterations) const { return iterations * iteration(); }
    [[nodiscard]] double session(double iterations) const { return wait + iterations * (iteration() - wait); }
    [[nodiscard]] double shotNoise() const;  // 1 / sqrt(shots)
};

// LogP (Culler et al. 1993): latency L, overhead o, gap g, in any one unit of time; LogGP adds G per byte.
double logpMessage(double latency, double overhead);                             // o + L + o
double logpMessages(double latency, double overhead, double gap, int count);     // 2o + L + (k-1) max(g, o)
double loggp(double latency, double overhead, double gapPerByte, double bytes);  // o + (k-1) G + L + o

// When each of `ranks` ranks has the message under the optimal (greedy) broadcast tree, ascending; the last is the end.
std::vector<double> logpBroadcast(int ranks, double latency, double overhead, double gap);
double broadcastScatterDoubling(const LinkCost& cost, int ranks, double bytes);  // 2 lg p a + 2(p-1)/p n b
double bestSegments(const LinkCost& cost, int ranks, double bytes);              // k* = sqrt((p-2) n b / a), real
int bestWholeSegments(const LinkCost& cost, int ranks, double bytes);            // the better whole neighbour of k*
double allReduceCentral(const LinkCost& cost, int ranks, double bytes);          // 2 p n b through one server's port

// The size from which Rabenseifner beats recursive doubling.
double allReduceCrossover(const LinkCost& cost, int ranks);

// Infected fraction after each round of the mean-field push recursion s <- s (1 - 1/(n-1))^{n(1-s)}, from one infected
// member until less than half a susceptible member is left.
std::vector<double> pushGossipFractions(double members);

// phi-accrual (Hayashibara et al. 2004): suspicion after `silence` seconds.
double phiNormal(double silence, double mean, double deviation);  // -log10(1 - Phi((t-m)/sd))
double phiExponential(double silence, double mean);               // t / (m ln 10): Cassandra

double mm1TailProbability(double arrivalRate, double serviceRate, double time);         // P(T > t) = exp(-(mu - lambda) t)
double mm1Quantile(double arrivalRate, double serviceRate, double probability);         // -ln(1-p) / (mu - lambda)
double mmcQueueTail(double arrivalRate, double serviceRate, int servers, double time);  // P(Wq > t)

// The smallest number of servers with P(Wq > time) <= risk; 0 when more than a million would be needed.
int staffing(double arrivalRate, double serviceRate, double time, double risk);

// Processor sharing, insensitive to the distribution: E[T | x] = x / (1-rho).
double processorSharing(double arrivalRate, double meanService, double work);

// Each job joins the shortest of d random queues, unit service rate, many servers: E[T]; Mitzenmacher 2001.
double choicesTime(double load, int choices);

// Sinusoidal arrivals b (1 + a sin(2 pi t / P)): expected arrivals in the first half period; peak is b (1 + a).
double diurnalFirstHalf(double base, double amplitude, double period);

double uslPeak(double contention, double coherency);               // N* = sqrt((1-sigma) / kappa): beyond it capacity falls
double roofline(double peak, double bandwidth, double intensity);  // min(P, AI * BW), flop/s; Williams et al. 2009
double rooflineRidge(double peak, double bandwidth);               // flop/B above which compute limits

// T(p) = W/p + c p + r: every worker costs c of serial time. p* = sqrt(W/c), T* = 2 sqrt(W c) + r.
struct OptimalWorkers {
    double workers = 0;
    double time = 0;  // s
};
double timeWithOverhead(double work, double perWorker, double rest, double workers);
OptimalWorkers optimalWorkers(double work, double perWorker, double rest);

// T(p) = A/p + C through two measured points.
struct ScalingFit {
    double parallel = 0;  // A, worker-seconds
    double serial = 0;    // C, s
};
ScalingFit fitScaling(double workers1, double time1, double workers2, double time2);

// The input splits of MapReduce.
double splits(double bytes, double split);

// Gradients of `bytes` become ready linearly during `backward`; buckets are reduced by rings one after another.
struct OverlappedTraining {
    std::vector<double> buckets;  // bytes
    double communicationEnd = 0;  // after the forward pass
    double iteration = 0;
    double withoutOverlap = 0;  // the same buckets after the backward pass
    double singleBucket = 0;    // one all-reduce after the backward pass
    double exposed = 0;         // communication the backward pass does not hide
};
struct TrainingStep {
    double bytes = 0, firstBucket = 0, bucketCap = 0;
    double forward = 0, backward = 0, optimizer = 0;
    int ranks = 1;
    LinkCost cost;
};
OverlappedTraining overlappedTraining(const TrainingStep& step);

// Iterations/s of n workers of time T, one of them k times slower.
double syncThroughput(double workers, double time, double slowdown);       // n / (k T)
double asyncThroughput(double workers, double time, double slowdown);      // (n-1)/T + 1/(k T)
double staleSyncThroughput(double workers, double time, double slowdown);  // SSP, any slack, long run: as sync

// Push and pull of the parameters through the servers' ports; full duplex halves it.
double parameterServerTime(double bytes, double workers, double servers, double bandwidth, bool fullDuplex);
double ringTime(double bytes, int ranks, double bandwidth);  // 2 (p-1)/p n / B

// Dominant Resource Fairness (Ghodsi et al. 2011): tasks granted to each user of constant demand by progressive
// filling, ties to the lower user, until no user's next task fits.
struct DominantShares {
    std::vector<int> tasks;
    std::vector<double> shares;  // dominant share of each user
};
DominantShares dominantResourceFairness(std::span<const double> capacity, std::span<const std::vector<double>> demands);

}  // namespace loom::laws
