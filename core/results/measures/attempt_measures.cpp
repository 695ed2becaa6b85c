// The metrics of retries, copies, checksums, shedding and giving up.
#include "core/results/measures/measures.h"
#include "core/results/trace/task_fates.h"

namespace loom {

namespace {

template <auto member>
std::optional<double> ofDrops(const RunMeasures& of) {
    return static_cast<double>(of.fates().*member);
}

template <auto member>
std::optional<double> ofFates(const RunMeasures& of) {
    return of.run().detail == RecordDetail::none ? std::nullopt : ofDrops<member>(of);
}

std::optional<double> readAmplification(const RunMeasures& of) { return of.fates().amplification(); }

std::optional<double> readWrongResults(const RunMeasures& of) {
    return of.fates().knowsWrong ? ofDrops<&TaskFates::wrong>(of) : std::nullopt;
}

std::optional<double> readGoodput(const RunMeasures& of) {
    return of.fates().knowsWrong ? std::optional(of.fates().goodput()) : std::nullopt;
}

std::optional<double> readSuccessRate(const RunMeasures& of) {
    if (!of.fates().knowsWrong || of.fates().tasks == 0) return std::nullopt;
    return static_cast<double>(of.fates().good) / static_cast<double>(of.fates().tasks);
}

std::optional<double> readDuplicateWork(const RunMeasures& of) {
    if (of.run().detail == RecordDetail::none || of.metrics().busySeconds == 0) return std::nullopt;
    return (of.metrics().stoppedSeconds + of.fates().abandonedSeconds) / of.metrics().busySeconds;
}

// Corruption may spread through transfers.
RecordDetail detailForAttempts(const Scenario& scenario) {
    return scenario.file.failures.corruption.empty() ? RecordDetail::tasks : RecordDetail::full;
}

constexpr MeasureDef attemptMeasure(const char* name, MeasureUnit unit, Better better, const char* description,
                                    std::optional<double> (*read)(const RunMeasures&)) {
    return {name,
            Text(),
            unit,
            better,
            description,
            read,
            MeasureListing::forTries,
            Text("the records of tasks that have run"),
            detailForAttempts};
}

constexpr MeasureDef kAttemptMeasures[] = {
    attemptMeasure("retries", MeasureUnit::count, Better::less, "attempts that followed a counted failure",
                   ofFates<&TaskFates::retries>),
    attemptMeasure("amplification", MeasureUnit::number, Better::less,
                   "attempts that reached the cluster / tasks that were tried", readAmplification),
    attemptMeasure("timeouts", MeasureUnit::count, Better::less, "attempts that timed out", ofFates<&TaskFates::timeouts>),
    attemptMeasure("goodput", MeasureUnit::perSecond, Better::more, "right results in time / length of the run", readGoodput),
    attemptMeasure("successRate", MeasureUnit::share, Better::more, "right results in time / tasks", readSuccessRate),
    attemptMeasure("dropped", MeasureUnit::count, Better::less, "tasks that left the run without a result",
                   ofDrops<&TaskFates::dropped>),
    attemptMeasure("shed", MeasureUnit::count, Better::less, "attempts that were shed from the queue", ofFates<&TaskFates::shed>),
    attemptMeasure("givenUp", MeasureUnit::count, Better::less, "tasks dropped for their deadline", ofDrops<&TaskFates::givenUp>),
    attemptMeasure("failedForGood", MeasureUnit::count, Better::less, "tasks dropped after their last attempt",
                   ofDrops<&TaskFates::failedForGood>),
    attemptMeasure("breakerOpenings", MeasureUnit::count, Better::less, "times a circuit breaker opened",
                   ofFates<&TaskFates::breakerOpenings>),
    attemptMeasure("breakerRefusals", MeasureUnit::count, Better::less, "attempts that a circuit breaker refused or held back",
                   ofFates<&TaskFates::refused>),
    attemptMeasure("wrongResults", MeasureUnit::count, Better::less, "finished tasks whose result is wrong, unnoticed",
                   readWrongResults),
    attemptMeasure("caughtResults", MeasureUnit::count, Better::neither, "corrupt results that a checksum or a vote kept out",
                   ofFates<&TaskFates::caught>),
    attemptMeasure("abandonedSeconds", MeasureUnit::coreSeconds, Better::less, "core time of attempts after their timeout",
                   ofFates<&TaskFates::abandonedSeconds>),
    attemptMeasure("duplicateWork", MeasureUnit::number, Better::less, "(stoppedSeconds + abandonedSeconds) / busySeconds",
                   readDuplicateWork),
};

}  // namespace

std::span<const MeasureDef> attemptMeasures() { return kAttemptMeasures; }

}  // namespace loom
