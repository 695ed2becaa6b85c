// Threads that simulate the runs which they are given, beside a thread that talks to files or ranks.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <mutex>
#include <span>
#include <thread>
#include <vector>

#include "core/base/result.h"
#include "sim/features/studies/farm/farmed_runs.h"

namespace loom {

struct FinishedRun {
    std::size_t run = 0;
    PackedRun packed = {};
};

template <class Fields>
void listFields(Fields& fields, FinishedRun& finished) {
    fields(finished.run, finished.packed);
}

// For one thread. The runs must outlive it.
class RunPool {
public:
    RunPool(const FarmedRuns& runs, unsigned threads);
    RunPool(const RunPool&) = delete;
    RunPool& operator=(const RunPool&) = delete;
    // Drops the runs that have not begun, and waits for the others.
    ~RunPool();

    void add(std::span<const std::size_t> runs);
    // Takes back a `parts`-th of those that have not begun, the first ones, and at least one if there is any.
    std::vector<std::size_t> giveAway(std::size_t parts);
    // Whether a thread has nothing to do.
    [[nodiscard]] bool hasRoom();
    // Returns the runs that have finished since the last call. Waits up to `seconds` for the pool to have room for more.
    std::vector<FinishedRun> finished(double seconds);
    // An error when memory or threads have run out.
    [[nodiscard]] Status status();

private:
    void work();
    [[nodiscard]] bool isShort() const { return waiting_.size() + busy_ < threads_; }

    const FarmedRuns& runs_;
    std::size_t threads_;
    std::mutex mutex_;
    std::condition_variable given_, starved_;
    std::deque<std::size_t> waiting_;
    std::vector<FinishedRun> finished_;
    std::size_t busy_ = 0;
    bool closed_ = false;
    Status status_ = Done{};
    std::thread launcher_;  // starts and joins the threads
};

}  // namespace loom
