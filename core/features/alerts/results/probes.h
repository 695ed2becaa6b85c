// Probes follow a run's records and give the current value of each series.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/function.h"
#include "core/features/alerts/promql/series_store.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/results/trace/run.h"

namespace loom {

using Reading = std::optional<double>;  // empty if the series does not exist now

// All series of one name. They are numbered; their count may grow.
struct Probe {
    Function<std::size_t()> count;
    Function<promql::Labels(std::size_t)> labels;
    Function<Reading(std::size_t, Time now)> value;
    Function<NodeId(std::size_t)> target = {};  // the node that must answer for it; empty: the monitor knows it itself
};

// The probes of one SeriesSource. Its arguments must outlive it, and it must outlive its probes.
class ProbeSet {
public:
    virtual ~ProbeSet() = default;
    // Takes a record whose ids are in range. Returns whether a series changed.
    virtual bool read(const Record& record) = 0;
    // `name` is of one of its series in the catalogue.
    virtual Probe probe(std::string_view name) = 0;
};

std::unique_ptr<ProbeSet> makeNodeProbes(const Run& run);
std::unique_ptr<ProbeSet> makeLinkProbes(const Scenario& scenario);
std::unique_ptr<ProbeSet> makeTaskProbes(const Scenario& scenario, const AlertPlan& plan);
std::unique_ptr<ProbeSet> makeProgramProbes(const Run& run);
std::unique_ptr<ProbeSet> makeStorageProbes(const Scenario& scenario);

// `node`, and `rack` where it has a group.
promql::Labels labelsOfNode(const Platform& platform, NodeId node);
// `workload`, where there are several.
promql::Labels labelsOfWorkload(const Scenario& scenario, std::size_t workload);
Probe probeOfCluster(Function<Reading()> value);
// A probe with one series per node, which that node exports.
Probe probeOfNodes(const Platform& platform, Function<Reading(NodeId, Time)> value);

// The links that have series: all of a small network, and of a large one those that have been used or changed.
class ListedLinks {
public:
    explicit ListedLinks(const Platform& platform);
    void add(LinkId link);
    [[nodiscard]] Probe probe(Function<Reading(LinkId)> value) const;

private:
    const Platform* platform_;
    std::vector<LinkId> links_;
    std::vector<bool> listed_;
};

}  // namespace loom
