// What owners know of their objects: whether each is there, and who refers to it (reference_count.cc,
// object_recovery_manager.cc).
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "sim/features/ray/ray_cluster.h"

namespace loom {

// An object is in scope while a name holds it or a call that is not over takes or borrows it. The result of a constructor is the
// handle of its actor. Files are no objects, and always ready.
class RayReferences {
public:
    explicit RayReferences(RayCluster& ray);

    // A call that makes it is submitted, or it is put. Returns true if it is still there from an earlier run of the same step.
    bool create(DataId data, RayWorkerId owner);
    void hold(DataId data);
    void release(DataId data);
    // `by` is 1 or -1.
    void countReaders(DataId data, int by);
    void countLineage(DataId data, int by);

    // The object's maker is to run, has ended, or has failed. These leave a ready object alone.
    void expect(DataId data);
    void made(DataId data);
    void fail(DataId data, const RayFault& fault);
    // Has the object reconstructed if it is gone.
    void need(DataId data);
    // The object's last copy is gone.
    void lost(DataId data);
    void ownerDied(RayWorkerId owner);
    // Frees the object if nobody refers to it.
    void review(DataId data);

    [[nodiscard]] bool isReady(DataId data) const { return rows_[data.index()].state == State::ready; }
    // Null unless it holds an error.
    [[nodiscard]] const RayFault* faultOf(DataId data) const {
        return rows_[data.index()].state == State::failed ? &faults_.at(data) : nullptr;
    }
    [[nodiscard]] bool isInScope(DataId data) const { return rows_[data.index()].held || rows_[data.index()].readers > 0; }
    [[nodiscard]] bool ownsAny(RayWorkerId owner) const;
    // Calls `then` once, when the object has become ready or an error.
    void await(DataId data, RayCluster::Then then) { waiters_[data].push_back(std::move(then)); }

private:
    enum class State : std::uint8_t { unborn, pending, ready, gone, failed };
    struct Row {
        RayWorkerId owner;
        std::int32_t readers = 0, lineage = 0;
        State state = State::unborn;
        bool held = false;
        bool wanted = false;  // it is stored, and in scope or in the lineage of something that is
    };

    void settle(DataId data, State state);

    RayCluster& ray_;
    std::vector<Row> rows_;
    std::map<DataId, RayFault> faults_;
    std::map<DataId, std::vector<RayCluster::Then>> waiters_;
    std::map<RayWorkerId, std::vector<DataId>> owned_;  // by owner, except the driver; some may have another owner by now
};

}  // namespace loom
