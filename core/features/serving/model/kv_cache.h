// A paged KV cache with prefix caching, after vLLM's v1/core/kv_cache_manager.py and block_pool.py. Freed blocks keep their
// contents and are overwritten in the order in which they were freed. Blocks are counted in runs and have no identity.
#pragma once

#include <cstdint>
#include <deque>
#include <span>
#include <unordered_map>

#include "core/features/serving/model/replica_settings.h"

namespace loom {

// The blocks of one request.
struct KvAllocation {
    std::span<const std::uint32_t> hashes = {};  // of the full pieces of its prompt
    std::uint32_t shared = 0;                    // leading hashes whose blocks other requests can use
    std::uint32_t capacity = 0;                  // tokens for which it certainly needs no further block
    std::uint64_t blocks = 0;                    // including the shared ones
    // After a preemption: the place in the free queue of the blocks that follow the shared ones; 0 if there are none.
    std::uint64_t freedAt = 0;
};

class KvCache {
public:
    // What the cache has of a request that holds no blocks.
    struct Hit {
        std::uint32_t hashes = 0, tokens = 0;
        std::uint64_t blocksInUse = 0;  // held by other requests, so they cost no free block
        std::uint64_t ownBlocks = 0;    // left from before its preemption
    };

    explicit KvCache(const KvCacheSettings& settings);

    // The blocks of a request whose prompt begins with so many hashed pieces.
    [[nodiscard]] std::uint64_t blocksFor(std::uint64_t tokens, std::size_t hashes = 0) const;
    [[nodiscard]] std::uint64_t freeBlocks() const { return free_; }
    [[nodiscard]] Hit lookUp(const KvAllocation& allocation) const;

    // Takes the blocks that lookUp() has just found.
    void reuse(KvAllocation& allocation, const Hit& hit);
    // Makes room for `tokens` in all. Returns false, and changes nothing, if too few blocks are free.
    bool grow(KvAllocation& allocation, std::uint32_t tokens);
    // Offers the hashed blocks among the first `tokens` to other requests.
    void share(KvAllocation& allocation, std::uint32_t tokens);
    // Frees the blocks, the last first. A preempted request names its computed tokens, to find them again; a finished one 0.
    void release(KvAllocation& allocation, std::uint32_t computed);

private:
    struct SharedRun {
        std::uint32_t users = 0;
        std::uint64_t freedAt = 0;  // its place in the free queue while it has no user
    };
    struct FreeRun {
        std::uint64_t blocks = 0;
        std::uint64_t key = 0;  // in shared_, or 0
    };

    [[nodiscard]] std::uint64_t fullBlocks(std::uint64_t tokens) const;
    [[nodiscard]] std::uint64_t blocksOfHashes(std::uint32_t hashes) const;
    std::uint64_t enqueue(const FreeRun& run);
    void dequeue(std::uint64_t place);

    KvCacheSettings settings_;
    std::uint64_t free_;
    std::deque<FreeRun> queue_;
    std::uint64_t head_ = 0;  // the place of the queue's first run; places are never used twice
    std::unordered_map<std::uint64_t, SharedRun> shared_;
};

}  // namespace loom
