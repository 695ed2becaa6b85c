// Formula, simulation and real run of one and the same job: the scenario's tasks, done by its kernel on this computer's workers.
#pragma once

#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/function.h"
#include "core/extension/typed_values.h"
#include "core/results/prediction/three_answers.h"
#include "sim/real/kernels/kernel.h"
#include "sim/real/real_run.h"
#include "sim/session/session.h"

namespace loom {

struct SameJob {
    Calibration calibration{};
    RunPtr simulated{};  // simulated with the calibrated task times, on the workers and with the plan of the real run
    std::optional<ThreeAnswers> answers{};  // as modelledAnswers(); the third once the real run has finished
    RealReport real{};                      // without a run where none was started; until it ends only run and share
    std::vector<std::string> labelNames{};
    Messages notes{};        // how kernel and workers differ from the scenario, whole sentences
    double load = 0;         // threads that wanted a core, averaged over the minute before the run; 0: not known
    double workSeconds = 0;  // the processor time of a job whose tasks are not calibrated one by one
    TypedValues findings{};  // what a RealSystem has measured beside the run
};

struct SameJobOptions {
    std::uint32_t oneIn = 1;                                   // shortens the job for all three answers
    double longest = std::numeric_limits<double>::infinity();  // s; a job that is expected to take longer is not run
    std::shared_ptr<ImageFeed> feed{};
    Function<void(const SameJob&)> started{};  // called on the calling thread, as the real run begins; not for ranks
    // For a job of ranks or of training alone.
    std::uint32_t repeats = 0;          // the median counts; 0: as many as fit in a second
    ProcessGroup* processes = nullptr;  // its ranks, all of which make the same call; null: threads
};

// Calibrates, simulates, then runs for real. Blocks; cancel through `control`.
Result<SameJob> measureSameJob(const Scenario& scenario, RunControl& control, const SameJobOptions& options = {});

// The seconds the real run will take on a quiet computer: the simulation, or longer where workers outnumber the cores.
double expectedSeconds(const SameJob& job);

// For a real run that was saved. Its tasks share the time that one worker alone needed in proportion to their durations;
// their processor times are not known.
Result<SameJob> sameJobOfSaved(const RunPtr& real, const Progress& progress);

}  // namespace loom
