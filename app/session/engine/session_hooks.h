// The part of a feature's row that the engine reads.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <QString>

#include "core/base/result.h"

namespace loom {

struct OpenedFiles;
struct ReplayedRecord;
struct Run;
struct Scenario;
struct ScenarioFile;

// These are called through firstAnswer(), from any thread.
struct SessionHooks {
    // Reads a file that is neither a run nor a platform, and sets OpenedFiles::show.
    std::optional<Status> (*readOwnFile)(const std::string& path, OpenedFiles&) = nullptr;
    // Another reading of a workload's file that no importer accepts.
    std::shared_ptr<const Scenario> (*resolveOtherWorkload)(const ScenarioFile&, const std::string& path) = nullptr;
    // A sentence that sets a simulation beside what its workload's file has recorded.
    QString (*compareWithRecord)(const Run&) = nullptr;
    // A sentence on why recorded runs of one job on the same workers took different times.
    Message (*compareRecords)(const std::vector<ReplayedRecord>&) = nullptr;
};

// Defined beside features().
std::span<const SessionHooks> sessionHooks();

}  // namespace loom
