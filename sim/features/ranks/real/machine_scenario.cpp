#include "sim/features/ranks/real/machine_scenario.h"

#include <array>
#include <string_view>

#include "core/base/join.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/ranks/collectives/collective_names.h"

namespace loom {

namespace {

constexpr double kFastestMeasuredRate = 1e15;  // B/s; stands for what took no time

// Real ranks obey these parameters, and those that name the algorithm of a collective.
constexpr std::array<std::string_view, 14> kObeyedSystemParams = {
    "library", "eagerLimit", "reuse",       "foldAbove",  "algorithm",   "consistency",     "slack",
    "damping", "simulate",   "slowWorkers", "slowFactor", "speedSpread", "stragglerChance", "stragglerFactor"};

}  // namespace

std::string measuredRate(double secondsPerByte) {
    return formatNumber(secondsPerByte > 1 / kFastestMeasuredRate ? 1 / secondsPerByte : kFastestMeasuredRate);
}

Spec obeyedPartOf(const Spec& system, std::string_view size, Messages& leftOut) {
    Spec obeyed{system.name, {}};
    for (const auto& [key, value] : system.arguments) {
        if (ranges::find(kObeyedSystemParams, key) != kObeyedSystemParams.end() || parseCollectiveKind(key))
            obeyed.set(key, value);
        else if (key != size)
            leftOut.push_back(Message::verbatim(key + "=" + value));
    }
    return obeyed;
}

Result<RealScenario> machineScenario(const RealRankJob& kind, const Scenario& scenario, const ProcessGroup* processes,
                                     const MachineCosts& costs, std::uint32_t oneIn) {
    const ScenarioFile& given = scenario.file;
    MachineFit fit{processes, costs, oneIn};
    ScenarioFile& file = fit.file;
    file.name = given.name;
    file.translations = given.translations;
    file.seed = given.seed;
    file.workload = given.workload;
    file.real = given.real;
    file.baseFolder = given.baseFolder;
    Messages& leftOut = fit.leftOut;
    if (!given.failures.empty()) leftOut.push_back(Message("the failures"));
    const Result<std::uint32_t> ranks = kind.fit(scenario, fit);
    if (!ranks) return ranks.error();
    file.platform = Spec{"star",
                         {{"nodes", std::to_string(*ranks)},
                          {"speed", formatNumber(fit.speed, 15)},
                          {"bandwidth", measuredRate(costs.beta)},
                          {"latency", formatNumber(costs.alpha / 2)}}};
    file.network = Spec{"max-min", {{"tcp", "none"}}};
    const Result<ScenarioPtr> machine = resolveScenario(std::move(file), scenario);
    if (!machine) return machine.error();
    RealScenario out{*machine, notesOnWorkers(*ranks, processes)};
    if (!leftOut.empty())
        out.notes.push_back(Message("Left out of the real run and its simulation: %1.", {joinMessages(leftOut, Text("%1, %2"))}));
    return out;
}

}  // namespace loom
