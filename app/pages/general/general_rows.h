// The features of the window. Each but the general ones is defined in the folder of its name.
#pragma once

#include "app/frame/feature.h"

namespace loom {

Feature generalPages();
Feature generalRunViews();
Feature generalRunPanels();

Feature alertsFeature();
Feature crowdFeature();
Feature durabilityFeature();
Feature jobsFeature();
Feature labelsFeature();
Feature overviewFeature();
Feature privacyFeature();
Feature programsFeature();
Feature ranksFeature();
Feature servingFeature();
Feature streamsFeature();
Feature edgeFeature();
Feature regionsFeature();
Feature systemsFeature();
Feature trainingFeature();

}  // namespace loom
