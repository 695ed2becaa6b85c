#include "sim/features/spark/spark_memory.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/spark/system/spark_messages.h"

namespace loom {

SparkMemory::SparkMemory(SystemRuntime& runtime, const SparkPlan& plan, SparkExecutors& executors)
    : runtime_(runtime), plan_(plan), executors_(executors) {
    for (const Dataset& dataset : plan.flow->datasets) {
        const std::size_t partitions = dataset.isCached() ? dataset.partitions : 0;
        cached_.push_back({std::vector<std::vector<Copy>>(partitions), std::vector<bool>(partitions)});
    }
    for (std::size_t n = 0; n < runtime.platform().nodeCount(); ++n)
        nodes_.push_back({plan.settings.unifiedMemory(runtime.platform().node(NodeId(n)))});
}

bool SparkMemory::isWhollyCached(std::uint32_t dataset) const {
    return cached_[dataset].present > 0 && cached_[dataset].present == cached_[dataset].copies.size();
}

void SparkMemory::resize(NodeId node, std::uint32_t dataset, double bytes) {
    Executor& executor = nodes_[node.index()];
    CachedDataset& cachedDataset = executor.cachedDatasets[dataset];
    cachedDataset.bytes = cachedDataset.inMemory.empty() ? 0 : cachedDataset.bytes + bytes * plan_.settings.expansion;
    executor.storage = 0;
    for (const auto& [each, held] : executor.cachedDatasets) executor.storage += held.bytes;
    runtime_.gauge(SparkGauge::storageMemory, executor.storage, node);
}

void SparkMemory::add(std::uint32_t dataset, std::uint32_t p, NodeId node, bool onDisk) {
    std::vector<Copy>& copies = cached_[dataset].copies[p];
    if (copies.empty()) ++cached_[dataset].present;
    copies.push_back({node, onDisk, ++uses_});
    executors_.keep(node, sizeOf(dataset, p), 1);
    CachedDataset& cachedDataset = nodes_[node.index()].cachedDatasets[dataset];
    if (onDisk) return cachedDataset.onDisk.push_back(p);
    cachedDataset.inMemory.emplace(uses_, p);
    resize(node, dataset, sizeOf(dataset, p));
}

// Of a copy on disk, the caller empties the shelf.
void SparkMemory::remove(std::uint32_t dataset, std::uint32_t p, NodeId node) {
    std::vector<Copy>& copies = cached_[dataset].copies[p];
    const auto at = ranges::find(copies, node, &Copy::node);
    const Copy copy = *at;
    copies.erase(at);
    if (copies.empty()) --cached_[dataset].present;
    executors_.keep(node, sizeOf(dataset, p), -1);
    if (copy.onDisk) return;
    nodes_[node.index()].cachedDatasets[dataset].inMemory.erase(copy.used);
    resize(node, dataset, -sizeOf(dataset, p));
}

void SparkMemory::touch(std::uint32_t dataset, std::uint32_t p, NodeId node) {
    Copy& copy = *ranges::find(cached_[dataset].copies[p], node, &Copy::node);
    if (copy.onDisk) return;
    std::map<std::uint64_t, std::uint32_t>& order = nodes_[node.index()].cachedDatasets[dataset].inMemory;
    order.erase(std::exchange(copy.used, ++uses_));
    order.emplace(copy.used, p);
}

// Returns the B that go to disk.
double SparkMemory::evict(TaskId task, NodeId node, double downTo, std::uint32_t spared) {
    Executor& executor = nodes_[node.index()];
    double toDisk = 0;
    while (executor.storage > downTo) {
        const std::pair<const std::uint64_t, std::uint32_t>* oldest = nullptr;
        std::uint32_t dataset = 0;
        for (const auto& [each, cachedDataset] : executor.cachedDatasets) {
            if (each == spared || cachedDataset.inMemory.empty() ||
                (oldest != nullptr && oldest->first < cachedDataset.inMemory.begin()->first))
                continue;
            oldest = &*cachedDataset.inMemory.begin();
            dataset = each;
        }
        if (oldest == nullptr) break;
        const std::uint32_t p = oldest->second;
        const bool keeps = plan_.flow->datasets[dataset].cache == CacheLevel::memoryAndDisk;
        runtime_.because(keeps ? SparkRule::evictedToDisk : SparkRule::evicted, task, node, {executor.storage - downTo},
                         plan_.block(dataset, p).value);
        remove(dataset, p, node);
        if (!keeps) continue;
        add(dataset, p, node, true);
        toDisk += sizeOf(dataset, p);
    }
    return toDisk;
}

double SparkMemory::store(TaskId task, NodeId node, std::uint32_t dataset, std::uint32_t p) {
    Cached& cached = cached_[dataset];
    cached.made[p] = true;
    if (cached.ended || ranges::count(cached.copies[p], node, &Copy::node) > 0) return 0;
    Executor& executor = nodes_[node.index()];
    const CacheLevel level = plan_.flow->datasets[dataset].cache;
    const std::uint32_t block = plan_.block(dataset, p).value;
    const double bytes = sizeOf(dataset, p) * plan_.settings.expansion;
    const double room = std::max(0.0, executor.unified - executor.execution - executor.cachedDatasets[dataset].bytes);
    if (level != CacheLevel::disk && bytes <= room) {
        const double toDisk = evict(task, node, executor.unified - executor.execution - bytes, dataset);
        add(dataset, p, node, false);
        runtime_.because(SparkRule::cachedInMemory, task, node, {bytes, executor.storage, executor.unified}, block);
        return toDisk;
    }
    if (level == CacheLevel::memory) {
        runtime_.because(SparkRule::notCached, task, node, {bytes, room}, block);
        return 0;
    }
    add(dataset, p, node, true);
    runtime_.because(SparkRule::cachedOnDisk, task, node, {bytes, level == CacheLevel::disk ? 0 : room}, block);
    return sizeOf(dataset, p);
}

std::uint32_t SparkMemory::clear(NodeId node, std::uint32_t dataset, bool onlyOnDisk, double& bytes) {
    CachedDataset& cachedDataset = nodes_[node.index()].cachedDatasets[dataset];
    std::vector<std::uint32_t> partitions = std::exchange(cachedDataset.onDisk, {});
    for (auto at = cachedDataset.inMemory.begin(); at != cachedDataset.inMemory.end() && !onlyOnDisk; ++at)
        partitions.push_back(at->second);
    for (const std::uint32_t p : partitions) {
        remove(dataset, p, node);
        bytes += sizeOf(dataset, p);
    }
    return static_cast<std::uint32_t>(partitions.size());
}

std::uint32_t SparkMemory::uncache(std::uint32_t dataset) {
    cached_[dataset].ended = true;
    std::uint32_t count = 0;
    double bytes = 0;
    for (std::size_t n = 0; n < nodes_.size(); ++n) {
        if (!nodes_[n].cachedDatasets.contains(dataset)) continue;
        count += clear(NodeId(n), dataset, false, bytes);
        nodes_[n].cachedDatasets.erase(dataset);
    }
    return count;
}

void SparkMemory::lose(NodeId node, bool onlyOnDisk) {
    double count = 0, bytes = 0;
    for (const auto& [dataset, cachedDataset] : nodes_[node.index()].cachedDatasets)
        count += clear(node, dataset, onlyOnDisk, bytes);
    if (count > 0) runtime_.because(SparkRule::cacheLost, {}, node, {count, bytes});
}

SparkMemory::Grant SparkMemory::acquire(TaskId task, NodeId node, double bytes) {
    Executor& executor = nodes_[node.index()];
    const double fraction = plan_.settings.storageFraction;  // 0 x unlimited is no number
    const double guarded = fraction > 0 ? std::min(executor.storage, executor.unified * fraction) : 0;
    Grant grant{0, 0, static_cast<std::uint32_t>(runtime_.runningOn(node).size())};
    const double pool = executor.unified - guarded;
    grant.bytes = std::max(0.0, std::min({bytes, pool / grant.tasks, pool - executor.execution}));
    if (grant.bytes == 0) return grant;
    executor.execution += grant.bytes;
    ++executor.holders;
    grant.toDisk = evict(task, node, executor.unified - executor.execution, Record::kNone);
    runtime_.gauge(SparkGauge::executionMemory, executor.execution, node);
    return grant;
}

void SparkMemory::release(NodeId node, double bytes) {
    if (bytes == 0) return;
    Executor& executor = nodes_[node.index()];
    executor.execution = --executor.holders == 0 ? 0 : executor.execution - bytes;
    runtime_.gauge(SparkGauge::executionMemory, executor.execution, node);
}

}  // namespace loom
