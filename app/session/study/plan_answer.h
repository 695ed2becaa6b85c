// What the simulated nights say about a plan.
#pragma once

#include <functional>
#include <map>
#include <optional>

#include "app/session/study/plan_question.h"
#include "sim/sweep/deadline_figures.h"

namespace loom {

// The nights of one point.
struct PlanOutcome : DeadlineFigures {
    PlanPoint point{};
    double shareLow = 0, shareHigh = 1;  // 95 % interval of the share in time
    bool enough = false;                 // the share in time is at least the one asked for
    bool steady = false;                 // all nights take equally long
    std::uint32_t nodes = 0;             // 0: the point cannot be built
    std::size_t medianNight = 0, worstNight = 0;
    std::string failure{};  // of the first night that does not finish
};

struct PlanAlternative {
    double value = 0;
    PlanOutcome outcome{};
};

struct PlanAnswer {
    PlanBasisPtr basis{};
    PlanInputs inputs{};
    std::vector<std::string> values{}, secondValues{};
    std::vector<PlanOutcome> columns{};    // by value
    std::vector<PlanOutcome> cells{};      // [second value * values + value]
    std::size_t chosen = 0;                // the column that is just enough, or else the nearest to it
    bool settled = false;                  // columns and cells get no more nights
    bool steady = false;                   // nothing fails at random, and the seeds made no difference
    std::vector<PlanAlternative> rates{};  // by mean time to failure: the least size that is enough, or else the largest
    std::vector<PlanAlternative> links{};  // by bandwidth: the chosen column
    [[nodiscard]] std::size_t nights() const { return columns.front().nights; }
};
using PlanAnswerPtr = std::shared_ptr<const PlanAnswer>;

// The nights simulated of one basis, by the text of their point. One thread at a time.
struct NightCache {
    struct Point {
        std::vector<double> makespans{};  // s, by night; NaN: not simulated yet
        std::uint32_t nodes = 0;
        std::optional<std::size_t> firstFailed{};
        std::string failure{};
    };
    std::map<std::string, Point> points{};
};

// Blocks, using all cores. `publish` gets every better answer; the last one depends on basis and inputs alone.
Status answerPlan(const PlanBasisPtr& basis, const PlanInputs& inputs, bool withRates, NightCache& cache, Progress& progress,
                  const std::function<void(PlanAnswerPtr)>& publish);

// The options of `clusterloom sweep` that print the figures of the chart, or of the heat map where there is one.
std::vector<std::string> sweepOptions(const PlanAnswer& answer);

}  // namespace loom
