// Fits the constants of a serving engine and its GPU to the first requests of a benchmark, and judges them on the others. All
// requests are simulated, since later ones share the batches of the first, but their recorded latencies never enter the fit.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "core/base/progress.h"
#include "core/features/serving/model/step_range.h"
#include "core/io/report/report.h"
#include "core/scenario/scenario.h"

namespace loom {

class ServingPlan;

// Time to first token, time per output token and end-to-end latency, in s; 0 where one is not known.
using ServingLatencies = std::array<double, 3>;

struct ServingFit {
    struct Constant {
        std::string name;  // a parameter of the system
        double before = 0, value = 0;
    };
    // The means over some of the requests: as recorded, and as simulated before and after the fit.
    struct Part {
        std::size_t requests = 0;
        ServingLatencies recorded = {}, before = {}, after = {};
    };
    // What the time of a step depends on, apart from the model. The counts are means.
    struct Conditions {
        std::string gpu = {};
        std::uint32_t tensor = 1, gpus = 1;
        double batch = 1, promptTokens = 1, requestTokens = 1;
    };

    Spec system;  // the benchmark's, with the constants
    std::vector<Constant> constants = {};
    Part fitted = {}, heldOut = {}, all = {};  // nothing is held out of a benchmark that has only means
    double slowdown = 1;                       // the one factor on all parts of a step that fits best
    double speedError = 1;                     // the factor within which real steps are expected to lie at this load
    bool isRejected = false;                   // the given constants predict the benchmark better, so they stay
    Conditions conditions = {};
    double weight = 1;       // a plan moves each constant by this share of the way from `before` to `value`
    double leastWeight = 1;  // the share that holds at any load and on any split
};

// The benchmark's workload must have recorded latencies. `share` of its requests are fitted.
Result<ServingFit> fitServing(const ScenarioFile& benchmark, double share, const Progress& progress);
// The weight that suits the fleet's load.
double weightOfServingFit(const ServingPlan& fleet, const ServingFit& fit);
// `fit` may be null. It narrows the range only on the benchmark's GPU and split, and near its load.
StepRange servingRangeOf(const ServingPlan& fleet, const ServingFit* fit);
// A sentence if the fitted constants are implausible for the GPU; otherwise empty.
Message doubtAboutFit(const ServingFit& fit);
ReportSection servingFitSection(const ServingFit& fit);

}  // namespace loom
