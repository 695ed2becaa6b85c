// The waiting jobs of a batch policy, in the order they are served.
#pragma once

#include <algorithm>
#include <cassert>
#include <cstdint>
#include <limits>
#include <tuple>
#include <utility>
#include <vector>

#include "core/base/id.h"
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
    double memory = 0;        // B, of one part; 0 if no node limits it
    std::uint32_t group = 0;  // a small number that the caller gives to jobs which it can often pass over together

    [[nodiscard]] bool before(const QueuedJob& other) const {
        return std::tuple(-tier, key, arrival) < std::tuple(-other.tier, other.key, other.arrival);
    }
};

// Each group has sorted blocks that know the least estimate and memory of their jobs. A scan merges the groups, so its cost
// depends on the jobs that have a chance and not on the length of the queue.
class JobQueue {
public:
    [[nodiscard]] bool empty() const { return fronts_.empty(); }
    void insert(const QueuedJob& job);
    void erase(const QueuedJob& job);  // the job must be in the queue

    // Calls visit(job) in order until it returns false, but only where hasChance(some job of its group, estimate, memory). Once
    // that is false, it must stay so, and be so for all greater numbers. The queue must not change meanwhile.
    template <class HasChance, class Visit>
    void scan(HasChance hasChance, Visit visit) const {
        const auto later = [](const Cursor& a, const Cursor& b) { return b.job->before(*a.job); };
        std::vector<Cursor> heap = std::move(spareCursors_);
        heap.clear();
        for (auto front = fronts_.begin(); front != fronts_.end() || !heap.empty();) {
            Cursor at;
            if (front != fronts_.end() && (heap.empty() || front->before(*heap.front().job))) {
                const QueuedJob& first = *front++;
                const Group& group = groups_[first.group];
                if (!hasChance(first, group.least.estimate, group.least.memory)) continue;
                at = {group.blocks.data(), group.blocks.front().jobs.data()};
            } else {
                std::pop_heap(heap.begin(), heap.end(), later);
                at = heap.back();
                heap.pop_back();
            }
            if (hasChance(*at.job, at.job->estimate, at.job->memory) && !visit(*at.job)) break;
            if (!advance(at, hasChance)) continue;
            heap.push_back(at);
            std::push_heap(heap.begin(), heap.end(), later);
        }
        spareCursors_ = std::move(heap);
    }
    // The same for every job of a queue that has a single group.
    template <class Visit>
    void scan(Visit visit) const {
        assert(groups_.size() <= 1);
        for (const Group& group : groups_)
            for (const Block& block : group.blocks)
                for (const QueuedJob& job : block.jobs)
                    if (!visit(job)) return;
    }
    // Gives every job the key keyOf(job).
    template <class KeyOf>
    void reorder(KeyOf keyOf) {
        for (const QueuedJob& front : fronts_)
            for (Block& block : groups_[front.group].blocks)
                for (QueuedJob& job : block.jobs) job.key = keyOf(job);
        sort();
    }

private:
    struct Least {
        Time estimate = Time::never();
        double memory = std::numeric_limits<double>::infinity();
        template <class Other>
        void lowerTo(const Other& other) {
            estimate = std::min(estimate, other.estimate);
            memory = std::min(memory, other.memory);
        }
    };
    struct Block {
        std::vector<QueuedJob> jobs;  // never empty
        Least least;
        void measure();
    };
    struct Group {
        std::vector<Block> blocks;
        Least least;
        std::vector<Block>::iterator blockOf(const QueuedJob& job);
        void sort();
    };
    struct Cursor {
        const Block* block = nullptr;
        const QueuedJob* job = nullptr;
    };

    // Moves to the group's next job that has a chance, and returns whether there is one.
    template <class HasChance>
    bool advance(Cursor& at, HasChance& hasChance) const {
        const QueuedJob& known = *at.job++;
        const Group& group = groups_[known.group];
        const auto passes = [&](const auto& each) { return hasChance(known, each.estimate, each.memory); };
        if (!passes(group.least)) return false;
        for (;; at.job = (++at.block)->jobs.data()) {
            const QueuedJob* end = at.block->jobs.data() + at.block->jobs.size();
            at.job = passes(at.block->least) ? std::find_if(at.job, end, passes) : end;
            if (at.job != end || at.block == &group.blocks.back()) return at.job != end;
        }
    }
    std::vector<QueuedJob>::iterator amongFronts(const QueuedJob& job);
    void sort();

    std::vector<Group> groups_;
    std::vector<QueuedJob> fronts_;             // the first job of each group that has any, in order
    mutable std::vector<Cursor> spareCursors_;  // saves a scan its allocation
};

}  // namespace loom
