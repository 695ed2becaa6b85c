// The checker's rules for failure detection, standbys and coordinated checkpoints.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/model/process/program.h"
#include "core/results/trace/run.h"

namespace loom {

// The scenario has a detector, a standby or coordinated checkpoints.
bool hasRecoveryRecords(const ScenarioFile& file);

// Reads records whose ids fit. Keeps a reference to the run, which must outlive it.
class RecoveryRules final : public RuleFold {
public:
    // With `detectsEarly`, a standby need not wait for its own time of detection.
    RecoveryRules(const Run& run, bool detectsEarly);

    void read(std::size_t index, const Record& record) override;
    void finish() override { endInstant(); }

    // Schedulers may still count on the node, or on some node, though it has crashed.
    [[nodiscard]] bool isUnnoticed(NodeId node) const { return unnoticed_.contains(node); }
    [[nodiscard]] bool isAnyUnnoticed() const { return !unnoticed_.empty(); }

private:
    using AttemptKey = std::pair<TaskId, std::uint16_t>;
    struct Attempt {
        std::size_t begun = 0;  // index of the record that began it
        std::vector<NodeId> nodes;
    };
    struct Workload {
        // The state of its failover.
        std::optional<Time> stepOver;  // when the last step was; none: it has a scheduler
        std::uint16_t steps = 0;       // number of completed steps
        NodeId died;
        // The state of its coordinated checkpoints.
        bool saving = false;
        std::map<TaskId, std::set<std::uint32_t>> writing, kept;  // how far tasks have come, in millionths
        std::set<TaskId> committed;                               // tasks committed since the last checkpoint
    };
    // What must hold when the instant is over: the attempts before this record have ended on the node, or in the workload.
    struct Stop {
        std::size_t record = 0;
        NodeId node;
        std::size_t workload = 0;
        std::set<TaskId> committed = {};  // and these have been taken back
    };

    void readTask(const Record& record);
    void nodeDown(const Record& record);
    void suspect(const Record& record);
    void clear(const Record& record);
    void requireTrusted(NodeId node, TaskId task);
    void failOver(const Record& record);
    void groupSave(const Record& record);
    void state(const Record& record);
    void endInstant();
    void blame(const char* rule, std::string text) { breaches.push_back({index_, rule, std::move(text)}); }
    [[nodiscard]] std::string name(NodeId node) const;
    [[nodiscard]] std::string name(TaskId task) const;

    const Run& run_;
    bool inUse_, detected_, detectsEarly_, coordinated_;
    std::set<NodeId> down_, suspected_, unnoticed_;
    std::map<TaskId, std::pair<NodeId, std::uint32_t>>
        cutOff_;  // with a node, and the Reason of its crash, while that is unnoticed
    std::vector<std::pair<TaskId, NodeId>> failedNow_;
    std::vector<NodeId> parts_;  // of the attempt that begins next
    std::map<AttemptKey, Attempt> attempts_;
    std::vector<Workload> workloads_;
    std::vector<Stop> stops_;
    std::size_t index_ = 0;
    Time now_;
};

}  // namespace loom
