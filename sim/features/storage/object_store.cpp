#include "sim/features/storage/object_store.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace loom {

namespace {

void noteObjectEvent(Context& context, ObjectEvent event, std::uint32_t file, NodeId node, std::uint32_t requests = 0) {
    context.note(RecordKind::objectRequest, file, node.value, requests, static_cast<std::uint16_t>(event));
}

}  // namespace

ObjectStore::ObjectStore(const StorageLayout& layout, StoreListener& listener)
    : layout_(layout), settings_(*layout.objectStore), listener_(listener), down_(layout.platform->nodeCount()) {
    written_.reserve(layout.files.size());
    for (const StoredFile& file : layout.files) written_.push_back(file.initial);
}

std::uint32_t ObjectStore::open(const StoreRequest& request, bool writes) {
    if (slotOf_.size() <= request.id) slotOf_.resize(request.id + 1);
    return slotOf_[request.id] = calls_.add({request, writes});
}

void ObjectStore::read(const StoreRequest& request, Context& context) {
    const std::uint32_t slot = open(request, false);
    NodeCache& cache = caches_[request.client];
    const auto cached = cache.places.find(request.file);
    if (cached == cache.places.end()) return send(slot, context);
    if (settings_.leastRecentlyUsed) cache.order.splice(cache.order.end(), cache.order, cached->second);
    noteObjectEvent(context, ObjectEvent::hit, request.file, request.client);
    listener_.serving(request.id, request.client, context);
    calls_[slot].hit = true;
    calls_[slot].step = Call::Step::timed;
    context.request(
        Timer{slot, Time::fromSeconds(settings_.cacheRate > 0 ? layout_.files[request.file].bytes / settings_.cacheRate : 0),
              false, request.client});
}

void ObjectStore::write(const StoreRequest& request, Context& context) { send(open(request, true), context); }

// A bucket of one second's requests (the generic cell rate algorithm). A throttled client retries just in time.
double ObjectStore::admit(const Call& call, Context& context) {
    const std::uint32_t requests = settings_.requestsFor(layout_.files[call.request.file].bytes);
    noteObjectEvent(context, call.writes ? ObjectEvent::put : ObjectEvent::get, call.request.file, call.request.client, requests);
    const double limit = call.writes ? settings_.puts : settings_.gets, now = context.now().seconds();
    if (limit == 0) return 0;
    double& due = call.writes ? putsDue_ : getsDue_;
    due = std::max(due, now) + requests / limit;
    const double wait = due - now - std::max(1.0, 1 / limit);
    if (wait < 1e-9) return 0;
    noteObjectEvent(context, ObjectEvent::throttled, call.request.file, call.request.client);
    return wait;
}

// Keyed by file and attempt, so that every scheduler meets the same slow responses.
double ObjectStore::latencyOf(const Call& call) const {
    const double mean = call.writes ? settings_.putLatency : settings_.getLatency;
    const double rounds = settings_.roundsFor(layout_.files[call.request.file].bytes);
    if (settings_.sigma == 0) return mean * rounds;
    RandomStream random(layout_.seed, Purpose::storage,
                        std::uint64_t{call.request.file} << 32U | call.tries << 1U | (call.writes ? 1U : 0U));
    double sum = 0;
    for (std::uint32_t round = 0; round < rounds; ++round)
        sum += mean * random.logNormal(-settings_.sigma * settings_.sigma / 2, settings_.sigma);
    return sum;
}

void ObjectStore::send(std::uint32_t slot, Context& context) {
    Call& call = calls_[slot];
    const NodeId server = settings_.serverOf(call.request.file), client = call.request.client;
    call.step = Call::Step::held;
    if (server.valid() && down_[server.index()]) return;
    ++call.tries;
    const double bytes = layout_.files[call.request.file].bytes, rate = settings_.rateFor(bytes);
    const double delay = admit(call, context) + latencyOf(call);
    if (!call.writes) listener_.serving(call.request.id, server.valid() ? server : client, context);
    if (!server.valid() || server == client) {
        call.step = Call::Step::timed;
        return context.request(Timer{slot, Time::fromSeconds(delay + (rate > 0 ? bytes / rate : 0)), false, client});
    }
    call.step = Call::Step::moving;
    Transfer transfer{
        ActivityId(slot),        DataId::none(), call.writes ? client : server, call.writes ? server : client, bytes,
        Time::fromSeconds(delay)};
    transfer.maxRate = rate;
    context.request(transfer);
}

void ObjectStore::keep(const StoreRequest& request, Context& context) {
    const double bytes = layout_.files[request.file].bytes;
    if (settings_.cache == 0 || bytes > settings_.cache) return;
    NodeCache& cache = caches_[request.client];
    if (cache.places.contains(request.file)) return;
    while (!cache.order.empty() && cache.bytes + bytes > settings_.cache) {
        const std::uint32_t old = cache.order.front();
        noteObjectEvent(context, ObjectEvent::evicted, old, request.client);
        cache.bytes -= layout_.files[old].bytes;
        cache.places.erase(old);
        cache.order.pop_front();
    }
    cache.places[request.file] = cache.order.insert(cache.order.end(), request.file);
    cache.bytes += bytes;
    noteObjectEvent(context, ObjectEvent::cached, request.file, request.client);
}

void ObjectStore::complete(std::uint32_t slot, Context& context) {
    const Call call = calls_.take(slot);
    if (call.writes) written_[call.request.file] = true;
    if (call.writes ? settings_.cachesWrites : !call.hit) keep(call.request, context);
    listener_.done(call.request.id, context);
}

void ObjectStore::broke(std::uint32_t slot, Context& context) {
    if (calls_[slot].tries < settings_.attempts) {
        calls_[slot].step = Call::Step::resting;
        return context.request(Timer{slot, settings_.retry});
    }
    const Call call = calls_.take(slot);
    listener_.failed(
        call.request.id,
        Message("node %1 could not %select{read|write}2 file %3: its transfer with the object store broke off %4 "
                "%plural{time|times}4",
                {layout_.platform->node(call.request.client).name, call.writes, layout_.fileName(call.request.file), call.tries}),
        context);
}

void ObjectStore::fired(std::uint32_t slot, Context& context) {
    if (calls_[slot].step == Call::Step::timed) return complete(slot, context);
    if (calls_[slot].step == Call::Step::resting) return send(slot, context);
    calls_.take(slot);
}

void ObjectStore::cancel(std::uint32_t request, Context& context) {
    const std::uint32_t slot = slotOf_[request];
    Call& call = calls_[slot];
    if (call.step == Call::Step::moving) context.request(Cancel{ActivityId(slot)});
    if (call.step == Call::Step::moving || call.step == Call::Step::held)
        calls_.take(slot);
    else
        call.step = Call::Step::cancelled;
}

void ObjectStore::changeNode(const NodeChanged& change) {
    const bool life = change.what == NodeChanged::What::life;
    if (!change.up && (life || (change.what == NodeChanged::What::disk && change.disk == 0))) caches_.erase(change.node);
    if (!life) return;
    down_[change.node.index()] = !change.up;
    serverReturned_ = serverReturned_ || (change.up && std::ranges::binary_search(settings_.servers, change.node));
}

void ObjectStore::handle(const Event& event, Context& context) {
    const auto moves = [this](ActivityId id) { return calls_[id.value].step == Call::Step::moving; };
    if (const auto* arrived = std::get_if<Arrived>(&event); arrived != nullptr && moves(arrived->id))
        complete(arrived->id.value, context);
    if (const auto* lost = std::get_if<Lost>(&event); lost != nullptr && moves(lost->id)) broke(lost->id.value, context);
    if (const auto* timer = std::get_if<TimerFired>(&event)) fired(timer->id, context);
    if (const auto* change = std::get_if<NodeChanged>(&event)) changeNode(*change);
}

void ObjectStore::settle(Context& context) {
    if (std::exchange(serverReturned_, false))
        for (std::uint32_t slot = 0; slot < calls_.size(); ++slot)
            if (calls_[slot].step == Call::Step::held) send(slot, context);
    calls_.recycle();
}

NodeId ObjectStore::nearest(std::uint32_t file, NodeId reader) const {
    const auto cache = caches_.find(reader);
    return cache != caches_.end() && cache->second.places.contains(file) ? reader : settings_.serverOf(file);
}

Message ObjectStore::trouble() const {
    for (const NodeId server : settings_.servers)
        if (down_[server.index()]) return Message("node %1 of the object store is down", {layout_.platform->node(server).name});
    return {};
}

}  // namespace loom
