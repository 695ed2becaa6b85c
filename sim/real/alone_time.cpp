#include "sim/real/alone_time.h"

#include <algorithm>
#include <chrono>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

constexpr double kShareOfRun = 0.1;
constexpr std::chrono::milliseconds kLook{20};  // how often to poll for cancellation

// The last attempt of each task, the longest first: a task whose output was lost committed more than once.
std::vector<const AttemptTime*> onePerTask(const std::vector<AttemptTime>& attempts) {
    std::vector<const AttemptTime*> last;
    for (const AttemptTime& attempt : attempts) {
        if (attempt.task.index() >= last.size()) last.resize(attempt.task.index() + 1);
        last[attempt.task.index()] = &attempt;
    }
    ranges::erase_if(last, [](const AttemptTime* attempt) { return attempt == nullptr || attempt->processor <= 0; });
    stableSort(last, [](const AttemptTime* a, const AttemptTime* b) { return a->processor > b->processor; });
    return last;
}

// Picks attempts evenly spread over `byTime`, so that short and long tasks are in it, up to `budget` seconds.
std::vector<const AttemptTime*> sampleOf(const std::vector<const AttemptTime*>& byTime, double budget) {
    double total = 0;
    for (const AttemptTime* attempt : byTime) total += attempt->processor;
    std::vector<const AttemptTime*> sample;
    // Of every `stride` tasks one: the first, which is the longest of them.
    const auto stride = static_cast<std::size_t>(std::max(1.0, total / std::max(budget, 1e-9)));
    double used = 0;
    for (std::size_t i = 0; i < byTime.size(); i += stride) {
        if (used + byTime[i]->processor > budget) continue;
        used += byTime[i]->processor;
        sample.push_back(byTime[i]);
    }
    if (sample.empty() && !byTime.empty()) sample.push_back(byTime.back());
    return sample;
}

// Runs one task on the worker; nullopt when it failed or somebody cancelled.
std::optional<double> runAlone(Worker& worker, CompletionQueue& queue, TaskId task, std::uint32_t number,
                               const Progress& progress) {
    worker.assign(Job{ActivityId(0), number, task});
    for (;;) {
        queue.wait(WallClock::Clock::now() + kLook);
        for (const Completion& done : queue.take())
            if (done.generation == number)
                return done.output.error.empty() ? std::optional<double>((done.ended - done.begun).seconds()) : std::nullopt;
        if (progress.cancelled()) {
            worker.drop();
            return std::nullopt;
        }
    }
}

}  // namespace

std::optional<AloneTime> aloneTime(const Kernel& kernel, const std::vector<AttemptTime>& attempts, std::size_t workers,
                                   double makespan, const Progress& progress) {
    AloneTime alone;
    std::vector<const AttemptTime*> tasks = onePerTask(attempts);
    for (const AttemptTime* attempt : tasks)
        alone.seconds += workers <= 1 ? (attempt->ended - attempt->begun).seconds() : attempt->processor;
    ranges::erase_if(tasks, [](const AttemptTime* attempt) { return !attempt->here; });  // their inputs are on other ranks
    if (workers <= 1 || tasks.empty()) return alone;
    const std::vector<const AttemptTime*> sample = sampleOf(tasks, kShareOfRun * makespan);
    WallClock clock;
    CompletionQueue queue;
    Worker worker(kernel, queue, clock);
    worker.waitUntilReady();
    std::uint32_t number = 0;
    // What a new worker does for the first time takes longer; the shortest task of the sample pays for it.
    if (!runAlone(worker, queue, sample.back()->task, number++, progress))
        return progress.cancelled() ? std::nullopt : std::optional(alone);
    double inRun = 0, byItself = 0;
    for (const AttemptTime* attempt : sample) {
        const std::optional<double> seconds = runAlone(worker, queue, attempt->task, number++, progress);
        if (progress.cancelled()) return std::nullopt;
        if (!seconds) continue;
        inRun += attempt->processor;
        byItself += *seconds;
        ++alone.sample;
    }
    if (inRun > 0) alone.seconds *= byItself / inRun;
    return alone;
}

}  // namespace loom
