#include "core/model/laws/queueing.h"

#include <cmath>
#include <limits>
#include <numbers>

namespace loom::laws {

namespace {

constexpr double kInfinity = std::numeric_limits<double>::infinity();

QueueMeasures saturated(double utilisation) { return {utilisation, 1, kInfinity, kInfinity, kInfinity, kInfinity}; }

}  // namespace

double little(double arrivalRate, double timeInSystem) { return arrivalRate * timeInSystem; }

QueueMeasures mm1(double arrivalRate, double serviceRate) { return mmc(arrivalRate, serviceRate, 1); }

QueueMeasures mmc(double arrivalRate, double serviceRate, int servers) {
    const double rho = arrivalRate / (servers * serviceRate);
    if (!(rho < 1)) return saturated(rho);
    const double wait = erlangC(arrivalRate / serviceRate, servers);
    const double queueTime = wait / (servers * serviceRate - arrivalRate);
    const double systemTime = queueTime + 1 / serviceRate;
    return {rho, wait, queueTime, systemTime, arrivalRate * queueTime, arrivalRate * systemTime};
}

double erlangB(double offeredLoad, int servers) {
    double blocking = 1;
    for (int k = 1; k <= servers; ++k) blocking = offeredLoad * blocking / (k + offeredLoad * blocking);
    return blocking;
}

double erlangC(double offeredLoad, int servers) {
    const double rho = offeredLoad / servers;
    if (!(rho < 1)) return 1;
    const double blocking = erlangB(offeredLoad, servers);
    return blocking / (1 - rho * (1 - blocking));
}

// The servers carry a (1 - B), which is less than their number: that bounds the bisection.
double erlangBTraffic(int servers, double loss) {
    if (!(loss > 0)) return loss == 0 ? 0 : std::numeric_limits<double>::quiet_NaN();
    if (loss >= 1) return kInfinity;
    double low = 0, high = servers / (1 - loss);
    while (true) {
        const double middle = (low + high) / 2;
        if (!(low < middle && middle < high)) return low;
        (erlangB(middle, servers) <= loss ? low : high) = middle;
    }
}

QueueMeasures mg1(double arrivalRate, double meanService, double serviceScv) {
    const double rho = arrivalRate * meanService;
    if (!(rho < 1)) return saturated(rho);
    const double queueTime = kingman(rho, 1, serviceScv, meanService);
    const double systemTime = queueTime + meanService;
    return {rho, rho, queueTime, systemTime, arrivalRate * queueTime, arrivalRate * systemTime};
}

double kingman(double utilisation, double arrivalScv, double serviceScv, double meanService) {
    if (!(utilisation < 1)) return kInfinity;
    return utilisation / (1 - utilisation) * (arrivalScv + serviceScv) / 2 * meanService;
}

}  // namespace loom::laws
