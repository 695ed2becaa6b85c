// The logic of a run under a system: attempts in phases, flows, timers and silent nodes, for a driver that decides.
#pragma once

#include <initializer_list>
#include <memory>
#include <optional>

#include "core/base/function.h"
#include "core/results/faults/attempt_faults.h"
#include "core/scenario/scenario.h"
#include "core/systems/node_racks.h"
#include "core/systems/system_figures.h"
#include "sim/features/systems/system_links.h"
#include "sim/features/systems/system_nodes.h"
#include "sim/features/systems/system_waits.h"
#include "sim/logic/booking/holdings.h"

namespace loom {

class StorePort;

struct AttemptFacts {
    TaskId task;
    NodeId node;
    std::uint16_t number = 0;  // counts the attempts of its task, from 0
    Time begun;
    AttemptPhase phase = AttemptPhase::starting;
};

// Continuations are called once all events of their instant have been heard, never from the call that takes them. Those of an
// attempt that has ended are not called. Its arguments must outlive it.
class SystemRuntime final : public Logic, public RecordReader {
public:
    using Then = Function<void()>;
    using FlowThen = Function<void(Reason)>;  // Reason::none: all has arrived
    using DriverMaker = Function<std::unique_ptr<SystemDriver>(SystemRuntime&)>;

    // `store` is null without one.
    SystemRuntime(const Scenario& scenario, Bookings& bookings, StorePort* store, const DriverMaker& maker);
    SystemRuntime(const SystemRuntime&) = delete;
    SystemRuntime& operator=(const SystemRuntime&) = delete;
    ~SystemRuntime() override { over_ = true; }  // what the driver cancels as it goes reaches no world

    void start(Context& context) override;
    void handle(const Event& event, Context& context) override;
    void settle(Context& context) override;
    [[nodiscard]] bool finished() const override { return over_; }
    [[nodiscard]] Outcome outcome() const override { return failure_.empty() ? Outcome::finished : Outcome::failed; }
    [[nodiscard]] Message failure() const override { return over_ ? failure_ : driver_->waitsFor(); }
    [[nodiscard]] std::uint64_t done() const override { return committed_; }
    void read(const Record& record) override { tally_.read(record); }
    // Call this after the run. `wantedMetrics` is as in SystemTotals.
    [[nodiscard]] std::vector<Figure> figures(const std::vector<std::string>* wantedMetrics) const {
        SystemTotals totals = tally_.totals();
        totals.wantedMetrics = wantedMetrics;
        plan().amend(totals);
        return systemFigures(plan(), totals);
    }
    [[nodiscard]] const SystemWaits& waits() const { return waits_; }

    // The rest is for the driver.
    [[nodiscard]] const Scenario& scenario() const { return scenario_; }
    [[nodiscard]] const SystemPlan& plan() const { return *scenario_.system; }
    [[nodiscard]] const TaskGraph& graph() const { return *scenario_.graph; }
    [[nodiscard]] const Platform& platform() const { return *scenario_.platform; }
    [[nodiscard]] const NodeRacks& racks() const { return racks_; }
    [[nodiscard]] StorePort* store() const { return store_; }
    [[nodiscard]] Time now() const { return now_; }
    [[nodiscard]] RandomStream stream(std::uint64_t entity) const { return {scenario_.file.seed, Purpose::system, entity}; }

    [[nodiscard]] const SystemNodes& nodes() const { return status_; }
    [[nodiscard]] const SystemLinks& links() const { return links_; }
    // Whether the node is open and has the cores, memory and device of the task free, may run it, and runs no attempt of it.
    [[nodiscard]] bool fits(TaskId task, NodeId node) const;
    // Nodes that have opened or closed, or on which cores have come free, since the last call; each once, ascending.
    std::vector<NodeId> takeChangedNodes();
    // The node crashes, and stays down until mendNode(). Not for nodes that an autoscaler or a spot provider switches.
    void breakNode(NodeId node) { context_->request(SwitchNode{node, SwitchNode::To::off, Reason::nodeCrashed}); }
    void mendNode(NodeId node) { context_->request(SwitchNode{node, SwitchNode::To::on}); }

    // Records that the task waits for nothing but a place.
    void ready(TaskId task);
    // The task must run again: an attempt has failed and none is left, or what it made is lost. ready() follows, now or later.
    void again(TaskId task, Reason reason, std::uint16_t failures);
    // The task will never run, or not again. Its attempts are stopped.
    void drop(TaskId task, Reason reason);
    // The task must fit there and not be committed. The attempt holds its cores until it ends.
    AttemptId begin(TaskId task, NodeId node, Then begun);
    void enter(AttemptId attempt, AttemptPhase phase);
    // Keeps the attempt busy for `nominal` at full speed. It has one such stretch at a time, beside any number of flows and
    // timers.
    void spend(AttemptId attempt, Time nominal, Then then) { work(attempt, nominal, false, std::move(then)); }
    // Like spend(), but for the user's code, which the errors of the failure plan strike. Call it once per attempt.
    void compute(AttemptId attempt, Time nominal, Then then) { work(attempt, nominal, true, std::move(then)); }
    // The progress of the spend() or compute() under way, 0 to 1, as the attempt would report it.
    [[nodiscard]] double progress(AttemptId attempt) const;
    // How fast it works now: 1 on a node that nothing slows down, 0 on one that is paused.
    [[nodiscard]] double pace(AttemptId attempt) const {
        return status_.speed(facts(attempt).node) / attempts_[attempt.index()].slowFactor;
    }
    // Cancels its work, flows and pauses. It goes on, and may be given new work from the next continuation on.
    void interrupt(AttemptId attempt);
    // Other attempts of the task are stopped, and nothing more is said of them.
    void commit(AttemptId attempt);
    // Ends the attempt as failed. If it had died with its node, attemptFailed() is no longer called.
    void stop(AttemptId attempt, Reason reason);
    // Called as the running attempt ends, in whatever way, with whether it commits. For cleaning up: it may begin or end no
    // attempt.
    void atEnd(AttemptId attempt, Function<void(bool)> then);
    // Whether the attempt runs, and so does its node.
    [[nodiscard]] bool isAlive(AttemptId attempt) const { return attempts_[attempt.index()].state == AttemptState::running; }
    [[nodiscard]] const AttemptFacts& facts(AttemptId attempt) const { return attempts_[attempt.index()]; }
    // Whether the driver believes that the attempt runs. It may have died with a node that is not missed yet.
    [[nodiscard]] bool isRunning(AttemptId attempt) const { return attempts_[attempt.index()].state != AttemptState::over; }
    [[nodiscard]] std::vector<AttemptId> runningOf(TaskId task) const;
    [[nodiscard]] const std::vector<AttemptId>& runningOn(NodeId node) const { return nodes_[node.index()].attempts; }
    [[nodiscard]] bool isCommitted(TaskId task) const { return tasks_[task.index()].state == TaskFate::committed; }

    Ticket move(const FlowOrder& order, FlowThen then);
    // A run in which nothing else can happen does not wait for a `background` timer: periodic ones must be that, or end.
    Ticket after(Time delay, Then then, bool background = false);
    // A timer on the clock of the attempt's node, which takes no work.
    Ticket pause(AttemptId attempt, Time delay, Then then);
    void cancel(Ticket ticket);
    // Whether the flow has neither arrived nor broken yet.
    [[nodiscard]] bool isUnderWay(Ticket ticket) const { return waits_.names(ticket) && waits_[ticket.slot].underWay; }
    std::vector<CutFlow> takeCutFlows() { return waits_.takeCutFlows(); }
    // For a driver whose work consists of timers: the run is not stuck.
    void noteProgress() { idleSettles_ = 0; }
    // Called in every instant, before the driver's schedule().
    void watch(Then then) { watchers_.push_back(std::move(then)); }

    // `rule` and `gauge` are enumerations of the system's texts.
    template <class Rule>
    void because(Rule rule, TaskId task, NodeId node, std::initializer_list<double> amounts = {},
                 std::uint32_t other = Record::kNone) {
        noteRule(static_cast<std::uint16_t>(rule), task, node, amounts, other);
    }
    template <class Which>
    void gauge(Which which, double value, NodeId node = {}) {
        note(amountRecord(RecordKind::gaugeSet, node.value, value, static_cast<std::uint16_t>(which)));
    }
    void stage(KindId kind, StageChange change, std::uint32_t attempt, std::uint32_t tasks);
    void job(std::uint32_t job, StageChange change);
    // Writes any other record, such as dataInitial, dataLost and copyChanged.
    void note(const Record& record) { context_->request(Note{record}); }
    // All is done. Attempts that still run are stopped; tasks that had committed and were to run again are dropped.
    void finish();
    void fail(Message why);

private:
    enum class AttemptState : std::uint8_t { running, unnoticed, over };  // unnoticed: over, and the driver has not been told
    enum class TaskFate : std::uint8_t { open, committed, undone, dropped };
    struct AttemptRow : AttemptFacts {
        AttemptState state = AttemptState::running;
        Reason reason = Reason::none;  // why it ended
        std::uint32_t slot = 0;        // the slot of its compute
        AttemptId previous = {};       // the previous attempt of its task
        double slowFactor = 1;
        std::uint64_t interruptedAt = 0;  // pauses up to this serial are void
    };
    struct TaskRow {
        AttemptId latest;
        TaskFate state = TaskFate::open;
    };
    // The part of an attempt that is kept only while it runs.
    struct Running {
        double nominal = 0;  // s of the work in progress, at full speed
        double worked = 0;   // how much of `nominal` was done at `since`
        Time since = {};
        std::vector<LaneRun> taskSlots = {};
        std::vector<Ticket> owned = {};  // its flows, including some that have ended
        std::vector<Function<void(bool)>> atEnd = {};
    };
    struct NodeRow {
        bool changed = false;
        Ticket expiry = {};
        std::vector<AttemptId> attempts = {};
    };

    void noteRule(std::uint16_t rule, TaskId task, NodeId node, std::initializer_list<double> amounts, std::uint32_t other);
    void callBack(Ticket ticket);
    void ended(std::uint32_t slot, Reason reason);

    void work(AttemptId attempt, Time nominal, bool mayFail, Then then);
    void hearFailure(std::uint32_t slot, Reason reason);
    void halt(AttemptId attempt, Reason reason);
    void vacate(AttemptId attempt, Reason reason, bool commits = false);
    void forget(AttemptId attempt);
    void report(AttemptId attempt);

    void hear(const NodeChanged& change);
    void hear(const NodeSpeedChanged& change);
    void awaitExpiry(NodeId node);
    void loseNode(NodeId node, Reason reason);
    void reviewNode(NodeId node);
    void touch(NodeId node);

    const Scenario& scenario_;
    Bookings& bookings_;
    Holdings holdings_;
    NodeRacks racks_;
    StorePort* store_;
    SystemTally tally_;
    std::optional<AttemptFaults> faults_;  // only with stragglers; draws the same factors as the world
    Context* context_ = nullptr;           // valid during start(), handle() and settle()
    Time now_;
    std::vector<TaskRow> tasks_;
    std::vector<AttemptRow> attempts_;
    std::vector<NodeRow> nodes_;
    SystemNodes status_;
    SystemLinks links_;
    SystemWaits waits_;
    std::vector<Running> running_;  // by slot
    std::vector<Then> watchers_;
    // Heard in this instant.
    std::vector<Ticket> due_;
    std::vector<AttemptId> failed_;
    std::vector<NodeId> stirred_, emptied_;  // nodes that went down, up or paused; that lost their disk
    std::vector<NodeId> changed_;
    std::uint64_t committed_ = 0;
    std::uint64_t idleSettles_ = 0;  // since an attempt began, a rank worked or a flow arrived
    bool over_ = false;
    Message failure_;
    std::unique_ptr<SystemDriver> driver_;  // last: it refers to the rest
};

}  // namespace loom
