#include "sim/features/pregel/pregel_post.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/pregel/system/pregel_messages.h"

namespace loom {

namespace {

constexpr double kFirstResendPause = 0.5;  // s: giraph.waitTimeBetweenConnectionRetriesMs; it doubles here
constexpr double kMaxResendPauses = 600;   // s: giraph.maxRequestMilliseconds

}  // namespace

std::vector<PregelParcel> pregelParcels(std::vector<NodeTraffic> traffic) {
    stableSort(traffic, [](const NodeTraffic& a, const NodeTraffic& b) { return a.from < b.from; });
    std::vector<PregelParcel> parcels;
    for (const NodeTraffic& cell : traffic) {
        if (parcels.empty() || parcels.back().from != cell.from) parcels.push_back({cell.from});
        parcels.back().row.push_back({cell.to, cell.bytes});
    }
    return parcels;
}

void PregelPost::tryToSend(AttemptId attempt, const PregelParcel& parcel, FlowPurpose purpose, const SystemRuntime::Then& arrived,
                           double paused) {
    exchange_.send(attempt, parcel.from, parcel.row, purpose, [this, attempt, &parcel, purpose, arrived, paused](Reason reason) {
        if (reason == Reason::none) return arrived();
        if (ranges::any_of(parcel.row, [&](const ExchangeCell& cell) { return runtime_.nodes().isDown(cell.to); })) return;
        if (paused >= kMaxResendPauses)
            return runtime_.fail(
                Message("%1 has not reached the other workers for ten minutes", {runtime_.platform().node(parcel.from).name}));
        const double pause = std::min(paused + kFirstResendPause, kMaxResendPauses - paused);
        runtime_.because(PregelRule::sendsAgain, runtime_.facts(attempt).task, parcel.from, {pause});
        runtime_.pause(attempt, Time::fromSeconds(pause), [this, attempt, &parcel, purpose, arrived, sum = paused + pause] {
            tryToSend(attempt, parcel, purpose, arrived, sum);
        });
    });
}

}  // namespace loom
