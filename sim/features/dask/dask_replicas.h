// The active memory manager: ReduceReplicas and RetireWorker of distributed/active_memory_manager.py.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>

#include "sim/features/dask/dask_cluster.h"
#include "sim/features/dask/dask_dispatch.h"
#include "sim/features/dask/dask_fetcher.h"
#include "sim/features/dask/dask_lineage.h"
#include "sim/features/dask/dask_memory.h"

namespace loom {

class DaskReplicas {
public:
    DaskReplicas(DaskCluster& cluster, DaskMemory& memory, DaskFetcher& fetcher, const DaskLineage& lineage,
                 const DaskDispatch& dispatch)
        : cluster_(cluster), memory_(memory), fetcher_(fetcher), lineage_(lineage), dispatch_(dispatch) {}

    // The object has a new copy.
    void copied(DataId data);
    // Schedules the next cycle, if anything has changed.
    void review();
    // Has a running worker fetch the object, unless one that stays has it.
    void rescue(DataId data);

private:
    void reduce(DataId data);
    [[nodiscard]] NodeId dropper(DataId data, const std::set<NodeId>& inUse) const;

    DaskCluster& cluster_;
    DaskMemory& memory_;
    DaskFetcher& fetcher_;
    const DaskLineage& lineage_;
    const DaskDispatch& dispatch_;
    std::set<DataId> replicated_;
    std::uint64_t seen_ = 0;
    bool grown_ = false, armed_ = false;
    std::size_t turn_ = 0;
};

}  // namespace loom
