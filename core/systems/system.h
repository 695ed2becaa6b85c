// One system, such as Spark: its parameters and presets, the tasks that it makes of a job, and what can be said about a run under
// it. A feature lists it through `addSystems`, and has its driver in sim.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/function.h"
#include "core/base/model_revision.h"
#include "core/base/spec.h"
#include "core/base/wall_time.h"
#include "core/io/report/evidence.h"
#include "core/model/graph/task_graph.h"
#include "core/model/platform/message_cost.h"
#include "core/model/platform/platform.h"
#include "core/model/process/program.h"
#include "core/systems/system_messages.h"
#include "core/workloads/system_job.h"

namespace loom {

class ReportTable;
struct Scenario;
struct ScenarioFile;
struct System;
struct SystemTotals;
class TypedValues;

// A plan refuses a job that would take longer. This is about thirty years, and a ninth of the range of Time.
inline constexpr double kMaxJobSeconds = 1e9;

// A node is rented from one time to another, and not for the whole run.
struct NodeStay {
    NodeId node;
    Time from, to;
};

// A metric that is a statistic over the requests of a service. Times are in s.
struct RequestLatencies {
    Message quantity;
    std::vector<double> values;  // ascending; empty for other metrics
    std::vector<std::pair<Message, double>>
        phases;  // of the mean request, or of the one at the percentile; they add up to the metric
};

// A resource beside the nodes that may limit a system, such as a pool of connections.
struct SystemResource {
    std::string path;  // of the setting that states its size
    std::string name;
    bool countsInstances = false;        // and not workers
    std::uint32_t size = 1, needed = 1;  // the latter to carry the highest load, by the formulas
};

using TrafficListener = Function<void(NodeId from, NodeId to, double bytes)>;

// A job as one system runs it on one cluster. Immutable once made, shared by any number of runs.
class SystemPlan {
public:
    virtual ~SystemPlan() = default;

    // Metrics beyond the counts of its rules, the peaks of its gauges and the sums by phase and purpose; see system_figures.h.
    [[nodiscard]] virtual std::vector<Figure> figures(const SystemTotals& totals) const = 0;
    // Tables beyond those of stages and jobs. Each is a namedTable() with named rows.
    [[nodiscard]] virtual std::vector<ReportTable> tables(const SystemTotals& totals) const;
    [[nodiscard]] virtual RequestLatencies latencies(const SystemTotals&, std::string_view /*metric*/) const { return {}; }
    // The formulas' values for the metrics of the same names, and for "makespan".
    [[nodiscard]] virtual std::vector<ExpectedFigure> laws() const = 0;
    // The value that laws() gives the metric called `name`, if any.
    [[nodiscard]] std::optional<double> expected(std::string_view name) const;
    // The value that a metric would have if nothing waited, which no number of nodes improves on. Empty if that is not known.
    [[nodiscard]] virtual std::optional<double> withoutWaiting(std::string_view /*metric*/) const { return {}; }
    // Its invariants, checked without the driver's code. They are shown every record. The plan must outlive what it makes.
    [[nodiscard]] virtual std::unique_ptr<RuleFold> rules() const = 0;
    // What its metrics and tables need beyond the totals: it is shown every record, and is SystemTotals::own. May be null.
    [[nodiscard]] virtual std::shared_ptr<RecordSink> tally() const { return nullptr; }
    // For the bill: it is shown every valid record, and reports the data that moves without a flow. May be null.
    [[nodiscard]] virtual std::unique_ptr<RecordSink> traffic(const TrafficListener&) const { return nullptr; }
    // How the table of metrics shows one. The defaults are systemFigureTitle() and systemFigureText().
    [[nodiscard]] virtual Message titleInTable(const std::string& name) const;
    [[nodiscard]] virtual std::string textInTable(const Figure& figure) const;
    // Whether that table shows one of `all`. By default, a 0 is left out unless it is a key metric.
    [[nodiscard]] virtual bool isInTable(const Figure& figure, std::span<const Figure> all) const;
    // Adds what has no records, such as steps that repeat an earlier one, to the totals of a SystemTally. Called once.
    virtual void amend(SystemTotals&) const {}
    // What a run came to, in a sentence or two, where its makespan (s) alone does not say it.
    [[nodiscard]] virtual Message summary(std::span<const Figure>, double /*makespan*/) const { return {}; }
    // A clause that says how a run with these metrics fell behind its load, and what limits it. Empty if it kept up.
    [[nodiscard]] virtual Message overload(std::span<const Figure>) const { return {}; }
    // What a capacity plan may enlarge where more nodes do not help. `file` is that of its scenario.
    [[nodiscard]] virtual std::vector<SystemResource> resources(const ScenarioFile& /*file*/) const { return {}; }
    // What %named stands for in the sentence of a rule, by the `b` of its record, which may be any number.
    [[nodiscard]] virtual std::string named(std::uint32_t) const { return {}; }

    const System* system = nullptr;            // set by planSystem()
    std::shared_ptr<const Platform> platform;  // set by planSystem()
    // Its kinds of task are the stages, supersteps or actors. An edge is a true dependency, but of a large shuffle only a few are
    // there. An attempt may begin before its parents have committed, and fetch while it runs.
    std::shared_ptr<const TaskGraph> graph;
    std::vector<std::string> jobs;  // the names of the jobs in jobChanged records
    Messages warnings;
    Message baselineNote;  // what a comparison with ResultHooks::baselineOf() does not show; may be empty
    // The metrics that runs are judged by, beside the makespan. Reports give them in the place of speed-up and critical path.
    std::vector<std::string> keyFigures;
    std::string defaultGoal;  // of a capacity plan, such as "system.p99Latency < 1 s"; empty: the end of the run
    // If work can fail, a capacity plan adds this goal unless it has one on that metric. Work fails in crashes, or by
    // `shedsWork`.
    std::string errorGoal;
    bool shedsWork = false;
    bool ignoresSpeed = false;                  // faster nodes change nothing
    std::vector<std::string> tabulatedFigures;  // metrics that one of its tables shows, so that their list need not
    std::string currency;                       // empty if the system pays nobody
    std::vector<NodeStay> stays;                // at most one per node
    // Of a recorded job: a new real run takes a time within this factor of the simulated one. Only a what-if has evidence.
    double errorFactor = 1;
    Evidence evidence;
    std::vector<NodeId> pinnedNodes;  // nodes that an autoscaler must keep, such as the head of the cluster
    std::vector<NodeId> inputNodes;   // by data object, the node on which it starts; empty unless the plan decides that
    std::uint32_t savedFormat = 0;    // the oldest format of saved runs whose readers make this same plan; 0: any
    bool failsNodes = false;          // its parameters make nodes fail, apart from the failure plan
    bool dependsOnNetwork = false;    // it was made from SystemSetting::network
    bool dependsOnFailures = false;   // it was made from SystemSetting::crashesOf
    bool hasStages = true;            // its kinds of task begin and end at times worth a table
    bool graphShowsJob = true;        // false if tasks communicate in ways that the graph does not show
    Message doneTitle;                // if all tasks end together, the title of their count, which replaces the metrics of queues

    // The nodes of each replica of a service; empty for other systems. An autoscaler starts and stops a replica as a whole, and
    // follows its gauges. Each of these nodes has one task, which holds it while the replica is up and works only in some phases.
    std::vector<std::vector<NodeId>> replicas;
    std::uint32_t requestsPerReplica = 0;  // what an autoscaler takes for a full replica

    // By rank, the rank that is simulated in its place; empty: all are simulated. One that is not stays in the phase `repeating`,
    // and is credited with the times and bytes of the other.
    std::vector<std::uint32_t> shownAs;
    [[nodiscard]] std::uint32_t simulatedFor(std::uint32_t rank) const { return shownAs.empty() ? rank : shownAs[rank]; }
    [[nodiscard]] bool isShown(std::uint32_t rank) const { return simulatedFor(rank) == rank; }
    // Whether an attempt holds its cores for the whole job, so that only its phases tell work from waiting.
    bool holdsIdleCores = false;
};

// What the formulas know of the failure plan.
struct GangCrashes {
    double rate = 0;       // 1/s at which its random crashes strike the nodes where the ranks begin
    double repair = 0;     // mean repair time in s; infinite if some crashes are permanent
    bool hasMore = false;  // it has other failures
};

// What a plan may ask of its scenario while it is made.
struct SystemSetting {
    NetworkFactors network = {};
    WallTime begins = {};
    const TypedValues* features = nullptr;  // those of the ScenarioFile; null without one
    // The text of the file that System::fileParameter names, by the path as written.
    Function<Result<std::string>(const std::string& path)> read = {};
    // What the failure plan does to these nodes. Empty if there is none.
    Function<GangCrashes(const std::vector<NodeId>&)> crashesOf = {};
    ModelRevision modelRevision = ModelRevision::current;  // as in ScenarioFile
};

struct SystemInput {
    const Params& params;
    const SystemJob& job;
    const Platform& platform;  // outlives the plan
    std::uint64_t seed = 1;
    SystemSetting setting = {};
};

// Parameters that may save a run which failures have spoilt.
struct SystemRemedy {
    Text what;
    std::vector<std::pair<const char*, const char*>> parameters;
};

inline constexpr Text kShorterTimeout("Declare a node dead after 10 s of silence");
inline constexpr Text kMoreAttempts("Allow a task 12 attempts");

// What a system sends through a loopback, which lies between a node and its own disk. A copy in memory uses none of its
// bandwidth.
enum class LoopbackUse : std::uint8_t { none, spills, files };

// Shared code asks these traits, and never which system it has.
struct System {
    RegistryEntry entry;
    SystemTexts words;
    // Called for a job that has one of the accepted forms. Errors name what of the job or the cluster the system cannot take.
    Result<std::shared_ptr<SystemPlan>> (*plan)(const SystemInput& input) = nullptr;
    std::vector<const JobFormKind*> accepts = {&kTasksForm};
    std::string_view family = {};  // systems of one family can be compared on one job; empty for data processing
    std::vector<SystemRemedy> remedies = {};
    // A comparison with few systems also tries these values of one parameter. The first is the default.
    const char* variedParameter = nullptr;
    std::vector<std::string> variedValues = {};
    // The settings that a comparison tries in place of those values. The scenario's own are the first.
    std::vector<Spec> (*variants)(const Spec& own) = nullptr;
    bool variesByDefault = false;    // `compare` and `plan` vary that choice by default; `plan` only without a defaultGoal
    bool runsOnlyOwnJobs = false;    // it is compared only on jobs that take it by default
    bool pinsTasks = false;          // each task of its plan names one node, and only its inputs go there; it takes "privacy"
    bool runsContinuously = false;   // its tasks last as long as its input
    bool usesQpus = false;           // it tells QPUs from ordinary nodes
    bool hasPhases = true;           // its attempts go through phases and move bytes, which its metrics add up
    bool replacesScheduler = true;   // reports on its own jobs say that it runs in place of a scheduler
    bool readsGpuMemory = false;     // its plan depends on the memory of a GPU, on any platform
    const char* namesake = nullptr;  // a scheduler that places tasks as this system does, under another name
    bool (*wroteLog)(const std::string& path) = nullptr;  // whether the file is a log of one of its real runs
    const char* fileParameter = nullptr;                  // a parameter whose value may be a file; see namesJobFile()
    std::uint32_t savedFormat = 0;  // the oldest format of saved runs whose readers know it; 0 for the first with systems
    // Refuses, or warns of, the keys that have no effect under it. The scenario has its plan and graph.
    Status (*checkScenario)(Scenario& scenario) = nullptr;
    // Whether two scenarios agree in what its plan reads of SystemSetting::features. Null if that is nothing.
    bool (*hasSameSettings)(const TypedValues& a, const TypedValues& b) = nullptr;
    LoopbackUse loopbackUse = LoopbackUse::none;
};

const std::vector<System>& systemRegistry();
// The registry entries of all systems, for help and forms.
const std::vector<RegistryEntry>& systemEntries();
// These give null where there is none.
const System* findSystem(std::string_view name);  // in any letter case
const System* systemOfLog(const std::string& path);
const System* firstSystemFor(const JobFormKind* kind);

// The tasks of a job, or an error that names the systems which can run it.
Result<std::shared_ptr<const TaskGraph>> taskGraphOfJob(const SystemJob& job);

Result<std::shared_ptr<const SystemPlan>> planSystem(const Spec& spec, const SystemJob& job,
                                                     const std::shared_ptr<const Platform>& platform, std::uint64_t seed,
                                                     const SystemSetting& setting = {});

}  // namespace loom
