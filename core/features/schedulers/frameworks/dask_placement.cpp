#include "core/features/schedulers/frameworks/dask_placement.h"

#include <utility>

#include "core/features/schedulers/policies.h"

namespace loom {

std::vector<NodeId> DaskPlacement::idleOrAll() {
    std::vector<NodeId> idle = workers_.idle();
    return idle.empty() ? workers_.live() : idle;
}

DaskChoice DaskPlacement::nearInputs(TaskId task, std::vector<NodeId> holders, const std::vector<NodeId>& others) {
    if (const NodeId holder = workers_.best(task, holders); holder.valid()) return {holder, std::move(holders), true};
    return {workers_.best(task, others), others};
}

std::size_t DaskPlacement::share(TaskId task, NodeId worker) const {
    return static_cast<std::size_t>(static_cast<double>(groups_.size(task)) * static_cast<double>(workers_.threads(worker)) /
                                    static_cast<double>(workers_.totalThreads()));
}

DaskChoice DaskPlacement::together(TaskId task) {
    Run& run = runs_[groups_.of(task)];
    if (run.left > 0 && workers_.isLive(run.worker)) {
        --run.left;
        return {run.worker, {run.worker}, true};
    }
    std::vector<NodeId> pool = idleOrAll();
    run.worker = workers_.best(task, pool);
    run.left = share(task, run.worker) - 1;
    return {run.worker, std::move(pool)};
}

DaskChoice DaskPlacement::anywhere(std::size_t turn) {
    std::vector<NodeId> pool = idleOrAll();
    DaskLedger& ledger = workers_.ledger();
    std::size_t chosen = turn % pool.size();
    if (pool.size() < 20) {
        std::size_t least = 0;
        for (std::size_t i = 1; i < pool.size(); ++i)
            if (ledger.occupancy(pool[i]) < ledger.occupancy(pool[least])) least = i;
        while (ledger.occupancy(pool[least]) == 0 && ledger.occupancy(pool[chosen]) > 0) chosen = (chosen + 1) % pool.size();
        if (ledger.occupancy(pool[least]) > 0) chosen = least;
    }
    const NodeId worker = pool[chosen];
    return {worker, std::move(pool)};
}

NodeId DaskPlacement::withSlot(double saturation) const {
    NodeId best;
    double least = 0;
    for (const NodeId node : workers_.live()) {
        const double own = load(node);
        if ((best.valid() && own >= least) || freeSlots(node, saturation) <= 0) continue;
        best = node;
        least = own;
    }
    return best;
}

int DaskPlacement::freeSlots(NodeId worker, double saturation) const {
    return laws::daskSlots(saturation, static_cast<int>(workers_.threads(worker)), static_cast<int>(workers_.processing(worker)));
}

double DaskPlacement::load(NodeId worker) const {
    return static_cast<double>(workers_.processing(worker)) / static_cast<double>(workers_.threads(worker));
}

}  // namespace loom
