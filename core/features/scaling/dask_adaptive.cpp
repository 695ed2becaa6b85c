#include "core/features/scaling/dask_adaptive.h"

#include <algorithm>
#include <cmath>

namespace loom {

namespace {

constexpr double kDaskMemoryShare = 0.6;

double daskWorkerMemory(const FleetView& view) {
    double memory = 0;
    for (const FleetNode& node : view.nodes.all()) {
        if (!node.starting) memory += view.kinds[node.kind].room.memory;
        if (std::isinf(memory)) break;
    }
    return memory;
}

}  // namespace

std::uint32_t DaskAdaptive::target(const FleetView& view, ScaleReason& reason) const {
    const std::uint32_t workers = view.size() - view.nodes.starting().size();
    double threads = 0, resultBytes = 0;
    for (std::size_t k = 0; k < view.kinds.size(); ++k) threads += view.nodes.countOf(k) * view.kinds[k].room.cores;
    for (const FleetNode& node : view.nodes.starting()) threads -= view.kinds[node.kind].room.cores;
    for (const FleetNode& node : view.nodes.withResults()) resultBytes += node.resultBytes;
    // A few long tasks do not ask for many cores.
    const double cores = std::min(std::ceil(view.workSeconds / duration_.seconds()), view.askedCores);
    std::uint32_t wanted = workers > 0 ? wholeNodes(cores * workers / threads) : wholeNodes(cores);
    if (workers == 0 && view.waitingTasks > 0) wanted = std::max(wanted, 1U);
    reason = {ScaleCause::work, view.workSeconds, duration_.seconds() * 1000};
    if (resultBytes > 0 && 2 * workers > wanted) {
        if (const double memory = daskWorkerMemory(view); resultBytes > kDaskMemoryShare * memory) {
            wanted = 2 * workers;
            reason = {ScaleCause::memory, 100 * resultBytes / memory, 100 * kDaskMemoryShare};
        }
    }
    return wanted >= workers ? wanted : workers - view.nodes.unused().size();
}

ScaleOrder DaskAdaptive::decide(const FleetView& view) {
    ScaleReason reason;
    const std::uint32_t wanted = target(view, reason);
    ScaleOrder order = orderTo(view, wanted, reason);
    ++evaluations_;
    std::size_t confirmed = 0;
    for (const NodeId id : order.remove) {
        if (!view.nodes[id].starting && !view.nodes[id].isUnused()) continue;
        if (id.index() >= closeCounts_.size()) closeCounts_.resize(id.index() + 1);
        CloseCount& close = closeCounts_[id.index()];
        close = {evaluations_, close.lastEvaluation + 1 == evaluations_ ? close.count + 1 : 1};
        if (close.count < waitCount_) {
            order.lookAgain = view.now + period_;
            continue;
        }
        close.count = 0;
        order.remove[confirmed++] = id;
    }
    order.remove.resize(confirmed);
    return order;
}

}  // namespace loom
