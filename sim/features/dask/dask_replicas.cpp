#include "sim/features/dask/dask_replicas.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "core/base/ranges.h"
#include "core/schedule/online/online_scheduler.h"

namespace loom {

void DaskReplicas::copied(DataId data) {
    if (cluster_.settings.memory.replicaInterval.isNever() || cluster_.objects.copies(data).size() < 2) return;
    replicated_.insert(data);
    grown_ = true;
}

void DaskReplicas::review() {
    if (armed_ || replicated_.empty() || (!grown_ && seen_ == dispatch_.changes())) return;
    armed_ = true;
    const Time now = cluster_.runtime.now();
    cluster_.runtime.after(nextMultiple(cluster_.settings.memory.replicaInterval, now) - now, [this] {
        armed_ = grown_ = false;
        seen_ = dispatch_.changes();
        for (const DataId data : replicated_) reduce(data);
        ranges::erase_if(replicated_, [this](DataId data) { return cluster_.objects.copies(data).size() < 2; });
    });
}

// One copy stays for each worker that has a reader, and for each reader that is not assigned yet. From 20 readers on, one for
// each.
void DaskReplicas::reduce(DataId data) {
    std::size_t needed = lineage_.waiters(data);
    const std::size_t copies = cluster_.objects.copies(data).size();
    if (copies < 2 || (needed >= 20 && needed >= copies) || !lineage_.isInMemory(data)) return;
    std::set<NodeId> inUse;
    std::size_t unassigned = 0;
    for (const TaskId reader : cluster_.graph.consumers(data)) {
        if (lineage_.isDone(reader)) continue;
        if (const NodeId node = dispatch_.workerOf(reader); node.valid())
            inUse.insert(node);
        else
            ++unassigned;
    }
    needed = std::max<std::size_t>(1, needed < 20 ? inUse.size() + unassigned : needed);
    for (std::size_t left = copies; left > needed; --left) {
        const NodeId node = dropper(data, inUse);
        if (!node.valid()) return;
        cluster_.runtime.because(DaskRule::replicaDropped, {}, node, {static_cast<double>(left), static_cast<double>(needed)},
                                 data.value);
        memory_.release(data, node);
    }
}

// A worker that is paused or retiring, else the one that uses most memory; never the last running one beside such workers.
NodeId DaskReplicas::dropper(DataId data, const std::set<NodeId>& inUse) const {
    NodeId best;
    std::pair<bool, double> most;
    std::size_t running = 0;
    for (const ObjectTable::Copy& copy : cluster_.objects.copies(data)) {
        const std::pair own{cluster_.status(copy.node) != DaskStatus::running, memory_.process(copy.node)};
        running += own.first ? 0U : 1U;
        if (inUse.contains(copy.node) || (best.valid() && own <= most)) continue;
        best = copy.node;
        most = own;
    }
    return !most.first && running < 2 ? NodeId() : best;
}

void DaskReplicas::rescue(DataId data) {
    const std::vector<NodeId>& live = cluster_.workers().live();
    const auto stays = [&](const ObjectTable::Copy& copy) { return cluster_.status(copy.node) != DaskStatus::retiring; };
    if (!live.empty() && lineage_.isInMemory(data) && ranges::none_of(cluster_.objects.copies(data), stays))
        fetcher_.want(data, live[turn_++ % live.size()], {});
}

}  // namespace loom
