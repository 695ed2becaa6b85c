// The key "detection", and the processes of the failure detector.
#pragma once

#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

// The programs that can be a scenario's detector.
const std::vector<RegistryEntry>& detectorEntries();

void describeDetection(Fields& f, ScenarioFile& file);
Status settleDetectorText(ScenarioFile& file);
// Appends the detector, if the file has one: a process on every node that computes, stores, or hosts a scheduler or its standby.
Status addDetector(const ScenarioFile& file, const Platform& platform, Population& population);

}  // namespace loom
