#include "tests/sim/features/streams/event_simulation.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <functional>
#include <map>
#include <numeric>
#include <random>
#include <utility>

namespace loom::test {

namespace {

// A subtask serves one event, and takes the next only when all its output has found room (blocking after service).
class EventByEventSimulation {
public:
    explicit EventByEventSimulation(const EventJob& job) : job_(job), stages_(job.operators.size()) {
        for (std::size_t o = 0; o < stages_.size(); ++o) {
            const EventOperator& op = job.operators[o];
            stages_[o].subtasks.resize(op.parallelism, Subtask{o});
            for (const std::size_t input : op.inputs) stages_[input].readers.push_back(o);
            double sum = 0;
            for (std::size_t key = 1; key <= op.keys; ++key) stages_[o].keySums.push_back(sum += std::pow(key, -op.skew));
            if (op.rate > 0) agenda_.emplace(0.5 / op.rate, [this, o] { arrive(o); });
        }
        if (job.crash > 0) planFailure();
    }

    EventResult run() {
        while (!agenda_.empty()) {
            const auto next = agenda_.extract(agenda_.begin());
            result_.meanLag += lag_ * (next.key() - now_);
            now_ = next.key();
            next.mapped()();
            result_.maxLag = std::max(result_.maxLag, lag_);
            if (resumed_ > 0 && lag_ == 0) result_.catchUpTime = now_ - std::exchange(resumed_, 0);
        }
        std::ranges::sort(latencies_);
        result_.throughput = static_cast<double>(births_.size()) / now_;
        result_.meanLag /= now_;
        result_.meanLatency = std::accumulate(latencies_.begin(), latencies_.end(), 0.0) / static_cast<double>(latencies_.size());
        result_.p50Latency = latencies_[latencies_.size() / 2];
        result_.p99Latency = latencies_[latencies_.size() * 99 / 100];
        return result_;
    }

private:
    struct Subtask {
        std::size_t op = 0, event = 0;
        bool isBusy = false, isDead = false;
        double owed = 0;  // output that has not yet made a whole event
        std::deque<std::size_t> buffer = {};
        std::deque<Subtask*> targets = {}, blockedSenders = {};
    };
    struct Stage {
        std::vector<Subtask> subtasks;
        std::vector<std::size_t> readers, log;
        std::vector<double> keySums;
        std::vector<bool> delivered;
        std::size_t offset = 0, checkpoint = 0, turn = 0;
    };

    double uniform() { return (static_cast<double>(random_()) + 0.5) / 4294967296.0; }
    double vary(double mean) { return job_.isExponential ? -mean * std::log(uniform()) : mean; }

    // The crash must come after the last checkpoint's barrier has passed.
    void planFailure() {
        agenda_.emplace(job_.crash - std::fmod(job_.crash, job_.checkpointInterval), [this] {
            for (Stage& stage : stages_) stage.checkpoint = stage.offset;
        });
        agenda_.emplace(job_.crash, [this] { stages_[1].subtasks[0].isDead = true; });
        agenda_.emplace(job_.crash + job_.timeout, [this] {
            for (Stage& stage : stages_) {
                lag_ += static_cast<double>(stage.offset - stage.checkpoint);
                stage.offset = stage.checkpoint;
                for (Subtask& each : stage.subtasks) each = {.op = each.op, .isDead = true};
            }
        });
        agenda_.emplace(job_.crash + job_.timeout + job_.restart, [this] {
            resumed_ = now_;
            for (Stage& stage : stages_)
                for (Subtask& each : stage.subtasks) {
                    each.isDead = false;
                    take(each);
                }
        });
    }

    void arrive(std::size_t source) {
        stages_[source].log.push_back(births_.size());
        births_.push_back(now_);
        ++lag_;
        for (Subtask& each : stages_[source].subtasks) take(each);
        const bool bursts = now_ >= job_.duration / 6 && now_ < job_.duration / 3;
        const double next = now_ + vary(1 / (job_.operators[source].rate * (bursts ? job_.burst : 1)));
        if (next < job_.duration) agenda_.emplace(next, [this, source] { arrive(source); });
    }

    void take(Subtask& subtask) {
        Stage& stage = stages_[subtask.op];
        if (subtask.isBusy || subtask.isDead || (subtask.buffer.empty() && stage.offset == stage.log.size())) return;
        if (subtask.buffer.empty()) {
            subtask.event = stage.log[stage.offset++];
            --lag_;
        } else {
            subtask.event = subtask.buffer.front();
            subtask.buffer.pop_front();
        }
        subtask.isBusy = true;
        agenda_.emplace(now_ + vary(job_.operators[subtask.op].time), [this, &subtask] { emit(subtask); });
        if (subtask.blockedSenders.empty()) return;
        Subtask* sender = subtask.blockedSenders.front();
        subtask.blockedSenders.pop_front();
        send(*sender);
    }

    void emit(Subtask& subtask) {
        if (subtask.isDead) return;
        Stage& stage = stages_[subtask.op];
        if (stage.readers.empty()) {
            stage.delivered.resize(births_.size());
            if (job_.crash == 0 || !stage.delivered[subtask.event]) latencies_.push_back(now_ - births_[subtask.event]);
            stage.delivered[subtask.event] = true;
        }
        subtask.owed += job_.operators[subtask.op].selectivity;
        while (subtask.owed >= 1) {
            --subtask.owed;
            for (const std::size_t reader : stage.readers) subtask.targets.push_back(&route(stages_[reader]));
        }
        send(subtask);
    }

    Subtask& route(Stage& to) {
        if (to.keySums.empty()) return to.subtasks[to.turn++ % to.subtasks.size()];
        const auto key = std::ranges::lower_bound(to.keySums, uniform() * to.keySums.back()) - to.keySums.begin();
        return to.subtasks[static_cast<std::size_t>(key) % to.subtasks.size()];
    }

    void send(Subtask& sender) {
        while (!sender.targets.empty()) {
            Subtask& target = *sender.targets.front();
            if (target.buffer.size() >= job_.operators[target.op].buffer) return target.blockedSenders.push_back(&sender);
            sender.targets.pop_front();
            target.buffer.push_back(sender.event);
            take(target);
        }
        sender.isBusy = false;
        take(sender);
    }

    const EventJob& job_;
    std::vector<Stage> stages_;
    std::multimap<double, std::function<void()>> agenda_;
    std::vector<double> births_, latencies_;
    std::mt19937 random_{1};
    double now_ = 0, lag_ = 0, resumed_ = 0;
    EventResult result_;
};

}  // namespace

EventResult simulateEachEvent(const EventJob& job) { return EventByEventSimulation(job).run(); }

}  // namespace loom::test
