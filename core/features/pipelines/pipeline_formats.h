// The importers of recorded builds, test suites and pipelines.
#pragma once

#include <optional>
#include <string>

#include "core/import/log_importer.h"

namespace loom {

extern const WorkloadImporter kAirflowImporter;
extern const WorkloadImporter kCiJobsImporter;
extern const WorkloadImporter kDbtImporter;
extern const WorkloadImporter kJunitImporter;
extern const WorkloadImporter kNextflowImporter;
extern const WorkloadImporter kNinjaImporter;
extern const WorkloadImporter kParallelImporter;
extern const WorkloadImporter kTestDurationsImporter;

// The reports of tests in a folder and below it, or nothing if it has none.
std::optional<RolledLogParts> testReportsIn(const std::string& folder);

}  // namespace loom
