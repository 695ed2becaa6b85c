// The whole input of a run. A ScenarioFile is what stands in the file, kept as written so that saving gives it
// back; a Scenario is the file resolved: graph and platform built, every name checked.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/model_revision.h"
#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/base/special_members.h"
#include "core/base/time.h"
#include "core/base/wall_time.h"
#include "core/extension/typed_values.h"
#include "core/import/assumptions.h"
#include "core/import/import_report.h"
#include "core/import/recorded_run.h"
#include "core/model/cost/estimator.h"
#include "core/model/graph/job_facts.h"
#include "core/model/graph/slot_scale.h"
#include "core/model/graph/task_graph.h"
#include "core/model/graph/united_graph.h"
#include "core/model/platform/platform.h"
#include "core/model/process/program.h"
#include "core/scenario/cluster/disk_model.h"
#include "core/scenario/failures/attempts.h"
#include "core/scenario/failures/checkpoint_policy.h"
#include "core/scenario/failures/detection.h"
#include "core/scenario/failures/failure_plan.h"
#include "core/scenario/operations/autoscaling.h"
#include "core/scenario/operations/billing.h"
#include "core/scenario/scenario_words.h"
#include "core/scenario/workload/task_changes.h"
#include "core/scenario/workload/work_kind.h"
#include "core/schedule/batch/batch_rules.h"

namespace loom {

// --- inline forms (contract 7.3) ---
struct InlineTask {
    std::string id;
    std::string kind;                                      // empty = the id's leading letters
    double work = 0;                                       // flop
    std::vector<std::pair<std::string, double>> runtimes;  // node name -> s; empty = work / speed
    std::uint32_t cores = 1;
    double memory = 0;  // B
    std::string accelerator;
    std::uint32_t firstItem = 0, itemCount = 0;
    std::optional<double> serialFraction = {};  // Amdahl's; stated, work and runtimes are of one core for the whole task
    std::vector<double> efficiency = {};        // speedup / k on k = 1, 2, ... cores; the same
    double release = 0;                         // s from the start of the run; the task may not start before it
    double priority = 0;                        // the user's; greater goes first
    TaskTerms terms = {};
    JobFacts job = {};
    friend bool operator==(const InlineTask&, const InlineTask&) = default;
};
struct InlineEdge {
    std::string from, to;
    double bytes = 0;
    friend bool operator==(const InlineEdge&, const InlineEdge&) = default;
};
struct InlineFile {  // a data object several tasks read
    std::string id;
    double bytes = 0;
    std::string producer;                // task id; empty = workflow input
    std::vector<std::string> consumers;  // task ids
    friend bool operator==(const InlineFile&, const InlineFile&) = default;
};
struct InlinePosition {  // where the editor draws a task, a node or a switch; no run depends on it
    std::string id{};
    double x = 0, y = 0;
    friend bool operator==(const InlinePosition&, const InlinePosition&) = default;
};
struct InlineWorkload {
    std::vector<InlineTask> tasks;
    std::vector<InlineEdge> edges;
    std::vector<InlineFile> files;
    std::vector<InlinePosition> positions;
    SlotScale slotScale;

    LOOM_DECLARE_SPECIAL_MEMBERS(InlineWorkload);
    bool operator==(const InlineWorkload& other) const;
};
struct InlineNode {
    std::string id;
    double speed = 1e9;  // flop/s
    std::uint32_t cores = 1;
    double memory = 0;  // B; 0 = unlimited
    std::vector<AcceleratorInfo> accelerators;
    std::string group;
    bool storage = false;       // the node that holds workflow inputs; then cores default to 0
    Profile speedProfile = {};  // factor of `speed`
    Profile stateProfile = {};  // 0 = off
    std::vector<DiskInfo> disks = {};
    std::vector<std::string> labels = {};
    std::optional<Spec> person = {};  // personRegistry()
    ProcessorRates rates = {};
    friend bool operator==(const InlineNode&, const InlineNode&) = default;
};
struct InlineLinkProfiles {
    std::string link;  // "a-b" of a full network, "a.up" and "a.down" of a star
    Profile bandwidth, latency, state;
    friend bool operator==(const InlineLinkProfiles&, const InlineLinkProfiles&) = default;
};
struct InlineCable {
    std::string id{};          // empty: "FROM-TO"
    std::string from{}, to{};  // nodes or switches
    double bandwidth = 0;      // B/s
    double latency = 0;        // s
    double backBandwidth = 0;  // B/s from `to` to `from`; 0: the same
    bool halfDuplex = false;   // both directions share one link
    Sharing sharing = Sharing::shared;
    friend bool operator==(const InlineCable&, const InlineCable&) = default;
};
struct InlineSwitch {
    std::string id{};
    std::string group{};  // the rack it belongs to; may be empty
    friend bool operator==(const InlineSwitch&, const InlineSwitch&) = default;
};
struct InlineLinkGraph {
    std::vector<InlineSwitch> switches{};
    std::vector<InlineCable> cables{};
    friend bool operator==(const InlineLinkGraph&, const InlineLinkGraph&) = default;
};
struct InlinePlatform {
    std::vector<InlineNode> nodes;
    bool star = false;              // links.star instead of links.full
    std::vector<double> bandwidth;  // B/s: one value for all pairs (star: per node link), or n*n row-major
    std::vector<double> latency;    // s: the same
    std::vector<InlineLinkProfiles> profiles;
    std::optional<InlineLinkGraph> graph;  // links.graph: stands in place of `star`, `bandwidth` and `latency`
    std::vector<InlinePosition> positions;

    LOOM_DECLARE_SPECIAL_MEMBERS(InlinePlatform);
    bool operator==(const InlinePlatform& other) const;
};
struct FileReference {
    std::string path;         // relative to the scenario file
    Assumptions assume = {};  // of a workload: what stands in for what the file leaves out
    friend bool operator==(const FileReference&, const FileReference&) = default;
};

struct JobDescription;
// A job in the terms of a system, as written: datasets, a graph and its algorithm, or remote functions and actors.
struct DescribedJob {
    std::shared_ptr<const JobDescription> job;  // never null
    friend bool operator==(const DescribedJob& a, const DescribedJob& b);
};

struct SiteList;
// Regions and sites as written, from which nodes and cables are made.
struct SitePlatform {
    std::shared_ptr<const SiteList> list;  // never null once it is read
    friend bool operator==(const SitePlatform& a, const SitePlatform& b);
};

using WorkloadSource = std::variant<Spec, FileReference, InlineWorkload, DescribedJob>;
using PlatformSource = std::variant<Spec, FileReference, InlinePlatform, SitePlatform>;

// Null unless the source is a described job.
inline const JobDescription* describedJobOf(const WorkloadSource& source) {
    const auto* described = std::get_if<DescribedJob>(&source);
    return described != nullptr ? described->job.get() : nullptr;
}

// A scenario of programs alone: its graph is empty.
inline bool hasNoTasks(const WorkloadSource& source) {
    const auto* workload = std::get_if<InlineWorkload>(&source);
    return workload != nullptr && workload->tasks.empty();
}

// How the real run is made; ignored by formula and simulation.
struct RealSpec {
    Spec kernel{"spin", {}};    // kernelRegistry(): spin, matrix, inference[...]
    std::uint32_t workers = 0;  // worker threads; 0 = as many as the scenario's platform has slots, at most the machine's cores
    std::string images;         // folder or list of images, relative to the scenario file; empty = generated
    bool shaped = false;        // transfers are delayed by the modelled network
    std::string command{};      // of the kernel `command`: a line for the shell
    std::string inputs{};       // its folder of files, relative to the scenario file
    friend bool operator==(const RealSpec&, const RealSpec&) = default;
};

// Somebody outside the cluster asks a process for something.
struct ProgramInput {
    Time at;
    std::string to;    // a process: "log.n2"
    std::string word;  // what the program makes of it: a number, or "x=7"
    friend bool operator==(const ProgramInput&, const ProgramInput&) = default;
};
// A program that runs beside the workload, one process a node.
struct ProgramSpec {
    std::string name;
    Spec run;                     // programRegistry(), or a Lua file
    std::vector<std::string> on;  // nodes; empty: every node that computes
    std::vector<ProgramInput> inputs;
    std::uint32_t cores = 0;  // of its node that a process takes while it works; 0: as the program says (Program::cores)
    std::string source = {};  // Lua text that takes the place of what `run` names
    std::shared_ptr<const Program> own = {};  // the calling program's, in place of what `run` names; may be null; not saved
    std::string invariants = {};              // a Lua file of invariants over its shown variables, relative to the scenario file
    std::string invariantSource = {};         // Lua text that takes the place of that file
    bool hasManualTimers = false;             // see ProgramInstance
    friend bool operator==(const ProgramSpec&, const ProgramSpec&) = default;
};

// Tasks that join a graph while it runs; see Addition.
struct AdditionSpec {
    std::string name;
    WorkloadSource workload = Spec{"chain", {}};
    double at = 0;      // s from the start of the run
    std::string after;  // a task of the graph so far
    friend bool operator==(const AdditionSpec&, const AdditionSpec&) = default;
};

// One of several task graphs on the same nodes.
struct WorkloadSpec {
    std::string name;
    WorkloadSource workload = Spec{"chain", {}};
    std::optional<Spec> scheduler;  // none: the scenario's
    SchedulerHost host;             // of its own scheduler
    double submit = 0;              // s; its tasks are released so much later
    double priority = 0;            // of two that want the same cores the greater takes them
    std::uint32_t most = 0;         // cores it has at a time; 0: no limit
    SpeculationPolicy secondAttempts;
    std::vector<AdditionSpec> additions;
    friend bool operator==(const WorkloadSpec&, const WorkloadSpec&) = default;
};

// Which of several graphs of equal priority gets a free core: the one that has fewest, or the first of the list.
enum class GraphSharing : std::uint8_t { fair, order };

struct OwnSchedulers;

// Whether the user wrote a value that is also its default. The canonical text does not tell, so scenarios never differ by it.
struct StatedDefault {
    bool isStated = false;
    friend bool operator==(StatedDefault, StatedDefault) { return true; }
};

// What stands in a scenario file. Every member has the default that an absent key means.
struct ScenarioFile {
    std::string name;
    std::string description;
    std::optional<ScenarioQuestion> question;
    std::map<std::string, ScenarioWords> translations;  // by code: "zh", or "zh_CN" before it
    std::uint64_t seed = 1;
    Spec scheduler{"heft", {}};
    std::optional<Spec> system;  // systemRegistry(): it runs the workload, in place of `scheduler`
    Spec network{"unshared", {}};
    StatedDefault unshared;  // if stated, it stays on a platform that shares its links by default
    Spec compute{"slots", {}};
    WorkloadSource workload = Spec{"chain", {}};
    PlatformSource platform = Spec{"star", {{"nodes", "4"}}};
    std::string deployment;               // the servers of `platform` that are rented; empty: all
    std::vector<AdditionSpec> additions;  // to `workload`
    std::vector<WorkloadSpec> workloads;  // several graphs, instead of `workload`
    GraphSharing sharing = GraphSharing::fair;
    TaskChanges taskChanges;
    SchedulerHost schedulerHost;
    BatchRules batch;
    SpeculationPolicy secondAttempts;
    std::vector<ProgramSpec> programs;
    std::optional<WallTime> begins;  // what the clock shows at time 0; none: as the workload's file says
    bool anonymise = false;          // users are called user1, user2 ...: see pseudonyms.h
    Time until = Time::never();      // when the run ends, whatever is left to do; never(): when all is done
    FailurePlan failures;
    RetryPolicy retry;
    Spec information{"exact", {}};  // informationRegistry(): what schedulers know of task times
    double viewDelay = 0;           // s
    bool fetchAhead = false;        // "fetch": "ahead": online schedulers' inputs are pulled when a task is ready
    DiskModel disks;
    RealSpec real;
    Autoscaling autoscaling;
    Billing billing;
    TaskReplication copies;
    std::optional<Checksums> checksums;
    Shedding shedding;
    GivingUp giveUp;
    FailureDetection detection;
    CheckpointPolicy savePoints;
    bool lineage = true;                      // a lost output is made again; false: its workload starts again
    std::map<std::string, std::string> plan;  // the capacity question (deadline, price ...) by key; no run depends on it
    std::string baseFolder;                   // where file references start; not saved
    std::shared_ptr<const OwnSchedulers> ownSchedulers;    // those that the calling program brings; may be null; not saved
    ModelRevision modelRevision = ModelRevision::current;  // another only of a saved run; no key of the text
    TypedValues features;

    // The settings of a feature, by their type. Keep no reference across an assignment to the file, and no const one across a
    // write.
    template <class Settings>
    [[nodiscard]] const Settings& of() const {
        return features.of<Settings>();
    }
    template <class Settings>
    Settings& of() {
        return features.of<Settings>();
    }

    LOOM_DECLARE_SPECIAL_MEMBERS(ScenarioFile);
    bool operator==(const ScenarioFile& other) const;
};

struct SystemJob;
class SystemPlan;

// A resolved scenario: immutable, shared between threads and runs.
struct Scenario {
    ScenarioFile file;
    std::shared_ptr<const TaskGraph> graph;  // of several graphs: all of them
    std::vector<GraphMember> members;        // of several graphs: each; empty where there is one
    std::shared_ptr<const Platform> platform;
    std::shared_ptr<const Population> population;       // its processes; null without programs
    std::shared_ptr<const Tariff> tariff;               // its prices and power, by node; null without both
    std::shared_ptr<const FailurePlan> loggedFailures;  // what failures.log says; null without one
    std::shared_ptr<const CheckpointPlan> savePlan;     // null where no task saves
    std::shared_ptr<const SystemJob> job;               // the workload as systems take it; null where it is only a task graph
    std::shared_ptr<const SystemPlan> system;           // null without a system; `graph` is its graph
    std::optional<WallTime> recordedBegin;              // of an imported log that says when it began
    Messages warnings;                                  // from importers
    std::optional<double> recordedMakespan;             // s, of an imported trace; for comparison only
    std::shared_ptr<const RecordedRun> recorded;        // when and where its tasks ran; null = not known, also in saved runs
    bool hasStore = false;                              // a file system or an object store keeps data
    std::shared_ptr<const StoredInputs> storedInputs;   // null unless the workflow's inputs lie in that store
    ImportReport report;                                // what the importer did with the workload's file
    double requestShare = 1;                            // of the core-seconds that its tasks asked for, what `requests` leaves
    bool graphFollowsFile = true;                       // false after withGraph()
    Work work;
    TypedValues features;
    // What a feature has made of its settings, by its type; null if the scenario does not use the feature.
    template <class Part>
    [[nodiscard]] const std::shared_ptr<const Part>& part() const {
        return features.of<std::shared_ptr<const Part>>();
    }
    template <class Part>
    std::shared_ptr<const Part>& part() {
        return features.of<std::shared_ptr<const Part>>();
    }
    // What the clock shows at time 0; none where neither scenario nor log says it.
    [[nodiscard]] std::optional<WallTime> begins() const { return file.begins ? file.begins : recordedBegin; }
    // Estimates a scheduler may use, under the scenario's information mode and network model.
    [[nodiscard]] Estimator estimator() const { return estimatorOf(*graph); }
    // The same for one of its graphs.
    [[nodiscard]] Estimator estimatorOf(const TaskGraph& one) const;

    LOOM_DECLARE_SPECIAL_MEMBERS(Scenario);
};
using ScenarioPtr = std::shared_ptr<const Scenario>;
// A copy for a study, with other tasks than its file states.
std::shared_ptr<Scenario> withGraph(const Scenario& scenario, TaskGraph graph);

// Name, description and question for readers of the language ("zh", "zh_CN").
ScenarioWords wordsIn(const ScenarioFile& file, const std::string& language);

// Whether a run has something to do beside tasks, such as programs.
bool runsWithoutTasks(const ScenarioFile& file);
// Gives a file that was remade from the text of `from` the schedulers and programs that no text holds.
void keepOwnCode(const ScenarioFile& from, ScenarioFile& to);

// Reads scenario JSON text; `fileName` is only for errors. Unknown keys are errors that name the nearest known key.
Result<ScenarioFile> parseScenario(std::string_view json, const std::string& fileName);
// Canonical JSON, two-space indented, defaults left out; parseScenario(formatScenario(s)) gives s again.
std::string formatScenario(const ScenarioFile& file);

// What a text names: registry text if its name stands in the registry; else a path if it holds '.', '/' or '\' before
// any '['; else registry text with an unknown name, which resolving refuses naming the nearest known one.
Result<WorkloadSource> parseWorkloadSource(std::string_view text);
Result<PlatformSource> parsePlatformSource(std::string_view text);
// Reads an inline platform that stands in a file of its own: {"nodes": [...], "links": {...}}.
Result<InlinePlatform> parsePlatformFile(std::string_view json, const std::string& fileName);

// The platform a source stands for. File references start at `baseFolder`; `seed` feeds heterogeneous speeds.
Result<Platform> resolvePlatform(const PlatformSource& source, const std::string& baseFolder, std::uint64_t seed);

// Checks the registry texts of a file, names, parameters and ranges, without building anything, and writes them as the registries
// spell them: "HEFT" becomes "heft".
Status settleRegistryTexts(ScenarioFile& file);
// Builds graph and platform and checks that scheduler, network, compute model, failures and tasks fit them.
Result<ScenarioPtr> resolveScenario(ScenarioFile file);
// The same scenario, sharing graph and platform with `like` where its file says the same of them.
Result<ScenarioPtr> resolveScenario(ScenarioFile file, const Scenario& like);

// The same file for another folder: relative file references and the images' path are rewritten to start there.
ScenarioFile seenFrom(ScenarioFile file, const std::string& folder);
// The same scenario without absolute paths, so that it can move together with its files.
ScenarioFile withRelativePaths(ScenarioFile file);
// Atomic: writes beside the target, syncs, renames; a failed save leaves the old file whole. Relative file references
// are rewritten when the target is not in `file.baseFolder`.
Status saveScenarioFile(const ScenarioFile& file, const std::string& path);

}  // namespace loom
