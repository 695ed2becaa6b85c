// Foreign formats: detected by content, read within limits, turned into a task graph or a platform.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/result.h"
#include "core/base/wall_time.h"
#include "core/model/graph/task_graph.h"
#include "core/import/assumptions.h"
#include "core/import/import_report.h"
#include "core/features/jobs/clusters/logged_cluster.h"
#include "core/import/recorded_run.h"
#include "core/model/platform/platform.h"

namespace loom {

class TextWindow;
class WorkloadDraft;
struct DataflowSpec;

// Bounds on what one file may make us allocate.
struct ImportLimits {
    std::uint64_t bytes = 4ull << 30;  // unpacked: a workflow of a million tasks takes up to 1.5 GB of XML
    std::uint32_t depth = 64;          // nesting
    std::uint64_t tasks = 4'000'000;
    std::uint64_t edges = 64'000'000;
};

// How many values the file leaves out, whatever stands in for them.
struct UnknownValues {
    std::uint64_t runtimes = 0, sizes = 0, cores = 0;
};

// What a file turned out to hold, with the facts an importer learns that a graph does not carry.
struct ImportedWorkload {
    std::string format;  // "wfformat 1.5", "task list"
    std::shared_ptr<const TaskGraph> graph;
    std::uint64_t fileCount = 0;  // distinct files; dependencies that carry bytes, in formats without files
    std::uint64_t fileBytes = 0;  // their sizes, summed in integers
    UnknownValues unknown;
    std::shared_ptr<const RecordedRun> recorded;        // null: the file says nothing of a run
    std::vector<std::pair<std::string, double>> facts;  // what only this format has, under plain names: jobs, stages, wall
    std::optional<WallTime> begins;                     // of time 0, the first submission, where the file says it
    std::optional<LoggedCluster> cluster;               // of a log of jobs
    bool spansNodes = false;                            // its tasks are jobs whose processors may be those of several nodes
    ImportReport report;
    Messages warnings;  // the lines of the report that change what is simulated
    std::shared_ptr<const DataflowSpec> dataflow;  // of a Spark log: what systems run in place of `graph`
    Messages dataflowWarnings;     // in place of what the report says was assumed, then

    // s, as the file declares it.
    [[nodiscard]] std::optional<double> recordedMakespan() const {
        return recorded != nullptr ? recorded->makespan : std::nullopt;
    }
};

// One format. Stateless; thread-safe. To add one: a row, declared in formats.h and listed in `importers()`.
struct WorkloadImporter {
    const char* name = "";
    // True when the beginning of the (unpacked, BOM-less) content is this format. Must not be fooled by the file's name.
    bool (*recognises)(std::string_view content) = nullptr;
    // Puts into the draft what the content says; what it leaves out is the draft's business.
    Status (*fill)(std::string_view content, WorkloadDraft& draft) = nullptr;
    std::size_t probeBytes = std::string_view::npos;  // how much of the content importerOf() shows to `recognises`
    // Replaces `fill` for logs that may be too large for the memory.
    Status (*stream)(TextWindow& text, WorkloadDraft& draft) = nullptr;
    // Replaces both for a format that is recognised but not read.
    Text refusal = {};

    // Errors carry a place (line:column, JSON path or task id). Never throws.
    [[nodiscard]] Result<ImportedWorkload> read(std::string_view content, const ImportLimits& limits = {},
                                                const Assumptions& assume = {}) const;
};
const std::vector<const WorkloadImporter*>& importers();
// The first that recognises the content, or null.
const WorkloadImporter* importerOf(std::string_view content);

// What is said of a table that no importer recognises.
inline constexpr Text kNoTaskHeading(
    "a table of tasks needs a heading with the columns 'task' and 'duration', and may have 'depends on, cores, memory, output "
    "size'");

// Whether a folder is one that can be read as a file: a rolled Spark event log. The error says what is missing.
Status checkRolledLog(const std::string& folder);
// Reads a whole file within limits; unpacks gzip, zstd and Spark's LZ4; gives plain text (core/io/text/plain_text.h). Of a
// folder, the parts of a rolled Spark event log. Errors name the file.
Result<std::string> readContent(const std::string& path, const ImportLimits& limits = {});
// By the beginning of a file or rolled log; false if it cannot be read.
bool isSparkLog(const std::string& path);
bool isDaskStream(const std::string& path);
// Detects and reads. Errors name the file, the place and the cause; an unknown format lists the known ones.
Result<ImportedWorkload> importWorkload(const std::string& path, const Assumptions& assume = {}, const ImportLimits& limits = {});

}  // namespace loom
