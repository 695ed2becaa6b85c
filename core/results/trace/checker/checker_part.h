// What all parts of the checker share: the position in the trace, which nodes are up, and the violations found.
#pragma once

#include "core/model/process/program.h"
#include "core/results/trace/checker/violation.h"
#include "core/results/trace/held_parts.h"
#include "core/results/trace/metrics/node_use.h"
#include "core/results/trace/run.h"

namespace loom {

struct NodeLife {
    bool up = true;
    std::uint32_t life = 0;  // how often the node has gone down
    Time downSince;
    Time cordonedSince = Time::never();  // set only while it is up, by AddedRules::ofNodes
};

struct CheckerState {
    const Run& run;
    std::vector<NodeLife> nodes;
    std::size_t index = 0;  // of the record being read
    Time now = {};
    std::vector<Violation> violations = {};
};

// Where a task waits or runs.
struct CheckedPlace {
    NodeId node;  // invalid: nowhere
    std::uint32_t lane = Record::kNone;
    std::uint32_t life = 0;  // the node's NodeLife::life at that time
};

struct CheckedTask {
    bool committed = false;  // and its outputs are not known to be needed again
    bool everCommitted = false;
    bool lostUnnoticed = false;  // its attempt has failed, and its scheduler has not heard of that
    std::uint16_t attempt = 0;   // number of the attempt at `run`
    std::uint32_t begun = 0;     // number of attempts so far
    CheckedPlace place;          // of an attempt that has not begun
    CheckedPlace run;            // of a running attempt, unless TaskLedger::held has it
    NodeId committedOn;
    Time committedAt = Time::never();
};

// AttemptRules writes it, and other parts read it.
struct TaskLedger {
    std::vector<CheckedTask> tasks;
    HeldParts held = {};

    [[nodiscard]] bool runs(TaskId task) const { return tasks[task.index()].run.node.valid() || held.running(task) != nullptr; }
};

// The base of each group of rules. The state must outlive it, and the ids in the records that it gets must be in range.
class CheckerPart {
protected:
    explicit CheckerPart(CheckerState& state) : state_(state) {}

    void blame(const char* rule, const std::string& text);
    void takeBreaches(RuleFold& rules);
    bool requireUp(NodeId node, const std::string& what);
    [[nodiscard]] std::string name(TaskId task) const;
    [[nodiscard]] std::string name(LaneHolder who) const;
    [[nodiscard]] std::string name(NodeId node) const;
    [[nodiscard]] std::string name(DataId data) const;

    CheckerState& state_;
    const Run& run_ = state_.run;
    const TaskGraph& graph_ = *run_.scenario->graph;
    const Platform& platform_ = *run_.scenario->platform;
    const std::vector<NodeLife>& nodes_ = state_.nodes;
    const Time& now_ = state_.now;
};

}  // namespace loom
