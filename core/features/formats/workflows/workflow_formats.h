// The importers of workflows and their traces.
#pragma once

#include "core/import/importer.h"

namespace loom {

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
