#include "sim/features/ray/ray_lineage.h"

#include <cmath>
#include <utility>

#include "sim/features/ray/ray_calls.h"
#include "sim/features/ray/ray_references.h"
#include "sim/features/ray/ray_workers.h"

namespace loom {

// "Each task spec is on the order of 1KB but can be much larger if it has many inlined args" (ray_config_def.h).
double RayLineage::bytesOf(CallId call) const { return 1000 + std::ceil(ray_.calls->inlineBytes(ray_.job.arguments(call))); }

void RayLineage::countArguments(CallId call, bool pinned) {
    if (std::exchange(rows_[call.index()].pinned, pinned) == pinned) return;
    for (const DataSpan objects : {ray_.job.arguments(call), ray_.job.objects(ray_.job.call(call).borrowed)})
        for (const DataId data : objects) ray_.references->countLineage(data, pinned ? 1 : -1);
}

void RayLineage::unlist(CallId call) {
    if (const RayWorkerId keeper = std::exchange(rows_[call.index()].keeper, {}); keeper.valid())
        kept_[keeper].bytes -= bytesOf(call);
}

void RayLineage::pin(CallId call) {
    rows_[call.index()].evicted = false;
    unlist(call);
    countArguments(call, true);
}

void RayLineage::keep(CallId call, bool mayRunAgain) {
    if (ray_.calls->isUnderWay(call)) return;
    unlist(call);
    if (!mayRunAgain || rows_[call.index()].wanted == 0) return countArguments(call, false);
    const RayWorkerId owner = rows_[call.index()].keeper = ray_.calls->ownerOf(call);
    Kept& kept = kept_[owner];
    kept.calls.push_back(call);
    kept.bytes += bytesOf(call);
    const double most = ray_.settings.lineageBytes;
    if (kept.bytes <= most) return;
    ray_.because(RayRule::lineageEvicted, {}, ray_.workers->nodeOf(owner), {kept.bytes, most});
    for (; kept.bytes > most / 2; kept.calls.pop_front()) {
        const CallId oldest = kept.calls.front();
        if (rows_[oldest.index()].keeper != owner) continue;
        rows_[oldest.index()].evicted = true;
        keep(oldest, false);
    }
}

void RayLineage::countWanted(CallId call, int by) {
    Row& row = rows_[call.index()];
    row.wanted += by;
    if (row.wanted > 0 || !row.keeper.valid()) return;
    ray_.soon([this, call] {
        if (rows_[call.index()].wanted == 0) keep(call, false);
    });
}

}  // namespace loom
