#include "sim/features/ray/ray_store.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "sim/features/ray/ray_memory_monitor.h"
#include "sim/features/ray/ray_pulls.h"
#include "sim/features/ray/ray_references.h"

namespace loom {

namespace {

constexpr Time kRayStoreGrace = Time::fromNanoseconds(2'000'000'000);  // oom_grace_period_s
constexpr std::size_t kMaxRayFused = 2000;                             // max_fused_object_count

}  // namespace

RayAllocationId RayStore::reserve(CallId call, NodeId node, double bytes, RayCluster::Then then) {
    const RayAllocationId room(rooms_++);
    stores_[node.index()].asked.emplace(room, Allocation{std::ceil(bytes), std::move(then)});
    stir(node);
    ray_.soon([this, call, node, room, bytes] {
        if (stores_[node.index()].asked.contains(room))
            ray_.because(RayRule::awaitsStore, call, node, {bytes, ray_.plan.storeBytes[node.index()], bytesOn(node)});
    });
    return room;
}

void RayStore::unreserve(NodeId node, RayAllocationId room) {
    if (!room.valid()) return;
    Store& store = stores_[node.index()];
    store.asked.erase(room);
    if (const auto granted = store.granted.extract(room); !granted.empty()) store.reserved -= granted.mapped().bytes;
    stir(node);
}

void RayStore::unlist(DataId data, NodeId node) {
    Store& store = stores_[node.index()];
    const auto copy = store.copies.find(data);
    if (copy == store.copies.end()) return;
    store.evictable.erase(copy->second.used);
    store.spillable.erase(copy->second.used);
}

void RayStore::list(DataId data, NodeId node) {
    Store& store = stores_[node.index()];
    const auto copy = store.copies.find(data);
    if (copy == store.copies.end() || store.pins.contains(data) || isSpilled(data, node) || copy->second.role == Role::spilling)
        return;
    copy->second.used = ++clock_;
    (copy->second.role == Role::primary ? store.spillable : store.evictable).emplace(clock_, data);
}

void RayStore::setRole(DataId data, NodeId node, Role role) {
    Store& store = stores_[node.index()];
    const auto bytesAs = [&](Role as) {
        return as == Role::primary || as == Role::spilling ? std::ceil(ray_.graph.dataBytes(data)) : 0;
    };
    unlist(data, node);
    const Role before = std::exchange(store.copies[data].role, role);
    store.primary += bytesAs(role) - bytesAs(before);
    ray_.countHeld(node, (role != Role::secondary ? 1 : 0) - (before != Role::secondary ? 1 : 0));
    list(data, node);
    stir(node);
}

void RayStore::forget(DataId data, NodeId node) {
    setRole(data, node, Role::secondary);
    unlist(data, node);
    stores_[node.index()].copies.erase(data);
}

void RayStore::add(DataId data, NodeId node, bool primary) {
    table_.add(data, node);
    table_.unspill(data, node);
    if (!primary) touch(node, ray_.graph.dataBytes(data));  // the transfer has paid for it
    const Role role = stores_[node.index()].copies[data].role;
    setRole(data, node, primary && role == Role::secondary ? Role::primary : role);
}

void RayStore::pin(DataId data, NodeId node, int by) {
    Store& store = stores_[node.index()];
    const std::int32_t pins = store.pins[data] += by;
    if (pins > 0 && pins != by) return;
    store.pinned += by * std::ceil(ray_.graph.dataBytes(data));
    unlist(data, node);
    if (pins > 0) return;
    store.pins.erase(data);
    list(data, node);
    stir(node);
}

double RayStore::touch(NodeId node, double bytes) {
    double& touched = stores_[node.index()].touched;
    const double fresh = std::clamp(bytesOn(node) - touched, 0.0, bytes);
    touched += fresh;
    return fresh;
}

void RayStore::free(DataId data) {
    if (!exists(data)) return;
    for (const ObjectTable::Copy& copy : copies(data)) forget(data, copy.node);
    ray_.pulls->vanished(data);
    table_.release(data);
}

void RayStore::afterLoss(DataId data) {
    if (!exists(data)) {
        ray_.references->lost(data);
        return ray_.pulls->vanished(data);
    }
    const auto isKept = [&](const ObjectTable::Copy& copy) {
        return stores_[copy.node.index()].copies.at(data).role != Role::secondary;
    };
    if (ranges::any_of(copies(data), isKept)) return;
    ray_.because(RayRule::copyPromoted, {}, copies(data).front().node, {}, data.value);
    setRole(data, copies(data).front().node, Role::primary);
}

void RayStore::nodeLost(NodeId node) {
    Store& store = stores_[node.index()];
    ++store.life;
    store.spills = 0;
    store.touched = kWarmBytes;
    store.fullSince = Time::never();
    const std::vector<DataId> lost = table_.loseNode(node);
    for (const DataId data : lost) forget(data, node);
    for (const DataId data : lost) afterLoss(data);
}

void RayStore::diskLost(NodeId node) {
    const std::vector<DataId> lost = table_.loseDisk(node);
    for (const DataId data : lost) forget(data, node);
    for (const auto& [data, copy] : stores_[node.index()].copies)
        if (copy.role == Role::saved) setRole(data, node, Role::primary);
    for (const DataId data : lost) afterLoss(data);
}

void RayStore::stir(NodeId node) {
    if (std::exchange(stores_[node.index()].stirred, true)) return;
    ray_.soon([this, node] {
        serve(node);
        stores_[node.index()].stirred = false;
        ray_.show(RayGauge::store, bytesOn(node), node);
        ray_.show(RayGauge::spilled, table_.diskBytes(node), node);
        ray_.monitor->look(node);
    });
}

void RayStore::serve(NodeId node) {
    Store& store = stores_[node.index()];
    if (ray_.runtime.nodes().isDown(node) || ray_.runtime.nodes().isLost(node)) return;
    while (!store.asked.empty() && makeRoom(node, store.asked.begin()->second.bytes)) {
        const RayAllocationId room = store.asked.begin()->first;
        store.reserved += store.asked.begin()->second.bytes;
        store.granted.insert(store.asked.extract(room));
        ray_.soon([this, node, room] {
            std::map<RayAllocationId, Allocation>& granted = stores_[node.index()].granted;
            if (granted.contains(room)) std::exchange(granted.at(room).then, {})();
        });
    }
    if (store.asked.empty() && bytesOn(node) <= ray_.plan.storeBytes[node.index()]) store.fullSince = Time::never();
    if (store.primary >= ray_.settings.spillThreshold * ray_.plan.storeBytes[node.index()]) spill(node, false);
}

// True also where the object goes to a file beside the store.
bool RayStore::makeRoom(NodeId node, double bytes) {
    Store& store = stores_[node.index()];
    const auto fits = [&] { return bytesOn(node) + bytes <= ray_.plan.storeBytes[node.index()]; };
    while (!fits() && !store.evictable.empty()) {
        const DataId data = store.evictable.begin()->second;
        ray_.because(RayRule::evicted, {}, node, {bytes}, data.value);
        unlist(data, node);
        if (store.copies.at(data).role == Role::saved) {
            table_.spill(data, node);
            continue;
        }
        forget(data, node);
        table_.release(data, node);
    }
    if (!fits()) spill(node, true);
    if (fits() || store.spills > 0) {
        store.fullSince = Time::never();
        return fits();
    }
    if (store.fullSince.isNever()) {
        store.fullSince = ray_.runtime.now();
        ray_.runtime.after(kRayStoreGrace, [this, node] { stir(node); });
    }
    if (ray_.runtime.now() < store.fullSince + kRayStoreGrace) return false;
    ray_.because(RayRule::fallback, {}, node, {bytes, (ray_.runtime.now() - store.fullSince).seconds()});
    return true;
}

// Once it has begun it keeps all I/O workers busy. A batch that stays small waits for the spills under way.
void RayStore::spill(NodeId node, bool forRoom) {
    Store& store = stores_[node.index()];
    while (store.spills < ray_.settings.ioWorkers && !store.spillable.empty() && ray_.runtime.now() >= store.diskRests) {
        std::vector<DataId> batch;
        double bytes = 0;
        const auto isFull = [&] { return !batch.empty() && (bytes >= ray_.settings.spillBatch || batch.size() == kMaxRayFused); };
        for (auto next = store.spillable.begin(); next != store.spillable.end() && !isFull(); ++next) {
            batch.push_back(next->second);
            bytes += ray_.graph.dataBytes(next->second);
        }
        if (!isFull() && store.spills > 0) return;
        const auto count = static_cast<double>(batch.size());
        if (forRoom)
            ray_.because(RayRule::spilledForRoom, {}, node, {count, bytes});
        else
            ray_.because(RayRule::spilledOverThreshold, {}, node,
                         {count, bytes, store.primary, ray_.settings.spillThreshold * ray_.plan.storeBytes[node.index()]});
        for (const DataId data : batch) setRole(data, node, Role::spilling);
        ++store.spills;
        ray_.runtime.move({.purpose = FlowPurpose::spill, .from = node, .to = node, .bytes = bytes, .disks = FlowDisks::write},
                          [this, node, life = store.life, objects = std::move(batch)](Reason reason) {
                              if (stores_[node.index()].life == life) spilled(node, objects, reason);
                          });
    }
}

void RayStore::spilled(NodeId node, const std::vector<DataId>& batch, Reason reason) {
    Store& store = stores_[node.index()];
    --store.spills;
    if (reason != Reason::none) store.diskRests = ray_.runtime.now() + kRayStoreGrace + kRayStoreGrace;
    for (const DataId data : batch)
        if (const auto copy = store.copies.find(data); copy != store.copies.end() && copy->second.role == Role::spilling)
            setRole(data, node, reason == Reason::none ? Role::saved : Role::primary);
    stir(node);
}

}  // namespace loom
