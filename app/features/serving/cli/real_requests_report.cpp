#include "app/features/serving/cli/real_requests_report.h"

#include "app/features/systems/cli/system_report.h"
#include "core/features/serving/system/serving_plan.h"
#include "core/io/report/number_formats.h"

namespace loom::cli {

std::optional<RealRunReport> realRequestsReport(const SameJob& job) {
    const ServingPlan* plan = servingPlanIn(*job.real.run->scenario);
    if (plan == nullptr) return {};
    ReportSection section;
    section.paragraph(
        Message("On this computer, with %1 worker %plural{thread|threads}1. Measured beforehand: a batch takes %2, and %3 for "
                "each image.",
                {plan->replicas.size(), seconds(job.real.overheadSeconds), seconds(job.calibration.secondsEach)}));
    section.data = ReportValue::object(
        {{"kernel", job.real.run->scenario->file.real.kernel.text()},
         {"workers", plan->replicas.size()},
         {"measured", ReportValue::object({{"batch", job.real.overheadSeconds}, {"image", job.calibration.secondsEach}})},
         {"load", job.load}});
    return reportOfRequestAnswers(job,
                                  {"meanLatency", "p50Latency", "p99Latency", "meanQueueTime", "meanBatch", "busyShare",
                                   "requests", "throughput", "capacity"},
                                  std::move(section));
}

}  // namespace loom::cli
