// What accuracy costs: a scenario under `crowd` for a range of thresholds, or of numbers of answers.
#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "core/base/progress.h"
#include "core/scenario/scenario.h"

namespace loom {

// The warning for a scenario of people that has prices or power figures.
inline constexpr Text kOnlyPayCounts(
    "the cost here is what people are paid; the scenario's 'prices' and 'power' are left out, and 'run' shows their bill");

struct FrontierPlan {
    ScenarioPtr scenario;
    std::string parameter = {};            // of the system; empty: frontierParameter()
    std::vector<std::string> values = {};  // empty: at most `points` of them, which spread well
    std::uint32_t points = 12;
    std::uint32_t repeat = 5;  // seeds, from the scenario's on
};

// A value that is not available is NaN.
struct FrontierEstimate {
    double mean = std::numeric_limits<double>::quiet_NaN();  // over the seeds
    double half95 = 0;                                       // half the width of its 95 % interval
    double formula = std::numeric_limits<double>::quiet_NaN();
};

struct FrontierPoint {
    enum class Who : std::uint8_t { both, modelAlone, peopleAlone };
    std::string value;  // of the parameter, as Spec::set() takes it
    Who who = Who::both;
    FrontierEstimate accuracy = {}, cost = {};
    FrontierEstimate makespan = {};  // s
    FrontierEstimate asked = {};     // the share of the items that are not model-labelled
    bool pareto = false;             // no other point is as cheap and as accurate, and better in one of the two
    Message failure = {};            // why a run could not begin or did not finish; then the point has no figures
};

struct Frontier {
    std::string parameter;
    std::vector<FrontierPoint> points;  // in the order of the values; chosen ones ascend
    std::uint32_t items = 0, repeat = 0;
    std::string model = {};  // its name; empty: the job has none
    std::string currency = {};
    bool cancelled = false;
};

// `threshold` if the job has a model, else the parameter that says how many answers its redundancy wants. Empty: not of a crowd.
std::string frontierParameter(const Scenario& scenario);

// Blocks until all is done or `progress`, which counts runs, is cancelled. `threads` = 0: one per core. The person `you` takes no
// part. An Error for a scenario that is not of a crowd.
Result<Frontier> frontierOf(const FrontierPlan& plan, unsigned threads, Progress& progress);

}  // namespace loom
