#include "sim/features/spark/spark_speculation.h"

#include <algorithm>
#include <utility>

#include "core/features/schedulers/policies.h"

namespace loom {

namespace {

constexpr double kSparkEfficientRate = 0.75;                             // spark.speculation.efficiency.processRateMultiplier
constexpr Time kSparkHeartbeat = Time::fromNanoseconds(10'000'000'000);  // spark.executor.heartbeatInterval

}  // namespace

SparkSpeculation::SparkSpeculation(SystemRuntime& runtime, const SparkPlan& plan, Calls calls)
    : runtime_(runtime), plan_(plan), settings_(plan.settings.speculation), calls_(std::move(calls)) {
    for (std::size_t n = 0; n < runtime.platform().nodeCount(); ++n)
        slotsOfExecutor_ = std::max(slotsOfExecutor_, plan.slotsOf(runtime.platform().node(NodeId(n))));
}

SparkSpeculation::Watch* SparkSpeculation::watchOf(const SparkStageAttempt& set) {
    const auto found = watches_.find(set.name().stage);
    return found == watches_.end() || found->second.set != &set ? nullptr : &found->second;
}

void SparkSpeculation::started(SparkStageAttempt& set, AttemptId attempt, std::uint32_t index) {
    if (!settings_.on) return;
    watches_.try_emplace(set.name().stage, Watch{&set}).first->second.running[attempt] = {index};
    lookAfter(runtime_.now());
}

void SparkSpeculation::succeeded(const SparkStageAttempt& set, AttemptId attempt, double inputBytes) {
    Watch* watch = watchOf(set);
    if (watch == nullptr) return;
    const double seconds = (runtime_.now() - runtime_.facts(attempt).begun).seconds();
    watch->bytes += inputBytes;
    watch->seconds += seconds;
    watch->shorter.push(seconds);
    watch->longer.push(watch->shorter.top());
    watch->shorter.pop();
    if (watch->longer.size() <= watch->shorter.size() + 1) return;
    watch->shorter.push(watch->longer.top());
    watch->longer.pop();
}

void SparkSpeculation::ended(const SparkStageAttempt& set, AttemptId attempt) {
    Watch* watch = watchOf(set);
    if (watch == nullptr) return;
    watch->running.erase(attempt);
    lookAfter(runtime_.now());
}

// MedianHeap takes the mean of the two in the middle; PercentileHeap, which replaced it in 3.5, the greater.
double SparkSpeculation::median(const Watch& watch) const {
    if (plan_.settings.version >= 305 || watch.longer.size() > watch.shorter.size()) return watch.longer.top();
    return (watch.shorter.top() + watch.longer.top()) / 2;
}

void SparkSpeculation::lookAfter(Time time) {
    const Time tick = nextSparkTick(time, settings_.interval);
    if (tick >= due_) return;
    runtime_.cancel(timer_);
    due_ = tick;
    timer_ = runtime_.after(tick - runtime_.now(), [this] {
        due_ = Time::never();
        for (auto& [stage, watch] : watches_) look(watch);
    });
}

// Executors report rates with their heartbeats; until then a task counts as inefficient. Twice the limit ends all patience
// (spark.speculation.efficiency.longRunTaskFactor).
bool SparkSpeculation::isSpared(const Watch& watch, AttemptId attempt, Running& running, Time limit) {
    const AttemptFacts& facts = runtime_.facts(attempt);
    const Time now = runtime_.now(), longRun = facts.begun + limit + limit;
    if (!settings_.efficiency || now > longRun || watch.bytes <= 0 || watch.seconds <= 0) return false;
    const double rate = calls_.inputRate(attempt), needed = kSparkEfficientRate * watch.bytes / watch.seconds;
    if (nextSparkTick(facts.begun, kSparkHeartbeat) > now || rate < needed) return false;
    if (!std::exchange(running.spared, true))
        runtime_.because(SparkRule::efficient, facts.task, facts.node,
                         {(now - facts.begun).seconds(), limit.seconds(), rate, needed});
    lookAfter(std::min(longRun, nextSparkTick(now, kSparkHeartbeat)));
    return true;
}

void SparkSpeculation::look(Watch& watch) {
    SparkStageAttempt& set = *watch.set;
    const auto finished = static_cast<double>(watch.shorter.size() + watch.longer.size());
    const double needed = laws::sparkMinFinished(settings_.quantile, static_cast<int>(set.size()));
    const bool byMedian = finished >= needed;
    if (!byMedian && (!settings_.threshold || set.size() > slotsOfExecutor_)) return;
    const Time limit =
        byMedian ? Time::fromSeconds(laws::sparkSpeculationAge(settings_.multiplier, median(watch), settings_.leastAge.seconds()))
                 : *settings_.threshold;
    for (auto& [attempt, running] : watch.running) {
        const AttemptFacts& facts = runtime_.facts(attempt);
        const Time age = runtime_.now() - facts.begun;
        if (age <= limit) return lookAfter(facts.begun + limit);
        if (!set.mayBeMarked(running.index) || (byMedian && isSpared(watch, attempt, running, limit))) continue;
        if (byMedian)
            runtime_.because(SparkRule::speculatable, facts.task, facts.node,
                             {age.seconds(), limit.seconds(), median(watch), finished, needed});
        else
            runtime_.because(SparkRule::overThreshold, facts.task, facts.node, {age.seconds(), limit.seconds()});
        set.markSpeculatable(running.index);
        calls_.marked(set);
    }
}

}  // namespace loom
