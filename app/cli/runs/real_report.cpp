#include "app/cli/runs/real_report.h"

#include <cassert>

#include "app/cli/cli_feature.h"
#include "app/cli/common/output.h"
#include "app/cli/common/run_report.h"
#include "app/cli/runs/steps_report.h"

namespace loom::cli {

ReportValue realAnswerData(const RealReport& real, const Messages& notes) {
    return ReportValue::object({{"real", real.measuredMakespan},
                                {"predicted", real.predictedMakespan},
                                {"error", real.relativeError},
                                {"notes", notes}});
}

RealRunReport realSystemReport(const SameJob& job) {
    assert(job.real.run != nullptr);
    if (const std::optional<RealRunReport> own = firstAnswer(cliFeatures(), &CliFeature::reportRealRun, job)) {
        assert(!own->sections.empty());
        return *own;
    }
    return {{answerStepsSection(job.answers, Text("from each answer to the next"))}, realAnswerData(job.real, job.notes)};
}

int realSystemStatus(const SameJob& job, const Message& wrong, const std::string& path) {
    return wrong.empty() ? runStatus(*job.real.run, path) : reportError(failure(wrong).in(path), kRunFailed);
}

}  // namespace loom::cli
