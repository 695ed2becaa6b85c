#include "core/features/dataflow/model/task_needs.h"

#include "core/base/ranges.h"

namespace loom {

TaskNeeds needsOf(const Dataflow& flow, const DataflowStage& stage, std::uint32_t task, const CacheLookup& inCache) {
    enum class Need : std::uint8_t { none, wanted, made };
    const std::vector<std::uint32_t>& chain = stage.chain;
    std::vector<Need> need(chain.size(), Need::none);
    const auto of = [&](std::uint32_t dataset) -> Need& {
        return need[static_cast<std::size_t>(ranges::lower_bound(chain, dataset) - chain.begin())];
    };
    TaskNeeds needs;
    need.back() = Need::wanted;
    for (std::size_t i = chain.size(); i-- > 0;) {
        if (need[i] == Need::none) continue;
        const Dataset& set = flow.datasets[chain[i]];
        if (set.isCached() && inCache && inCache(chain[i])) {
            needs.hits.push_back(chain[i]);
            continue;
        }
        need[i] = Need::made;
        needs.work += set.works[task];
        if (set.isCached()) needs.caches.push_back(chain[i]);
        if (set.isStored()) needs.splits.push_back(chain[i]);
        for (const DatasetDependency& parent : set.from)
            if (parent.kind == DependencyKind::narrow) of(parent.dataset) = Need::wanted;
    }
    for (const StageInput& shuffle : stage.shuffles)
        if (of(shuffle.dataset) == Need::made) needs.shuffles.push_back(shuffle);
    for (const StageInput& broadcast : stage.broadcasts)
        if (of(broadcast.dataset) == Need::made) needs.broadcasts.push_back(broadcast);
    return needs;
}

}  // namespace loom
