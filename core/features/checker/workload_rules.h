// The checker's rules for where tasks may run, for graphs that grow, for the limits of workloads, and for schedulers on nodes.
#pragma once

#include <map>
#include <set>

#include "core/results/trace/checker/checker_part.h"

namespace loom {

class WorkloadRules : CheckerPart {
public:
    WorkloadRules(CheckerState& state, const TaskLedger& ledger);
    void checkPlaces(TaskId task, std::span<const HeldLanes> lanes);
    void checkNear(const Record& record, const std::set<NodeId>& wiped, bool anyMoved);
    void countCores(const Record& record, std::span<const HeldLanes> lanes);
    void requireAdded(TaskId task, const char* what);
    void added(const Record& record);
    void schedulerChanged(const Record& record);
    void requireScheduler(TaskId task);

private:
    struct WorkloadFacts {
        CheckedPlace host;  // of its scheduler, where that lives on a node
        bool schedulerUp = false;
        std::uint64_t cores = 0;  // in use; counted only where the workload has a limit
        std::map<std::pair<TaskId, std::uint16_t>, std::uint64_t> attempts;  // those cores, by task and attempt
    };
    const TaskLedger& ledger_;
    std::vector<DataId> near_;  // by TaskGraph::termsNumber()
    std::vector<WorkloadFacts> workloads_;
    std::set<TaskId> added_;  // the first task of each piece that was added
};

}  // namespace loom
