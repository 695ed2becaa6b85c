#include "sim/features/dataflow/fetch_list.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

// Entities of the runtime's streams from here on are the orders in which attempts fetch.
constexpr std::uint64_t kFetchOrderStreams = std::uint64_t{0xFE7C} << 40U;

}  // namespace

FetchList::FetchList(ShuffleContext& context, const FetchOrder& order, std::uint32_t bundleMaps)
    : context_(context),
      attempt_(order.attempt),
      reader_(context.runtime.facts(order.attempt).node),
      share_(order.share),
      bundleMaps_(bundleMaps),
      random_(context.runtime.stream(kFetchOrderStreams + order.attempt.value)) {
    const MapOutputs& outputs = context_.outputs;
    const std::uint32_t end = std::min(order.endMap, outputs.maps());
    maps_ = order.mapsOf(outputs.maps());
    if (maps_ < outputs.maps()) {
        cursor_ = outputs.maps();
        for (std::uint32_t map = order.firstMap; map < end; ++map) want(map);
    } else if (bundleMaps_ == 0 && outputs.complete() && outputs.outdated().empty()) {
        cursor_ = outputs.maps();
        for (const auto& [node, holder] : outputs.holders()) {
            hosts_[node].batch = {FetchBatch::Kind::logged, node, holder.entries.sum(0, cursor_)};
            offer(node);
        }
    }
    for (std::uint32_t map = order.firstMap; !order.waits && !outputs.complete() && !missing_ && map < end; ++map)
        if (!outputs.has(map)) missing_ = map;
}

FetchBatch::Kind FetchList::distanceTo(NodeId node) const {
    if (node == reader_) return FetchBatch::Kind::local;
    const NodeRacks& racks = context_.runtime.racks();
    return racks.of(node) == racks.of(reader_) ? FetchBatch::Kind::rack : FetchBatch::Kind::remote;
}

OutputSum& FetchList::bundleOf(FetchBatch::Kind kind) {
    return bundles_[static_cast<std::size_t>(kind) - static_cast<std::size_t>(FetchBatch::Kind::local)];
}

void FetchList::want(std::uint32_t map) {
    const NodeId node = context_.outputs.node(map);
    if (!node.valid()) {
        context_.waiters[map].push_back(attempt_);
        ++awaited_;
        missing_ = map;
        return;
    }
    const OutputSum output{1, context_.outputs.bytes(map)};
    if (bundleMaps_ > 0 && (node == reader_ || !context_.sources.doubtful().contains(node)))
        return bundleOf(distanceTo(node)).add(output);
    FetchBatch& batch = hosts_[node].batch;
    batch.from = node;
    batch.sum.add(output);
    batch.maps.push_back(map);
    offer(node);
}

void FetchList::deliver(std::uint32_t map) {
    --awaited_;
    want(map);
}

void FetchList::offer(NodeId node) {
    Host& host = hosts_[node];
    if (node == reader_ || host.busy || host.resting || host.batch.sum.maps == 0) return;
    if (!std::exchange(host.queued, true)) queue_.push_back(node);
}

void FetchList::claimEach() {
    while (cursor_ < context_.outputs.logged()) want(context_.outputs.mapAt(cursor_++));
}

// The next stretch of the log goes into the bundles, but for the outputs that have moved or whose node is doubtful.
bool FetchList::claimBundle() {
    const MapOutputs& outputs = context_.outputs;
    if (cursor_ >= outputs.logged()) return false;
    const std::uint32_t first = cursor_;
    cursor_ += std::min(bundleMaps_, outputs.logged() - first);
    const auto own = outputs.holders().find(reader_);
    std::array<OutputSum, 3> parts{own == outputs.holders().end() ? OutputSum{} : own->second.entries.sum(first, cursor_),
                                   context_.sources.inRack(reader_, first, cursor_),
                                   OutputSum{cursor_ - first, outputs.bytesBetween(first, cursor_)}};
    parts[2].take(parts[1]);
    parts[1].take(parts[0]);
    for (std::size_t i = 0; i < parts.size(); ++i) bundles_[i].add(parts[i]);

    const auto singleOut = [&](std::uint32_t position) {
        bundleOf(distanceTo(outputs.firstNodeAt(position))).take({1, outputs.bytesBetween(position, position + 1)});
        want(outputs.mapAt(position));
    };
    const std::set<std::uint32_t>& outdated = outputs.outdated();
    for (auto at = outdated.lower_bound(first); at != outdated.end() && *at < cursor_; ++at) singleOut(*at);
    for (const NodeId node : context_.sources.doubtful())
        for (const std::uint32_t position : outputs.holders().at(node).entries.between(first, cursor_))
            if (!outdated.contains(position)) singleOut(position);
    return true;
}

// While maps still run, a bundle waits until it is half full, or is most of what is left.
bool FetchList::isRipe(const OutputSum& bundle) const {
    const std::uint64_t outstanding = context_.outputs.maps() - cursor_ + awaited_;
    return bundle.maps > 0 && (2 * std::uint64_t{bundle.maps} >= bundleMaps_ || bundle.maps >= 4 * outstanding);
}

std::optional<FetchBatch> FetchList::takeBundle(FetchBatch::Kind kind) {
    OutputSum& bundle = bundleOf(kind);
    const std::uint32_t maps = std::min(bundle.maps, bundleMaps_);
    const OutputSum part{maps, maps == bundle.maps ? bundle.bytes : bundle.bytes * maps / bundle.maps};
    const auto own = context_.outputs.holders().find(reader_);
    const bool stays = kind == FetchBatch::Kind::local && own != context_.outputs.holders().end() && !own->second.maps.empty();
    const NodeId from = stays ? reader_ : context_.sources.choose(reader_, kind != FetchBatch::Kind::remote, part.bytes * share_);
    starved_ = !from.valid();
    if (starved_) {
        missing_ = context_.outputs.mapAt(0);
        return std::nullopt;
    }
    bundle.take(part);
    return FetchBatch{kind, from, part};
}

std::optional<FetchBatch> FetchList::takeHost(NodeId node) {
    const auto found = hosts_.find(node);
    if (found == hosts_.end()) return std::nullopt;
    Host& host = found->second;
    host.queued = false;
    if (host.busy || host.resting || host.batch.sum.maps == 0) return std::nullopt;
    host.busy = true;
    return std::exchange(host.batch, {});
}

std::optional<FetchBatch> FetchList::nextRemote() {
    if (bundleMaps_ == 0) claimEach();
    constexpr std::array kinds{FetchBatch::Kind::remote, FetchBatch::Kind::rack};
    do {
        // Nodes are asked in random order, as Hadoop's ShuffleSchedulerImpl.getHost and Spark's ShuffleBlockFetcherIterator do.
        while (!queue_.empty()) {
            std::swap(queue_[random_.below(queue_.size())], queue_.back());
            const NodeId node = queue_.back();
            queue_.pop_back();
            if (std::optional<FetchBatch> batch = takeHost(node)) return batch;
        }
        if (bundleMaps_ == 0) return std::nullopt;
        for (const FetchBatch::Kind kind : kinds)
            if (bundleOf(kind).maps >= bundleMaps_) return takeBundle(kind);
    } while (claimBundle());
    for (const FetchBatch::Kind kind : kinds)
        if (isRipe(bundleOf(kind))) return takeBundle(kind);
    return std::nullopt;
}

std::optional<FetchBatch> FetchList::nextLocal() {
    if (bundleMaps_ == 0) {
        claimEach();
        return takeHost(reader_);
    }
    const OutputSum& bundle = bundleOf(FetchBatch::Kind::local);
    if (bundle.maps < bundleMaps_ && (cursor_ < context_.outputs.logged() || !isRipe(bundle))) return std::nullopt;
    return takeBundle(FetchBatch::Kind::local);
}

void FetchList::release(const FetchBatch& batch) {
    if (batch.isBundle()) return;
    Host& host = hosts_[batch.from];
    host.busy = false;
    if (host.batch.sum.maps == 0)
        hosts_.erase(batch.from);
    else
        offer(batch.from);
}

std::vector<std::uint32_t> FetchList::mapsOf(const FetchBatch& batch) const {
    std::vector<std::uint32_t> maps = batch.maps;
    const MapOutputs& outputs = context_.outputs;
    if (batch.kind == FetchBatch::Kind::logged)
        for (const std::uint32_t position : outputs.holders().at(batch.from).entries.between(0, outputs.logged()))
            maps.push_back(outputs.mapAt(position));
    return maps;
}

std::vector<std::uint32_t> FetchList::putBack(const FetchBatch& batch) {
    if (batch.isBundle()) {
        std::vector<std::uint32_t> held = context_.outputs.on(batch.from);
        // It goes to another sender at once, unless this one was the last resort or the reader may be at fault.
        const bool lastResort = context_.sources.doubtful().contains(batch.from) &&
                                context_.sources.doubtful().contains(context_.sources.choose(reader_, true, 0));
        if (held.empty() || (context_.runtime.nodes().isDown(batch.from) && !lastResort))
            bundleOf(batch.kind).add(batch.sum);
        else
            restingBundles_.emplace(batch.from, batch);
        return held;
    }
    std::vector<std::uint32_t> held;
    Host& host = hosts_[batch.from];
    host.busy = false;
    for (const std::uint32_t map : mapsOf(batch)) {
        if (context_.outputs.node(map) == batch.from)
            held.push_back(map);
        else
            want(map);
    }
    host.resting = !held.empty();
    host.batch.from = batch.from;
    for (const std::uint32_t map : held) {
        host.batch.sum.add({1, context_.outputs.bytes(map)});
        host.batch.maps.push_back(map);
    }
    offer(batch.from);
    return held;
}

void FetchList::resume(NodeId node) {
    for (auto [at, end] = restingBundles_.equal_range(node); at != end; ++at) bundleOf(at->second.kind).add(at->second.sum);
    restingBundles_.erase(node);
    const auto found = hosts_.find(node);
    if (found == hosts_.end()) return;
    found->second.resting = false;
    offer(node);
}

void FetchList::review(NodeId node) {
    if (const auto found = hosts_.find(node); found != hosts_.end())
        for (const std::uint32_t map : mapsOf(std::exchange(found->second.batch, {}))) want(map);
    resume(node);
}

bool FetchList::isIn(const FetchBatch& batch, std::uint32_t map) const {
    if (batch.isBundle()) return context_.outputs.has(map) && distanceTo(context_.outputs.node(map)) == batch.kind;
    if (batch.kind == FetchBatch::Kind::logged && context_.outputs.firstNodeAt(context_.outputs.positionOf(map)) == batch.from)
        return true;
    return ranges::find(batch.maps, map) != batch.maps.end();
}

bool FetchList::lacks(std::uint32_t map) const {
    if (starved_ || (cursor_ < context_.outputs.maps() && context_.outputs.positionOf(map) >= cursor_)) return true;
    const auto waiters = context_.waiters.find(map);
    if (waiters != context_.waiters.end() && ranges::find(waiters->second, attempt_) != waiters->second.end()) return true;
    const auto host = hosts_.find(context_.outputs.node(map));
    return host != hosts_.end() && isIn(host->second.batch, map);
}

}  // namespace loom
