#include "core/features/scaling/bin_packing.h"

#include <algorithm>
#include <cmath>
#include <functional>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

std::uint64_t PodBin::take(const PodGroup& group, std::uint64_t pods) {
    if (group.wholeNode && !empty) return 0;
    auto fit = static_cast<double>(std::min<std::uint64_t>({pods, slots, group.perNode[kind]}));
    for (const auto part : {&PodCapacity::cores, &PodCapacity::memory, &PodCapacity::devices})
        if (group.asks.*part > 0) fit = std::min(fit, std::floor(free.*part / group.asks.*part));
    if (fit < 1) return 0;
    for (const auto part : {&PodCapacity::cores, &PodCapacity::memory, &PodCapacity::devices})
        free.*part -= fit * group.asks.*part;
    slots = group.wholeNode || free.cores <= 0 ? 0 : slots - static_cast<std::uint32_t>(fit);
    empty = false;
    return static_cast<std::uint64_t>(fit);
}

void packOnto(std::span<PodBin> bins, std::vector<PendingPods>& pods) {
    if (pods.empty()) return;
    std::vector<PodBin*> open;
    open.reserve(bins.size());
    for (PodBin& bin : bins)
        if (bin.slots > 0 && bin.free.cores > 0) open.push_back(&bin);
    for (PendingPods& pending : pods) {
        for (std::size_t i = 0; i < open.size() && pending.count > 0; ++i)
            pending.count -= open[i]->take(*pending.group, pending.count);
        ranges::erase_if(open, [](const PodBin* bin) { return bin->slots == 0; });
    }
    ranges::erase_if(pods, [](const PendingPods& pending) { return pending.count == 0; });
}

NodeEstimate estimateNodes(std::vector<PendingPods> pods, const PodBin& fresh, std::uint32_t most) {
    const auto coresOf = [&](const PodGroup& group) { return group.wholeNode ? fresh.free.cores : group.asks.cores; };
    stableSort(pods, std::greater(), [&](const PendingPods& pending) {
        return coresOf(*pending.group) / fresh.free.cores + pending.group->asks.memory / fresh.free.memory;
    });
    NodeEstimate estimate;
    estimate.kind = fresh.kind;
    std::vector<PodBin> open;
    for (const PendingPods& pending : pods) {
        std::uint64_t left = pending.count;
        for (std::size_t i = 0; i < open.size() && left > 0; ++i) left -= open[i].take(*pending.group, left);
        while (left > 0 && estimate.nodes < most) {
            PodBin bin = fresh;
            left -= bin.take(*pending.group, left);
            if (bin.empty) break;
            open.push_back(bin);
            ++estimate.nodes;
        }
        ranges::erase_if(open, [](const PodBin& bin) { return bin.slots == 0; });
        const std::uint64_t taken = pending.count - left;
        estimate.pods += taken;
        estimate.asked.cores += static_cast<double>(taken) * coresOf(*pending.group);
        estimate.asked.memory += static_cast<double>(taken) * pending.group->asks.memory;
    }
    return estimate;
}

}  // namespace loom
