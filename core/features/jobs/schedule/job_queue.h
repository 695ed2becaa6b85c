// The waiting jobs of a batch policy, in the order they are served.
#pragma once

#include <array>
#include <cstdint>
#include <tuple>
#include <vector>

#include "core/base/id.h"
#include "core/base/ranges.h"
#include "core/base/time.h"

namespace loom {

struct QueuedJob {
    double tier = 0;            // higher tiers are served first
    double key = 0;             // breaks ties, smallest first
    std::uint32_t arrival = 0;  // breaks remaining ties; counts from 1 and survives a requeue
    TaskId task = {};
    std::uint32_t width = 0;  // cores
    std::uint32_t queue = 0;  // 1 + the index in BatchRules::queues, or 0 for no queue
    Time estimate = {};
    double memory = 0;  // B, of one part
    // Equal jobs that a user submits one after another, as in a job array, share this number: the arrival of the first.
    std::uint32_t array = 0;

    [[nodiscard]] bool before(const QueuedJob& other) const {
        return std::tuple(-tier, key, arrival) < std::tuple(-other.tier, other.key, other.arrival);
    }
};

// Where a scan goes on. `otherArray` skips the further jobs of the same array, until a visit returns `job`.
enum class ScanNext : std::uint8_t { stop, job, otherArray };

// Sorted blocks that know the least width, estimate and memory of their jobs, so that backfilling passes over most of a long
// queue at once.
class JobQueue {
public:
    [[nodiscard]] bool empty() const { return blocks_.empty(); }
    void insert(const QueuedJob& job);
    void erase(const QueuedJob& job);  // the job must be in the queue

    // Calls visit(job) in order but only where hasChance(width, estimate, memory), which must also hold for all
    // smaller arguments. The queue must not change meanwhile.
    template <class HasChance, class Visit>
    void scan(HasChance hasChance, Visit visit) const {
        ++round_;
        const auto isSkipped = [this](std::uint32_t array) { return skippedIn_[array] == round_; };
        for (const Block& block : blocks_) {
            if (!hasChance(block.narrowest, block.shortest, block.leastMemory) || ranges::all_of(block.arrays, isSkipped))
                continue;
            for (const QueuedJob& job : block.jobs) {
                if (!hasChance(job.width, job.estimate, job.memory) || isSkipped(job.array)) continue;
                const ScanNext next = visit(job);
                if (next == ScanNext::stop) return;
                if (next == ScanNext::otherArray)
                    skippedIn_[job.array] = round_;
                else
                    ++round_;
            }
        }
    }
    // Calls visit(job) for every job in order, until it returns false.
    template <class Visit>
    void scan(Visit visit) const {
        for (const Block& block : blocks_)
            for (const QueuedJob& job : block.jobs)
                if (!visit(job)) return;
    }
    // Gives every job the key keyOf(job).
    template <class KeyOf>
    void reorder(KeyOf keyOf) {
        std::vector<QueuedJob> jobs;
        for (const Block& block : blocks_) jobs.insert(jobs.end(), block.jobs.begin(), block.jobs.end());
        for (QueuedJob& job : jobs) job.key = keyOf(job);
        refill(std::move(jobs));
    }

private:
    struct Block {
        std::vector<QueuedJob> jobs;  // never empty
        std::uint32_t narrowest = 0;
        std::array<std::uint32_t, 4> arrays{};  // those of its jobs, repeated to fill the list; all 0 if there are more
        Time shortest = {};
        double leastMemory = 0;
        void measure();
    };
    std::vector<Block>::iterator blockOf(const QueuedJob& job);
    void refill(std::vector<QueuedJob> jobs);

    std::vector<Block> blocks_;
    mutable std::vector<std::uint64_t> skippedIn_;  // by array: the last round in which it was skipped
    mutable std::uint64_t round_ = 0;               // grows whenever the skipped arrays must be visited again
};

}  // namespace loom
