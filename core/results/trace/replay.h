// The state of the run at a moment: a cursor that folds records. Live, finished, simulated and real runs alike.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <vector>

#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"
#include "core/model/record/trace.h"
#include "core/results/trace/active_transfers.h"
#include "core/results/trace/down_cause.h"
#include "core/results/trace/held_parts.h"
#include "core/results/trace/link_status.h"
#include "core/results/trace/record_fits.h"
#include "core/results/trace/transfer_table.h"

namespace loom {

// How a task's state follows from the records:
//   notAdded  of an addition whose workAdded has not come yet
//   waiting   no taskReady yet (it may be placed already: a static plan; then `node` is set)
//   ready     taskReady, not placed
//   transfer  ready and placed, not begun: its inputs are on their way, or it waits for its slot
//   running   computeBegin
//   done      computeEnd; a done task whose outputs are lost and needed goes to `retry`
//   failed    computeFailed, and usually a taskRetry follows at the same instant; or taskDropped
//   retry     taskRetry: it must run (again); becomes ready with its next taskReady
// Where several attempts of a task run at once, it runs until the last of them is over or one commits; `node` is then the
// winner's.
enum class TaskState : std::uint8_t { waiting, ready, transfer, running, done, failed, retry, notAdded };
inline constexpr std::size_t kTaskStates = 8;

struct TaskStatus {
    TaskState state = TaskState::waiting;
    std::uint8_t nodeLife = 0;           // which life of the node its slot belongs to (NodeStatus::life)
    std::uint16_t attempts = 0;          // begun so far
    NodeId node;                         // where it is placed, runs or ran; none() when not placed (any more)
    std::uint32_t lane = Record::kNone;  // first lane
    Time since;                          // when the state began
};

struct NodeStatus {
    bool up = true;
    bool cordoned = false;               // up, but takes no new work
    DownCause down = DownCause::failed;  // while it is not up
    std::uint8_t life = 0;               // times it went down for any reason, low byte
    std::uint32_t busyCores = 0;         // running, of all parts here; processes that compute, too
    std::uint32_t heldCores = 0;         // busy or held by a placed task
    std::uint32_t queued = 0;            // placed here, not yet running
    std::uint32_t done = 0;              // committed here, ever: a lost output does not count back
    std::uint32_t crashes = 0;           // times it went down, but for its autoscaler
    double speedFactor = 1;
    double bytesIn = 0, bytesOut = 0;  // B received / sent so far

    [[nodiscard]] bool hasFailed() const { return !up && !isByAutoscaler(down); }
};

// The state itself, as one value.
struct ReplayState {
    std::vector<TaskStatus> tasks;
    std::vector<NodeStatus> nodes;
    std::vector<ActiveTransfer> transfers;  // in no particular order
    std::vector<LinkStatus> links;          // ascending; only those that changed
    HeldParts held;                         // running attempts that a TaskStatus has no room for
    RunningWork work;
    std::map<std::uint32_t, NodeId> schedulers;  // that live on a node, by workload; none() while one is down
    std::array<std::size_t, kTaskStates> counts{};
};

class CheckpointStore;
struct Run;

// One cursor over one trace; not thread-safe itself (each view thread owns its own), the trace may still grow.
// Keeps checkpoints (at most about 64 MB), so that seeking folds a bounded number of records. Going forward costs the
// new records alone. Records whose ids do not fit the graph or the platform are skipped.
class Replay {
public:
    Replay(const TaskGraph& graph, const Platform& platform, const Trace& trace);
    // This one also follows the ComputingCores of a system. The run must outlive it.
    explicit Replay(const Run& run);
    ~Replay();
    Replay(Replay&&) noexcept;
    Replay& operator=(Replay&&) noexcept;

    // tasks() after all that is published, at a fraction of the cost of seeking there.
    static std::vector<TaskStatus> finalTasks(const TaskGraph& graph, const Platform& platform, const Trace& trace);

    // The state after every record with time <= `time`; the cursor's time is then `time`.
    void seekTime(Time time);
    // The state after exactly the first `count` records (clamped to what is published); the cursor's time is then that
    // of the last one.
    void seekRecord(std::size_t count);

    // Whether the attempts only hold their cores, and a system says how many of these are busy.
    [[nodiscard]] bool hasCoresOfSystem() const { return ofSystem_ != nullptr; }
    [[nodiscard]] std::size_t position() const { return position_; }  // records folded
    [[nodiscard]] Time time() const { return time_; }                 // of the cursor
    [[nodiscard]] const std::vector<TaskStatus>& tasks() const { return state_.tasks; }
    [[nodiscard]] const std::vector<NodeStatus>& nodes() const { return state_.nodes; }
    [[nodiscard]] const std::vector<ActiveTransfer>& transfers() const { return state_.transfers; }
    [[nodiscard]] const std::vector<LinkStatus>& links() const { return state_.links; }  // ascending; all others: nominal
    // Running attempts of several parts, and those that run beside another of their task.
    [[nodiscard]] const HeldParts& held() const { return state_.held; }
    // The nodes that schedulers live on, by workload; none() while one is down.
    [[nodiscard]] const std::map<std::uint32_t, NodeId>& schedulers() const { return state_.schedulers; }
    [[nodiscard]] std::size_t countOf(TaskState state) const { return state_.counts[static_cast<std::size_t>(state)]; }

private:
    struct CoresOfSystem;

    void restoreBefore(std::size_t count);
    void takeCoresOfSystem();
    void fold(const Record& record);
    void foldNode(const Record& record);
    void moveBytes();
    void foldWork(const Record& record);
    void foldAddition(const Record& record);
    void use(std::span<const HeldLanes> lanes, bool taken);
    void place(const Record& record);
    void begin(const Record& record);
    void endAttempt(const Record& record);
    void release(const TaskStatus& task, TaskId id);
    void moveTask(TaskStatus& task, TaskState state, Time time);

    const TaskGraph* graph_;
    const Platform* platform_;
    const Trace* trace_;
    RecordBounds bounds_;
    ReplayState state_;
    TransferTable open_;  // index into state_.transfers
    std::unique_ptr<CheckpointStore> checkpoints_;
    std::unique_ptr<CoresOfSystem> ofSystem_;
    std::size_t position_ = 0;
    Time time_;
};

}  // namespace loom
