// What some runs of one point say about a question.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "core/base/statistics.h"
#include "sim/features/planning/search/run_cache.h"

namespace loom {

// The quantiles 5, 25, 50, 75 and 95 % over runs. A run without a value counts as infinite.
using RunQuantiles = std::array<double, 5>;

struct GoalOutcome {
    RunQuantiles quantiles{};
    std::size_t met = 0;
    double simulated = 0;                   // the median before the metric's error is taken into account
    double judged = 0;                      // the value that the required share of the runs reaches; it meets the goal if they do
    double ofUsualRun = 0, ofWorstRun = 0;  // as those runs show it, without bounds and without the metric's error
    bool isByFormula = false;               // a bound or the steady state has changed the usual run's value
    [[nodiscard]] double median() const { return quantiles[2]; }
};

// Statistics of the runs that have the metric; without any, all three are infinite.
struct ObservedOutcome {
    double mean = 0, deviation = 0;  // `deviation` is the standard deviation of one run
    double low = 0;                  // the value that the required share of the runs reaches
};

struct PlanOutcome {
    static constexpr double kNone = std::numeric_limits<double>::infinity();

    PlanPoint point{};
    std::size_t firstRun = 0, runs = 0;   // 0 runs: not simulated yet
    std::size_t met = 0, unfinished = 0;  // runs that meet all goals; runs that do not end
    ShareInterval interval{};             // 95 %, of the share that meets them
    bool enough = false;                  // that share is at least the one asked for
    bool fixed = false;                   // nothing is random: one run stands for all
    bool tooSmall = false;                // a job would be cut down to fit
    std::uint32_t nodes = 0;              // 0: the point cannot run
    RunQuantiles time{};                  // s, of PlanQuestion::timeGoal
    std::vector<GoalOutcome> goals{};
    double cost = kNone, objective = kNone;  // means over the runs that finish
    double length = kNone;                   // s, the same; `cost` is for this period
    std::size_t usualRun = 0, worstRun = 0;  // the runs with the median and the longest `time`
    Message failure{};                       // of the first run that does not finish
    std::vector<ObservedOutcome> observed{};
    double comparedCost = kNone;  // the mean of PlanQuestion::costMeasure()
    RunBounds bounds{};           // of the first overloaded run, or else of the usual one
    bool isOverloaded = false;    // it cannot keep up with a steady load in the required share of the runs
    // Exact formulas give the figure of every goal, so `met` and `interval` count no chance: all runs meet the goals, or none.
    bool isSteadyState = false;
    std::size_t metAsSimulated = 0;  // runs whose own, uncorrected values meet all goals

    // No further runs could show that it meets the goals less often than in this share of them.
    [[nodiscard]] bool isProven(double least) const { return isSteadyState ? enough : interval.low >= least; }
    [[nodiscard]] double share() const { return runs == 0 ? 0 : static_cast<double>(met) / static_cast<double>(runs); }
    [[nodiscard]] double median() const { return time[2]; }
    // None if the question does not observe the metric, or no run has it.
    [[nodiscard]] std::optional<double> observedMean(const PlanQuestion& question, const std::string& metric) const;
    // The goal that is met least often; of equals the first.
    [[nodiscard]] std::size_t weakestGoal() const;
};

bool reachesShare(std::size_t met, std::size_t runs, double share);

// Simulates what a question needs. Once it has stopped, by a cancel or an error, all its results are empty.
class PlanRunner {
public:
    // The arguments must outlive the runner.
    PlanRunner(const PlanQuestion& question, RunCache& cache, Progress& progress);

    // A runner on the same runs for a question with the same metrics.
    [[nodiscard]] PlanRunner judgingBy(const PlanQuestion& question) const { return {question, *cache_, *progress_}; }

    [[nodiscard]] std::vector<PlanOutcome> outcomes(const std::vector<RunRequest>& requests);
    [[nodiscard]] std::optional<PlanOutcome> outcome(const RunRequest& request);
    // The outcome of `runs` runs, or of fewer as soon as too many have missed the goals.
    [[nodiscard]] std::optional<PlanOutcome> outcomeUnlessShort(const PlanPoint& point, std::size_t runs);
    // The least of the ascending `sizes` at `path` that is enough, or else the largest. It begins at `near`, and takes it that
    // more nodes do no harm.
    [[nodiscard]] std::optional<PlanOutcome> leastEnough(const PlanPoint& point, const std::string& path,
                                                         const std::vector<std::string>& sizes, std::size_t near,
                                                         std::size_t runs);
    // The configuration's usual run, without the shortcomings that a goal limits.
    [[nodiscard]] ExaminedRun examine(const PlanOutcome& cell);

    // The value by which one of the point's `runs` is judged: corrected by the formulas and the record. NaN if it has none.
    [[nodiscard]] double valueOf(const PlanPoint& point, const PointRuns& runs, std::size_t run,
                                 const PlanMeasure& measure) const;

    [[nodiscard]] bool stopped() const { return !status_ || progress_->cancelled(); }
    [[nodiscard]] const Status& status() const { return status_; }
    [[nodiscard]] const PlanQuestion& question() const { return *question_; }
    [[nodiscard]] const RunCache& cache() const { return *cache_; }

private:
    [[nodiscard]] PlanOutcome summary(const RunRequest& request) const;

    const PlanQuestion* question_;
    RunCache* cache_;
    Progress* progress_;
    Status status_ = Done{};
};

}  // namespace loom
