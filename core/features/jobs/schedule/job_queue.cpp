#include "core/features/jobs/schedule/job_queue.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr std::ptrdiff_t kJobsInBlock = 32;  // a block is split at twice this size

bool standsBefore(const QueuedJob& a, const QueuedJob& b) { return a.before(b); }

}  // namespace

void JobQueue::Block::measure() {
    narrowest = jobs.front().width;
    shortest = jobs.front().estimate;
    leastMemory = jobs.front().memory;
    for (const QueuedJob& job : jobs) {
        narrowest = std::min(narrowest, job.width);
        shortest = std::min(shortest, job.estimate);
        leastMemory = std::min(leastMemory, job.memory);
    }
    arrays.fill(jobs.front().array);
    std::size_t listed = 1;
    for (const QueuedJob& job : jobs) {
        if (ranges::find(arrays, job.array) != arrays.end()) continue;
        if (listed == arrays.size()) return arrays.fill(0);
        arrays[listed++] = job.array;
    }
}

// The first block that does not end before the job, or else the last block.
std::vector<JobQueue::Block>::iterator JobQueue::blockOf(const QueuedJob& job) {
    return std::partition_point(blocks_.begin(), blocks_.end() - 1,
                                [&](const Block& block) { return block.jobs.back().before(job); });
}

void JobQueue::insert(const QueuedJob& job) {
    assert(job.array > 0);
    if (job.array >= skippedIn_.size()) skippedIn_.resize(std::size_t{job.array} + 1);
    if (blocks_.empty()) {
        blocks_.emplace_back().jobs.push_back(job);
        return blocks_.back().measure();
    }
    const auto block = blockOf(job);
    block->jobs.insert(ranges::lower_bound(block->jobs, job, standsBefore), job);
    Block second;
    if (std::ssize(block->jobs) == 2 * kJobsInBlock) {
        second.jobs.assign(block->jobs.begin() + kJobsInBlock, block->jobs.end());
        second.measure();
        block->jobs.resize(kJobsInBlock);
    }
    block->measure();
    if (!second.jobs.empty()) blocks_.insert(block + 1, std::move(second));
}

void JobQueue::erase(const QueuedJob& job) {
    const auto block = blockOf(job);
    std::vector<QueuedJob>& jobs = block->jobs;
    jobs.erase(ranges::lower_bound(jobs, job, standsBefore));
    if (const auto next = block + 1; next != blocks_.end() && std::ssize(jobs) + std::ssize(next->jobs) <= kJobsInBlock) {
        jobs.insert(jobs.end(), next->jobs.begin(), next->jobs.end());
        blocks_.erase(next);
    }
    if (jobs.empty())
        blocks_.erase(block);
    else
        block->measure();
}

void JobQueue::refill(std::vector<QueuedJob> jobs) {
    if (!std::ranges::is_sorted(jobs, standsBefore)) std::ranges::sort(jobs, standsBefore);
    blocks_.clear();
    for (auto first = jobs.begin(); first != jobs.end();) {
        const auto last = first + std::min(kJobsInBlock, jobs.end() - first);
        blocks_.emplace_back().jobs.assign(first, last);
        blocks_.back().measure();
        first = last;
    }
}

}  // namespace loom
