// What is known of a scenario before anything is varied.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/progress.h"
#include "core/features/planning/service_level.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/workload/import_cache.h"
#include "sim/features/planning/question/plan_request.h"
#include "sim/features/planning/subject/calibrate/model_error.h"
#include "sim/features/studies/sweep/axis.h"

namespace loom {

struct LogLearning;
struct LogRecord;
struct WaitSplit;

inline constexpr std::size_t kMaxJobsOfShortLog = 10'000, kRunsOfUsualSizes = 20;

// What people call one run of it.
enum class RunWord : std::uint8_t { run, night, day, week, month, year };

// Immutable but for `imports`; shared by all threads.
struct PlanSubject {
    std::shared_ptr<const ScenarioFile> file{};
    ScenarioPtr scenario{};
    RunPtr run{};  // with the records of its tasks; null unless there is a recorded past to compare it with
    std::shared_ptr<const ScenarioVariation> variation{};
    std::shared_ptr<ImportCache> imports{};
    ClusterMeasures cluster{};
    std::size_t tasks = 0;
    std::uint32_t cores = 0;
    double makespan = 1;                             // s, of the unchanged scenario; positive
    double longestChain = 0;                         // s; no number of nodes is faster
    bool isJobQueue = false;                         // the tasks are jobs that arrive over time
    double arrivalSpan = 0;                          // s until the last of them has arrived
    double leastCores = 1;                           // of a node, so that the widest task fits
    double widestJob = 0;                            // cores of the widest job that may span nodes
    double taskMemory = 0;                           // B, the most that a task needs
    std::size_t killedJobs = 0;                      // jobs killed at their estimate in the unchanged scenario
    bool ofPeople = false;                           // people label the items, and their pay is the cost
    bool priced = false;                             // the scenario has prices or its system pays, so runs have a cost
    std::string currency{};                          // of those prices
    std::map<std::string, MeasureUnit> partUnits{};  // the figures of its programs and workloads
    DefaultGoals defaultGoals{};
    std::optional<Axis> statedAxis{};  // what the key "question" varies to meet its goal
    bool statesCluster = false;        // the command names the platform or its nodes, even if they equal the default
    bool assumesCluster = false;       // its cluster is a default, or was inferred from a log
    bool hasClients = false;           // some of its nodes are edge devices
    bool isSteadyLoad = false;         // a run is a sample of work that goes on
    double coreLoad = 0;               // of today's cluster; see RunBounds
    double roomyNodes = 0;             // see nodesWithRoom(); 0 if the tasks depend on the cluster
    // Of a log: how many times longer than its jobs arrived its cluster took for them. So today's keeps up with the record.
    double recordedStretch = 0;
    Messages importWarnings{};
    bool isMixed = false;  // its platform lists its nodes, and there are several kinds or instance types to add
    // Of a log of jobs; see log_subject.h.
    std::vector<Setting> learnt{};                  // learnt settings; `file` already has them
    std::shared_ptr<const LogRecord> record{};      // null: simulated waits need no correction, or none is known
    bool isRunFixed = false;                        // `run` is known not to depend on its seed
    std::shared_ptr<const LogLearning> learning{};  // null unless the record is known
    ModelError errorOfEnd{};                        // by several Spark logs, the recorded runs of a job, or a sample
    Message misfit{};                               // where a recorded run and its simulation differ by more than 10 %

    // See waits/wait_causes.h. A planner finds it before the first simulation, and sets it; it may be null.
    std::shared_ptr<const WaitSplit> waits{};
    // The runs that a search can make in about 15 processor seconds, by the counts of the first. People and logs of waits have
    // limits of their own.
    std::size_t affordableRuns = SIZE_MAX;

    // Not even the usual sizes can be run once, so a plan begins with today's.
    [[nodiscard]] bool isCostly() const { return affordableRuns < kRunsOfUsualSizes; }
    // Each run takes long, so a plan tries few sizes.
    [[nodiscard]] bool isLongLog() const {
        return isJobQueue && (run != nullptr || waits != nullptr) && tasks > kMaxJobsOfShortLog;
    }
};
using PlanSubjectPtr = std::shared_ptr<const PlanSubject>;

// Simulates the scenario once. `imports` may hold its files already, and `resolved` may be its scenario.
Result<PlanSubject> planSubjectOf(const std::shared_ptr<const ScenarioFile>& file, const Progress& progress,
                                  const std::shared_ptr<ImportCache>& imports = std::make_shared<ImportCache>(),
                                  const ScenarioPtr& resolved = nullptr);
// The same from a run of that file, which has the records of its tasks.
Result<PlanSubject> planSubjectOfRun(const std::shared_ptr<const ScenarioFile>& file, const RunPtr& run,
                                     const std::shared_ptr<ImportCache>& imports);

// The s until its record ends, or until the last arrival if a dated log states no end; else 0.
double recordedSpanOf(const PlanSubject& subject);
// The date at which its record ends, or else at which it begins; none if it has no date.
std::optional<WallTime> recordEndOf(const PlanSubject& subject);
// Whether each node is an instance of a service.
bool countsInstances(const PlanSubject& subject);
// The first node that computes and that the scenario's prices leave out, if they price nodes at all; else empty.
std::string unpricedServerOf(const PlanSubject& subject);
// The cores of a node in that configuration.
double coresAt(const PlanSubject& subject, const PlanPoint& point);
// The least number of nodes with `cores` each on which the widest job is not cut down.
double leastNodesFor(const PlanSubject& subject, double cores);
// Chosen by the time over which jobs arrive, else by the hour at which the work begins.
RunWord runWordOf(const PlanSubject& subject, std::optional<WallTime> begins);

// The scenario of a point under the seed that is `run` after its own.
Result<ScenarioFile> scenarioOfRun(const PlanSubject& subject, PlanPoint point, std::size_t run);

// Reports those of the request's unused settings that none of the configurations uses.
void warnOfSettingsUnusedInPlan(const PlanRequest& request, const PlanSubject& subject, std::size_t cells,
                                const Function<PlanPoint(std::size_t)>& pointAt, PlanHost& host);

}  // namespace loom
