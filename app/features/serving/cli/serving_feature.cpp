#include "app/cli/cli_feature.h"
#include "app/features/serving/cli/plan_serving.h"
#include "app/features/serving/cli/real_requests_report.h"

namespace loom {

CliFeature servingCliFeature() {
    CliFeature feature;
    feature.reportRealRun = cli::realRequestsReport;
    feature.of<cli::CommandPlanner>() = cli::servingCommandPlanner();
    return feature;
}

}  // namespace loom
