// What is up and what is broken, and so which nodes answer a scrape.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "core/features/alerts/results/probes.h"

namespace loom {

enum class Sight : std::uint8_t {
    monitor,  // a node that is paused or cut off looks dead
    truth,    // every node that lives answers
};

// The times at which the series `fault` changes without a record: bursts of task errors begin and end. Ascending.
std::vector<Time> unrecordedFaultTimes(const Scenario& scenario);

class HealthProbes final : public ProbeSet {
public:
    HealthProbes(const Scenario& scenario, const AlertPlan& plan, Sight sight);
    bool read(const Record& record) override;
    Probe probe(std::string_view name) override;

    [[nodiscard]] bool answers(NodeId node);
    // False while the node that the monitor is on is down or paused.
    [[nodiscard]] bool monitorWorks() const;

private:
    struct NodeHealth {
        bool up = true;
        bool listed = true;  // its autoscaler wants it up
        bool paused = false, cordoned = false, suspected = false;
        double speed = 1;
    };
    struct KnownFault {
        promql::Labels labels;
        Time from, until;
    };
    using DiskKey = std::pair<NodeId, std::uint32_t>;

    bool readNode(const Record& record);
    bool readNetwork(const Record& record);
    void setFault(const char* kind, std::uint64_t number, bool present, const promql::Labels& labels);
    void findCutOff();
    [[nodiscard]] std::vector<bool> unreachableFrom(NodeId vantage) const;
    [[nodiscard]] Probe ofListedNodes(Function<Reading(NodeId)> value) const;
    [[nodiscard]] Probe ofDisks();
    [[nodiscard]] double countNodes(bool up) const;

    const Scenario& scenario_;
    const Platform& platform_;
    Sight sight_;
    NodeId host_;  // node that runs the monitor; none() if it is outside the cluster
    std::vector<NodeHealth> nodes_;
    std::vector<DiskKey> disks_;
    std::set<DiskKey> disksDown_;
    ListedLinks links_;
    std::set<LinkId> linksDown_;
    std::map<LinkId, double> linkRates_;
    std::vector<Partition> partitions_;
    std::set<std::uint32_t> partitioned_;
    std::vector<bool> schedulersDown_;
    std::vector<bool> cutOff_;
    bool cutOffKnown_ = true;
    std::vector<KnownFault> faults_;
    std::map<std::pair<std::string_view, std::uint64_t>, std::size_t> faultPlaces_;
};

}  // namespace loom
