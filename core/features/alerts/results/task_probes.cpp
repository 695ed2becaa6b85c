// Queues, attempts and latencies, as a scheduler would export them: by workload, and by queue where tasks name one.
#include <algorithm>
#include <deque>
#include <map>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/alerts/results/probes.h"
#include "core/systems/system.h"

namespace loom {

namespace {

class TaskProbes final : public ProbeSet {
public:
    TaskProbes(const Scenario& scenario, const AlertPlan& plan)
        : scenario_(scenario),
          plan_(plan),
          tasks_(scenario.graph->taskCount()),
          goals_(plan.goals.size()),
          breakers_(std::max<std::size_t>(1, scenario.members.size())) {
        std::map<std::pair<std::size_t, std::uint32_t>, std::uint32_t> numbers;
        std::size_t workload = 0;
        for (std::size_t t = 0; t < tasks_.size(); ++t) {
            while (workload + 1 < scenario.members.size() && scenario.members[workload + 1].firstTask <= t) ++workload;
            const std::uint32_t queue = scenario.graph->queue(TaskId(t));
            const auto [place, added] = numbers.try_emplace({workload, queue}, static_cast<std::uint32_t>(queues_.size()));
            if (added) addQueue(workload, queue);
            tasks_[t].queue = place->second;
        }
    }

    bool read(const Record& record) override {
        if (record.kind == RecordKind::breakerChanged && record.subject < breakers_.size()) {
            breakers_[record.subject] = record.a != 0;
            return true;
        }
        if (record.kind == RecordKind::gaugeSet) return readGauge(record);
        if (rowOf(record.kind).subject != Noun::task) return false;
        Task& task = tasks_[record.subject];
        Queue& queue = queues_[task.queue];
        switch (record.kind) {
            case RecordKind::taskReady:
                ready(record, task, queue);
                break;
            case RecordKind::computeBegin:
                begin(record, task, queue);
                break;
            case RecordKind::resultChecked:
                task.voted = true;
                break;
            case RecordKind::computeEnd:
            case RecordKind::computeFailed:
            case RecordKind::computeStopped:
                end(record, task, queue);
                break;
            case RecordKind::taskRetry:
                retry(static_cast<Reason>(record.a), task, queue);
                break;
            case RecordKind::taskDropped:
                leave(task, queue);
                ++queue.dropped;
                if (!task.committed) countLatency(queue, Time::never());
                break;
            default:
                return false;
        }
        return true;
    }

    Probe probe(std::string_view name) override {
        constexpr std::pair<std::string_view, double Queue::*> kFigures[] = {{"queue_length", &Queue::waiting},
                                                                             {"tasks_running", &Queue::running},
                                                                             {"tasks_submitted_total", &Queue::submitted},
                                                                             {"tasks_completed_total", &Queue::completed},
                                                                             {"tasks_dropped_total", &Queue::dropped},
                                                                             {"tasks_shed_total", &Queue::shed},
                                                                             {"task_attempts_total", &Queue::tries},
                                                                             {"task_errors_total", &Queue::errors},
                                                                             {"task_timeouts_total", &Queue::timeouts},
                                                                             {"task_retries_total", &Queue::retries}};
        for (const auto& figure : kFigures)
            if (name == figure.first)
                return ofQueues([member = figure.second](const Queue& queue, Time) { return queue.*member; });
        if (name == "queue_oldest_seconds")
            return ofQueues(
                [](const Queue& queue, Time now) { return queue.line.empty() ? 0 : (now - queue.line.front().first).seconds(); });
        if (name == "breaker_open")
            return {[this] { return breakers_.size(); }, [this](std::size_t i) { return labelsOfWorkload(scenario_, i); },
                    [this](std::size_t i, Time) { return breakers_[i] ? 1.0 : 0.0; }};
        if (name.starts_with("goal_")) return ofGoals(name == "goal_events_total" ? &Events::all : &Events::bad);
        return ofHistogram(name.starts_with("task_latency") ? &Queue::latency
                           : name.starts_with("task_wait")  ? &Queue::wait
                                                            : &Queue::duration,
                           name);
    }

private:
    struct Task {
        Time firstReady = Time::never(), waitsSince = Time::never(), began;
        std::uint32_t queue = 0;
        std::uint16_t attempts = 0;  // number of running attempts
        bool committed : 1 = false;
        bool retried : 1 = false;  // retried and not yet ready again
        bool failed : 1 = false;   // its last attempt was counted as an error
        bool voted : 1 = false;    // the attempt that ends next has a result
    };
    struct Histogram {
        std::vector<double> counts;  // cumulative count for each bucket bound, then the total
        double sum = 0;
    };
    struct Queue {
        promql::Labels labels;
        std::vector<std::size_t> goals;
        double waiting = 0, running = 0, submitted = 0, completed = 0, dropped = 0, shed = 0, tries = 0, errors = 0, timeouts = 0,
               retries = 0;
        Histogram latency, wait, duration;
        std::deque<std::pair<Time, TaskId>> line;  // its first one still waits
    };
    struct Events {
        double all = 0, bad = 0;
    };

    // The requests that wait at a service count for its queue's length.
    bool readGauge(const Record& record) {
        if (scenario_.system == nullptr) return false;
        const std::vector<GaugeText>& gauges = scenario_.system->system->words.gauges;
        if (record.extra >= gauges.size() || gauges[record.extra].signal != ScalingSignal::waiting) return false;
        queues_.front().waiting += amountOf(record) - std::exchange(waitingRequests_[record.subject], amountOf(record));
        return true;
    }

    void addQueue(std::size_t workload, std::uint32_t number) {
        Queue& queue = queues_.emplace_back();
        queue.labels = labelsOfWorkload(scenario_, workload);
        if (number > 0) promql::setLabel(queue.labels, "queue", scenario_.graph->queueName(number));
        for (Histogram* histogram : {&queue.latency, &queue.wait, &queue.duration})
            histogram->counts.resize(plan_.buckets.size() + 1);
        for (std::size_t g = 0; g < plan_.goals.size(); ++g)
            if (const std::string& only = plan_.goals[g].spec.workload;
                only.empty() || only == promql::labelValue(queue.labels, "workload"))
                queue.goals.push_back(g);
    }

    void observe(Histogram& histogram, Time time) const {
        const auto first = ranges::lower_bound(plan_.buckets, time.seconds()) - plan_.buckets.begin();
        std::for_each(histogram.counts.begin() + first, histogram.counts.end(), [](double& count) { ++count; });
        histogram.sum += time.seconds();
    }

    void countTry(Queue& queue, bool bad) {
        ++queue.tries;
        queue.errors += bad ? 1 : 0;
        for (const std::size_t g : queue.goals)
            if (plan_.goals[g].spec.latency == 0) goals_[g] = {goals_[g].all + 1, goals_[g].bad + (bad ? 1 : 0)};
    }

    void countLatency(const Queue& queue, Time latency) {
        for (const std::size_t g : queue.goals)
            if (const double most = plan_.goals[g].spec.latency; most > 0)
                goals_[g] = {goals_[g].all + 1, goals_[g].bad + (latency > Time::fromSeconds(most) ? 1 : 0)};
    }

    static void arrive(Time now, Task& task, Queue& queue) {
        queue.submitted += task.firstReady.isNever() ? 1 : 0;
        queue.retries += task.retried ? 1 : 0;
        task.firstReady = std::min(task.firstReady, now);
        task.retried = task.failed = false;
    }

    static void ready(const Record& record, Task& task, Queue& queue) {
        arrive(record.time, task, queue);
        if (!task.waitsSince.isNever()) return;
        task.waitsSince = record.time;
        ++queue.waiting;
        queue.line.emplace_back(record.time, record.task());
    }

    void leave(Task& task, Queue& queue) {
        if (std::exchange(task.waitsSince, Time::never()).isNever()) return;
        --queue.waiting;
        while (!queue.line.empty() && tasks_[queue.line.front().second.index()].waitsSince != queue.line.front().first)
            queue.line.pop_front();
    }

    void begin(const Record& record, Task& task, Queue& queue) {
        if (task.attempts++ > 0) return;
        arrive(record.time, task, queue);
        observe(queue.wait, record.time - std::min(task.waitsSince, record.time));
        leave(task, queue);
        ++queue.running;
        task.began = record.time;
    }

    void end(const Record& record, Task& task, Queue& queue) {
        if (task.attempts == 0) return;
        if (--task.attempts == 0) --queue.running;
        const bool voted = task.voted;
        task.voted = false;
        if (record.kind == RecordKind::computeStopped) return;
        task.failed = record.kind == RecordKind::computeFailed && !voted;
        countTry(queue, task.failed);
        if (record.kind != RecordKind::computeEnd) return;
        observe(queue.duration, record.time - task.began);
        if (task.committed) return;
        task.committed = true;
        ++queue.completed;
        observe(queue.latency, record.time - task.firstReady);
        countLatency(queue, record.time - task.firstReady);
    }

    void retry(Reason reason, Task& task, Queue& queue) {
        const bool shed = reason == Reason::queueFull || reason == Reason::waitedTooLong || reason == Reason::breakerOpen;
        queue.shed += shed ? 1 : 0;
        queue.timeouts += reason == Reason::timedOut ? 1 : 0;
        if (shed || (reason == Reason::timedOut && !task.failed && task.attempts == 0)) countTry(queue, true);
        leave(task, queue);
        task.retried = true;
    }

    template <class Value>
    Probe ofQueues(Value value) {
        return {[this] { return queues_.size(); }, [this](std::size_t i) { return queues_[i].labels; },
                [this, value](std::size_t i, Time now) -> Reading { return value(queues_[i], now); }};
    }

    Probe ofGoals(double Events::*events) {
        return {
            [this] { return goals_.size(); },
            [this](std::size_t i) {
                return promql::Labels{{"goal", plan_.goals[i].spec.name}};
            },
            [this, events](std::size_t i, Time) { return plan_.goals[i].ofTasks ? Reading(goals_[i].*events) : std::nullopt; }};
    }

    Probe ofHistogram(Histogram Queue::*histogram, std::string_view name) {
        if (name.ends_with("_sum")) return ofQueues([histogram](const Queue& queue, Time) { return (queue.*histogram).sum; });
        if (name.ends_with("_count"))
            return ofQueues([histogram](const Queue& queue, Time) { return (queue.*histogram).counts.back(); });
        const std::size_t width = plan_.buckets.size() + 1;
        const auto labels = [this, width](std::size_t i) {
            promql::Labels all = queues_[i / width].labels;
            promql::setLabel(all, "le", i % width + 1 == width ? "+Inf" : promql::sampleText(plan_.buckets[i % width]));
            return all;
        };
        return {[this, width] { return queues_.size() * width; }, labels,
                [this, width, histogram](std::size_t i, Time) { return (queues_[i / width].*histogram).counts[i % width]; }};
    }

    const Scenario& scenario_;
    const AlertPlan& plan_;
    std::vector<Task> tasks_;
    std::vector<Queue> queues_;
    std::vector<Events> goals_;
    std::map<std::uint32_t, double> waitingRequests_;  // by the node of their gauge
    std::vector<bool> breakers_;                       // by workload: whether its circuit breaker is open
};

}  // namespace

std::unique_ptr<ProbeSet> makeTaskProbes(const Scenario& scenario, const AlertPlan& plan) {
    return std::make_unique<TaskProbes>(scenario, plan);
}

}  // namespace loom
