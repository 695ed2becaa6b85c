// Foreign formats: detected by content, read within limits, turned into a task graph or a platform.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/base/wall_time.h"
#include "core/model/graph/task_graph.h"
#include "core/import/assumptions.h"
#include "core/import/files_beside.h"
#include "core/import/import_report.h"
#include "core/import/logged_cluster.h"
#include "core/import/recorded_run.h"
#include "core/model/platform/platform.h"

namespace loom {

class TextWindow;
struct SystemJob;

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

struct LoggedExecutors {
    std::uint32_t executors = 1;
    std::uint32_t cores = 1;  // of all executors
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
    std::optional<LoggedExecutors> executors;           // of a system's log
    bool spansNodes = false;                            // its tasks are jobs whose processors may be those of several nodes
    ImportReport report;
    Messages warnings;  // the lines of the report that change what is simulated
    Function<Result<SystemJob>()> makeJob;  // of a system's log: what systems run in place of `graph`, with its own warnings
    Message withoutSystem;  // a warning for a run of `graph` under a scheduler
    // `graph` rounds fractions of cores and GPUs up. This one keeps them; it is null if there are none.
    std::shared_ptr<const TaskGraph> inSlots;
    Messages slotWarnings;  // for a run of `inSlots`

    // s, as the file declares it.
    [[nodiscard]] std::optional<double> recordedMakespan() const {
        return recorded != nullptr ? recorded->makespan : std::nullopt;
    }
};

struct ImportInput {
    const char* format;
    TextWindow& text;  // shows the whole content unless the importer streams
    const ImportLimits& limits;
    const Assumptions& assume;
    Message missing = {};  // what the text is known to lack
    const FilesBeside* beside = nullptr;  // null if the text is streamed
};

// One format. Stateless; thread-safe.
struct WorkloadImporter {
    const char* name = "";
    // True when the beginning of the (unpacked, BOM-less) content is this format. Must not be fooled by the file's name.
    bool (*recognises)(std::string_view content) = nullptr;
    Result<ImportedWorkload> (*parse)(const ImportInput& input) = nullptr;
    std::size_t probeBytes = std::string_view::npos;  // how much of the content importerOf() shows to `recognises`
    bool streams = false;  // its files may be too large for the memory
    bool namesWorkers = false;  // its machines are the default platform under a system
    bool outgrowsPlatforms = false;  // given as the platform, it may be far longer than any platform file
    bool recordsRun = false;  // its report may have a RecordedReplay
    // Replaces `parse` for a format that is recognised but not read.
    Text refusal = {};
    std::string_view syntax = {};  // "JSON", "XML" or "table", of a format that is suggested for an unknown file of that syntax
    // What unrecognised content lacks, if it comes close to this format.
    Message (*advise)(std::string_view content) = nullptr;

    // Errors carry a place (line:column, JSON path or task id). Never throws.
    [[nodiscard]] Result<ImportedWorkload> read(std::string_view content, const ImportLimits& limits = {},
                                                const Assumptions& assume = {}, const FilesBeside& beside = {}) const;
};
const std::vector<const WorkloadImporter*>& importers();
// The first that recognises the content, or null.
const WorkloadImporter* importerOf(std::string_view content);

// What is said of a table that no importer recognises.
inline constexpr Text kNoTaskHeading(
    "a table of tasks needs a heading with the columns 'task' and 'duration', and may have 'depends on, cores, memory, output "
    "size'");

// A kind of table that a feature reads by itself. The importers know it only to choose the sheet of a workbook, and to explain
// why a file is no workload.
struct TableKind {
    bool (*isHeading)(const std::vector<std::string>& titles) = nullptr;
    bool (*isMisplaced)(std::string_view content) = nullptr;  // if so, `advice` is the error; may be null
    Text advice = {};
};
// All kinds, in the order in which a workbook's sheets are preferred.
std::span<const TableKind> featureTables();

// Reads a whole file within limits; unpacks gzip, zstd and Spark's LZ4; gives plain text (core/io/text/plain_text.h). Of a
// folder, the parts of a rolled log. Errors name the file.
Result<std::string> readContent(const std::string& path, const ImportLimits& limits = {});
// What readContent does after reading: unpacks, makes plain text of it, refuses nothing at all.
Result<std::string> unpackContent(std::string packed, const ImportLimits& limits);
// Detects and reads. Errors name the file, the place and the cause; an unknown format lists the likeliest.
Result<ImportedWorkload> importWorkload(const std::string& path, const Assumptions& assume = {}, const ImportLimits& limits = {});

}  // namespace loom
