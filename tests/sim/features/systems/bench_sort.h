// The smallest driver that uses shuffle and files: a map and a reduce on each node at a time, and everything again that is lost.
#pragma once

#include <deque>
#include <numeric>
#include <set>

#include "sim/features/dataflow/job_files.h"
#include "sim/features/dataflow/shuffle.h"
#include "tests/sim/features/systems/system_bench.h"

namespace loom::test {

struct BenchSort {
    std::uint32_t maps = 8;
    std::vector<double> weights = std::vector<double>(8, 1.0);
    double mapBytes = 1e9;
    std::uint32_t copies = 0;
    std::uint64_t maxExactPairs = Shuffle::kMaxExactPairs;
    double mapSeconds = 0;  // the mean; from half of that to one and a half
    bool files = false;     // it reads its input, writes map outputs, and writes its output
    bool batched = true;

    [[nodiscard]] RunPtr run(const std::string& members) const;
};

class BenchSortDriver final : public SystemDriver {
public:
    BenchSortDriver(SystemRuntime& runtime, const BenchSort& job)
        : runtime_(runtime),
          job_(job),
          weight_(std::accumulate(job.weights.begin(), job.weights.end(), 0.0)),
          shuffle_(runtime, job.maps, static_cast<std::uint32_t>(job.weights.size()), job.maxExactPairs),
          files_(runtime),
          maps_(runtime.platform()) {
        for (std::uint32_t t = 0; job.files && t < runtime.graph().taskCount(); ++t) {
            const JobFile file{runtime.graph().dataBytes(DataId(t)), 3, DataId(t)};
            t < job.maps ? files_.addInput(file) : files_.addOutput(file);
        }
    }

    void start() override {
        for (std::uint32_t t = 0; t < runtime_.graph().taskCount(); ++t) enqueue(TaskId(t));
    }
    void schedule() override {
        for (const NodeId node : runtime_.takeChangedNodes()) {
            idle_[0].insert(node);
            idle_[1].insert(node);
        }
        while (!maps_.empty() && !idle_[0].empty()) offer(idle_[0].extract(idle_[0].begin()).value(), true);
        while (!reduces_.empty() && !idle_[1].empty()) offer(idle_[1].extract(idle_[1].begin()).value(), false);
    }
    void attemptFailed(AttemptId attempt, Reason reason) override { redo(runtime_.facts(attempt).task, reason); }
    void nodeLost(NodeId node, Reason) override { diskLost(node); }
    void nodeJoined(NodeId) override {}
    void diskLost(NodeId node) override {
        for (const std::uint32_t map : shuffle_.unregisterOn(node)) redo(TaskId(map), Reason::outputLost);
    }
    [[nodiscard]] Time expiry() const override { return Time::fromSeconds(20); }
    [[nodiscard]] Message waitsFor() const override { return Message("the sort waits: %1", {files_.trouble()}); }

private:
    [[nodiscard]] bool isMap(TaskId task) const { return task.value < job_.maps; }
    void enqueue(TaskId task) {
        runtime_.ready(task);
        if (!isMap(task)) return reduces_.push_back(task);
        maps_.add(task, 0, {1}, job_.files ? files_.holders(JobFileId(task.value)) : std::vector<NodeId>());
    }
    void redo(TaskId task, Reason reason) {
        runtime_.again(task, reason, 0);
        enqueue(task);
    }
    void offer(NodeId node, bool forMap) {
        const auto sameKind = [&](AttemptId attempt) { return isMap(runtime_.facts(attempt).task) == forMap; };
        if (!runtime_.nodes().isOpen(node) || std::ranges::any_of(runtime_.runningOn(node), sameKind)) return;
        const TaskId task = forMap ? maps_.first(node, Locality::any, {1}, [](TaskId) { return true; }).task : reduces_.front();
        forMap ? maps_.remove(task) : reduces_.pop_front();
        const AttemptId attempt = runtime_.begin(task, node, {});
        runtime_.pause(attempt, Time::zero(), [this, attempt, forMap] { forMap ? read(attempt) : fetch(attempt); });
    }
    void read(AttemptId attempt) {
        runtime_.enter(attempt, AttemptPhase::reading);
        if (!job_.files) return map(attempt);
        files_.read(attempt, JobFileId(runtime_.facts(attempt).task.value), [this, attempt](const FileRead& result) {
            result.reason == Reason::none ? map(attempt) : runtime_.fail(Message("the input is lost"));
        });
    }
    void map(AttemptId attempt) {
        const AttemptFacts facts = runtime_.facts(attempt);
        const auto done = [this, attempt, facts](Reason reason) {
            if (reason != Reason::none) return abort(attempt, reason);
            runtime_.commit(attempt);
            shuffle_.registerOutput(facts.task.value, facts.node, job_.mapBytes);
        };
        runtime_.enter(attempt, AttemptPhase::computing);
        const Time length = Time::fromSeconds(job_.mapSeconds * runtime_.stream(facts.task.value).uniform(0.5, 1.5));
        runtime_.compute(attempt, length, [this, attempt, facts, done] {
            if (!job_.files) return done(Reason::none);
            runtime_.move({FlowPurpose::mapOutput, facts.node, facts.node, job_.mapBytes, FlowDisks::write, attempt}, done);
        });
    }
    void fetch(AttemptId attempt) {
        runtime_.enter(attempt, AttemptPhase::fetching);
        const auto broken = [this, attempt](const FetchFailure& failure) {
            runtime_.pause(attempt, Time::fromSeconds(3),
                           [this, attempt, from = failure.from] { shuffle_.retry(attempt, from); });
        };
        shuffle_.fetch({.attempt = attempt,
                        .share = job_.weights[runtime_.facts(attempt).task.value - job_.maps] / weight_,
                        .copies = job_.copies,
                        .diskShare = job_.files ? 1.0 : 0.0,
                        .done = [this, attempt] { write(attempt); },
                        .broken = broken});
    }
    void write(AttemptId attempt) {
        const auto done = [this, attempt](Reason reason) {
            if (reason != Reason::none) return abort(attempt, reason);
            runtime_.commit(attempt);
            if (++reduced_ < job_.weights.size()) return;
            runtime_.finish();
        };
        if (!job_.files) return done(Reason::none);
        runtime_.enter(attempt, AttemptPhase::storing);
        files_.write(attempt, JobFileId(runtime_.facts(attempt).task.value), done);
    }
    void abort(AttemptId attempt, Reason reason) {
        runtime_.stop(attempt, reason);
        attemptFailed(attempt, reason);
    }

    SystemRuntime& runtime_;
    const BenchSort& job_;
    double weight_;
    Shuffle shuffle_;
    JobFiles files_;
    PendingTasks maps_;
    std::deque<TaskId> reduces_;
    std::array<std::set<NodeId>, 2> idle_;  // may have room for a map; for a reduce
    std::size_t reduced_ = 0;
};

inline RunPtr BenchSort::run(const std::string& members) const {
    const double bytesOfWeight = maps * mapBytes / std::accumulate(weights.begin(), weights.end(), 0.0);
    GraphBuilder tasks;
    for (std::uint32_t t = 0; t < maps + weights.size(); ++t) {
        TaskAttributes attributes;
        attributes.kind = t < maps ? "map" : "reduce";
        const TaskId task = tasks.addTask(attributes);
        if (t < maps) tasks.addInput(task, tasks.addData("in" + std::to_string(t), mapBytes));
        if (t >= maps) tasks.addData("out" + std::to_string(t), weights[t - maps] * bytesOfWeight, task);
    }
    const auto partition = [bytesOfWeight, job = *this](TaskId task) {
        return std::optional(task.value < job.maps ? 0 : job.weights[task.value - job.maps] * bytesOfWeight);
    };
    const ScenarioPtr scenario =
        benchScenario(members, std::move(tasks), {partition, [](TaskId) { return std::vector{KindId(0)}; }});
    return benchRun(
        scenario, [this](SystemRuntime& runtime) { return std::make_unique<BenchSortDriver>(runtime, *this); }, batched);
}

}  // namespace loom::test
