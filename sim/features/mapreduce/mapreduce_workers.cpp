#include "sim/features/mapreduce/mapreduce_workers.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "core/features/mapreduce/sorted_runs.h"

namespace loom {

MapReduceWorkers::MapReduceWorkers(MapReduceBoard& board, MapReduceFiles& files, Reports reports)
    : board_(board), runtime_(board.runtime), files_(files), reports_(std::move(reports)) {
    for (std::size_t n = 0; n < runtime_.platform().nodeCount(); ++n) paces_.emplace_back(runtime_.platform(), NodeId(n), 1);
}

AttemptId MapReduceWorkers::begin(TaskId task, NodeId node) {
    const auto attempt = std::make_shared<AttemptId>();
    *attempt = runtime_.begin(task, node, [this, attempt] { advance(*attempt); });
    attempts_[*attempt].steps = attemptSteps(board_.chain, board_.settings, task);
    if (runtime_.facts(*attempt).number == 0) explain(task, node);
    return *attempt;
}

void MapReduceWorkers::forget(AttemptId attempt) {
    if (fetches(attempt)) --jobOf(attempt).fetching;
    attempts_.erase(attempt);
}

MapReduceJobState& MapReduceWorkers::jobOf(AttemptId attempt) const {
    return board_.jobs[board_.jobOf(runtime_.facts(attempt).task)];
}

void MapReduceWorkers::explain(TaskId task, NodeId node) {
    const MapReduceTask& row = board_.chain.tasks[task.index()];
    const MapReduceSettings& settings = board_.settings;
    if (const double combined = row.output / settings.compression; combined < row.emitted * (1 - 1e-9))
        runtime_.because(MapReduceRule::combined, task, node, {combined, row.emitted});
    if (const SortedRuns runs = mapSpills(settings, row.emitted, row.output); runs.runs > 1)
        runtime_.because(MapReduceRule::mapSpills, task, node, {runs.runs, row.emitted, settings.sortBuffer * settings.spillAt});
    if (const SortedRuns runs = reduceSpills(settings, row.fetched); runs.runs > 0)
        runtime_.because(MapReduceRule::reduceSpills, task, node,
                         {runs.onDisk(), row.fetched, runs.runs, settings.heap, runs.passes});
}

void MapReduceWorkers::advance(AttemptId attempt) {
    if (!runtime_.isAlive(attempt)) return;
    Course& course = attempts_.at(attempt);
    if (course.next == course.steps.size()) return reports_.done(attempt, spilledBytesOf(course.steps));
    const MapReduceStep step = course.steps[course.next++];
    course.since = runtime_.now();
    if (course.next == 1 || course.steps[course.next - 2].phase != step.phase) runtime_.enter(attempt, step.phase);
    take(attempt, step);
}

void MapReduceWorkers::take(AttemptId attempt, const MapReduceStep& step) {
    using Kind = MapReduceStep::Kind;
    const AttemptFacts& facts = runtime_.facts(attempt);
    const auto goOn = [this, attempt] { advance(attempt); };
    const auto goOnOr = [this, attempt](MapReduceRule rule) {
        return [this, attempt, rule](Reason reason) {
            reason == Reason::none ? advance(attempt) : reports_.failed(attempt, rule, reason);
        };
    };
    const Time nominal = Time::fromSeconds(paces_[facts.node.index()].seconds(step, board_.chain));
    switch (step.kind) {
        case Kind::launch:
        case Kind::sort:
            return runtime_.spend(attempt, nominal, goOn);
        case Kind::compute:
            return board_.skips(facts.task) ? runtime_.spend(attempt, nominal, goOn) : runtime_.compute(attempt, nominal, goOn);
        case Kind::localize:
            return files_.localize(attempt, goOnOr(MapReduceRule::unreadable));
        case Kind::read:
            return files_.read(attempt, step.file, goOnOr(MapReduceRule::unreadable));
        case Kind::store:
            return files_.write(attempt, step.file, goOnOr(MapReduceRule::unwritable));
        case Kind::fetch:
            return fetch(attempt, step.diskShare);
        case Kind::diskRead:
        case Kind::diskWrite:
            return useDisk(attempt, step);
    }
}

// A disk that fails is replaced, and what broke on it is done again.
void MapReduceWorkers::useDisk(AttemptId attempt, const MapReduceStep& step) {
    const NodeId node = runtime_.facts(attempt).node;
    const FlowDisks disks = step.kind == MapReduceStep::Kind::diskRead ? FlowDisks::read : FlowDisks::write;
    runtime_.move({step.purpose, node, node, step.amount, disks, attempt}, [this, attempt](Reason reason) {
        if (reason != Reason::none) --attempts_.at(attempt).next;
        advance(attempt);
    });
}

// The shuffles of a join share the copiers.
void MapReduceWorkers::fetch(AttemptId attempt, double diskShare) {
    const TaskId task = runtime_.facts(attempt).task;
    const MapReduceJob& job = board_.chain.jobOf(task);
    const std::uint32_t shuffles = job.mapStages();
    attempts_.at(attempt).fetching = shuffles;
    ++jobOf(attempt).fetching;
    for (std::uint32_t s = 0; s < shuffles; ++s) {
        FetchOrder order{attempt, board_.chain.share(board_.chain.stages[job.stages.first + s], task)};
        order.copies = (board_.settings.parallelCopies + shuffles - 1) / shuffles;
        order.maxRate = board_.settings.fetchRate / shuffles;
        order.diskShare = diskShare;
        order.done = [this, attempt] {
            if (--attempts_.at(attempt).fetching > 0) return;
            --jobOf(attempt).fetching;
            advance(attempt);
        };
        order.broken = [this, attempt, s](const FetchFailure& failure) { reports_.fetchFailed(attempt, s, failure); };
        jobOf(attempt).shuffles[s].fetch(std::move(order));
    }
}

bool MapReduceWorkers::fetches(AttemptId attempt) const { return attempts_.at(attempt).fetching > 0; }

bool MapReduceWorkers::hasYetToFetch(AttemptId attempt) const {
    const Course& course = attempts_.at(attempt);
    return std::any_of(course.steps.begin() + static_cast<std::ptrdiff_t>(course.next), course.steps.end(),
                       [](const MapReduceStep& step) { return step.kind == MapReduceStep::Kind::fetch; });
}

double MapReduceWorkers::fetched(AttemptId attempt) const {
    const std::uint32_t job = board_.jobOf(runtime_.facts(attempt).task);
    double maps = 0;
    for (const Shuffle& shuffle : board_.jobs[job].shuffles) maps += shuffle.fetched(attempt) * shuffle.outputs().maps();
    return maps / board_.chain.jobs[job].maps.count;
}

double MapReduceWorkers::progress(AttemptId attempt) {
    Course& course = attempts_.at(attempt);
    if (course.next == 0 || !runtime_.isAlive(attempt)) return course.progress;
    const MapReduceStep& step = course.steps[course.next - 1];
    course.progress = std::max(course.progress, step.from + (step.to - step.from) * partDone(attempt, course));
    return course.progress;
}

// The share done of the steps that share a stretch of the progress with the one under way, by their nominal times.
double MapReduceWorkers::partDone(AttemptId attempt, const Course& course) const {
    const MapReduceStep& current = course.steps[course.next - 1];
    if (current.kind == MapReduceStep::Kind::fetch) return fetched(attempt);
    const MapReducePace& pace = paces_[runtime_.facts(attempt).node.index()];
    const bool onCore = current.kind == MapReduceStep::Kind::compute || current.kind == MapReduceStep::Kind::sort;
    double done = 0, all = 0;
    for (std::size_t i = 0; i < course.steps.size(); ++i) {
        if (course.steps[i].to != current.to) continue;
        const double seconds = pace.seconds(course.steps[i], board_.chain);
        all += seconds;
        if (i + 1 < course.next) done += seconds;
        if (i + 1 == course.next)
            done += onCore ? seconds * runtime_.progress(attempt) : std::min(seconds, (runtime_.now() - course.since).seconds());
    }
    return all > 0 ? done / all : 0;
}

}  // namespace loom
