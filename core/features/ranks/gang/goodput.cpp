#include "core/features/ranks/gang/goodput.h"

#include <algorithm>
#include <cmath>

#include "core/base/portable.h"
#include "core/model/laws/checkpoint.h"
#include "core/model/laws/queueing.h"

namespace loom {

namespace {

// The servers that would be away at once if the job never waited.
double serversInRepair(const InterruptionModel& stops, std::uint32_t servers) {
    return stops.serverMttf > 0 ? stops.repair / (stops.serverMttf / servers + stops.restart) : 0;
}

// The job waits while spares + 1 servers are away, and loses none meanwhile. That is Erlang's loss system, whatever the
// distribution of the time of repair.
double shareWithoutServer(double inRepair, std::uint32_t spares) { return laws::erlangB(inRepair, static_cast<int>(spares) + 1); }

// Splits the time in which the job computes or checkpoints. Daly 2006, section 5.
void splitRunningTime(Goodput& goodput, double save) {
    if (goodput.interval == 0) return;  // saving is free, and nothing is ever lost
    const auto withLosses = [&goodput](double work) {
        constexpr double kHopeless = 80;  // in multiples of the MTBF; keeps the exponential within a float
        return goodput.mtbf * portable(std::expm1(std::min(work / goodput.mtbf, kHopeless)));
    };
    const double running = withLosses(goodput.interval + save);
    goodput.useful = std::isinf(goodput.interval) ? 0 : std::min(1.0, goodput.interval / running);
    goodput.saving = std::min(1 - goodput.useful, withLosses(save) / running);
    goodput.repeated = 1 - goodput.useful - goodput.saving;
}

}  // namespace

Goodput goodputOf(const InterruptionModel& stops, std::uint32_t servers) {
    Goodput goodput{.mtbf = HUGE_VAL, .interval = stops.interval.value_or(HUGE_VAL)};
    if (stops.serverMttf == 0) {
        goodput.saving = stops.save > 0 ? stops.save / (goodput.interval + stops.save) : 0;
        goodput.useful = 1 - goodput.saving;
        return goodput;
    }
    goodput.mtbf = stops.serverMttf / servers;
    if (!stops.interval) goodput.interval = laws::dalyInterval(stops.save, goodput.mtbf);
    splitRunningTime(goodput, stops.save);
    if (stops.spares) goodput.waiting = shareWithoutServer(serversInRepair(stops, servers), *stops.spares);
    goodput.interruptionsPerSecond = (1 - goodput.waiting) / (goodput.mtbf + stops.restart);
    goodput.restarting = goodput.interruptionsPerSecond * stops.restart;
    for (double* share : {&goodput.useful, &goodput.repeated, &goodput.saving})
        *share *= goodput.interruptionsPerSecond * goodput.mtbf;
    return goodput;
}

std::uint32_t sparesNeeded(const InterruptionModel& stops, std::uint32_t servers, double waiting) {
    const double inRepair = serversInRepair(stops, servers);
    std::uint32_t low = 0, high = 1;
    while (high < kMaxSpares && shareWithoutServer(inRepair, high) >= waiting) high *= 2;
    while (low < high) {
        const std::uint32_t middle = (low + high) / 2;
        if (shareWithoutServer(inRepair, middle) < waiting) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    return low;
}

}  // namespace loom
