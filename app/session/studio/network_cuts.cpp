#include "app/session/studio/network_cuts.h"

#include "app/session/studio/studio.h"
#include "app/text/text.h"
#include "core/base/ranges.h"

namespace loom {

namespace {

bool partitionHolds(const Partition& partition, Time at) { return partition.at <= at && at - partition.at < partition.duration; }

}  // namespace

void cutNetwork(Studio& studio, const std::vector<NodeId>& nodes, const std::vector<NodeId>& others) {
    const Platform& platform = *studio.view().run()->scenario->platform;
    Partition cut{.groups = {{}, {}}, .at = studio.view().cursor()};
    for (std::uint32_t i = 0; i < platform.nodeCount(); ++i) {
        const bool inside = ranges::count(nodes, NodeId(i)) > 0;
        if (inside || others.empty() || ranges::count(others, NodeId(i)) > 0)
            cut.groups[inside ? 0 : 1].push_back(platform.node(NodeId(i)).name);
    }
    if (cut.groups[0].empty() || cut.groups[1].empty()) return;
    FailurePlan plan = studio.document().model().file->failures;
    plan.partitions.push_back(cut);
    studio.faults().fork(cut.at, Studio::tr("%1: the network is partitioned").arg(momentText(cut.at)), plan);
}

bool networkIsCut(Studio& studio) {
    const auto holds = [at = studio.view().cursor()](const Partition& partition) { return partitionHolds(partition, at); };
    return !studio.document().empty() && ranges::any_of(studio.document().model().file->failures.partitions, holds);
}

void healNetwork(Studio& studio) {
    const Time at = studio.view().cursor();
    FailurePlan plan = studio.document().model().file->failures;
    ranges::erase_if(plan.partitions, [at](const Partition& partition) { return partition.at == at; });
    for (Partition& partition : plan.partitions)
        if (partitionHolds(partition, at)) partition.duration = at - partition.at;
    studio.faults().fork(at, Studio::tr("%1: the network heals").arg(momentText(at)), plan);
}

}  // namespace loom
