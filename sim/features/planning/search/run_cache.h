// The runs of a plan: simulated on all cores, each once, and kept as a few numbers.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "sim/features/planning/search/search_space.h"
#include "sim/features/planning/subject/bounds.h"
#include "sim/features/studies/farm/run_farm.h"

namespace loom {

struct RunSample {
    double makespan = std::numeric_limits<double>::infinity();  // s; infinite: it did not finish
    double nodeSeconds = 0;                                     // billed node-seconds
    std::vector<double> values{};                               // by metric of the cache; NaN if the run has none
    RunBounds bounds{};
    std::vector<double> steadyValues{};  // by metric of the cache; see steadyStateOf()
    [[nodiscard]] bool finished() const { return makespan < std::numeric_limits<double>::infinity(); }
};

struct TimePart {
    Message name{};
    double amount = 0;  // in any unit that all parts share
};

// What the records of a run show.
struct ExaminedRun {
    std::vector<Shortcoming> shortcomings{};
    std::vector<TimePart> timeParts{};
    LinkLoad link{};        // see mostLoadedLink()
    Message linkWarning{};  // see overloadedLink()
};

// The runs of one point. Run i has the seed that is i after the scenario's, at every point: common random numbers.
struct PointRuns {
    std::map<std::size_t, RunSample> runs{};
    std::uint32_t nodes = 0;                        // 0: the point cannot run
    bool fixed = false;                             // the seed does not matter, so all runs are like the first
    bool tooSmall = false;                          // a job of that run would be cut down to fit
    std::map<std::size_t, Message> failures{};      // by run: why it did not finish
    Message lack{};                                 // why a run that finished has no value of a metric
    std::map<std::size_t, ExaminedRun> examined{};  // by run
    [[nodiscard]] const RunSample& at(std::size_t run) const { return runs.at(fixed ? 0 : run); }
};

struct RunRequest {
    PlanPoint point{};
    std::size_t first = 0, count = 1;
};

// A system's log without failures has no rare events. Its random numbers only choose among nodes, which are usually alike.
// So two seeds that agree stand for all.
bool drawsOnlyPlacements(const Scenario& scenario);

// Holds the runs of one PlanSubject. Not thread-safe.
class RunCache {
public:
    // `threads` = 0: one per core. No result depends on it.
    explicit RunCache(unsigned threads = 0) : own_({.threads = threads}) {}
    // Keeps a reference to the farm.
    explicit RunCache(RunFarm& farm) : given_(&farm) {}

    // Forgets all runs where they lack one of the question's metrics, or are very many.
    void openFor(const PlanQuestion& question);
    // Whether fill() would have to simulate.
    [[nodiscard]] bool lacks(std::span<const RunRequest> requests) const;
    // Blocks; `progress` counts the runs. After a cancel some are missing. An Error only when memory or threads run out.
    Status fill(const PlanSubject& subject, std::span<const RunRequest> requests, Progress& progress);
    // Repeats a run that fill() has made, this time with its records. Empty after a cancel.
    ExaminedRun examine(const PlanSubject& subject, const PlanPoint& point, std::size_t run, const Progress& progress);

    // The runs of a point that fill() has been given.
    [[nodiscard]] const PointRuns& pointRuns(const PlanPoint& point) const;
    // NaN where the run did not finish or has no such value.
    [[nodiscard]] double simulatedValue(const RunSample& sample, const PlanMeasure& measure, const PlanQuestion& question) const;
    // The same within the run's bounds, and of a steady load in its steady state.
    [[nodiscard]] double value(const RunSample& sample, const PlanMeasure& measure, const PlanQuestion& question) const;
    [[nodiscard]] std::size_t simulated() const { return simulated_; }

private:
    struct Missing {
        const PlanPoint* point;
        PointRuns* pointRuns;
        std::size_t run;
    };
    Status simulateAll(const PlanSubject& subject, std::span<const Missing> missing, Progress& progress);

    [[nodiscard]] std::size_t indexOf(const PlanMeasure& measure) const;

    RunFarm own_;
    RunFarm* given_ = nullptr;  // used instead of own_ if not null
    std::vector<std::string> measures_;
    std::map<std::string, PointRuns> points_;  // by the text of the point
    std::size_t simulated_ = 0;
};

// Names a partition or GPU type that has jobs, and whose last node a smaller cluster has lost. Its jobs could then run anywhere,
// so their waits would seem shorter.
Message lostPartitionOf(const Scenario& scenario, const Platform& before);

}  // namespace loom
