// A grid of scenarios, simulated on all cores. Results do not depend on the number of threads.
#pragma once

#include <limits>
#include <span>
#include <string>
#include <vector>

#include "core/base/progress.h"
#include "core/results/measures/measures.h"
#include "core/results/trace/metrics/least_makespan.h"
#include "core/scenario/scenario.h"
#include "core/scenario/variation.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/run.h"
#include "sim/features/studies/sweep/axis.h"
#include "sim/features/studies/sweep/shape_figures.h"

namespace loom {

class RunFarm;

// Points are every combination of the axes' values, schedulers and networks; the first axis changes slowest, the
// network fastest. Every point runs `repeat` times, with the seeds seed, seed + 1 ... of its scenario; all points run
// under their first seed before any runs under its second.
struct SweepPlan {
    ScenarioPtr base;
    std::vector<Axis> axes;
    std::vector<Spec> schedulers;  // each for all workloads; empty: the scenario's
    std::vector<Spec> networks;    // empty: the scenario's
    std::uint32_t repeat = 1;
    std::vector<std::string> measures{};  // for SweepRow::measures, as RunMeasures::value() takes them
    std::string rankBy = "makespan";      // of a comparison; it is the last of SweepRow::measures, unless it is among the others
    std::string paretoWith = {};          // one of `measures`, with which rankBy forms a Pareto front; may be empty
};

// Over the seeds that have a makespan in the row.
struct SweptMeasure {
    std::string name;
    MeasureUnit unit{};
    double mean = 0;      // NaN: some run has no value
    double half95 = 0;    // half the width of the mean's 95 % interval
    std::string lack{};  // why the first seed has no value
    std::string currency{};  // a system's metric may have another currency than the row's prices
    std::vector<double> values{};  // by seed, as SweepRow::makespans; NaN where a run has none
};

struct ProgramFigure {
    std::string program;
    Figure figure;
    std::string unit;  // as MeasureDef::symbol()
};

// What became of one point. Plain numbers: a sweep keeps no traces, and later seeds than the first record no more than
// their measures need.
struct SweepRow {
    std::vector<Setting> settings;  // one an axis
    Spec scheduler;
    Spec network;
    std::vector<double> makespans;  // s, by seed; shorter than `repeat` after a cancel or where `failure` says why
    std::vector<double> lowerBounds;  // s, by seed: longest path or area, whichever is longer; a seed may draw another workload
    Metrics metrics;                // speed-up, efficiency, slr, utilisation, throughput, bytes moved: means over the seeds that were
                                    // run; the rest of the first. Without the single nodes' utilisation
    LeastMakespan least;            // of the first seed; none for a result that was kept or came from another process
    std::size_t records = 0;        // of the first seed
    std::string fingerprint;        // of the first seed
    double cpuSeconds = 0;          // of all seeds together
    std::vector<ProgramFigure> figures;  // of the programs, means over the seeds that were run
    std::vector<ShapeFigure> shapes;     // means, too
    std::string schedulers;         // schedulersText(): workloads may have others than `scheduler`
    Message failure;            // why the first seed that failed could not begin or did not finish; else empty

    // s, means over the seeds that were run; NaN: some run has none.
    double meanResponse = kNone, p99Response = kNone, planned = kNone;
    static constexpr double kNone = std::numeric_limits<double>::quiet_NaN();
    std::vector<double> everyMakespan{};  // s, by seed, also after a failure; infinite where the run did not finish
    int nodes = 0;                        // that compute
    std::vector<SweptMeasure> measures{};  // those of the plan, then those of its jobs and its bill
    std::string currency{};               // of its prices
    bool example = false;                 // its prices or power are examples
};

struct SweepResult {
    std::vector<SweepRow> rows;  // in the order of the points; after a cancel those whose first seed was done
    std::size_t points = 0;      // of the whole grid
    bool cancelled = false;      // not everything was done
};

// The values of SweepPlan::rankBy by seed, up to the first run that failed or has none.
std::vector<double> rankedValues(const SweepPlan& plan, const SweepRow& row);

// By seed, as SweepRow::makespans: 1 if the run kept the deadline and the budget, else 0. Empty if the work has neither.
std::vector<double> constraintsMetBySeed(const SweepRow& row);

inline constexpr std::size_t kMostSweepRuns = 1'000'000;

// Blocks until all is done or `progress` is cancelled, then within milliseconds. `progress` counts runs. `threads` = 0:
// one a core. Memory: one scenario and engine a thread, and the rows. An Error when the grid is too large, or a value
// cannot stand at its path; it names the point. A point that cannot be resolved or does not finish is a row that says so.
Result<SweepResult> sweep(const SweepPlan& plan, unsigned threads, Progress& progress);
// Several sweeps on the same threads, so that none waits for the last run of another; a result each.
Result<std::vector<SweepResult>> sweep(std::span<const SweepPlan> plans, unsigned threads, Progress& progress);
// The same on a farm, which has one plan only if it keeps results. What it leaves to other shards is missing as after a cancel.
Result<std::vector<SweepResult>> sweep(std::span<const SweepPlan> plans, RunFarm& farm, Progress& progress);

}  // namespace loom
