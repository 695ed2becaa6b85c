#include "core/files/runfile/restore_run.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "core/extension/core_feature.h"
#include "core/files/runfile/restore_graph.h"
#include "core/files/runfile/restore_platform.h"
#include "core/files/runfile/run_file.h"
#include "core/files/runfile/run_file_parts.h"
#include "core/files/runfile/run_file_records.h"
#include "core/files/runfile/run_input_files.h"
#include "core/import/importer.h"
#include "core/io/archive/input_file.h"
#include "core/results/trace/run.h"
#include "core/scenario/check_scenario.h"
#include "core/scenario/cluster/compute_models.h"
#include "core/scenario/failures/failures_file.h"
#include "core/scenario/operations/billing_file.h"
#include "core/scenario/resolve/resolve_graph.h"
#include "core/scenario/resolve/resolve_steps.h"
#include "core/scenario/workload/workload_sources.h"

namespace loom {

namespace {

using PlatformPtr = std::shared_ptr<const Platform>;

constexpr Text kRestored(
    "this version reads the run's input files differently than the one that saved it: the run is shown as it was");
constexpr Text kFewEdges("; of its dependencies only those are known that its records tell");
constexpr Text kRunAgain("; run again from its file, it gives what this version reads");

// Of data objects that are in no graph. A number above is that of no run: memory goes by what the file holds.
std::size_t mostData(const StoredWorkload& stored, const FormerRun& run) {
    const std::size_t present = run.present != nullptr ? run.present->graph->dataCount() : 0;
    return std::max<std::size_t>(present, 1'000'000 + 8 * stored.tasks.size());
}

std::size_t dataCountOf(const Trace& trace) {
    std::size_t count = 0;
    for (std::size_t i = 0; i < trace.size(); ++i) {
        const Record& record = trace[i];
        switch (record.kind) {
            case RecordKind::transferBegin:
            case RecordKind::transferEnd:
            case RecordKind::transferLost:
            case RecordKind::dataLost:
            case RecordKind::dataInitial:
                count = std::max<std::size_t>(count, record.data().index() + 1);
                break;
            default:
                break;
        }
    }
    return count;
}

Result<PlatformPtr> platformOf(OpenedRun& opened, const FormerRun& run) {
    PlatformPtr present = run.present != nullptr ? run.present->platform : nullptr;
    if (present != nullptr && platformHash(*present) == run.platformHash) return present;
    if (present == nullptr)
        if (Result<Platform> whole = resolvePlatform(run.file.platform, run.file.baseFolder, run.file.seed))
            present = std::make_shared<const Platform>(std::move(*whole));
    const Result<std::string> ways =
        readInputFile(run.path + "/" + kBuiltWays, ImportLimits{}.bytes);  // earlier builds kept none
    Result<Platform> restored = restorePlatform(opened.file, opened.version, present, ways ? *ways : std::string());
    if (!restored) return restored.error();
    if (const Status shared = restored->shareCores(multiprogrammingDegree(run.file.compute)); !shared) return shared.error();
    return std::make_shared<const Platform>(std::move(*restored));
}

// A scenario with the very graphs that the run had, if the file kept them or this version still makes them; else null.
ScenarioPtr sameGraphs(const FormerRun& run, const PlatformPtr& platform) {
    const auto same = [&](const TaskGraph& graph) { return workloadHash(graph) == run.workloadHash; };
    if (run.present != nullptr && same(*run.present->graph)) return run.present;
    auto kept = std::make_shared<Scenario>();
    kept->file = keptWorkload(run.path).value_or(run.file);
    kept->platform = platform;
    if (hasWorkloadSource<FileReference>(kept->file) || kept->file.workloads.size() != run.file.workloads.size()) return nullptr;
    return resolveGraph(*kept) && same(*kept->graph) ? kept : nullptr;
}

// The record that this version reads, for the tasks of `graph` that have kept their names.
std::shared_ptr<const RecordedRun> recordByNames(const Scenario& present, const TaskGraph& graph) {
    if (present.recorded == nullptr) return nullptr;
    RecordedRun record = *present.recorded;
    const auto reorder = [&](auto& column, const auto& unknown) {
        const auto read = std::exchange(column, {});
        for (std::size_t task = 0; task < graph.taskCount() && !read.empty(); ++task) {
            const std::size_t same = present.graph->find(graph.name(TaskId(task))).value_or(TaskId(read.size())).index();
            column.push_back(same < read.size() ? read[same] : unknown);
        }
    };
    for (std::vector<double>* column : {&record.submit, &record.start, &record.finish}) reorder(*column, RecordedRun::kUnknown);
    reorder(record.machine, RecordedRun::kNoMachine);
    reorder(record.hostsOfTask, std::vector<std::uint32_t>());
    return std::make_shared<const RecordedRun>(std::move(record));
}

// Whether all that was recorded can have happened.
bool fits(const RestoredRun& run, WorldKind world) {
    if (dataCountOf(*run.trace) > run.scenario->graph->dataCount() || !checkScenario(*run.scenario)) return false;
    Run judged;
    judged.scenario = run.scenario;
    judged.trace = run.trace;
    judged.world = world;
    return firstAnswer(coreFeatures(), &CoreFeature::confirmsTrace, judged);
}

// The records of a system are read by its plan, so that must be made again: from the job that the file has kept.
Result<RestoredRun> restoreSystemRun(OpenedRun& opened, const FormerRun& run) {
    ScenarioFile file = run.file;
    if (std::optional<ScenarioFile> kept = keptWorkload(run.path)) file.workload = std::move(kept->workload);
    const Result<ScenarioPtr> again = resolveScenario(std::move(file));
    if (!again) return again.error();
    if (workloadHash(*(*again)->graph) != run.workloadHash || platformHash(*(*again)->platform) != run.platformHash)
        return failure("its system has other tasks or nodes now");
    Result<std::shared_ptr<Trace>> trace = readRecords(opened.file, opened.version, boundsOf(**again), run.records);
    if (!trace) return trace.error();
    RestoredRun out{std::make_shared<Scenario>(**again), std::move(*trace)};
    out.scenario->file = run.file;
    out.scenario->warnings = {Message("%1%2", {kRestored, kRunAgain})};
    return out;
}

}  // namespace

Message restoredWarning(const Run& run) {
    for (const Message& warning : run.scenario->warnings)
        if (warning.contains(kRestored)) return warning;
    return {};
}

Result<RestoredRun> restoreRun(OpenedRun& opened, FormerRun run) {
    if (const Status texts = settleRegistryTexts(run.file); !texts) return texts.error();
    if (run.file.system) return restoreSystemRun(opened, run);
    RestoredRun out{std::make_shared<Scenario>(), nullptr};
    Scenario& scenario = *out.scenario;
    scenario.file = run.file;
    Result<PlatformPtr> platform = platformOf(opened, run);
    if (!platform) return platform.error();
    scenario.platform = std::move(*platform);
    if (const Status named = checkSchedulerMessages(scenario); !named) return named.error();
    if (const Status steps = runRestoreSteps(scenario, RestoreStage::platform); !steps) return steps.error();
    if (const Status billed = resolveBilling(scenario); !billed) return billed.error();
    if (const Status steps = runRestoreSteps(scenario, RestoreStage::prices); !steps) return steps.error();
    const Result<StoredWorkload> stored = readStoredWorkload(opened.file, opened.version);
    if (!stored) return stored.error();
    const RecordBounds bounds(stored->tasks.size(), mostData(*stored, run), scenario.platform->nodeCount(),
                              scenario.platform->linkCount(),
                              scenario.population == nullptr ? 0 : scenario.population->processes.size());
    Result<std::shared_ptr<Trace>> trace = readRecords(opened.file, opened.version, bounds, run.records);
    if (!trace) return trace.error();
    out.trace = std::move(*trace);
    scenario.warnings = {Message("%1%2", {kRestored, kRunAgain})};

    if (const ScenarioPtr same = sameGraphs(run, scenario.platform)) {
        scenario.graph = same->graph;
        scenario.members = same->members;
        scenario.recorded = same->recorded;
        scenario.recordedBegin = same->recordedBegin;
        scenario.report = same->report;
        if (run.present != nullptr && same != run.present) {
            scenario.recorded = recordByNames(*run.present, *same->graph);
            scenario.recordedBegin = run.present->recordedBegin;
            scenario.report.cluster = run.present->report.cluster;
        }
        // The tariff's clock starts with the log, whose start was not known above.
        if (scenario.recordedBegin)
            if (const Status billed = resolveBilling(scenario); !billed) return billed.error();
        auto divided = std::make_shared<Platform>(*scenario.platform);
        if (const Status fine = divided->divide(same->graph->slotScale()); !fine) return fine.error();
        if (same->graph->slotScale().divides() || scenario.platform->slotsPerCore() > 1) scenario.platform = std::move(divided);
    }
    if (scenario.graph != nullptr && scenario.graph->taskCount() == stored->tasks.size() &&
        dataCountOf(*out.trace) <= scenario.graph->dataCount()) {
        if (const Status sound = checkScenario(scenario); !sound) return sound.error();
        if (const Status steps = runRestoreSteps(scenario, RestoreStage::graph); !steps) return steps.error();
        return out;
    }
    if (run.present != nullptr) {
        if (Result<TaskGraph> like = restoreLike(*run.present->graph, *stored)) {
            scenario.graph = std::make_shared<const TaskGraph>(std::move(*like));
            scenario.members = run.present->members;
            if (fits(out, run.world)) return out;
        }
    }
    if (!run.file.workloads.empty()) return failure("its tables do not tell the graphs of several workloads");
    Result<TaskGraph> told = restoreFromRecords(*stored, *out.trace, dataCountOf(*out.trace));
    if (!told) return told.error();
    scenario.graph = std::make_shared<const TaskGraph>(std::move(*told));
    if (const Status sound = checkScenario(scenario); !sound) return sound.error();
    scenario.warnings = {Message("%1%2%3", {kRestored, kFewEdges, kRunAgain})};
    return out;
}

}  // namespace loom
