// The importers of logs of jobs.
#pragma once

#include <span>

#include "core/import/importer.h"

namespace loom {

extern const WorkloadImporter kAlibabaImporter;
extern const WorkloadImporter kBatsimImporter;
extern const WorkloadImporter kCondorImporter;
extern const WorkloadImporter kGoogleEventsImporter;
extern const WorkloadImporter kGridEngineImporter;
extern const WorkloadImporter kJobTableImporter;
extern const WorkloadImporter kKubernetesPodsImporter;
extern const WorkloadImporter kLsfImporter;
extern const WorkloadImporter kPbsImporter;
extern const WorkloadImporter kPodListImporter;
extern const WorkloadImporter kSacctImporter;
extern const WorkloadImporter kSwfImporter;
// Formats that are told apart but not read: each gives one clear sentence instead of a parse error.
std::span<const WorkloadImporter> recognisedOnly();

}  // namespace loom
