#include "core/files/runfile/load_scenario.h"

#include <cstdint>
#include <filesystem>
#include <system_error>
#include <utility>

#include "core/base/file.h"
#include "core/base/os/browser.h"
#include "core/extension/core_feature.h"
#include "core/files/runfile/run_file.h"
#include "core/import/importer.h"
#include "core/import/log_importer.h"
#include "core/io/archive/input_file.h"
#include "core/io/archive/run_file_open.h"
#include "core/io/text/plain_text.h"
#include "core/io/text/recognise.h"
#include "core/scenario/cluster/default_network.h"
#include "core/scenario/json_document.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/system_file.h"
#include "core/scenario/workload/import_cache.h"
#include "core/scenario/workload/runtime_columns.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/schedule/scheduler.h"

namespace loom {

namespace fs = std::filesystem;

namespace {

// Larger files can only be workloads.
constexpr std::uint64_t kLargestScenario = JsonLimits{}.bytes;

std::string pathOf(const FileReference& workload, const ScenarioFile& file) {
    return (fs::path(file.baseFolder) / workload.path).string();
}

PlatformSource loggedPlatform(const FileReference& log, const ImportReport& report, const Spec& ofLikeNodes) {
    return report.hasMixedNodes ? PlatformSource(FileReference{log.path}) : ofLikeNodes;
}

// A workload file alone: star[nodes=4], heft, as the defaults of ScenarioFile say; a file of ranks or of labels takes its own.
ScenarioFile aroundWorkload(const std::string& path, ImportCache* imports) {
    ScenarioFile file;
    file.name = fs::path(path).stem().string();
    file.workload = FileReference{fs::path(path).filename().string()};
    file.baseFolder = folderOf(path);
    followWorkload(file, {});
    followRecordedRun(file, {}, imports);
    return file;
}

}  // namespace

NamedKeys keysNamedIn(std::string_view text) {
    return {hasTopLevelKey(text, "platform"), hasTopLevelKey(text, "scheduler"), true};
}

std::optional<RecordedReplay> followRecordedRun(ScenarioFile& file, NamedKeys named, ImportCache* imports) {
    const auto* workload = std::get_if<FileReference>(&file.workload);
    if (workload == nullptr || file.system || (named.platform && named.scheduler)) return {};
    const std::string path = pathOf(*workload, file);
    if (const WorkloadImporter* importer = importerOfFile(path); importer != nullptr && !importer->recordsRun) return {};
    const Result<ImportedWorkload> read =
        imports != nullptr ? imports->read(path, workload->assume) : importWorkload(path, workload->assume);
    std::optional<RecordedReplay> replay = read ? read->report.replay : std::nullopt;  // resolving the scenario reports an error
    if (replay && !named.platform) file.platform = loggedPlatform(*workload, read->report, replay->platform);
    if (read && hasRuntimeColumns(*read) && !named.platform) file.platform = FileReference{workload->path};
    if (replay && !named.scheduler) file.scheduler = replay->scheduler();
    return replay;
}

Result<ScenarioPtr> replayOfRecord(const ScenarioFile& given, ImportCache& imports) {
    const auto* workload = std::get_if<FileReference>(&given.workload);
    ScenarioFile file;
    file.name = given.name;
    file.baseFolder = given.baseFolder;
    if (workload != nullptr) {
        FileReference record = *workload;
        record.assume.split.clear();
        record.assume.tests.clear();
        file.workload = std::move(record);
    }
    const std::optional<RecordedReplay> replay = followRecordedRun(file, {}, &imports);
    if (!replay || replay->runs > 1) return failure("is not the record of one run of a build, a test suite or a pipeline");
    return resolveScenario(std::move(file), nullptr, imports);
}

std::size_t replayAsJobLog(ScenarioFile& file, NamedKeys named, ImportCache& imports) {
    const auto* workload = std::get_if<FileReference>(&file.workload);
    if (workload == nullptr) return 0;
    const Result<ImportedWorkload> log = imports.read(pathOf(*workload, file), {});
    const std::optional<Spec> cluster = log && !log->report.isOfOneRun() ? log->report.cluster : std::nullopt;
    if (!cluster) return 0;
    if (!named.platform) file.platform = loggedPlatform(*workload, log->report, *cluster);
    if (!named.scheduler && !log->report.replay) file.scheduler = Spec{"easy-count", {}};
    return log->graph->taskCount();
}

void scheduleAsTasksCome(ScenarioFile& file) {
    if (!file.system && file.workloads.empty() && !hasNoTasks(file) && file.scheduler == ScenarioFile{}.scheduler)
        file.scheduler = Spec{"fifo", {}};
}

void followWorkloadFile(ScenarioFile& file, std::string_view text, ImportCache* imports) {
    const Spec network = file.network;
    const NamedKeys named = keysNamedIn(text);
    recogniseJobFile(file);
    if (const char* own = ownSystemOf(file.workload); own != nullptr && !file.system && !named.scheduler)
        useSystem(file, {own, {}});
    if (hasTopLevelKey(text, "network")) file.network = network;
    followRecordedRun(file, named, imports);
    if (!file.system || named.platform) return;
    useRecordedExecutors(file);
    fitPlatform(file);
}

Result<ScenarioFile> loadScenarioFile(const std::string& path, ImportCache* imports, NamedKeys* named) {
    std::error_code failed;
    if (fs::is_directory(path, failed)) {
        if (const std::string config = configOfFolder(path); !config.empty()) return aroundWorkload(config, imports);
        if (const Result<RolledLogParts> log = partsOfRolledLog(path); !log) return log.error();
        return aroundWorkload(fs::path(path).has_filename() ? path : folderOf(path), imports);
    }
    if (isKeptInRun(path)) return aroundWorkload(path, imports);
    if (looksLikeRun(path)) {
        Result<ScenarioFile> saved = kInBrowser ? failure("a web page cannot read saved runs").in(path) : loadRunScenario(path);
        // A run keeps the scheduler that it had, except for the order of a record, which is only a default.
        if (saved && named != nullptr) named->scheduler = saved->scheduler != RecordedReplay().scheduler();
        return saved;
    }
    const std::uint64_t size = fs::file_size(path, failed);
    if (!failed && size > kLargestScenario) return aroundWorkload(path, imports);
    if (!namesLuaScript({path, {}}) && !mayHoldJsonObject(path)) return aroundWorkload(path, imports);
    Result<std::string> text = readWholeFile(path, kLargestScenario);
    if (!text) return text.error();
    text = plainText(std::move(*text));
    if (!text) return text.error().in(path);
    if (namesLuaScript({path, {}}))
        if (auto around = firstAnswer(coreFeatures(), &CoreFeature::scenarioOfScript, path, *text)) return std::move(*around);
    bool scenario = false, tournament = false, namesWorkloads = false;
    eachTopLevelKey(*text, [&](std::string_view key) {
        scenario = key == "clusterloom";
        tournament = tournament || key == "clusterloomTournament";
        namesWorkloads = namesWorkloads || key == "workload" || key == "workloads";
        return !scenario;
    });
    if (!scenario) {
        if (tournament) return Error{path, {}, Message("is a tournament; 'clusterloom tournament' reads it, alone")};
        // No format of workloads has such a key.
        if (namesWorkloads)
            return Error{path, "clusterloom", Message("the key is missing: a scenario begins with \"clusterloom\": 1")};
        return aroundWorkload(path, imports);
    }
    if (named != nullptr) *named = keysNamedIn(*text);
    Result<ScenarioFile> file = parseScenario(*text, path);
    if (file.ok()) file->baseFolder = isPipe(path) ? "" : folderOf(path);
    if (file.ok()) followWorkloadFile(*file, *text, imports);
    if (file.ok()) settleNetwork(*file, *text);
    return file;
}

}  // namespace loom
