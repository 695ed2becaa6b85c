// The checker's rules for the life of a task: it becomes ready, is placed, and its attempts begin and end.
#pragma once

#include "core/features/checker/gang_rules.h"
#include "core/features/checker/lane_rules.h"
#include "core/features/checker/retry_rules.h"
#include "core/features/checker/share_rules.h"
#include "core/features/checker/workload_rules.h"
#include "core/results/trace/checker/checker_part.h"
#include "core/results/trace/data_copies.h"
#include "core/results/trace/recovery_rules.h"

namespace loom {

class AttemptRules : CheckerPart {
public:
    // `wiped` has the nodes whose first disk has failed so far. A system has its own rules on inputs, and needs no
    // `checksInputs`.
    AttemptRules(CheckerState& state, DataCopies& copies, const RecoveryRules& recovery, const std::set<NodeId>& wiped,
                 bool checksInputs)
        : CheckerPart(state), copies_(copies), recovery_(recovery), wiped_(wiped), checksInputs_(checksInputs) {}

    // Every record goes to readRetries(), and afterwards to apply() unless another part handles its kind.
    void readRetries(const Record& record);
    void apply(const Record& record);
    void nodeWentDown(const Record& record);
    void endInstant();
    void checkAllCommitted();
    void checkNoneOutlivesNode();
    void checkBounds();
    [[nodiscard]] bool awaitsEndOfInstant() const { return !decided_.empty() || gangs_.anyTouched(); }

private:
    void requireReleased(TaskId task, const char* what);
    void requireOpen(NodeId node, TaskId task);
    void ready(const Record& record);
    void leavePlace(TaskId task);
    void leaveRun(TaskId task);
    void place(const Record& record);
    void checkTurn(const Record& record);
    [[nodiscard]] bool runsOn(TaskId task, NodeId node) const;
    void begin(const Record& record);
    void beginOnNodes(const Record& record, std::span<const HeldLanes> lanes);
    void checkInputs(const Record& record);
    void end(const Record& record);
    void endOther(const Record& record, const HeldAttempt& attempt);
    void commit(const Record& record, NodeId where);
    void retry(const Record& record);
    void saved(const Record& record);

    DataCopies& copies_;
    const RecoveryRules& recovery_;
    const std::set<NodeId>& wiped_;
    bool checksInputs_;
    TaskLedger ledger_{std::vector<CheckedTask>(graph_.taskCount())};
    RetryRules tries_{run_};
    LaneRules lanes_{state_};
    ShareRules shares_{state_};
    GangStartRules gangs_{state_, ledger_};
    WorkloadRules workloads_{state_, ledger_};
    // Tasks of which one attempt committed while others ran or were stopped. They are checked when the instant is over.
    std::vector<TaskId> decided_;
    std::set<std::pair<TaskId, std::uint32_t>> saved_;  // checkpoints, by task and progress in millionths
    std::size_t resumed_ = 0;                           // attempts that began from a checkpoint
    Time lastCommit_;
    bool anyMoved_ = false;  // a failure or retry may have moved a planned task
};

}  // namespace loom
