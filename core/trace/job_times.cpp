#include "core/trace/job_times.h"

#include <algorithm>
#include <span>
#include <vector>

#include "core/trace/held_parts.h"
#include "core/trace/record_fits.h"

namespace loom {

namespace {

constexpr double kShortest = 10;  // s; shorter jobs must not decide the mean

struct Stay {
    Time begin;
    Time end = Time::never();  // of the last attempt that committed
};

std::vector<Stay> lastAttempts(const Run& run) {
    const TaskGraph& graph = *run.scenario->graph;
    std::vector<Stay> stays(graph.taskCount());
    AttemptBegins begins(stays.size());
    const RecordBounds bounds(graph, *run.scenario->platform);
    for (std::size_t i = 0; i < run.trace->size(); ++i) {
        const Record& record = (*run.trace)[i];
        if (!bounds.fit(record)) continue;
        if (record.kind == RecordKind::computeBegin) {
            begins.begin(record);
            stays[record.subject].end = Time::never();
        }
        if (record.kind == RecordKind::computeEnd) stays[record.subject] = {begins.of(record), record.time};
    }
    return stays;
}

// The time at which a piece is added makes no jobs of its tasks.
bool statesReleases(const TaskGraph& graph) {
    const std::span<const double> releases = graph.releases();
    const std::span<const Addition> additions = graph.additions();
    auto next = additions.begin();
    for (std::size_t t = 0; t < releases.size(); ++t) {
        if (next != additions.end() && t == next->firstTask.index() + next->tasks) ++next;
        if (releases[t] > (next != additions.end() && next->has(TaskId(t)) ? next->at : 0)) return true;
    }
    return false;
}

}  // namespace

std::optional<JobTimes> jobTimes(const Run& run) {
    const TaskGraph& graph = *run.scenario->graph;
    if (!statesReleases(graph) || run.detail == RecordDetail::none) return std::nullopt;
    const std::vector<Stay> stays = lastAttempts(run);
    JobTimes mean;
    double jobs = 0, running = 0;
    for (std::size_t t = 0; t < stays.size(); ++t) {
        if (stays[t].end.isNever()) continue;
        const double release = graph.release(TaskId(t));
        const double took = (stays[t].end - stays[t].begin).seconds();
        const double response = stays[t].end.seconds() - release;
        ++jobs;
        mean.wait += stays[t].begin.seconds() - release;
        mean.response += response;
        mean.boundedSlowdown += std::max(1.0, response / std::max(took, kShortest));
        if (took <= 0) continue;
        ++running;
        mean.slowdown += response / took;
    }
    if (jobs == 0) return std::nullopt;
    mean.wait /= jobs;
    mean.response /= jobs;
    mean.boundedSlowdown /= jobs;
    mean.slowdown = running > 0 ? mean.slowdown / running : 1;
    return mean;
}

}  // namespace loom
