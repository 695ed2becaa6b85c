#include "sim/features/mapreduce/mapreduce_files.h"

#include <set>

#include "core/base/ranges.h"
#include "core/features/mapreduce/mapreduce_messages.h"
#include "sim/logic/hosting/store_port.h"

namespace loom {

namespace {

// The time between two attempts to copy a distributed cache: dfs.client.retry.window.base.
constexpr double kCacheRetrySeconds = 3;
// Copies that may break before the attempts that wait for them fail, or tries that find no holder: ten minutes of them.
constexpr std::size_t kMaxCacheTries = 200;

// What the job's parents have stored, but for the files that its maps read.
std::vector<std::uint32_t> distributedCacheOf(const MapReduceChain& chain, const MapReduceJob& job) {
    std::set<std::uint32_t> files;
    for (const std::uint32_t parent : job.parents) {
        const StageRange writers = chain.jobs[parent].tasks(chain.jobs[parent].lastSide());
        for (std::uint32_t w = 0; w < writers.count; ++w) {
            const StageRange parts = chain.tasks[writers.first + w].writes;
            for (std::uint32_t p = 0; p < parts.count; ++p) files.insert(parts.first + p);
        }
    }
    for (std::uint32_t m = 0; m < job.maps.count; ++m)
        for (const std::uint32_t file : chain.tasks[job.maps.first + m].reads) files.erase(file);
    return {files.begin(), files.end()};
}

}  // namespace

MapReduceFiles::MapReduceFiles(MapReduceBoard& board) : board_(board), files_(board.runtime) {
    for (std::size_t f = 0; f < board.chain.files.size(); ++f) {
        const MapReduceFile& file = board.chain.files[f];
        if (file.writer.valid())
            files_.addOutput({file.bytes, file.replicas, DataId(f)});
        else
            files_.addInput({file.bytes, file.replicas, DataId(f), file.places});
    }
}

std::vector<NodeId> MapReduceFiles::preferred(TaskId task) const {
    const MapReduceTask& row = board_.chain.tasks[task.index()];
    if (row.reads.empty() || board_.chain.stageOf(task).side == kReduceSide) return row.wishes;
    return files_.holders(JobFileId(row.reads.front()));
}

Locality MapReduceFiles::locality(TaskId task, NodeId node) const {
    return files_.locality(JobFileId(board_.chain.tasks[task.index()].reads.front()), node);
}

void MapReduceFiles::read(AttemptId attempt, std::uint32_t file, Then then) {
    files_.read(attempt, JobFileId(file), [then = std::move(then)](const FileRead& result) { then(result.reason); });
}

void MapReduceFiles::write(AttemptId attempt, std::uint32_t file, Then then) {
    if (board_.settings.fileSystemRate == 0) return files_.write(attempt, JobFileId(file), std::move(then));
    if (const AttemptFacts& facts = board_.runtime.facts(attempt); writing_)
        board_.runtime.because(MapReduceRule::waitsForFileSystem, facts.task, facts.node,
                               {board_.settings.fileSystemRate, static_cast<double>(writes_.size())});
    writes_.push_back({attempt, std::move(then), file});
    if (!writing_) admitWrite();
}

void MapReduceFiles::admitWrite() {
    while (!writes_.empty() && !board_.runtime.isAlive(writes_.front().attempt)) writes_.pop_front();
    writing_ = !writes_.empty();
    if (!writing_) return;
    Waiter next = std::move(writes_.front());
    writes_.pop_front();
    const MapReduceFile& file = board_.chain.files[next.file];
    const double rate = board_.settings.fileSystemRate / file.replicas;
    board_.runtime.after(Time::fromSeconds(file.bytes / rate), [this] { admitWrite(); });
    files_.write(next.attempt, JobFileId(next.file), std::move(next.then), rate);
}

void MapReduceFiles::localize(AttemptId attempt, Then then) {
    const AttemptFacts& facts = board_.runtime.facts(attempt);
    const CacheKey key{facts.node, board_.jobOf(facts.task)};
    Cache& cache = caches_[key];
    if (cache.there) return then(Reason::none);
    const MapReduceJob& job = board_.chain.jobs[key.second];
    if (const StorePort* store = board_.runtime.store();
        store != nullptr && store->traits().objectStore && store->keeps(DataId(job.cacheFile))) {
        const auto [files, isNew] = cacheFiles_.try_emplace(key.second);
        if (isNew) files->second = distributedCacheOf(board_.chain, job);
        return readCache(attempt, key, 0, std::move(then));
    }
    cache.waiters.push_back({attempt, std::move(then)});
    if (cache.waiters.size() == 1) copyCache(key, 0);
}

// No node holds the files of an object store.
void MapReduceFiles::readCache(AttemptId attempt, CacheKey key, std::size_t next, Then then) {
    const std::vector<std::uint32_t>& files = cacheFiles_.at(key.second);
    if (next == files.size()) caches_[key].there = true;
    if (caches_[key].there) return then(Reason::none);
    read(attempt, files[next], [this, attempt, key, next, then = std::move(then)](Reason reason) {
        reason == Reason::none ? readCache(attempt, key, next + 1, then) : then(reason);
    });
}

void MapReduceFiles::copyCache(CacheKey key, std::size_t tries) {
    const MapReduceJob& job = board_.chain.jobs[key.second];
    const auto alive = [this](const Waiter& waiter) { return board_.runtime.isAlive(waiter.attempt); };
    if (ranges::none_of(caches_[key].waiters, alive) || tries == kMaxCacheTries || files_.isLost(JobFileId(job.cacheFile)))
        return endCopy(key, Reason::outputLost);
    const auto again = [this, key, tries] {
        board_.runtime.after(Time::fromSeconds(kCacheRetrySeconds), [this, key, tries] { copyCache(key, tries + 1); });
    };
    const std::vector<NodeId> holders = files_.holders(JobFileId(job.cacheFile));
    if (holders.empty()) return again();
    const bool local = ranges::find(holders, key.first) != holders.end();
    const NodeId from = local ? key.first : holders[(key.first.index() + tries) % holders.size()];
    board_.runtime.move({FlowPurpose::broadcast, from, key.first, job.cacheBytes, FlowDisks::both},
                        [this, key, again](Reason reason) { reason == Reason::none ? endCopy(key, reason) : again(); });
}

void MapReduceFiles::endCopy(CacheKey key, Reason reason) {
    caches_[key].there = reason == Reason::none;
    for (const Waiter& waiter : std::exchange(caches_[key].waiters, {}))
        if (board_.runtime.isAlive(waiter.attempt) && !board_.runtime.finished()) waiter.then(reason);
}

void MapReduceFiles::forget(NodeId node) {
    for (auto at = caches_.lower_bound({node, 0}); at != caches_.end() && at->first.first == node; ++at) at->second.there = false;
}

}  // namespace loom
