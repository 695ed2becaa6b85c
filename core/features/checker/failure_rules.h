// The checker's rules for what the failure plan does: pauses, disks, domains that fail as one, corruption.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "core/model/process/program.h"
#include "core/scenario/failures/fault_targets.h"
#include "core/scenario/scenario.h"

namespace loom {

// A paused node finishes nothing and hears nothing; pauses and failures of disks begin and end in turn; the nodes of a rack or
// region go down together; data become corrupt only where the plan says so. Reads records that fit the scenario, which must
// outlive it.
class FailureRules final : public RuleFold {
public:
    explicit FailureRules(const Scenario& scenario) : scenario_(scenario), nodes_(scenario.platform->nodeCount()) {}
    void read(std::size_t index, const Record& record) override;
    void finish() override { endInstant(); }
    // The nodes whose first disk has failed so far.
    [[nodiscard]] const std::set<NodeId>& wiped() const { return wiped_; }

private:
    struct NodeFacts {
        bool up = true;
        Time pausedSince = Time::never();
    };

    void changePause(const Record& record);
    void changeDisk(const Record& record);
    void requireMoving(NodeId node, const char* what);
    void requirePlanned(Corruption::Of what, const char* noun);
    void endInstant();
    void learnPlaces();
    void blame(const char* rule, NodeId node, const std::string& text);

    const Scenario& scenario_;
    std::vector<NodeFacts> nodes_;
    std::set<std::pair<NodeId, std::uint32_t>> failedDisks_;
    std::set<NodeId> wiped_;
    std::vector<NodeId> fellWithPlace_;  // nodes that failed with their rack or region in this instant
    std::set<NodeId> cameUp_;            // nodes that came up in this instant
    std::vector<FaultTarget> places_;    // racks and regions that the plan lets fail
    bool knowsPlaces_ = false;
    std::size_t index_ = 0;
    Time now_;
};

}  // namespace loom
