#include "core/features/ranks/results/gang_usage.h"

#include <cmath>
#include <map>
#include <utility>
#include <vector>

#include "core/features/ranks/gang/gang_plan.h"
#include "core/features/ranks/gang/rank_rules.h"
#include "core/systems/system_records.h"

namespace loom {

namespace {

class GangUsage final : public SystemUsage {
public:
    GangUsage(const SystemPlan& plan, UsageMeters meters);

    // The cores count as load while the gang runs.
    void hold(NodeId node, std::int64_t cores) override;
    void deliver(const SystemFlow& flow) override;
    void fold(const Record& record) override;

private:
    UsageMeters meters_;
    std::vector<double> standsFor_;   // by rank
    std::vector<std::int64_t> held_;  // by node
    bool running_ = false, sampling_ = false;
    double samples_ = 0;                                   // the third amount before a rule
    std::map<std::pair<NodeId, NodeId>, double> sampled_;  // B of the last simulated step
};

GangUsage::GangUsage(const SystemPlan& plan, UsageMeters meters)
    : meters_(std::move(meters)), standsFor_(plan.graph->taskCount()), held_(plan.platform->nodeCount()) {
    for (std::uint32_t rank = 0; rank < standsFor_.size(); ++rank) ++standsFor_[plan.simulatedFor(rank)];
}

void GangUsage::hold(NodeId node, std::int64_t cores) {
    held_[node.index()] += cores;
    if (running_) meters_.load(node, cores);
}

void GangUsage::deliver(const SystemFlow& flow) {
    const double bytes = flow.bytes * (flow.task.index() < standsFor_.size() ? standsFor_[flow.task.index()] : 1);
    if (sampling_) sampled_[{flow.from, flow.to}] += bytes;
    meters_.carry(flow.from, flow.to, bytes);
}

void GangUsage::fold(const Record& record) {
    const auto is = [&](RecordKind kind, auto which) {
        return record.kind == kind && record.extra == static_cast<std::uint16_t>(which);
    };
    if (record.kind == RecordKind::amountNoted && record.subject == 2) samples_ = amountOf(record);
    if (is(RecordKind::gaugeSet, GangGauge::ranks) && running_ != (amountOf(record) > 0)) {
        running_ = !running_;
        for (std::size_t node = 0; node < held_.size(); ++node)
            if (held_[node] != 0) meters_.load(NodeId(node), running_ ? held_[node] : -held_[node]);
    }
    if (is(RecordKind::ruleApplied, GangRule::sampleBegins)) {
        sampled_.clear();
        sampling_ = true;
    }
    if (is(RecordKind::ruleApplied, GangRule::sampleEnds)) sampling_ = false;
    if (is(RecordKind::ruleApplied, GangRule::repeated) && samples_ > 0 && std::isfinite(samples_))
        for (const auto& [way, bytes] : sampled_) meters_.carry(way.first, way.second, bytes * samples_);
}

}  // namespace

std::unique_ptr<SystemUsage> makeGangUsage(const SystemPlan& plan, const UsageMeters& meters) {
    return dynamic_cast<const GangPlan*>(&plan) != nullptr ? std::make_unique<GangUsage>(plan, meters) : nullptr;
}

}  // namespace loom
