#include "sim/features/ray/ray_pulls.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr double kRayArgumentShare = 0.7;                                // max_task_args_memory_fraction
constexpr Time kRayFetchFails = Time::fromNanoseconds(600'000'000'000);  // fetch_fail_timeout_milliseconds

}  // namespace

RayFetchId RayPulls::fetch(CallId call, NodeId node, std::vector<DataId> objects, bool isUrgent, Then then) {
    const RayFetchId id(next_++);
    const Fetch& fetch = fetches_.emplace(id, Fetch{call, node, std::move(objects), std::move(then)}).first->second;
    if (isUrgent || mayAdmit(fetch)) {
        admit(id);
        return id;
    }
    ray_.because(RayRule::awaitsPins, call, node,
                 {unpinnedBytes(fetch), ray_.store->pinnedBytes(node), kRayArgumentShare * ray_.plan.storeBytes[node.index()]});
    nodes_[node.index()].waiting.insert(id);
    return id;
}

double RayPulls::unpinnedBytes(const Fetch& fetch) const {
    double bytes = 0;
    for (const DataId data : fetch.objects) bytes += ray_.store->isPinned(data, fetch.node) ? 0 : ray_.graph.dataBytes(data);
    return bytes;
}

// One call at a time may exceed the share for arguments.
bool RayPulls::mayAdmit(const Fetch& fetch) const {
    const double pinned = ray_.store->pinnedBytes(fetch.node), more = unpinnedBytes(fetch);
    return pinned == 0 || more == 0 || pinned + more <= kRayArgumentShare * ray_.plan.storeBytes[fetch.node.index()];
}

void RayPulls::admitWaiting(NodeId node) {
    std::set<RayFetchId>& waiting = nodes_[node.index()].waiting;
    while (!waiting.empty() && mayAdmit(fetches_.at(*waiting.begin()))) admit(waiting.extract(waiting.begin()).value());
}

void RayPulls::admit(RayFetchId id) {
    Fetch& fetch = fetches_.at(id);
    fetch.admitted = true;
    fetch.broken = !holds(id);
    for (const DataId data : fetch.objects) {
        ray_.store->pin(data, fetch.node, 1);
        if (fetch.broken || (ray_.store->has(data, fetch.node) && !ray_.store->isSpilled(data, fetch.node))) continue;
        ++fetch.missing;
        const Key key{data, fetch.node};
        const auto [pull, isNew] = pulls_.try_emplace(key, Pull{fetch.call});
        pull->second.fetches.insert(id);
        if (isNew)
            pull->second.room =
                ray_.store->reserve(fetch.call, fetch.node, ray_.graph.dataBytes(data), [this, key] { draw(key); });
    }
    if (fetch.missing == 0) report(id);
}

void RayPulls::report(RayFetchId id) {
    ray_.soon([this, id] {
        const auto found = fetches_.find(id);
        if (found != fetches_.end() && found->second.then) std::exchange(found->second.then, {})(!found->second.broken);
    });
}

bool RayPulls::holds(RayFetchId id) const {
    return ranges::all_of(fetches_.at(id).objects, [&](DataId data) { return ray_.store->exists(data); });
}

void RayPulls::end(RayFetchId id) {
    if (!id.valid()) return;
    const auto taken = fetches_.extract(id);
    if (taken.empty()) return;
    const Fetch& fetch = taken.mapped();
    nodes_[fetch.node.index()].waiting.erase(id);
    for (const DataId data : fetch.objects) {
        if (!fetch.admitted) break;
        ray_.store->pin(data, fetch.node, -1);
        const auto pull = pulls_.find({data, fetch.node});
        if (pull != pulls_.end() && pull->second.fetches.erase(id) > 0 && pull->second.fetches.empty()) close(pull->first);
    }
    admitWaiting(fetch.node);
}

// Chooses the source: the node's own disk, else a random holder, and one that has spilled the object only if none has it in
// memory.
void RayPulls::draw(Key key) {
    const auto [data, node] = key;
    leaveSource(key);
    Pull& pull = pulls_.at(key);
    const double bytes = ray_.graph.dataBytes(data);
    if (ray_.runtime.nodes().isDown(node)) return;
    if (ray_.store->has(data, node) && !ray_.store->isSpilled(data, node)) return ended(key, Reason::none);
    if (ray_.store->has(data, node)) {
        ray_.because(RayRule::restored, pull.call, node, {bytes}, data.value);
        pull.flow = ray_.runtime.move(
            {.purpose = FlowPurpose::unspill, .from = node, .to = node, .bytes = bytes, .disks = FlowDisks::read},
            [this, key](Reason reason) { ended(key, reason); });
        return;
    }
    std::vector<NodeId> holders;
    for (const bool spilled : {false, true}) {
        for (const ObjectTable::Copy& copy : ray_.store->copies(data))
            if (copy.spilled == spilled) holders.push_back(copy.node);
        if (!holders.empty()) break;
    }
    const NodeId source = pull.source = holders[draw_.below(holders.size())];
    ray_.because(RayRule::pulled, pull.call, node, {bytes, static_cast<double>(holders.size())}, source.value);
    nodes_[source.index()].queue.emplace(pull.turn = ++turns_, key);
    send(source);
    if (pull.flow.serial != 0 || pull.source != source) return;
    if (!ray_.runtime.nodes().isDown(source))
        ray_.because(RayRule::awaitsSender, pull.call, node, {nodes_[source.index()].sending, ray_.settings.bytesInFlight},
                     source.value);
    drawLater(key, false);
}

// The timeout doubles with every attempt.
void RayPulls::drawLater(Key key, bool isIdle) {
    Pull& pull = pulls_.at(key);
    const Time delay = Time::fromSeconds(ray_.settings.pullTimeout.seconds() * (1U << std::min(pull.draws++, 10U)));
    const auto again = [this, key, delay] {
        ray_.because(RayRule::pulledAgain, pulls_.at(key).call, key.second, {delay.seconds()}, key.first.value);
        draw(key);
    };
    pull.timer = ray_.runtime.after(delay, again, !isIdle);
}

void RayPulls::send(NodeId source) {
    Node& sender = nodes_[source.index()];
    while (!sender.queue.empty() && !ray_.runtime.nodes().isDown(source)) {
        const Key key = sender.queue.begin()->second;
        const auto [data, node] = key;
        const double bytes = ray_.graph.dataBytes(data);
        if (sender.sending > 0 && sender.sending + bytes > ray_.settings.bytesInFlight) return;
        sender.queue.erase(sender.queue.begin());
        if (ray_.runtime.nodes().isDown(node)) continue;
        if (!ray_.store->has(data, source)) {  // it has been evicted meanwhile
            draw(key);
            continue;
        }
        Pull& pull = pulls_.at(key);
        ray_.runtime.cancel(std::exchange(pull.timer, {}));
        sender.sending += std::ceil(bytes);
        ray_.store->pin(data, source, 1);
        pull.flow = ray_.runtime.move({.from = source,
                                       .to = node,
                                       .bytes = bytes,
                                       .disks = ray_.store->isSpilled(data, source) ? FlowDisks::read : FlowDisks::none,
                                       .delay = ray_.oneWay(node, source),
                                       .data = data},
                                      [this, key](Reason reason) { ended(key, reason); });
    }
}

void RayPulls::leaveSource(Key key) {
    Pull& pull = pulls_.at(key);
    const bool wasMoving = pull.flow.serial != 0;
    ray_.runtime.cancel(std::exchange(pull.flow, {}));
    ray_.runtime.cancel(std::exchange(pull.timer, {}));
    const NodeId source = std::exchange(pull.source, {});
    if (!source.valid()) return;
    nodes_[source.index()].queue.erase(pull.turn);
    if (wasMoving) {
        nodes_[source.index()].sending -= std::ceil(ray_.graph.dataBytes(key.first));
        ray_.store->pin(key.first, source, -1);
    }
    ray_.soon([this, source] {
        send(source);
        admitWaiting(source);
    });
}

void RayPulls::ended(Key key, Reason reason) {
    if (reason == Reason::none) {
        const std::set<RayFetchId> fetches = close(key);
        ray_.store->add(key.first, key.second, false);
        for (const RayFetchId id : fetches)
            if (--fetches_.at(id).missing == 0) report(id);
        return;
    }
    leaveSource(key);
    Pull& pull = pulls_.at(key);
    pull.failsSince = std::min(pull.failsSince, ray_.runtime.now());
    if (ray_.runtime.now() < pull.failsSince + kRayFetchFails) return drawLater(key, true);
    ray_.runtime.fail(Message("ObjectFetchTimedOutError: %1 has not reached %2 in 10 min",
                              {ray_.plan.nameOf(key.first), ray_.runtime.platform().node(key.second).name}));
}

std::set<RayFetchId> RayPulls::close(Key key) {
    leaveSource(key);
    auto pull = pulls_.extract(key);
    ray_.store->unreserve(key.second, pull.mapped().room);
    return std::move(pull.mapped().fetches);
}

void RayPulls::vanished(DataId data) {
    for (auto pull = pulls_.lower_bound({data, NodeId(0U)}); pull != pulls_.end() && pull->first.first == data;) {
        for (const RayFetchId id : close((pull++)->first)) {
            fetches_.at(id).broken = true;
            report(id);
        }
    }
}

// Pulls that waited for the node, or whose flow has broken, ask another holder.
void RayPulls::nodeLost(NodeId node) {
    std::vector<Key> waiting;
    for (const auto& [key, pull] : pulls_)
        if (pull.source == node || (pull.flow.serial == 0 && !pull.failsSince.isNever())) waiting.push_back(key);
    for (const Key& key : waiting) draw(key);
}

}  // namespace loom
