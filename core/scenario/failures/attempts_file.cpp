#include "core/scenario/failures/attempts_file.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/io/fields/fields.h"
#include "core/scenario/check_terms.h"

namespace loom {

namespace {

constexpr std::uint32_t kMaxAttempts = 1'000'000;
constexpr std::uint32_t kMaxTaskReplicas = 100;
constexpr std::uint32_t kMaxCountedAttempts = 1'000'000'000;
constexpr double kMaxAttemptTime = 1e9;  // s
constexpr double kMinAttemptTime = 1e-9;
constexpr double kMaxAttemptShare = 1000;
constexpr NumberRange kAttemptShareRange{Dimension::number, 0, kMaxAttemptShare, false, true};
constexpr NumberRange kAttemptCountRange{Dimension::number, 0, 1e6, true};

// Returns whether a slider has set it.
bool declareAttemptTime(FieldDef field, double& seconds, double least = 0) {
    const bool isSet = field.seconds(seconds, least, kMaxAttemptTime);
    if (seconds > 0 && seconds < kMinAttemptTime) field.fail(Message("must be 0 or at least 1 ns"));
    return isSet;
}

void describeRetryBudget(Fields& f, RetryBudget& budget) {
    f.about("limits the retries to minRetries + share x first attempts");
    f.key("share", "retries allowed for each first attempt; default 0.1")
        .alwaysWritten()
        .writtenAsFloat()
        .slider(Text("share of first attempts"), kAttemptShareRange)
        .quantity(budget.share, Dimension::number, 0, kMaxAttemptShare);
    declareAttemptTime(f.key("window", "time window in which attempts and retries are counted; default: the whole run")
                           .slider(Text("time window"), kPositiveTime),
                       budget.window);
    f.key("least", "retries that are always allowed")
        .alias("minRetries")
        .slider(Text("minimum retries"), kAttemptCountRange)
        .whole(budget.least, 0, kMaxCountedAttempts);
}

void describeCircuitBreaker(Fields& f, CircuitBreaker& breaker) {
    const CircuitBreaker absent;
    f.about("a circuit breaker");
    f.key("failures", "number of failed attempts that opens the breaker; default 5")
        .alwaysWritten()
        .slider(Text("failures that open it"))
        .whole(breaker.failures, 1, kMaxCountedAttempts);
    declareAttemptTime(
        f.key("window", "time window in which failures are counted").byDefault(absent.window).slider(Text("time window")),
        breaker.window, kMinAttemptTime);
    declareAttemptTime(
        f.key("pause", "time until the open breaker lets one attempt through").byDefault(absent.pause).slider(Text("time open")),
        breaker.pause, kMinAttemptTime);
    f.key("whileOpen", "whether attempts fail at once or wait while the breaker is open")
        .choice(breaker.holds, {"reject", "wait"});
}

// Returns the policy whose values are the defaults of the other keys.
RetryPolicy declareRetryPreset(FieldDef field, std::string& preset) {
    std::vector<std::string> words{"none"};
    std::size_t chosen = 0;
    for (const RetryPolicy& each : retryPresets()) {
        if (each.preset == preset) chosen = words.size();
        words.push_back(each.preset);
    }
    field.writtenAs(preset).choice(chosen, words);
    if (chosen == 0) return {};
    if (field.given() != nullptr) preset = words[chosen];
    return retryPresets()[chosen - 1];
}

void describeRetryPolicy(Fields& f, RetryPolicy& retry) {
    f.about("what happens after a failed attempt");
    const RetryPolicy absent = declareRetryPreset(
        f.key("preset", "a known policy that sets the defaults of the other keys").since(kWithFailures), retry.preset);
    f.key("attempts", "failed attempts after which a task fails permanently")
        .byDefault(absent.maxAttempts)
        .slider(Text("attempts"))
        .whole(retry.maxAttempts, 1, kMaxAttempts);
    f.key("backoff", "wait before the first retry; default 0")
        .byDefault(absent.backoff)
        .slider(Text("initial backoff"))
        .seconds(retry.backoff);
    f.key("multiplier", "factor by which the backoff grows with each retry")
        .byDefault(absent.multiplier)
        .writtenAsFloat()
        .slider(Text("backoff multiplier"))
        .quantity(retry.multiplier, Dimension::number, 1, 1e6);
    declareAttemptTime(f.key("cap", "maximum backoff; default: none")
                           .since(kWithFailures)
                           .byDefault(absent.cap)
                           .slider(Text("maximum backoff"), kPositiveTime),
                       retry.cap);
    f.key("jitter", "how the backoff is randomised")
        .since(kWithFailures)
        .byDefault(absent.jitter)
        .choice(retry.jitter, jitterWords());
    f.key("spread", "size of proportional jitter, as a share of the backoff")
        .since(kWithFailures)
        .byDefault(absent.spread)
        .writtenAsFloat()
        .slider(Text("jitter"))
        .slidersIf(retry.jitter == Jitter::proportional)
        .fraction(retry.spread);
    declareAttemptTime(f.key("timeout", "time limit of each attempt, counted from when its task is ready; default: none")
                           .since(kWithFailures)
                           .byDefault(absent.timeout)
                           .slider(Text("timeout"), kPositiveTime),
                       retry.timeout);
    f.key("abandoned", "with 'run', an attempt that timed out keeps its cores or its place in the queue")
        .since(kWithFailures)
        .byDefault(absent.abandonedRuns)
        .choice(retry.abandonedRuns, {"stop", "run"});
    f.key("then", "whether a task that fails permanently ends the run or is dropped")
        .since(kWithFailures)
        .byDefault(absent.dropsFailed)
        .choice(retry.dropsFailed, {"fail", "drop"});
    f.key("budget", "retry budget; a number alone is its 'share'")
        .since(kWithFailures)
        .shortFor("share")
        .title(Text("retry budget"))
        .object("retryBudget", retry.budget, describeRetryBudget);
    f.key("breaker", "circuit breaker; a number alone is its 'failures'")
        .since(kWithFailures)
        .shortFor("failures")
        .title(Text("circuit breaker"))
        .object("breaker", retry.breaker, describeCircuitBreaker);
}

void describeTaskReplication(Fields& f, TaskReplication& copies) {
    f.about("replicated execution of every task on different nodes");
    if (f.key("count", "number of replicas; default: the quorum")
            .alwaysWritten()
            .slider(Text("Replicas of a task"))
            .whole(copies.count, 1, kMaxTaskReplicas))
        copies.agree = std::min(copies.agree, copies.count);
    f.key("agree", "number of results that must agree; with 1 the first result wins")
        .alias("quorum")
        .byDefault(1)
        .slider(Text("Replicas that must agree"), {Dimension::number, 1, static_cast<double>(copies.count), true})
        .slidersIf(copies.count > 1)
        .whole(copies.agree, 1, kMaxTaskReplicas);
    f.key("wrongAgree", "whether corrupt results agree with each other").boolean(copies.wrongAgree);
    if (f.reads() && !f.has("count")) copies.count = copies.agree;
    if (copies.agree > copies.count) f.fail("agree", Message("is %1, more than the count of %2", {copies.agree, copies.count}));
}

void describeChecksums(Fields& f, Checksums& sums) {
    f.about("results and transfers are checked");
    declareAttemptTime(f.key("cost", "fixed time added to each attempt").slider(Text("time per attempt")), sums.cost);
    f.key("share", "additional time, as a share of the attempt's computing time")
        .writtenAsFloat()
        .slider(Text("share of the computing"), kAttemptShareRange)
        .quantity(sums.share, Dimension::number, 0, kMaxAttemptShare);
    f.key("rate", "rate at which outputs are checksummed, which adds more time")
        .slider(Text("bandwidth"), kRateRange)
        .quantity(sums.rate, Dimension::bandwidth);
    f.key("catches", "probability that a corrupt result is detected")
        .byDefault(1)
        .writtenAsFloat()
        .slider(Text("share detected"))
        .fraction(sums.catches);
}

void describeShedding(Fields& f, Shedding& shedding) {
    f.about("limits of the queue of ready tasks");
    f.key("queue", "maximum number of waiting tasks")
        .slider(Text("Longest queue before tasks are shed"), kAttemptCountRange)
        .whole(shedding.queue, 0, kMaxCountedAttempts);
    f.key("drop", "which task is shed when the queue is full").choice(shedding.drop, shedOrderWords());
    declareAttemptTime(
        f.key("wait", "maximum time in the queue").slider(Text("Longest wait before a task is shed"), kPositiveTime),
        shedding.wait);
    f.key("retry", "whether a shed task is retried as after a failure, or dropped").boolean(shedding.retried);
}

void describeGivingUp(Fields& f, GivingUp& giveUp) {
    f.about("tasks that miss their deadline are dropped");
    f.key("when", "drop a task at its deadline (late), or as soon as it cannot meet it (hopeless)")
        .byDefault(GiveUpWhen::late)
        .alwaysWritten()
        .choice(giveUp.when, {"never", "late", "hopeless"});
    declareAttemptTime(f.key("deadline", "deadline of tasks that state none, counted from their release")
                           .slider(Text("Deadline at which a task is given up"), kPositiveTime),
                       giveUp.deadline);
}

// A slider also adjusts the related members, so that the file stays valid.
void describeSpeculation(Fields& f, SpeculationPolicy& second) {
    f.about("speculative execution: a slow task gets a second attempt, and the first to finish wins");
    f.schemaPatch(R"({"anyOf": [{"required": ["after"]}, {"required": ["percentile"]}, {"required": ["delay"]}]})");
    const auto isTimed = [&] { return second.percentile > 0 || second.delay > 0; };
    const bool afterIsSet =
        f.key("after", "start a speculative attempt after this multiple of the expected duration, the percentile or the delay")
            .byDefault(isTimed() ? 1.0 : 0.0)
            .writtenAsFloat()
            .schema(R"({"type": "number", "minimum": 1, "maximum": 1000000})")
            .slider(Text("Speculate after this many expected runtimes"))
            .quantity(second.after, Dimension::number, 1, 1e6);
    const bool percentileIsSet = f.key("percentile", "use this percentile of the measured durations of tasks of the same kind")
                                     .since(kWithFailures)
                                     .insteadOf("delay")
                                     .slider(Text("Speculate after this percentile of runtimes"), {Dimension::number, 1e-9, 100})
                                     .number(second.percentile, 0, 100);
    f.key("samples", "number of measured durations that the percentile needs")
        .since(kWithFailures)
        .byDefault(SpeculationPolicy().samples)
        .slider(Text("Runtimes that a percentile needs"))
        .slidersIf(second.percentile > 0)
        .whole(second.samples, 1, kMaxCountedAttempts);
    const bool delayIsSet = declareAttemptTime(
        f.key("delay", "use this fixed time").since(kWithFailures).slider(Text("Speculate after this time"), kPositiveTime),
        second.delay);
    if (afterIsSet && second.after == 0) second = {};
    if (percentileIsSet && second.percentile > 0) second.delay = 0;
    if (delayIsSet && second.delay > 0) second.percentile = 0;
    if (second.percentile > 0 && second.delay > 0) f.fail("delay", Message("cannot be combined with 'percentile'"));
    if (!isTimed()) f.require("after");
    if ((f.reads() || percentileIsSet || delayIsSet) && isTimed() && second.after == 0) second.after = 1;
}

}  // namespace

const std::vector<RetryPolicy>& retryPresets() {
    static const std::vector<RetryPolicy> presets{
        // gRPC, doc/connection-backoff.md, which sets no limit of attempts.
        {.backoff = 1, .multiplier = 1.6, .cap = 120, .jitter = Jitter::proportional, .preset = "grpc"},
        // AWS SDK for Java, STANDARD_BACKOFF_STRATEGY of PredefinedBackoffStrategies; the attempts of botocore's standard mode.
        {.maxAttempts = 3, .backoff = 0.1, .cap = 20, .jitter = Jitter::full, .preset = "aws"},
        // Ray's retries of tasks of an unavailable actor, ray-project/ray pull request 62330.
        {.backoff = 0.1, .cap = 5, .preset = "ray"},
    };
    return presets;
}

const std::vector<std::string>& jitterWords() {
    static const std::vector<std::string> words{"none", "full", "equal", "decorrelated", "proportional"};
    return words;
}

const std::vector<std::string>& shedOrderWords() {
    static const std::vector<std::string> words{"newest", "oldest", "priority"};
    return words;
}

void describeAttempts(Fields& f, ScenarioFile& file) {
    // A preset that is set by path is meant in place of the whole policy.
    f.key("retry", "retry policy for failed attempts")
        .shortFor("preset")
        .replacedWhole()
        .writtenIf(file.retry != RetryPolicy())
        .title(Text("Retries"))
        .object("retry", file.retry, describeRetryPolicy);
    f.key("copies", "runs each task on several nodes")
        .alias("taskReplicas")
        .since(kWithFailures)
        .shortFor("count")
        .writtenIf(file.copies != TaskReplication())
        .object("copies", file.copies, describeTaskReplication);
    f.key("checksums", "checks results and transfers for corruption; true: with the defaults")
        .since(kWithFailures)
        .orFlag()
        .title(Text("Checksums"))
        .object("checksums", file.checksums, describeChecksums);
    f.key("shedding", "load shedding")
        .since(kWithFailures)
        .shortFor("queue")
        .writtenIf(file.shedding != Shedding())
        .object("shedding", file.shedding, describeShedding);
    f.key("giveUp", "drops tasks that miss their deadline")
        .since(kWithFailures)
        .shortFor("when")
        .presentIf(file.giveUp != GivingUp())
        .object("giveUp", file.giveUp, describeGivingUp);
}

void declareSpeculation(Fields& f, SpeculationPolicy& second, bool hasSliders) {
    f.key("secondAttempts", "starts a second attempt of a slow task")
        .alias("speculativeExecution")
        .since(kWithShapes)
        .writtenIf(second.after != 0)
        .slidersIf(hasSliders)
        .object("secondAttempts", second, describeSpeculation);
}

Status checkAttempts(const Scenario& scenario) {
    const ScenarioFile& file = scenario.file;
    const Checksums checksums = file.checksums.value_or(Checksums());
    for (const auto& [used, place] : {std::pair(file.copies.count > 1, "copies"),
                                      {file.retry.abandonedRuns && file.retry.timeout > 0, "retry.abandoned"},
                                      {checksums.cost + checksums.share + checksums.rate > 0, "checksums that take time"}})
        if (Status own = used ? checkOwnCores(*scenario.platform, place) : Status(Done{}); !own) return own;
    const auto grouped = [](const TaskTerms& terms) { return !terms.together.empty(); };
    if (file.copies.agree > 1 && ranges::any_of(scenario.graph->distinctTerms(), grouped))
        return failureAt("copies.agree", "cannot be used with tasks that start together: they are not replicated");
    if (file.giveUp.when != GiveUpWhen::never && file.giveUp.deadline == 0 && !scenario.graph->hasDeadlines())
        return failureAt("giveUp", "no task states a deadline; give one for all as giveUp.deadline");
    return Done{};
}

}  // namespace loom
