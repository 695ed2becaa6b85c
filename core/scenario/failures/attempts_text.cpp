// The keys of attempts.h in words.
#include "core/base/units.h"
#include "core/scenario/failures/attempts_file.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

namespace {

void addRetryModels(const RetryPolicy& retry, Messages& out) {
    Message text("a task has %1 %plural{attempt|attempts}1", {retry.maxAttempts});
    if (retry.backoff > 0 && retry.maxAttempts > 1) {
        text += Message(", with a backoff of %1", {formatStatedDuration(retry.backoff)});
        if (retry.jitter != Jitter::decorrelated) text += Message(" times %1", {formatNumber(retry.multiplier)});
        if (retry.cap > 0) text += Message(" up to %1", {formatStatedDuration(retry.cap)});
        if (retry.jitter != Jitter::none)
            text += Message(" and %1 jitter", {jitterWords()[static_cast<std::size_t>(retry.jitter)]});
    }
    out.push_back(Message("%1%select{; then the run fails|; then it is dropped}2", {text, retry.dropsFailed}));
    if (retry.timeout > 0)
        out.push_back(
            Message("an attempt times out %1 after its task is ready, and %select{is stopped|keeps running although its result "
                    "is discarded}2",
                    {formatStatedDuration(retry.timeout), retry.abandonedRuns}));
    if (retry.budget)
        out.push_back(Message(
            "retries may be %1%2 % of the first attempts%3",
            {retry.budget->least > 0 ? Message("%1 and ", {retry.budget->least}) : Message(),
             formatNumber(100 * retry.budget->share),
             retry.budget->window > 0 ? Message(" within %1", {formatStatedDuration(retry.budget->window)}) : Message()}));
    if (retry.breaker)
        out.push_back(Message(
            "a circuit breaker opens for %1 after %2 failed attempts within %3",
            {formatStatedDuration(retry.breaker->pause), retry.breaker->failures, formatStatedDuration(retry.breaker->window)}));
}

}  // namespace

bool limitsAttempts(const ScenarioFile& file) {
    return file.retry.timeout > 0 || file.retry.dropsFailed || file.shedding.queue || file.shedding.wait > 0 ||
           file.giveUp.when != GiveUpWhen::never || !namedClients(file).empty();
}

Messages attemptModels(const ScenarioFile& file) {
    Messages out;
    if (file.retry != RetryPolicy()) addRetryModels(file.retry, out);
    if (file.copies.count > 1)
        out.push_back(Message("a task runs up to %1 replicas, of which %2",
                              {file.copies.count, file.copies.agree > 1 ? Message("%1 must agree", {file.copies.agree})
                                                                        : Message("the first wins")}));
    if (file.checksums) out.push_back(Message("checksums guard results and transfers"));
    if (file.shedding.queue)
        out.push_back(Message(
            "the queue holds %1 tasks; beyond that the %2 is shed",
            {*file.shedding.queue, file.shedding.drop == ShedOrder::priority
                                       ? Message("one of lowest priority")
                                       : Message::ofRegistry(shedOrderWords()[static_cast<std::size_t>(file.shedding.drop)])}));
    if (file.shedding.wait > 0)
        out.push_back(Message("a task is shed after %1 in the queue", {formatStatedDuration(file.shedding.wait)}));
    if (file.giveUp.when != GiveUpWhen::never)
        out.push_back(file.giveUp.when == GiveUpWhen::late ? Message("a task is given up at its deadline")
                                                           : Message("a task is given up once it cannot meet its deadline"));
    return out;
}

Message secondAttemptsText(const SpeculationPolicy& second) {
    if (second.delay > 0) return Message("after %1", {formatStatedDuration(second.after * second.delay)});
    const std::string times = formatNumber(second.after);
    if (second.percentile == 0) return Message("after %1 times their expected duration", {times});
    return Message("after %plural{|%1 times }1percentile %2 of the measured durations", {times, formatNumber(second.percentile)});
}

}  // namespace loom
