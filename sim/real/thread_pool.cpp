// Workers that are threads of this process.
#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "sim/real/worker_pool.h"

namespace loom {

namespace {

class ThreadPool final : public WorkerPool {
public:
    explicit ThreadPool(const Kernel& kernel) : kernel_(kernel) {}
    // All workers are told first, so that they stop in parallel.
    ~ThreadPool() override {
        for (const auto& worker : workers_)
            if (worker) worker->dismiss();
    }

    void hire(std::uint32_t slot) override {
        workers_.resize(std::max<std::size_t>(workers_.size(), slot + 1));
        workers_[slot] = std::make_unique<Worker>(kernel_, queue_, clock_);
    }
    void waitUntilReady() override {
        for (const auto& worker : workers_)
            if (worker) worker->waitUntilReady();
    }
    void assign(std::uint32_t slot, const Job& job) override { workers_[slot]->assign(job); }
    void drop(std::uint32_t slot) override {
        if (workers_[slot]) workers_[slot]->drop();
    }
    void dismiss(std::uint32_t slot) override {
        workers_[slot]->dismiss();
        leaving_.push_back(std::move(workers_[slot]));
    }
    bool carry(const Job&, DataId, std::uint32_t, std::uint32_t) override { return false; }
    [[nodiscard]] bool isHere(std::uint32_t) const override { return true; }

    std::vector<Completion> take() override {
        ranges::erase_if(leaving_, [](const std::unique_ptr<Worker>& worker) { return worker->gone(); });
        return queue_.take();
    }
    bool wait(WallClock::Clock::time_point deadline) override { return queue_.wait(deadline); }
    void wake() override { queue_.wake(); }
    WallClock& clock() override { return clock_; }

private:
    const Kernel& kernel_;
    WallClock clock_;
    CompletionQueue queue_;
    // Last, so that the threads are joined before anything they use is gone.
    std::vector<std::unique_ptr<Worker>> workers_;  // by slot
    std::vector<std::unique_ptr<Worker>> leaving_;  // dismissed workers whose kernels have not stopped yet
};

}  // namespace

std::unique_ptr<WorkerPool> threadPool(const Kernel& kernel) { return std::make_unique<ThreadPool>(kernel); }

}  // namespace loom
