#include "core/features/mapreduce/mapreduce_totals.h"

#include <algorithm>
#include <array>

#include "core/features/mapreduce/mapreduce_messages.h"
#include "core/model/laws/storage.h"

namespace loom {

namespace {

constexpr auto kMapReduceShuffled = static_cast<std::size_t>(FlowPurpose::shuffle);

double mapReduceSpan(Time begin, Time end) {
    return begin.isNever() || end.isNever() ? 0 : std::max(0.0, (end - begin).seconds());
}
double mapReduceRatio(double part, double whole) { return whole > 0 ? part / whole : 0; }

double partitionSkewOf(const MapReduceChain& chain, const MapReduceJob& job) {
    double largest = 0, all = 0;
    for (std::uint32_t r = 0; r < job.reduces.count; ++r) {
        largest = std::max(largest, chain.tasks[job.reduces.first + r].fetched);
        all += chain.tasks[job.reduces.first + r].fetched;
    }
    return all > 0 ? largest * job.reduces.count / all : 1;
}

struct MapReduceSideTotals {
    double tasks = 0, attempts = 0, commits = 0, seconds = 0, waves = 0;
};

std::array<MapReduceSideTotals, 2> mapReduceSides(const MapReduceChain& chain, const SystemTotals& totals) {
    std::array<MapReduceSideTotals, 2> sides{};
    for (std::size_t s = 0; s < chain.stages.size(); ++s) {
        MapReduceSideTotals& side = sides[chain.stages[s].side];
        side.tasks += chain.stages[s].tasks.count;
        side.attempts += static_cast<double>(totals.stages[s].attempts);
        side.commits += static_cast<double>(totals.stages[s].commits);
        side.seconds += totals.stages[s].busySeconds;
    }
    for (const MapReduceSide side : {kMapSide, kReduceSide}) {
        const double atOnce = totals.peaks[static_cast<std::size_t>(MapReduceGauge::runningMaps) + side];
        for (const MapReduceJob& job : chain.jobs)
            sides[side].waves += atOnce > 0 ? laws::waves(job.tasks(side).count, atOnce) : 0;
    }
    return sides;
}

}  // namespace

MapReducePhases phasesOfJob(const MapReduceJob& job, const SystemTotals& totals) {
    MapReducePhases phases;
    phases.lastMap = Time::zero();
    for (std::uint32_t s = 0; s < job.mapStages(); ++s) {
        phases.firstMap = std::min(phases.firstMap, totals.stages[job.stages.first + s].firstBegin);
        phases.lastMap = std::max(phases.lastMap, totals.stages[job.stages.first + s].lastCommit);
    }
    if (job.reduces.count == 0) return phases;
    const StageTotals& reduces = totals.stages[job.stages.first + job.mapStages()];
    phases.lastReduce = reduces.lastCommit;
    if (reduces.bytes[kMapReduceShuffled] == 0) return phases;
    phases.firstFetch = reduces.firstFlow[kMapReduceShuffled];
    phases.lastFetch = reduces.lastFlow[kMapReduceShuffled];
    return phases;
}

std::vector<Figure> mapReduceFigures(const MapReducePlan& plan, const SystemTotals& totals) {
    double mapTime = 0, shuffleTime = 0, reduceTime = 0, skew = 1;
    for (const MapReduceJob& job : plan.chain.jobs) {
        const MapReducePhases phases = phasesOfJob(job, totals);
        mapTime += mapReduceSpan(phases.firstMap, phases.lastMap);
        shuffleTime += mapReduceSpan(phases.firstFetch, phases.lastFetch);
        reduceTime += mapReduceSpan(phases.lastFetch.isNever() ? phases.lastMap : phases.lastFetch, phases.lastReduce);
        skew = std::max(skew, partitionSkewOf(plan.chain, job));
    }
    const auto applied = [&](MapReduceRule rule) { return totals.timesApplied(rule, rule); };
    const double withSplit =
        applied(MapReduceRule::dataLocal) + applied(MapReduceRule::rackLocal) + applied(MapReduceRule::offRack);
    const auto [maps, reduces] = mapReduceSides(plan.chain, totals);
    return {{"jobs", static_cast<double>(plan.chain.jobs.size())},
            {"maps", maps.tasks},
            {"reduces", reduces.tasks},
            {"launchedMaps", maps.attempts},
            {"launchedReduces", reduces.attempts},
            {"mapWaves", maps.waves},
            {"reduceWaves", reduces.waves},
            {"mapTime", mapTime},
            {"shuffleTime", shuffleTime},
            {"reduceTime", reduceTime},
            {"meanMapTime", mapReduceRatio(maps.seconds, maps.commits)},
            {"meanReduceTime", mapReduceRatio(reduces.seconds, reduces.commits)},
            {"skew", skew},
            {"networkShuffleBytes", totals.all.remoteBytes[kMapReduceShuffled]},
            {"wastedShare", mapReduceRatio(totals.all.wastedSeconds, totals.all.wastedSeconds + totals.all.busySeconds)},
            {"dataLocalShare", mapReduceRatio(applied(MapReduceRule::dataLocal), withSplit)}};
}

}  // namespace loom
