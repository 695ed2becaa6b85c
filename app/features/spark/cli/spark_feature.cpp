#include "app/cli/cli_feature.h"
#include "core/features/spark/import/rolled_log.h"
#include "core/scenario/scenario.h"

namespace loom {

namespace cli {

namespace {

Message hintForSparkLog(const Scenario& scenario) {
    if (scenario.system != nullptr || scenario.report.importer != kSparkImporter.name) return {};
    return Text("This ran the log's tasks under a scheduler. --system spark runs them as Spark does, on the log's executors.");
}

}  // namespace

}  // namespace cli

CliFeature sparkCliFeature() {
    CliFeature feature;
    feature.closingHint = cli::hintForSparkLog;
    return feature;
}

}  // namespace loom
