#include "app/cli/runs/run_answer.h"

#include "core/base/units.h"
#include "core/io/report/number_formats.h"
#include "core/systems/system.h"
#include "sim/session/recorded_runs.h"
#include "sim/session/session.h"

namespace loom::cli {

Message answerOfRun(const RunMeasures& measures) {
    const Run& run = measures.run();
    const Scenario& scenario = *run.scenario;
    const Metrics& metrics = measures.metrics();
    if (!run.complete()) return Message("The run does not finish%select{: %2|}1.", {run.failure.empty(), run.failure});
    if (scenario.system != nullptr)
        if (Message summary = scenario.system->summary(run.systemFigures, metrics.makespan); !summary.empty()) return summary;
    if (metrics.tasks == 0) return Message("The run ends after %1.", {seconds(run.trace->end().seconds())});
    const std::uint32_t cores = scenario.platform->totalCores();
    Message text("The run takes %1 on %2 %plural{core|cores}2", {seconds(metrics.makespan), cores});
    if (const TaskContention::Record record = recordBeside(scenario); record.time > 0) {
        const std::string time = formatDuration(record.time, 4, metrics.makespan);
        text += record.cores == 0 || record.cores == cores
                    ? Message(" (recorded: %1)", {time})
                    : Message(" (recorded: %1 on %2 %plural{core|cores}2)", {time, record.cores});
    }
    if (const Result<MeasureValue> wait = scenario.work.arrives ? measures.value("meanWait") : Error{})
        text += Message(", and its tasks wait %1 on average", {seconds(wait->value)});
    else if (const ScenarioPtr independent = withoutAssumedDependencies(scenario)) {
        RunControl control;
        if (const Result<double> time = makespanOf(independent, control))
            text += Message(", or %1 if its tasks are independent", {formatDuration(*time, 4, metrics.makespan)});
    }
    if (const std::size_t rejected = rejectedJobs(measures); rejected > 0)
        text += Message("; the scheduler rejects %1 of %2 jobs", {rejected, metrics.tasks});
    if (const Result<MeasureValue> missed = measures.value("missedDeadlines"))
        text += Message("; %1 of the deadlines are missed", {percentOf(missed->value)});
    return text += Message(".");
}

}  // namespace loom::cli
