#include "sim/features/studies/farm/run_pool.h"

#include <algorithm>
#include <chrono>
#include <exception>
#include <optional>
#include <utility>

#include "sim/parallel/threads.h"

namespace loom {

RunPool::RunPool(const FarmedRuns& runs, unsigned threads) : runs_(runs), threads_(threadsFor(threads, runs.count)) {
    launcher_ = std::thread([this, threads] {
        const Status started = runOnThreads(threads, runs_.count, [this] {
            try {
                work();
            } catch (const std::exception& problem) {
                const std::lock_guard lock(mutex_);
                status_ = outOfResources(problem);
            }
        });
        const std::lock_guard lock(mutex_);
        if (!started) status_ = started;
    });
}

RunPool::~RunPool() {
    {
        const std::lock_guard lock(mutex_);
        closed_ = true;
    }
    given_.notify_all();
    launcher_.join();
}

void RunPool::work() {
    const RunSimulator simulate = runs_.simulator();
    std::unique_lock lock(mutex_);
    for (;;) {
        given_.wait(lock, [this] { return closed_ || !waiting_.empty(); });
        if (closed_) return;
        const std::size_t run = waiting_.front();
        waiting_.pop_front();
        ++busy_;
        lock.unlock();
        std::optional<PackedRun> packed;
        if (simulate(run)) packed = runs_.pack(run);
        lock.lock();
        --busy_;
        if (packed) finished_.push_back({run, std::move(*packed)});
        if (isShort()) starved_.notify_one();
    }
}

void RunPool::add(std::span<const std::size_t> runs) {
    const std::lock_guard lock(mutex_);
    waiting_.insert(waiting_.end(), runs.begin(), runs.end());
    given_.notify_all();
}

std::vector<std::size_t> RunPool::giveAway(std::size_t parts) {
    const std::lock_guard lock(mutex_);
    const auto end = waiting_.begin() + static_cast<std::ptrdiff_t>((waiting_.size() + parts - 1) / parts);
    std::vector<std::size_t> given(waiting_.begin(), end);
    waiting_.erase(waiting_.begin(), end);
    return given;
}

bool RunPool::hasRoom() {
    const std::lock_guard lock(mutex_);
    return isShort();
}

std::vector<FinishedRun> RunPool::finished(double seconds) {
    std::unique_lock lock(mutex_);
    starved_.wait_for(lock, std::chrono::duration<double>(seconds), [this] { return isShort() && !finished_.empty(); });
    return std::exchange(finished_, {});
}

Status RunPool::status() {
    const std::lock_guard lock(mutex_);
    return status_;
}

}  // namespace loom
