// A log of jobs as the subject of a plan: with what is learnt from it, and with its record to hold predictions against.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/features/planning/subject/calibrate/batch_model.h"
#include "sim/features/planning/subject/calibrate/log_record.h"
#include "sim/features/planning/subject/subject.h"

namespace loom {

// Waits that differ from the record by this factor are worth a remark.
inline constexpr double kFarAboveRecord = 2;

struct LogSubjectOptions {
    bool keepsPolicy = false;  // else plain easy-count, which a log gets where nobody names a policy, gives way to a better one
    unsigned threads = 0;
};

// What was learnt from a log, and what was assumed for it.
struct LogLearning {
    ScenarioPtr given{}, learnt{};        // the log as it was recorded, without and with the learnt settings
    PastFigures plain{};                  // of the replay without them
    std::optional<PastFigures> model{};   // of the replay with them; none if nothing had to be learnt, or could be
    bool isReproduced = false;            // by the plain replay
    bool fits = true;                     // see fitsCluster()
    Message exceededLimit{};              // see exceededLimitOf()
    std::size_t gaveUp = 0, pending = 0;  // jobs that never started, and are assumed to run
    // Of those jobs, if they waited far longer than they do in the simulation: their number and both mean waits in s.
    struct Backlog {
        std::size_t jobs = 0;
        double recorded = 0, simulated = 0;
    } unexplainedBacklog{};
};

// A path that only a plan's runs understand: the factor by which the arrival rate of independent jobs grows.
inline constexpr const char* kPlanArrivals = "arrivals";

// Whether the scenario has no failures, no autoscaler, no faster jobs and no other demand than its log.
bool isAsRecorded(const ScenarioFile& file);

// The subject with what is learnt from its log of jobs; any other stays as it is. A log whose waits the scenario does not
// reproduce takes some dozen simulations.
Result<PlanSubject> calibratedSubjectOf(const PlanSubject& plain, const LogSubjectOptions& options, Progress& progress);

// LogRecord::errorOf() with the size at which those jobs have room. Unknown without a record.
ModelError errorOfLog(const PlanSubject& subject, const std::string& statistic, const std::vector<bool>& ofTask = {});
// The value of a metric in a configuration with so many nodes. One that only has fewer nodes than the log's cluster does no
// better than the record, and one that only has more does no worse, although a replay may by chance.
Prediction predictionAt(const PlanSubject& subject, const PlanPoint& point, double nodes, const ModelError& error,
                        double simulated);
// The share of a run of this length that the log covers, and that is paid for. See startOfWindow().
double observedShareOf(const PlanSubject& subject, const PlanPoint& point, double length);

// A long log of jobs, held against its record before anything is learnt. None for any other subject.
std::optional<PlanSubject> preliminarySubjectOf(PlanSubject plain);

}  // namespace loom
