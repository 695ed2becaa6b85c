// Checks that no data was outside its allowed regions, and that none was processed outside an enclave that it needs.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/privacy/privacy.h"
#include "core/scenario/scenario.h"

namespace loom {

struct AddedRules;

// It follows each rule of the file through the graph by itself. It reads neither the Residency nor the tasks' narrowed
// terms, so it does not repeat a mistake in them. The scenario must outlive it.
class ResidencyRules {
public:
    explicit ResidencyRules(const Scenario& scenario);

    // The violations in the store's layout before the run.
    [[nodiscard]] Messages violationsAtStart() const;
    // Empty where the record breaks no rule. Its tasks, objects and nodes must exist.
    [[nodiscard]] Message violationIn(const Record& record) const;

private:
    using RuleList = std::vector<std::uint32_t>;  // ascending indices into Privacy::rules

    void follow(std::uint32_t rule);
    [[nodiscard]] std::optional<std::uint32_t> brokenRule(const RuleList& rules, NodeId node) const;
    [[nodiscard]] Message judgeTask(TaskId task, NodeId node) const;
    [[nodiscard]] Message judgeCheckpoint(TaskId task, NodeId node) const;
    [[nodiscard]] Message judgeData(DataId data, NodeId node) const;
    [[nodiscard]] Message judgeFile(std::uint32_t file, NodeId node) const;
    [[nodiscard]] Message judgeStore(const Record& record) const;
    [[nodiscard]] Message outside(const Message& what, NodeId node, std::uint32_t rule) const;

    const Scenario& scenario_;
    const Privacy& privacy_;
    const TaskGraph& graph_;
    std::vector<RuleList> ofTask_, ofData_, ofListedFile_;
};

void addResidencyRules(AddedRules& rules);

}  // namespace loom
