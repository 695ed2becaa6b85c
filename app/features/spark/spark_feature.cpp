// A job of Spark opens with its cluster, where the executors and their tasks are seen.
#include "app/pages/general/general_rows.h"
#include "core/scenario/scenario.h"

namespace loom {

Feature sparkFeature() {
    Feature feature;
    feature.scenes = {
        clusterScene([](const Scenario& scenario) { return scenario.file.system && scenario.file.system->name == "spark"; })};
    return feature;
}

}  // namespace loom
