#include "app/features/lessons/course/play/lesson_run.h"

#include <chrono>
#include <condition_variable>
#include <limits>
#include <mutex>
#include <thread>
#include <utility>

#include "core/base/os/browser.h"
#include "core/base/ranges.h"
#include "sim/loop/clocks.h"
#include "sim/real/real_run.h"
#include "sim/session/measured_run.h"

namespace loom {

namespace {

constexpr std::size_t kMaxLessonRecords = 20'000'000;  // 480 MB

// Cancels the work of the thread that made it when that goes over its limit.
class RunWatchdog {
public:
    RunWatchdog(const Progress* outer, RunLimit limit, bool real) : limit_(real ? limit.real : limit.simulated), real_(real) {
        if (outer != nullptr) control_.progress.isPartOf(*outer);
        if (kInBrowser)
            control_.progress.whenPolled([this] { cancelBeyondLimits(seconds()); });
        else
            thread_ = std::jthread([this](const std::stop_token& stop) { watch(stop); });
    }

    RunControl& control() { return control_; }
    RunStarted follower() {
        return [this](const RunPtr& run) {
            const std::lock_guard lock(mutex_);
            trace_ = run->trace;
        };
    }
    [[nodiscard]] double seconds() const { return clock_.seconds(); }
    // Returns an error once the work has been cancelled.
    Status status() {
        const std::lock_guard lock(mutex_);
        return control_.progress.cancelled() ? Status(failure(cause_)) : Done{};
    }

private:
    void watch(const std::stop_token& stop) {
        constexpr std::chrono::duration<double> kTick{0.02};
        std::unique_lock lock(mutex_);
        for (std::uint64_t ticks = 1; !wake_.wait_for(lock, stop, kTick, [&] { return stop.stop_requested(); }); ++ticks)
            if (cancelBeyondLimits(real_ ? static_cast<double>(ticks) * kTick.count() : seconds())) return;
    }
    // Returns whether it has cancelled.
    bool cancelBeyondLimits(double used) {
        if (used <= limit_ && (trace_ == nullptr || trace_->size() <= kMaxLessonRecords)) return false;
        cause_ = used > limit_ ? Message("it takes too long for a lesson and was stopped")
                               : Message("it has too many events for a lesson and was stopped");
        control_.progress.cancel();
        return true;
    }

    RunControl control_;
    double limit_;
    bool real_;
    ThreadClock clock_;
    std::mutex mutex_;
    std::condition_variable_any wake_;
    std::shared_ptr<const Trace> trace_;
    Message cause_ = Message("it was cancelled");
    std::jthread thread_;  // declared last, so that it is joined before the other members are destroyed
};

Message whyRunFailed(const Run& run) {
    if (run.outcome == Outcome::finished || run.outcome == Outcome::timeUp) return {};
    return run.failure.empty() ? Message("it did not finish") : run.failure;
}

LessonRun firstSeed(RunSetup setup, const RunPtr& run, const RunMeasures& measures) {
    LessonRun made{"", std::move(setup), run, {}, whyRunFailed(*run)};
    for (const std::string& name : measures.names())
        if (const Result<MeasureValue> value = measures.value(name)) made.measures[name] = lessonMeasure(*value);
    return made;
}

// A metric that one seed lacks has no mean.
Result<LessonRunPtr> withFurtherSeeds(LessonRun made, RunWatchdog& watchdog) {
    ScenarioFile file = made.setup.file;
    std::uint32_t seeds = 1;
    for (; seeds < made.setup.repeat && made.failure.empty() && !made.setup.real; ++seeds) {
        ++file.seed;
        const Result<ScenarioPtr> scenario = resolveScenario(file, *made.run->scenario);
        if (!scenario) return scenario.error();
        const Result<RunPtr> run = simulate(*scenario, watchdog.control(), watchdog.follower());
        if (const Status going = watchdog.status(); !going) return going.error();
        if (!run) return run.error();
        if (const Message why = whyRunFailed(**run); !why.empty()) made.failure = Message("with seed %1, %2", {file.seed, why});
        const RunMeasures measures(**run);
        for (auto sum = made.measures.begin(); sum != made.measures.end();) {
            if (const Result<MeasureValue> value = measures.value(sum->first))
                (sum++)->second.value += value->value;
            else
                sum = made.measures.erase(sum);
        }
    }
    for (auto& sum : made.measures) sum.second.value /= seeds;
    // A run that breaks off early must not pass for a fast one.
    if (!made.failure.empty()) made.measures["makespan"] = {std::numeric_limits<double>::infinity(), "s"};
    if (!made.setup.real) made.seconds = watchdog.seconds();
    return std::make_shared<const LessonRun>(std::move(made));
}

}  // namespace

LessonMeasure lessonMeasure(const MeasureValue& measure) {
    switch (measure.unit) {
        case MeasureUnit::seconds:
        case MeasureUnit::coreSeconds:
        case MeasureUnit::nodeSeconds:
            return {measure.value, "s"};
        case MeasureUnit::bytes:
            return {measure.value, "B"};
        case MeasureUnit::share:
            return {measure.value, "%"};
        default:
            return {measure.value, "", measure.unit == MeasureUnit::count};
    }
}

Result<LessonRunPtr> makeLessonRun(RunSetup setup, const Progress* progress, RunLimit limit) {
    RunWatchdog watchdog(progress, limit, setup.real);
    const Result<ScenarioPtr> scenario = resolveScenario(setup.file);
    if (!scenario) return scenario.error();
    if (const Status going = watchdog.status(); !going) return going.error();
    if (setup.real) {
        if (kInBrowser) return failure("a web page cannot make real runs");
        const Result<RealReport> report = runReal(*scenario, watchdog.control());
        if (const Status going = watchdog.status(); !going) return going.error();
        if (!report) return report.error();
        return withFurtherSeeds(firstSeed(std::move(setup), report->run, measuredRun(*report).measures), watchdog);
    }
    const Result<RunPtr> run = simulate(*scenario, watchdog.control(), watchdog.follower());
    if (const Status going = watchdog.status(); !going) return going.error();
    if (!run) return run.error();
    return withFurtherSeeds(firstSeed(std::move(setup), *run, RunMeasures(**run)), watchdog);
}

Result<LessonRunPtr> adoptLessonRun(const RunPtr& run, std::uint32_t repeat, const Progress* progress) {
    RunWatchdog watchdog(progress, {}, false);
    return withFurtherSeeds(firstSeed({run->scenario->file, run->world == WorldKind::real, repeat}, run, RunMeasures(*run)),
                            watchdog);
}

RunPtr pastOfRun(const Run& run, Time cut, bool keepsStart) {
    // At time zero programs set up what their pictures show, whereas a static scheduler already places every task.
    const bool hasPast = cut > Time::zero() || (keepsStart && run.scenario->graph->taskCount() == 0);
    auto past = std::make_shared<Run>();
    auto scenario = std::make_shared<Scenario>(*run.scenario);
    const auto isAhead = [&](const auto& fault) { return fault.at > cut || !hasPast; };
    ranges::erase_if(scenario->file.failures.crashes, isAhead);  // their flags are drawn from the plan
    ranges::erase_if(scenario->file.failures.slowdowns, isAhead);
    ranges::erase_if(scenario->file.failures.pauses, isAhead);
    ranges::erase_if(scenario->file.failures.cuts, isAhead);
    past->scenario = scenario;
    past->messages = run.messages;  // reached only through records
    past->trace = std::make_shared<Trace>();
    const std::size_t count = hasPast ? run.trace->upperBound(cut) : 0;
    // Running bars end at the last record, so a neutral record closes the trace: it repeats the first node's speed.
    Record closing{.time = cut + Time::fromNanoseconds(1), .kind = RecordKind::nodeSpeed, .subject = 0, .a = 1'000'000};
    for (std::size_t i = 0; i < count; ++i) {
        const Record& record = (*run.trace)[i];
        if (record.kind == closing.kind && record.subject == closing.subject) closing.a = record.a;
        past->trace->append(record);
    }
    if (count > 0 && count < run.trace->size()) past->trace->append(closing);
    return past;
}

}  // namespace loom
