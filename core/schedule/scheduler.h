// The seam of every scheduler: it reads a View of estimates and appends placements; it changes nothing else.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/id.h"
#include "core/base/progress.h"
#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/base/time.h"
#include "core/model/cost/estimator.h"
#include "core/model/platform/node_set.h"
#include "core/schedule/part_rule.h"

namespace loom {

// One decision: run `task` on `node`. A static scheduler also says when, by its estimates; tasks of a node run in
// the order of `start`, then of the list. An online placement takes effect at once and leaves start and finish never().
struct Placement {
    TaskId task;
    NodeId node;
    Time start = Time::never();
    Time finish = Time::never();
    bool isFixed = false;  // static: the task waits for `start` even if it could begin sooner
};

// What is known of a node at decision time; it may lag behind the truth (Scenario::viewDelay).
struct NodeView {
    bool up = true;
    std::uint32_t freeCores = 0;                  // neither running nor held by an assigned task
    double freeMemory = 0;                        // bytes; infinite where memory is unlimited
    std::span<const std::uint32_t> freeDevices = {};  // by position in NodeInfo::accelerators; empty: nothing is known of them
    std::uint32_t queued = 0;                     // tasks assigned that have not begun; only where the scheduler uses queues
    std::span<const std::string_view> apart = {};  // the groups (TaskTerms::apart) of the tasks that hold cores here, in any order
};

// A node before the first task.
NodeView idleNode(const Platform& platform, NodeId node);
// The nodes that are up and have a free core.
NodeSet openNodes(std::span<const NodeView> nodes);

// Where data objects are. Implemented by the coordinator; the answer may lag with the view.
class DataLocations {
public:
    virtual ~DataLocations() = default;
    [[nodiscard]] virtual bool has(DataId data, NodeId node) const = 0;
    // A live node that holds the object and from which fetching is cheapest (lowest index on ties); none() if lost.
    [[nodiscard]] virtual NodeId source(DataId data, NodeId destination) const = 0;
    // Where an object was made that tasks ask to be near (Estimator::nearData); none() once that node has gone down.
    [[nodiscard]] virtual NodeId origin(DataId) const { return {}; }
};

// Which routes are cut by failed links and partitions. Implemented by the coordinator; the answers do not lag.
class Connections {
public:
    virtual ~Connections() = default;
    [[nodiscard]] virtual bool isCut(NodeId from, NodeId to, Time now) const = 0;
    [[nodiscard]] virtual std::uint64_t outages() const = 0;  // that have begun so far
};

// How far the tasks have come. Implemented by the coordinator; the answers do not lag.
class TaskWatch {
public:
    struct Seen {
        enum class Stage : std::uint8_t { blocked, ready, placed, running, done };
        Stage stage = Stage::blocked;
        NodeId node = {};            // if it is placed or running
        Time since = Time::never();  // if it is running
        Time took = Time::zero();    // by its last attempt, if it is done
    };
    virtual ~TaskWatch() = default;
    [[nodiscard]] virtual Seen of(TaskId task) const = 0;
};

// What became of a task since the scheduler was last asked; only for schedulers that ask for it (wantsNews).
struct TaskNews {
    enum class What : std::uint8_t {
        committed,  // its outputs are on `node`; the attempt was measured to take `took`
        failed,     // its attempt ended without a result
        takenOff,   // it had not begun, and its node went down or its inputs were lost
        refused,    // a placement on `node` had no effect: the task is where it was
        undone,     // it had committed, and what it made is lost and still needed
        dropped,    // it will never run (again); `node` is none()
    };
    What what = What::committed;
    TaskId task;
    NodeId node;
    Time took = Time::zero();
};

// What has happened while a plan is carried out; only for a static scheduler that replans().
struct PlanNews {
    enum class What : std::uint8_t { done, down, up };
    What what = What::done;
    TaskId task;  // that is done; else none()
    NodeId node;
    double late = 0;  // s by which the task has ended later than the last plan expected; negative if it was early
};

class EarlierWork;
struct BatchRules;
struct ViewTotals;
struct Hold;
struct Tariff;

// Everything a scheduler may look at. `plan` uses only `estimate`; `react` uses all.
struct View {
    static constexpr std::uint32_t kUnlimited = 0xFFFFFFFFu;

    const Estimator& estimate;
    Time now = Time::zero();
    std::span<const TaskId> ready;    // unassigned tasks whose inputs exist, in the order they became ready (ties by id)
    std::span<const NodeView> nodes;  // by node index
    const DataLocations* data = nullptr;
    std::uint64_t seed = 1;
    const NodeSet* open = nullptr;    // openNodes(nodes), kept up to date; null for `plan`
    const Progress* progress = nullptr;  // of who waits, or null: what takes long stops early once it is cancelled
    std::span<const TaskNews> news = {};  // in the order it happened
    std::uint32_t knownTasks = kUnlimited;  // tasks from this number on have not been added yet: nothing may depend on them
    std::uint32_t allowance = kUnlimited;   // beside other graphs: once placements take so many cores, further ones are refused
    const EarlierWork* earlier = nullptr;   // for `plan`: what earlier pieces take of the nodes; null: all are idle
    const BatchRules* rules = nullptr;      // queues and users; null: none are stated
    const Connections* connections = nullptr;  // null unless the scheduler wantsConnections()
    const ViewTotals* totals = nullptr;  // of `nodes`, kept up to date; null where nobody keeps them
    const Tariff* tariff = nullptr;      // prices and power of the nodes; null: none are stated
    const TaskWatch* watch = nullptr;    // for `react` of a scheduler that watchesTasks()
    [[nodiscard]] bool cancelled() const { return Progress::cancelled(progress); }
};

// Why a node was chosen: what the scheduler compared. Smaller score wins; infinite = not possible.
struct Candidate {
    NodeId node;
    Time dataReady = Time::zero();  // when the inputs would be there
    Time start = Time::never();     // when the task would start
    Time finish = Time::never();
    double score = 0;  // the number compared
};
struct Decision {
    TaskId task;
    NodeId chosen;
    std::uint32_t step = 0;  // n-th decision of the run or plan, from 0
    double priority = 0;     // the task's rank or key, when the scheduler has one
    Message rule;        // one sentence: "highest rank_u first; smallest insertion EFT"
    Message scoreName;   // "EFT", "EFT + OCT", "node index"
    std::vector<Candidate> candidates;
};

// The names of the scores that an explanation treats in a way of their own.
inline constexpr Text kEftScore("EFT");
inline constexpr Text kFinishScore("finish");
inline constexpr Text kLocalBytesScore("- local bytes");
inline constexpr Text kUncomparedIndexScore("node index, not compared");
inline constexpr Text kUncomparedEftScore("EFT, not compared");

// Collects decisions somebody asked about. Schedulers ask `wants` before they spend time on a Decision.
class DecisionLog {
public:
    virtual ~DecisionLog() = default;
    [[nodiscard]] virtual bool wants(TaskId task) const = 0;
    virtual void record(Decision decision) = 0;
    // The one task of which it wants to hear why it waits, whenever the scheduler has been asked; batch policies tell.
    [[nodiscard]] virtual TaskId follows() const { return {}; }
    virtual void held(const Hold&) {}
};

// Stateless between runs: `reset` is called once before the first call of a run. Not thread-safe; one per run.
class Scheduler {
public:
    virtual ~Scheduler() = default;

    // Static schedulers place every task before time zero; online ones answer every change.
    [[nodiscard]] virtual bool isStatic() const = 0;
    // A number that may be used as the task's key in displays (rank_u ...); empty when there is none. After plan().
    [[nodiscard]] virtual std::vector<double> priorities() const { return {}; }

    // Asked once before a run. If true, exact estimates are replaced by blind ones.
    [[nodiscard]] virtual bool forgoesRunTimes() const { return false; }

    // Online, asked once at the start of a run. With queues, tasks may be assigned to nodes without a free core: they wait there
    // in the order of queueRank (smaller first, then as assigned), fetch their inputs meanwhile and begin when both inputs and
    // room are there. A placement of an assigned task that has not begun moves it to another node. Without queues an assigned
    // task holds its cores from then on. With queues or news it is asked at every change, else only while tasks are ready.
    [[nodiscard]] virtual bool usesQueues() const { return false; }
    [[nodiscard]] virtual bool wantsNews() const { return false; }
    [[nodiscard]] virtual std::uint64_t queueRank(TaskId) const { return 0; }
    // Online, asked once at the start of a run. If true, the view has `connections`, and the start of an outage is a change.
    [[nodiscard]] virtual bool wantsConnections() const { return false; }
    // Likewise. If true, the view has `watch`, and the scheduler is woken at wakeAt() even if no task is ready.
    [[nodiscard]] virtual bool watchesTasks() const { return false; }
    // Online, asked after react(): when to be asked again though nothing changes. never(), or not later than now: not. The
    // last answer alone counts.
    [[nodiscard]] virtual Time wakeAt() const { return Time::never(); }

    // Online, asked after react() of a task that it placed: where its parts go, the placement's node first. Empty: spreadParts().
    // A moldable task runs on as many parts as these have.
    [[nodiscard]] virtual std::span<const NodeParts> partsOf(TaskId) const { return {}; }
    // Asked when a task with a choice of devices begins: a position in NodeInfo::accelerators, or kOnCores. None: the node chooses.
    [[nodiscard]] virtual std::optional<std::size_t> processorOf(TaskId, NodeId) const { return std::nullopt; }
    // Online, asked once at the start of a run: whether the following three may be other than their defaults.
    [[nodiscard]] virtual bool stopsTasks() const { return false; }
    // Asked after react(): placed or running tasks that lose their cores now and become ready again.
    [[nodiscard]] virtual std::span<const TaskId> preempted() const { return {}; }
    // Asked of such a task. Unless it is never(), the task keeps its progress, and going on from there takes so much longer.
    [[nodiscard]] virtual Time resumeCost(TaskId) const { return Time::never(); }
    // Asked when an attempt begins: after so much computing the task is ended, done or not.
    [[nodiscard]] virtual Time timeLimit(TaskId) const { return Time::never(); }

    // Online, asked once at the start of a run: whether rejected() may name tasks.
    [[nodiscard]] virtual bool rejectsTasks() const { return false; }
    // Asked after react(): ready tasks that leave the run without a result, with all that depend on them.
    [[nodiscard]] virtual std::span<const TaskId> rejected() const { return {}; }

    // Static, asked once before a run: whether wantsNewPlan() is to be asked.
    [[nodiscard]] virtual bool replans() const { return false; }
    // If true, plan() is called again, for the tasks that wait, as a graph of their own (planRemaining).
    virtual bool wantsNewPlan(const View&, const PlanNews&) { return false; }

    // A task has run on `running` for too long (SpeculationPolicy). `options` are the nodes with room for another attempt, the one
    // where it would finish first in front; there is at least one. Returns one of them, or none() to be asked at the next change.
    virtual NodeId placeSecondAttempt(const View&, TaskId, NodeId /*running*/, std::span<const Candidate> options) {
        return options.front().node;
    }

    // What went wrong in the last plan() or react(), null when nothing did: the run ends with it.
    [[nodiscard]] virtual const Error* failure() const { return nullptr; }

    // Static: one placement a task, parents before children. Tasks no node can run are left out. `log` may be null. Once the view is
    // cancelled it returns within milliseconds, and what it leaves is no plan.
    virtual void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log);
    // Online: called once an instant when something changed. Placements must fit the free cores of the view (but see usesQueues).
    virtual void react(const View& view, std::vector<Placement>& placements, DecisionLog* log);
};

// The table behind `clusterloom schedulers`, the forms and the tests' sweep.
const std::vector<RegistryEntry>& schedulerRegistry();
// A script of the user's instead of a name of the registry: `my.lua`, `folder/my.lua`, `mine.py:NAME`. A feature opens it.
bool namesScript(const Spec& spec);
bool namesLuaScript(const Spec& spec);
// The scheduler of the registry a text form names; errors name the nearest scheduler or parameter.
Result<std::unique_ptr<Scheduler>> makeScheduler(const Spec& spec);

// The end of the last placement.
Time plannedMakespan(std::span<const Placement> placements);

}  // namespace loom
