#include "sim/parallel/threads.h"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <system_error>
#include <thread>
#include <vector>

#include "core/base/function.h"
#include "core/base/os/browser.h"

namespace loom {

std::size_t threadsFor(unsigned threads, std::size_t runs) {
    constexpr std::size_t kMaxThreads = kInBrowser ? 1 : 1024;
    const unsigned wanted = threads != 0 ? threads : std::max(1U, std::thread::hardware_concurrency());
    return std::min<std::size_t>({wanted, kMaxThreads, runs});
}

Status runOnThreads(unsigned threads, std::size_t runs, const Function<void()>& work) {
    if (kInBrowser) {
        work();
        return Done{};
    }
    std::vector<std::jthread> pool;
    for (const std::size_t wanted = threadsFor(threads, runs); pool.size() < wanted;) {
        try {
            pool.emplace_back(work);
        } catch (const std::system_error& problem) {
            if (pool.empty()) return failure("no thread can be started: %1", {problem.what()});
            break;  // fewer threads do the same work
        }
    }
    return Done{};
}

Status simulateOnThreads(unsigned threads, std::size_t runs, const Function<RunSimulator()>& simulator, Progress& progress) {
    std::atomic<std::size_t> next{0};
    std::mutex failing;
    Status status = Done{};
    const Status started = runOnThreads(threads, runs, [&] {
        try {
            const RunSimulator simulate = simulator();
            for (std::size_t run = next++; run < runs && !progress.cancelled(); run = next++)
                if (simulate(run)) progress.add(1);
        } catch (const std::exception& problem) {
            next = runs;
            const std::lock_guard lock(failing);
            status = outOfResources(problem);
        }
    });
    return started ? status : started;
}

Error outOfResources(const std::exception& problem) { return failure("out of resources: %1", {problem.what()}); }

}  // namespace loom
