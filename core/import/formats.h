// The importers, one row each, which importer.cpp lists.
#pragma once

#include <string>
#include <vector>
#include <span>

#include "core/import/importer.h"

namespace loom {

// What readContent does after reading: unpacks, makes plain text of it, refuses nothing at all.
Result<std::string> unpackContent(std::string packed, const ImportLimits& limits);

// The files of a rolled Spark event log that count, in order. Errors name the folder.
Result<std::vector<std::string>> partsOfRolledLog(const std::string& folder);
// A warning that names the first part that is missing among these, or an empty message.
Message gapInRolledLog(const std::vector<std::string>& parts);
// All parts of a rolled Spark event log, unpacked, one behind the other. Errors name the folder or the part.
Result<std::string> readRolledLog(const std::string& folder, const ImportLimits& limits);

extern const WorkloadImporter kWfformatImporter;
extern const WorkloadImporter kDaxImporter;
extern const WorkloadImporter kSimulatorDagImporter;
extern const WorkloadImporter kDotImporter;
extern const WorkloadImporter kGraphmlImporter;
extern const WorkloadImporter kStgImporter;
extern const WorkloadImporter kSwfImporter;
extern const WorkloadImporter kAlibabaImporter;
extern const WorkloadImporter kSparkImporter;
extern const WorkloadImporter kDaskImporter;
extern const WorkloadImporter kChromeImporter;
extern const WorkloadImporter kBatsimImporter;
extern const WorkloadImporter kGoogleEventsImporter;
extern const WorkloadImporter kPegasusImporter;
extern const WorkloadImporter kArgoImporter;
extern const WorkloadImporter kSacctImporter;
extern const WorkloadImporter kPbsImporter;
extern const WorkloadImporter kLsfImporter;
extern const WorkloadImporter kGridEngineImporter;
extern const WorkloadImporter kCondorImporter;
extern const WorkloadImporter kKubernetesPodsImporter;
extern const WorkloadImporter kPodListImporter;
extern const WorkloadImporter kNextflowImporter;
extern const WorkloadImporter kJobTableImporter;
extern const WorkloadImporter kTaskTableImporter;
extern const WorkloadImporter kTaskListImporter;
// Formats that are told apart but not read: each gives one clear sentence instead of a parse error.
std::span<const WorkloadImporter> recognisedOnly();

// A kind of table that a feature reads by itself. The importers know it only to choose the sheet of a workbook, and to explain
// why a file is no workload.
struct TableKind {
    bool (*isHeading)(const std::vector<std::string>& titles) = nullptr;
    bool (*isMisplaced)(std::string_view content) = nullptr;  // if so, `advice` is the error; may be null
    Text advice = {};
};
std::span<const TableKind> crowdTables();
// All kinds, in the order in which a workbook's sheets are preferred.
std::span<const TableKind> featureTables();
// Whether the content must reach its reader unchanged, because it is not text.
bool isBinaryFormat(std::string_view content);

}  // namespace loom
