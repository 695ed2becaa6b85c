#include "core/features/jobs/schedule/job_queue.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr std::ptrdiff_t kJobsInBlock = 32;  // a block is split at twice this size

constexpr auto kStandsBefore = [](const QueuedJob& a, const QueuedJob& b) { return a.before(b); };

// Few jobs pass each other between two reorderings, so an insertion sort usually ends after one pass.
void sortNearlySorted(std::vector<QueuedJob>& jobs) {
    const std::size_t maxMoves = 8 * jobs.size();
    std::size_t moves = 0;
    for (std::size_t i = 1; i < jobs.size() && moves <= maxMoves; ++i) {
        if (!jobs[i].before(jobs[i - 1])) continue;
        const QueuedJob job = jobs[i];
        std::size_t place = i;
        for (; place > 0 && job.before(jobs[place - 1]); --place) jobs[place] = jobs[place - 1];
        jobs[place] = job;
        moves += i - place;
    }
    if (moves > maxMoves) std::sort(jobs.begin(), jobs.end(), kStandsBefore);
}

}  // namespace

void JobQueue::Block::measure() {
    least = {};
    for (const QueuedJob& job : jobs) least.lowerTo(job);
}

// The first block that does not end before the job, or else the last block.
std::vector<JobQueue::Block>::iterator JobQueue::Group::blockOf(const QueuedJob& job) {
    return std::partition_point(blocks.begin(), blocks.end() - 1,
                                [&](const Block& block) { return block.jobs.back().before(job); });
}

std::vector<QueuedJob>::iterator JobQueue::amongFronts(const QueuedJob& job) {
    return ranges::lower_bound(fronts_, job, kStandsBefore);
}

void JobQueue::insert(const QueuedJob& job) {
    if (job.group >= groups_.size()) groups_.resize(std::size_t{job.group} + 1);
    Group& group = groups_[job.group];
    if (group.blocks.empty()) {
        group.blocks.emplace_back();
        fronts_.insert(amongFronts(job), job);
    } else if (const QueuedJob& first = group.blocks.front().jobs.front(); job.before(first)) {
        fronts_.erase(amongFronts(first));
        fronts_.insert(amongFronts(job), job);
    }
    const auto block = group.blockOf(job);
    block->jobs.insert(ranges::lower_bound(block->jobs, job, kStandsBefore), job);
    block->least.lowerTo(job);
    group.least.lowerTo(job);
    if (std::ssize(block->jobs) < 2 * kJobsInBlock) return;
    Block second;
    second.jobs.assign(block->jobs.begin() + kJobsInBlock, block->jobs.end());
    second.measure();
    block->jobs.resize(kJobsInBlock);
    block->measure();
    group.blocks.insert(block + 1, std::move(second));
}

void JobQueue::erase(const QueuedJob& job) {
    Group& group = groups_[job.group];
    std::vector<Block>& blocks = group.blocks;
    const bool wasFirst = blocks.front().jobs.front().task == job.task;
    const auto block = group.blockOf(job);
    std::vector<QueuedJob>& jobs = block->jobs;
    const auto place = ranges::lower_bound(jobs, job, kStandsBefore);
    assert(place != jobs.end() && place->task == job.task);
    jobs.erase(place);
    if (const auto next = block + 1; next != blocks.end() && std::ssize(jobs) + std::ssize(next->jobs) <= kJobsInBlock) {
        jobs.insert(jobs.end(), next->jobs.begin(), next->jobs.end());
        blocks.erase(next);
    }
    block->measure();
    const bool wasLeast = (job.estimate == group.least.estimate && job.estimate < block->least.estimate) ||
                          (job.memory == group.least.memory && job.memory < block->least.memory);
    if (jobs.empty()) blocks.erase(block);
    if (wasLeast) {
        group.least = {};
        for (const Block& each : blocks) group.least.lowerTo(each.least);
    }
    if (!wasFirst) return;
    fronts_.erase(amongFronts(job));
    if (!blocks.empty()) fronts_.insert(amongFronts(blocks.front().jobs.front()), blocks.front().jobs.front());
}

// Each block is sorted by itself first, because jobs rarely pass into another.
void JobQueue::Group::sort() {
    bool overlaps = false;
    for (auto block = blocks.begin(); block != blocks.end(); ++block) {
        sortNearlySorted(block->jobs);
        overlaps = overlaps || (block != blocks.begin() && block->jobs.front().before((block - 1)->jobs.back()));
    }
    if (!overlaps) return;
    std::vector<QueuedJob> jobs;
    jobs.reserve(2 * kJobsInBlock * blocks.size());
    for (const Block& block : blocks) jobs.insert(jobs.end(), block.jobs.begin(), block.jobs.end());
    sortNearlySorted(jobs);
    auto next = jobs.begin();
    for (Block& block : blocks) {
        for (QueuedJob& job : block.jobs) job = *next++;
        block.measure();
    }
}

void JobQueue::sort() {
    for (QueuedJob& front : fronts_) {
        Group& group = groups_[front.group];
        group.sort();
        front = group.blocks.front().jobs.front();
    }
    sortNearlySorted(fronts_);
}

}  // namespace loom
