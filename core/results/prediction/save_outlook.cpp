#include "core/results/prediction/save_outlook.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/model/laws/checkpoint.h"
#include "core/results/trace/metrics/bounds.h"
#include "core/scenario/failures/checkpoint_plan.h"
#include "core/scenario/failures/fault_distribution.h"

namespace loom {

namespace {

// The expected time until `length` of work and saving has been done without a crash. With exponential times between crashes it is
// (M + D) e^{R/M} (e^{length/M} - 1) (Daly 2006, with the down time D beside the restart). With others it is the mean of a long
// run, by the renewal-reward theorem: a life of mean M + D gets sum_j S(R + j length) stretches done.
double expectedStretch(const SaveOutlook& outlook, double length) {
    constexpr int kMaxTerms = 20'000;
    const double cycle = outlook.mtbf + outlook.down;
    if (length == 0) return 0;
    if (outlook.uptime.name != "exponential") {
        const FaultDistribution life(outlook.uptime, outlook.mtbf);
        double stretches = 0;
        for (int j = 1; j <= kMaxTerms; ++j) {
            const double survives = life.survival(outlook.restart + j * length);
            stretches += survives;
            if (survives * j <= 1e-9 * stretches) return cycle / stretches;
        }
    }
    // Where stretches are so short that the sum does not end, the shape makes no difference.
    return cycle * std::exp(outlook.restart / outlook.mtbf) * std::expm1(length / outlook.mtbf);
}

double bestSaveInterval(const SaveOutlook& outlook) {
    if (outlook.uptime.name == "exponential" || outlook.cost == 0) return laws::exactInterval(outlook.cost, outlook.mtbf);
    double low = outlook.daly / 8, high = outlook.daly * 8;
    SaveOutlook repaired = outlook;
    repaired.down = 0;  // a factor at every interval, which may be infinite
    const auto slowdown = [&](double every) { return expectedStretch(repaired, every + outlook.cost) / every; };
    while (high > low * 1.001) {
        const double left = low + (high - low) / 3, right = high - (high - low) / 3;
        if (slowdown(left) <= slowdown(right))
            high = right;
        else
            low = left;
    }
    return (low + high) / 2;
}

// Without a spare, all nodes must be up at once again, which k of them are for the share (M / (M + repair))^k of the time.
double downTimeOf(const Scenario& scenario, const SaveRisk& risk) {
    if (!risk.spare) return risk.mtbf * std::expm1(risk.nodes * std::log1p(risk.repair / (risk.mtbf * risk.nodes)));
    return std::min(risk.repair, firstAnswer(coreFeatures(), &CoreFeature::expectedDetectionTime, scenario).value_or(0));
}

Message whyApproximate(const Scenario& scenario, const SaveOutlook& outlook) {
    if (scenario.graph->taskCount() > 1)
        return scenario.savePlan->isCoordinated()
                   ? Message("the tasks are taken for one job as long as the lower bound")
                   : Message("all tasks are taken to be delayed as the longest is on average, but the unluckiest ends later");
    if (outlook.uptime.name != "exponential") return Message("failures are not exponential, so this is the mean of a long run");
    const FailurePlan& plan = scenario.file.failures;
    FailurePlan random;
    random.random = plan.random;
    const bool bursts = ranges::any_of(plan.random, [](const RandomFailures& each) { return each.burst.chance > 0; });
    return plan != random || bursts || scenario.file.savePoints.mtbf > 0 ? Message("only independent random crashes are counted")
                                                                         : Message();
}

}  // namespace

double SaveOutlook::expected(double every) const {
    if (!(work > 0)) return makespan;
    const double whole = every > 0 ? std::max(0.0, std::ceil(work / every - 1e-9) - 1) : 0;
    const double rest = expectedStretch(*this, work - whole * every + (last ? cost : 0));
    return (rest + (whole > 0 ? whole * expectedStretch(*this, every + cost) : 0)) * makespan / work;
}

std::optional<SaveOutlook> saveOutlook(const Scenario& scenario) {
    if (scenario.savePlan == nullptr) return std::nullopt;
    const TaskGraph& graph = *scenario.graph;
    const std::vector<Time> times = fastestTimes(graph, *scenario.platform);
    TaskId longest;
    for (std::size_t t = 0; t < times.size(); ++t)
        if (scenario.savePlan->kindOf(TaskId(t)).risk.mtbf > 0 && (!longest.valid() || times[t] > times[longest.index()]))
            longest = TaskId(t);
    if (!longest.valid()) return std::nullopt;
    const auto& [save, risk] = scenario.savePlan->kindOf(longest);
    SaveOutlook outlook;
    outlook.nodes = risk.nodes;
    outlook.mtbf = risk.mtbf;
    outlook.cost = risk.cost;
    outlook.restart = risk.restart;
    outlook.down = downTimeOf(scenario, risk);
    outlook.makespan =
        std::max(secondsOf(criticalPathTime(graph, *scenario.platform)), secondsOf(areaTime(graph, *scenario.platform)));
    outlook.work = scenario.savePlan->isCoordinated() ? outlook.makespan : secondsOf(times[longest.index()]);
    outlook.last = save.last;
    outlook.uptime = risk.uptime;
    outlook.interval = save.every;
    outlook.young = laws::youngInterval(risk.cost, risk.mtbf);
    outlook.daly = laws::dalyInterval(risk.cost, risk.mtbf);
    outlook.best = bestSaveInterval(outlook);
    outlook.approximate = whyApproximate(scenario, outlook);
    return outlook;
}

}  // namespace loom
