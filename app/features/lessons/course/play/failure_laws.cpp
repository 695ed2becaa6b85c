#include "app/features/lessons/course/play/failure_laws.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>
#include <string>
#include <vector>

#include "core/features/schedulers/policies.h"
#include "core/model/laws/checkpoint.h"
#include "core/model/laws/economy.h"
#include "core/model/laws/reliability.h"
#include "core/model/laws/storage.h"
#include "core/model/laws/tails.h"

namespace loom {

namespace {

using LawFigures = std::vector<LawFigure>;

int lawCount(double number) { return static_cast<int>(number); }

// Returns `value` only if `part` does not exceed `whole`.
double ifWithin(double part, double whole, double value) {
    return part <= whole ? value : std::numeric_limits<double>::quiet_NaN();
}

laws::SpeculatedBarrier speculatedBarrierOf(const double* a) {
    return laws::speculatedBarrier(lawCount(a[0]), a[1], a[2], a[3], a[4]);
}

double backoffTotal(const double* a) {
    const std::vector<double> waits = laws::backoffWaits(a[0], a[1], a[2], lawCount(a[3]));
    return std::accumulate(waits.begin(), waits.end(), 0.0);
}

LawFigures backoffFigures(const double* a) {
    LawFigures figures{{"mean with full jitter", backoffTotal(a) / 2, "s"},
                       {"mean with equal jitter", backoffTotal(a) * 3 / 4, "s"}};
    int number = 0;
    for (const double wait : laws::backoffWaits(a[0], a[1], a[2], lawCount(a[3])))
        figures.push_back({"wait " + std::to_string(++number), wait, "s"});
    return figures;
}

LawFigures weibullFigures(const double* a) {
    const laws::Weibull life{a[0], a[1]};
    LawFigures figures{{"variation", life.variation()}, {"median", life.median(), "s"}};
    if (a[2] > 0) figures.push_back({"alive at the age", life.survival(a[2]), "%"});
    if (a[3] > 0) figures.push_back({"fails within the span", life.failsWithin(a[2], a[3]), "%"});
    if (a[4] > 0) figures.push_back({"age that the share outlives", life.sample(a[4]), "s"});
    return figures;
}

LawFigures logNormalFigures(const double* a) {
    const laws::LogNormal time = laws::LogNormal::fromMean(a[0], a[1]);
    return {{"mu", time.mu}, {"sigma", time.sigma}, {"p99", time.quantile(0.99), "s"}};
}

LawFigures retryFigures(const double* a) {
    LawFigures figures{{"attempts without a limit", laws::expectedAttempts(a[0])},
                       {"all attempts fail", laws::allAttemptsFail(a[0], lawCount(a[1])), "%"}};
    if (a[2] > 0) figures.push_back({"all tasks succeed", laws::allTasksSucceed(a[0], lawCount(a[1]), a[2]), "%"});
    return figures;
}

LawFigures availabilityFigures(const double* a) {
    const double up = laws::availability(a[0], a[1]);
    const int parts = lawCount(a[2]), needed = a[3] > 0 ? lawCount(a[3]) : parts / 2 + 1;
    if (parts == 0) return {};
    return {{"series", laws::allUp(up, parts), "%"},
            {"parallel", laws::anyUp(up, parts), "%"},
            {"k of n", laws::enoughUp(up, parts, needed), "%"}};
}

double dataLossTime(const double* a, laws::Repair repair) {
    return ifWithin(a[1], a[0], laws::meanTimeToDataLoss(lawCount(a[0]), lawCount(a[1]), 1 / a[2], 1 / a[3], repair));
}

// The leading terms where repair is much quicker than failure: mu^m / (n (n-1) ... k lambda^(m+1)), and m! times that.
LawFigures dataLossFigures(const double* a) {
    double serial = a[2] / a[0], parallel = serial;
    for (int dead = 1; dead <= lawCount(a[0] - a[1]); ++dead) {
        serial *= a[2] / a[3] / (a[0] - dead);
        parallel *= dead * a[2] / a[3] / (a[0] - dead);
    }
    return {{"parallel repair", dataLossTime(a, laws::Repair::parallel), "s"},
            {"serial repair, leading term", serial, "s"},
            {"parallel repair, leading term", parallel, "s"}};
}

laws::RebuildWindows windowsOfYear(const double* a) {
    constexpr double kYear = 365 * 86400.0;
    return laws::rebuildWindows(lawCount(a[0]), lawCount(a[1]), a[2] / kYear, a[3], kYear);
}

LawFigures rebuildWindowFigures(const double* a) {
    const laws::RebuildWindows windows = windowsOfYear(a);
    return {{"failures in a window", windows.failures},
            {"loss in a window", windows.windowLoss, "%"},
            {"loss in a year", windows.loss, "%"},
            {"nines", -std::log10(windows.loss)}};
}

laws::RepairTime repairTimeOf(const double* a) { return laws::repairTime(lawCount(a[0]), a[1], a[2], a[3], lawCount(a[4])); }

LawFigures repairTimeFigures(const double* a) {
    const laws::RepairTime time = repairTimeOf(a);
    return {{"blocks", time.blocks}, {"by the name server's pace", time.scheduling, "s"}, {"by bandwidth", time.bandwidth, "s"}};
}

laws::ReplicatedWrite replicatedWriteOf(const double* a) { return laws::replicatedWrite(a[0], a[1], lawCount(a[2]), a[3], a[4]); }

double windowGroupsOf(const double* a) { return laws::windowGroups(lawCount(a[0]), lawCount(a[2]), lawCount(a[3])); }

double copysetGroupsOf(const double* a) { return laws::copysetGroups(lawCount(a[0]), lawCount(a[2]), lawCount(a[3])); }

double lossInGroups(const double* a, double groups) {
    return laws::groupLoss(lawCount(a[0]), lawCount(a[1]), lawCount(a[2]), groups);
}

LawFigures burnRateFigures(const double* a) {
    return {{"budget lasts", laws::burnExhausts(a[0], a[2]), "s"},
            {"error rate that fires", laws::burnThreshold(a[0], a[3]), "%"},
            {"fires after, if all fails", laws::burnDetection(a[0], a[3], a[1]), "s"}};
}

LawFigures alertTimeFigures(const double* a) {
    const laws::AlertTimes times = laws::alertTimes(a[0], a[1], a[2], a[3]);
    return {{"first sample", times.firstSample, "s"}, {"pending", times.pending, "s"}};
}

constexpr LessonLaw kFailureLaws[] = {
    {"barrier-log-normal", "tasks, sigma", "slowest over mean", "nx", "",
     [](const double* a) { return laws::barrierLogNormalRatio(lawCount(a[0]), a[1]); }},
    {"order-statistic", "tasks, needed", "time over mean", "nn", "",
     [](const double* a) { return ifWithin(a[1], a[0], laws::orderStatisticExponential(lawCount(a[0]), lawCount(a[1]))); }},
    {"replicated-barrier", "tasks, replicas", "slowest over mean", "nn", "",
     [](const double* a) { return laws::replicatedBarrier(lawCount(a[0]), lawCount(a[1])); }},
    {"pareto", "scale, shape, tasks[, replicas]", "slowest", "xxnN", "",
     [](const double* a) { return laws::paretoBarrier(a[0], a[1] * std::max(1.0, a[3]), lawCount(a[2])); },
     [](const double* a) {
         return LawFigures{{"mean of one", laws::paretoMean(a[0], a[1])}};
     }},
    {"speculation", "time, slowdown, launch over time", "finish with speculation", "xxx", "s",
     [](const double* a) { return laws::speculativeFinish(a[0], a[1], a[2]); },
     [](const double* a) {
         return LawFigures{{"without", a[0] * a[1], "s"},
                           {"reduction", 1 - laws::speculativeFinish(a[0], a[1], a[2]) / (a[0] * a[1]), "%"}};
     }},
    {"speculated-barrier", "tasks, chance, time, slowdown, launch over time", "expected time with speculation", "npxxx", "s",
     [](const double* a) { return speculatedBarrierOf(a).with; },
     [](const double* a) {
         return LawFigures{{"without", speculatedBarrierOf(a).without, "s"},
                           {"any straggler", speculatedBarrierOf(a).stragglerProbability, "%"}};
     }},
    {"speculation-cost", "useful time, killed time", "overhead", "xx", "%",
     [](const double* a) {
         return laws::wastedFraction({a, 1}, {a + 1, 1});
     }},
    {"exact-interval", "checkpoint cost, MTBF", "best interval", "xx", "s",
     [](const double* a) { return laws::exactInterval(a[0], a[1]); }},
    {"checkpoint-slowdown", "interval, checkpoint cost, MTBF, restart", "time over work", "xxxx", "",
     [](const double* a) { return laws::checkpointSlowdown(a[0], a[1], a[2], a[3]); },
     [](const double* a) {
         return LawFigures{{"first-order waste", laws::firstOrderWaste(a[0], a[1], a[2]), "%"}};
     }},
    {"weibull", "shape, scale[, age, span, share]", "mean", "xxXXP", "s",
     [](const double* a) {
         return laws::Weibull{a[0], a[1]}.mean();
     },
     weibullFigures},
    {"log-normal", "mean, variation", "median", "xx", "s",
     [](const double* a) { return laws::LogNormal::fromMean(a[0], a[1]).median(); }, logNormalFigures},
    {"retry", "chance of failure, attempts[, tasks]", "expected attempts", "pnX", "",
     [](const double* a) { return a[0] < 1 ? laws::expectedAttempts(a[0], lawCount(a[1])) : a[1]; }, retryFigures},
    {"backoff", "first wait, multiplier, cap, waits", "total wait", "xxxn", "s", backoffTotal, backoffFigures},
    {"retry-amplification", "attempts, layers", "calls at the bottom", "xn", "",
     [](const double* a) { return laws::retryAmplification(a[0], lawCount(a[1])); }},
    {"availability", "MTBF, MTTR[, parts, needed]", "share of time up", "xxNN", "%",
     [](const double* a) { return laws::availability(a[0], a[1]); }, availabilityFigures},
    {"data-loss", "units, needed, MTTF, repair time", "mean time to data loss, serial repair", "nnxx", "s",
     [](const double* a) { return dataLossTime(a, laws::Repair::serial); }, dataLossFigures},
    {"rebuild-windows", "units, needed, failures a year, rebuild time", "yearly durability", "nnxx", "%",
     [](const double* a) { return ifWithin(a[1], a[0], 1 - windowsOfYear(a).loss); }, rebuildWindowFigures},
    {"unavailability", "data units, parity units, share of time down", "share unreadable", "nzp", "%",
     [](const double* a) { return laws::unavailability(lawCount(a[0]), lawCount(a[1]), a[2]); },
     [](const double* a) {
         return LawFigures{{"space", (a[0] + a[1]) / a[0]}, {"units read for a repair", a[0]}};
     }},
    {"dead-node", "recheck, heartbeat", "time until dead", "xx", "s",
     [](const double* a) { return laws::deadNodeDelay(a[0], a[1]); }},
    {"locality", "nodes, replicas, free nodes", "chance of a local replica", "nnz", "%",
     [](const double* a) { return laws::localityProbability(lawCount(a[0]), lawCount(a[1]), lawCount(a[2])); }},
    {"repair-time", "live nodes, bytes, block, rate of a stream, streams", "time to re-replicate", "nxxxn", "s",
     [](const double* a) { return repairTimeOf(a).total; }, repairTimeFigures},
    {"replicated-write", "bytes, rate, replicas, packet, latency of a hop", "time of the pipeline", "xxnxx", "s",
     [](const double* a) { return replicatedWriteOf(a).pipeline; },
     [](const double* a) {
         return LawFigures{{"all from the client", replicatedWriteOf(a).star, "s"}};
     }},
    {"rack-loss", "racks, nodes in a rack, dead racks[, more nodes]", "share lost, rack-aware placement", "nnzZ", "%",
     [](const double* a) {
         return ifWithin(std::max(2.0, a[2]), a[0],
                         laws::rackLossTwoRacks(lawCount(a[0]), lawCount(a[1]), lawCount(a[2]), lawCount(a[3])));
     },
     [](const double* a) {
         return LawFigures{
             {"copies at random", laws::rackLossRandom(lawCount(a[0]), lawCount(a[1]), lawCount(a[2]), lawCount(a[3])), "%"}};
     }},
    {"window-loss", "nodes, dead nodes, replicas, window", "chance of a loss", "nnnn", "%",
     [](const double* a) { return lossInGroups(a, windowGroupsOf(a)); },
     [](const double* a) {
         return LawFigures{{"groups", windowGroupsOf(a)}};
     }},
    {"scatter-loss", "nodes, dead nodes, replicas, scatter width", "chance of a loss", "nnnn", "%",
     [](const double* a) { return lossInGroups(a, copysetGroupsOf(a)); },
     [](const double* a) {
         return LawFigures{{"groups", copysetGroupsOf(a)}};
     }},
    {"burn-rate", "burn rate, window, period, objective", "budget spent", "xxxp", "%",
     [](const double* a) { return laws::burnConsumed(a[0], a[1], a[2]); }, burnRateFigures},
    {"alert-time", "breach, scrape, evaluation, for", "firing", "xxxx", "s",
     [](const double* a) { return laws::alertTimes(a[0], a[1], a[2], a[3]).firing; }, alertTimeFigures},
};

}  // namespace

std::span<const LessonLaw> lawsOfFailures() { return kFailureLaws; }

}  // namespace loom
