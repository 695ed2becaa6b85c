#include "app/features/serving/cli/real_requests_report.h"

#include "app/cli/runs/steps_report.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"

namespace loom::cli {

std::optional<RealRunReport> realRequestsReport(const SameJob& job) {
    const Run& real = *job.real.run;
    const SystemPlan& plan = *real.scenario->system;
    if (plan.replicas.empty()) return {};
    const std::vector<ExpectedFigure> laws = plan.laws();
    ReportTable table(
        {{"", Text("metric")}, {"formula", Text("formula")}, {"simulation", Text("simulation")}, {"real", Text("real run")}});
    ReportSection section;
    for (const char* name : {"meanLatency", "p50Latency", "p99Latency", "meanQueueTime", "meanBatch", "busyShare", "requests",
                             "throughput", "capacity"}) {
        const auto cell = [&](std::optional<double> value) {
            return value ? ReportCell(*value, systemFigureText(plan, {name, *value})) : ReportCell();
        };
        const ExpectedFigure* law = findExpected(laws, name);
        table.add({systemFigureTitle(*plan.system, name), law != nullptr ? cell(law->figure.value) : ReportCell(),
                   cell(figureValue(job.simulated->systemFigures, name)), cell(figureValue(real.systemFigures, name))});
        section.data["threeAnswers"][name] = table.data(table.size() - 1);
    }
    section.paragraph(
        Message("On this computer, with %1 worker %plural{thread|threads}1. Measured beforehand: a batch takes %2, and %3 for "
                "each image.",
                {plan.replicas.size(), seconds(job.real.overheadSeconds), seconds(job.calibration.secondsEach)}));
    section.table(std::move(table));
    section.paragraph(Message("Result of the real run: %1.", {job.real.results.summary}));
    for (const ExpectedFigure& law : laws) section.line(law.note);
    section.lines(job.notes);
    section.data.merge(ReportValue::object(
        {{"kernel", real.scenario->file.real.kernel.text()},
         {"workers", plan.replicas.size()},
         {"measured", ReportValue::object({{"batch", job.real.overheadSeconds}, {"image", job.calibration.secondsEach}})},
         {"load", job.load},
         {"summary", job.real.results.summary},
         {"notes", job.notes}}));
    ReportValue data = section.data;
    data.merge(answerStepsSection(job.answers, {}).data);
    data["real"] = job.real.measuredMakespan;
    return RealRunReport{{section}, data};
}

}  // namespace loom::cli
