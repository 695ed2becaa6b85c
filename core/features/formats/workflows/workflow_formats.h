// The importers of workflows and their traces.
#pragma once

#include "core/import/importer.h"

namespace loom {

inline constexpr Text kUnknownTaskOfTable("no task is called '%1'%2");

extern const WorkloadImporter kArgoImporter;
extern const WorkloadImporter kChromeImporter;
extern const WorkloadImporter kDaskImporter;
extern const WorkloadImporter kDaxImporter;
extern const WorkloadImporter kDotImporter;
extern const WorkloadImporter kGraphmlImporter;
extern const WorkloadImporter kMermaidImporter;
extern const WorkloadImporter kPegasusImporter;
extern const WorkloadImporter kSimulatorDagImporter;
extern const WorkloadImporter kStgImporter;
extern const WorkloadImporter kTaskListImporter;
extern const WorkloadImporter kTaskTableImporter;
extern const WorkloadImporter kWfformatImporter;

}  // namespace loom
