#include "sim/features/planning/subject/calibrate/roomy_replay.h"

#include <algorithm>
#include <deque>
#include <queue>
#include <tuple>

#include "core/base/ranges.h"
#include "core/features/jobs/schedule/job_limits.h"

namespace loom {

std::vector<double> waitsWithRoom(const TaskGraph& graph, std::span<const PastJob> jobs, const BatchRules& rules,
                                  std::span<const PastStretch> outages, std::span<const double> delays) {
    using Event = std::tuple<double, bool, std::size_t>;  // the time, whether the job asks to start or else ends, and the job
    std::priority_queue<Event, std::vector<Event>, std::greater<>> events;
    for (std::size_t i = 0; i < jobs.size(); ++i)
        events.emplace(jobs[i].recorded.ready + (delays.empty() ? 0 : delays[jobs[i].task.index()]), true, i);
    JobLimits limits(graph, rules);
    std::vector<std::deque<std::size_t>> held(limits.counterCount());
    std::vector<double> waits(jobs.size());
    // Returns the queue of the limit that holds the job, or null.
    const auto tryToStart = [&](std::size_t i, double now) -> std::deque<std::size_t>* {
        const PastJob& job = jobs[i];
        const auto outage = std::ranges::upper_bound(outages, now, {}, &PastStretch::to);
        if (outage != outages.end() && job.recorded.start >= outage->to &&
            now + std::max(graph.estimate(job.task), job.recorded.run()) > outage->from) {
            events.emplace(outage->to, true, i);
        } else if (const JobLimit* limit = limits.reachedBy(job.task, job.cores)) {
            const std::span<const LimitCounter> counters = limits.countersOf(job.task);
            return &held[ranges::find(counters, limit, &LimitCounter::limit)->counter];
        } else {
            limits.add(job.task, job.cores, 1);
            waits[i] = now - job.recorded.ready;
            events.emplace(now + job.recorded.run(), false, i);
        }
        return nullptr;
    };
    while (!events.empty()) {
        const auto [now, asks, i] = events.top();
        events.pop();
        if (asks) {
            if (auto* queue = tryToStart(i, now)) queue->push_back(i);
            continue;
        }
        limits.add(jobs[i].task, jobs[i].cores, -1);
        for (const LimitCounter& each : limits.countersOf(jobs[i].task))
            for (auto& freed = held[each.counter]; !freed.empty(); freed.pop_front()) {
                auto* queue = tryToStart(freed.front(), now);
                if (queue == &freed) break;
                if (queue != nullptr) queue->push_back(freed.front());
            }
    }
    return waits;
}

}  // namespace loom
