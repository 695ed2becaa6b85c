#include "app/cli/cli_feature.h"
#include "app/features/systems/cli/system_report.h"
#include "core/features/services/service_plan.h"
#include "core/io/report/number_formats.h"
#include "sim/real/same_job.h"

namespace loom {

CliFeature servicesCliFeature() {
    CliFeature feature;
    feature.reportRealRun = [](const SameJob& job) -> std::optional<cli::RealRunReport> {
        if (servicePlanIn(*job.real.run->scenario) == nullptr) return {};
        ReportSection section;
        section.paragraph(
            job.calibration.secondsEach > 0
                ? Message("On this computer, with a thread for each worker. A step that computes classifies an image, "
                          "which took %1 beforehand.",
                          {seconds(job.calibration.secondsEach)})
                : Message("On this computer, with a thread for each worker, which sleeps or spins for each step."));
        return cli::reportOfRequestAnswers(
            job, {"meanLatency", "p50Latency", "p99Latency", "meanQueueTime", "requests", "errorRate", "throughput", "capacity"},
            std::move(section));
    };
    return feature;
}

}  // namespace loom
